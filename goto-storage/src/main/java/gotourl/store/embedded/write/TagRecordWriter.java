package gotourl.store.embedded.write;

import gotourl.journal.Batch;
import gotourl.link.TagName;
import gotourl.link.TagStore.Tag;
import gotourl.link.Tags;
import gotourl.link.service.TagRules;
import gotourl.store.embedded.record.JournalRecord;
import gotourl.store.embedded.record.NumberedTags;
import gotourl.store.embedded.record.RecordCodec;
import gotourl.store.embedded.record.TagCodec;
import gotourl.store.embedded.record.TagTable;
import gotourl.store.embedded.write.AuxiliarySave.AuxiliaryFrames;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;

/** Writes tag changes to the journal. Only the save loop may use this class. */
public final class TagRecordWriter {

  private final TagTable saved;
  private final Supplier<Instant> now;
  private final AuxiliaryFrames frames = new AuxiliaryFrames();

  /** The tag number of each name changed in this batch, or empty if the name is now unused. */
  private final Map<TagName, Optional<Integer>> unsaved = new HashMap<>();

  private final Map<Integer, TagName> unsavedNames = new HashMap<>();

  /** The net number of tags that the current batch adds. */
  private int more;

  /** How many new tag numbers the current batch has assigned. */
  private int numbersTaken;

  TagRecordWriter(TagTable saved, Supplier<Instant> now) {
    this.saved = saved;
    this.now = now;
  }

  void forget() {
    unsaved.clear();
    unsavedNames.clear();
    more = 0;
    numbersTaken = 0;
  }

  /** Returns the current save's tag records, which are applied before its other changes. */
  public AuxiliaryFrames frames() {
    return frames;
  }

  /** Returns the maximum size of the frames that create these tags. */
  static int maxBytes(Tags tags) {
    return tags.names().size() * (TagCodec.maxBytes() + RecordCodec.FRAME_OVERHEAD_BYTES);
  }

  /** Resolves tag names, creating missing tags. Returns empty if the tag limit is exceeded. */
  Optional<Tags> intern(Batch batch, Tags tags) {
    return rules(batch).intern(tags.names()).map(this::numbered);
  }

  private Tags numbered(List<Integer> numbers) {
    int[] array = new int[numbers.size()];
    for (int i = 0; i < array.length; i++) {
      array[i] = numbers.get(i);
    }
    return NumberedTags.of(array, saved);
  }

  /** Returns a {@link TagRules} instance that writes its changes to the given batch. */
  public TagRules rules(Batch batch) {
    return new TagRules(new BatchTable(batch));
  }

  /** Prevents the reuse of tag numbers whose records the journal may have lost. */
  public void useUpNumbers(Batch batch) {
    int last = saved.nextNumber() - 1;
    if (last >= TagTable.MIN_NUMBER && saved.name(last) == null) {
      frames.append(batch, new JournalRecord.TagDeleted(last, now.get()));
    }
  }

  /** Overlays the current batch on the saved tags. Link counts exclude the current batch. */
  private final class BatchTable implements TagRules.Table {

    private final Batch batch;

    BatchTable(Batch batch) {
      this.batch = batch;
    }

    @Override
    public Optional<Integer> number(TagName name) {
      Optional<Integer> inBatch = unsaved.get(name);
      return inBatch == null ? saved.number(name) : inBatch;
    }

    @Override
    public Tag tag(int number) {
      return new Tag(name(number), saved.tag(number).map(Tag::links).orElse(0L));
    }

    private TagName name(int number) {
      return Objects.requireNonNull(unsavedNames.getOrDefault(number, saved.name(number)));
    }

    @Override
    public int size() {
      return saved.size() + more;
    }

    @Override
    public int nextNumber() {
      return saved.nextNumber() + numbersTaken;
    }

    @Override
    public void put(Map<Integer, TagName> names) {
      names.forEach((number, name) -> {
        frames.append(batch, new JournalRecord.TagNamed(number, name, now.get(), 0));
        if (number < nextNumber()) {
          unsaved.put(name(number), Optional.empty());
        } else {
          numbersTaken++;
          more++;
        }
        unsaved.put(name, Optional.of(number));
        unsavedNames.put(number, name);
      });
    }

    @Override
    public void remove(int number) {
      frames.append(batch, new JournalRecord.TagDeleted(number, now.get()));
      unsaved.put(name(number), Optional.empty());
      more--;
    }
  }
}
