package gotourl.store.embedded.record;

import gotourl.link.TagName;
import gotourl.link.TagStore.Tag;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The table of tags and their link counts, restored from the journal. Deleted tags are removed, but
 * their numbers are not reused. One thread writes it (first recovery, then the save loop), and any
 * thread may read it.
 */
public final class TagTable {

  public static final int MIN_NUMBER = 1;

  static final int MAX_NUMBER = Integer.MAX_VALUE - 1;

  private static final long[] NO_LINKS = {0};

  private final Map<Integer, Named> byNumber = new ConcurrentHashMap<>();

  private final Map<TagName, Integer> byName = new ConcurrentHashMap<>();

  private volatile int nextNumber = MIN_NUMBER;

  /** A tag's name and link count. Only the writer updates the count. */
  private static final class Named {
    private final TagName name;
    private volatile long links;

    Named(TagName name, long links) {
      this.name = name;
      this.links = links;
    }
  }

  /** Returns a copy. The caller must prevent concurrent writes. */
  public TagTable copy() {
    TagTable copy = new TagTable();
    byNumber.forEach((number, tag) -> copy.put(number, new Named(tag.name, tag.links)));
    copy.nextNumber = nextNumber;
    return copy;
  }

  public void apply(JournalRecord.OfTag record) {
    int number = record.number();
    switch (record) {
      case JournalRecord.TagNamed(int same, TagName name, Instant time, long links) -> {
        Named before = byNumber.get(number);
        put(number, new Named(name, before == null ? links : before.links));
        if (before != null && !before.name.equals(name)) {
          byName.remove(before.name, number);
        }
      }
      case JournalRecord.TagDeleted deleted -> remove(number);
    }
    raiseNextNumber(number + 1L);
  }

  private void put(int number, Named tag) {
    byNumber.put(number, tag);
    byName.put(tag.name, number);
  }

  private void remove(int number) {
    Named tag = byNumber.remove(number);
    if (tag != null) {
      byName.remove(tag.name, number);
    }
  }

  /** Adds {@code more} to the link count of each of these tags, ignoring deleted ones. */
  public void count(int[] numbers, int more) {
    for (int number : numbers) {
      Named tag = byNumber.get(number);
      if (tag != null) {
        add(tag, more);
      }
    }
  }

  @SuppressWarnings("NonAtomicVolatileUpdate") // Safe because there is only one writer thread.
  private static void add(Named tag, int more) {
    tag.links += more;
  }

  /** Sets the link count of every tag. Tags that are not listed get 0. */
  public void count(Map<Integer, long[]> links) {
    byNumber.forEach((number, tag) -> tag.links = links.getOrDefault(number, NO_LINKS)[0]);
  }

  public Map<Integer, Long> counts() {
    return byNumber.entrySet().stream()
        .collect(Collectors.toMap(Map.Entry::getKey, each -> each.getValue().links));
  }

  /** Skips all tag numbers that a damaged journal range of this size may have used. */
  public void skipPossiblyUsedNumbers(long damagedBytes) {
    raiseNextNumber(nextNumber + 1 + damagedBytes / TagCodec.MIN_FRAME_BYTES);
  }

  private void raiseNextNumber(long atLeast) {
    if (atLeast > nextNumber) {
      nextNumber = (int) Math.min(atLeast, MAX_NUMBER + 1L);
    }
  }

  /**
   * Returns records that rebuild the tags and counts. The caller must prevent concurrent writes.
   */
  public List<JournalRecord.OfTag> records() {
    List<JournalRecord.OfTag> records = new ArrayList<>();
    TagTable rebuilt = new TagTable();
    byNumber.forEach((number, tag) -> {
      records.add(new JournalRecord.TagNamed(number, tag.name, Instant.EPOCH, tag.links));
      rebuilt.raiseNextNumber(number + 1L);
    });
    records.addAll(usedUpBeyond(rebuilt, Instant.EPOCH));
    return records;
  }

  /** Returns the records that make {@code other} skip every tag number used in this table. */
  public List<JournalRecord.OfTag> usedUpBeyond(TagTable other, Instant now) {
    return nextNumber > other.nextNumber
        ? List.of(new JournalRecord.TagDeleted(nextNumber - 1, now))
        : List.of();
  }

  /**
   * Returns whether a frame with this record is still needed. A deletion record is kept forever,
   * because it takes only ten bytes and prevents the tag from reappearing.
   */
  public boolean isNeeded(JournalRecord.OfTag record) {
    return switch (record) {
      case JournalRecord.TagNamed named -> isName(named);
      case JournalRecord.TagDeleted deleted -> true;
    };
  }

  /** Returns whether this record holds, or may soon hold, the current name of its tag. */
  private boolean isName(JournalRecord.TagNamed record) {
    int next = nextNumber; // Read nextNumber before byNumber, because it is written last.
    Named tag = byNumber.get(record.number());
    return tag == null ? record.number() >= next : tag.name.text().equals(record.name().text());
  }

  public boolean isEmpty() {
    return byNumber.isEmpty();
  }

  public int size() {
    return byNumber.size();
  }

  /** Returns the next free number, which exceeds {@link #MAX_NUMBER} if none is left. */
  public int nextNumber() {
    return nextNumber;
  }

  public Optional<Integer> number(TagName name) {
    return Optional.ofNullable(byName.get(name));
  }

  /** Returns the numbers of those tags that exist. */
  public Set<Integer> numbers(Set<TagName> names) {
    return names.stream().flatMap(name -> number(name).stream()).collect(Collectors.toSet());
  }

  public Set<Integer> numbers(Predicate<TagName> isWanted) {
    Set<Integer> numbers = new HashSet<>();
    byName.forEach((name, number) -> {
      if (isWanted.test(name)) {
        numbers.add(number);
      }
    });
    return numbers;
  }

  /** Returns the name of the tag with this number, or null if it was deleted. */
  public @Nullable TagName name(int number) {
    Named tag = byNumber.get(number);
    return tag == null ? null : tag.name;
  }

  public Optional<Tag> tag(int number) {
    return Optional.ofNullable(byNumber.get(number)).map(tag -> new Tag(tag.name, tag.links));
  }

  /** Returns all tags, sorted by name. */
  public List<Tag> all() {
    return byNumber.values().stream()
        .map(tag -> new Tag(tag.name, tag.links))
        .sorted(Comparator.comparing(Tag::name, TagName.ORDER))
        .toList();
  }
}
