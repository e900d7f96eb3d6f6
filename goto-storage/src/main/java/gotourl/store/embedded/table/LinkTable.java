package gotourl.store.embedded.table;

import gotourl.journal.FrameReader;
import gotourl.journal.Position;
import gotourl.journal.ReplayStart;
import gotourl.journal.SegmentHeader;
import gotourl.journal.Segments;
import gotourl.link.Link;
import gotourl.link.code.CodeBatch;
import gotourl.link.code.LinkKey;
import gotourl.store.embedded.index.LinkKeyIndex;
import gotourl.store.embedded.index.NumberEntry;
import gotourl.store.embedded.index.NumberIndex;
import gotourl.store.embedded.index.ReleasedNumbers;
import gotourl.store.embedded.record.LinkFrame;
import gotourl.store.embedded.record.LinkFrameCodec;
import gotourl.store.embedded.record.LinkKeyHash;
import gotourl.store.embedded.record.LinkKeyHash.HashedKey;
import gotourl.store.embedded.record.TagTable;
import java.io.IOException;
import java.util.BitSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.function.IntPredicate;
import org.jspecify.annotations.Nullable;

/**
 * The index of all links: it stores where the newest frame of each link is. The links themselves
 * stay in the journal. Written by one thread (first recovery, then the save loop). Any thread may
 * call {@link #find} and {@link #size}.
 */
public final class LinkTable {

  /**
   * The maximum number of links per segment, which limits the numbers that can be lost to damage.
   */
  static final long MAX_NUMBERS_PER_SEGMENT = 1L << 22;

  private final Segments segments;
  private final LinkKeyHash hash;
  private final LinkKeyIndex index = new LinkKeyIndex();
  private final NumberIndex numbers = new NumberIndex();

  /**
   * The link numbers that a damaged frame may have changed or deleted. These links are not served,
   * but their short codes stay reserved. The set is empty unless recovery found damage.
   */
  private final Set<Long> inDoubt = ConcurrentHashMap.newKeySet();

  /** The purged link numbers that may still have frames on disk. */
  private final Set<Long> purging = ConcurrentHashMap.newKeySet();

  /** The purged link numbers whose clicks have not been deleted yet. */
  private final Set<Long> purgedWithClicks = ConcurrentHashMap.newKeySet();

  private final AtomicBoolean needsErasure = new AtomicBoolean();

  private final TagTable tags;

  private final DamageLog damage;

  private final LostLinks lost = new LostLinks();

  private final SupersededBytes superseded = new SupersededBytes();

  private final BlockRevisions revisions = new BlockRevisions();
  private final LinkIndex searchIndex =
      new LinkIndex(numbers, revisions, () -> new BlockIndexer(this));
  private final SearchTexts searchTexts = new SearchTexts(numbers, revisions);

  private volatile long nextNumber;

  private final Lookup own;

  private final FrameReader reader;
  private final LinkFrame outdated = new LinkFrame();

  /**
   * A reusable {@link Lookup} for each thread. Reusing it means that {@link #find} allocates no
   * objects except the link, and that the buffers stay in the L1 cache. Each lookup keeps a copy of
   * one frame.
   */
  private final ThreadLocal<Lookup> lookups = ThreadLocal.withInitial(this::lookup);

  /** The reader that {@link #find(long)} used last. Requests run on short-lived virtual threads. */
  private final AtomicReference<@Nullable NumberedLinks> spareReader = new AtomicReference<>();

  LinkTable(Segments segments, LinkKeyHash hash, TagTable tags) {
    this.segments = segments;
    this.hash = hash;
    this.tags = tags;
    this.damage = new DamageLog(segments);
    this.own = new Lookup(index, segments);
    this.reader = new FrameReader(segments);
  }

  /** Returns whether no damage was found. Thread-safe. */
  public boolean isIntact() {
    return inDoubt.isEmpty() && !damage.isDamaged();
  }

  public DamageLog damage() {
    return damage;
  }

  public LostLinks lost() {
    return lost;
  }

  /** Writes the indexes to a checkpoint, and returns the highest link number + 1. Thread-safe. */
  public long write(CheckpointWriter writer) throws IOException {
    writer.shards(index, 0, _ -> true);
    // Recovery relies on a link's entry in the number index being at least as new as its entry in
    // the key index. So the number index is written last here, and updated first by every change.
    long end = numbers.end();
    writer.numbers(numbers, end);

    return end;
  }

  /** Describes these segments for a checkpoint. Thread-safe. */
  public List<CheckpointMap.Segment> remember(List<ReplayStart.KnownSegment> readable) {
    return readable.stream()
        .map(each -> new CheckpointMap.Segment(each, superseded.of(each.ordinal())))
        .toList();
  }

  /** Loads a checkpoint into the empty table. Returns whether any frames have moved since then. */
  boolean load(CheckpointFile checkpoint, IntPredicate isGone) throws IOException {
    CheckpointMap map = checkpoint.map();
    BitSet gone = new BitSet();
    for (CheckpointMap.Segment segment : map.segments()) {
      int ordinal = segment.remembered().ordinal();
      if (isGone.test(ordinal)) {
        gone.set(ordinal);
      } else {
        superseded.put(ordinal, segment.superseded());
      }
    }
    purging.addAll(map.purging());
    raiseNextNumber(map.nextNumber());

    return new CheckpointLoad(
            checkpoint,
            index,
            numbers,
            position -> !gone.get(Position.ordinal(position)),
            gone.isEmpty())
        .run();
  }

  TableRecovery recovery(StoreTables tables) {
    return new TableRecovery(tables, index, numbers, inDoubt, purging, segments);
  }

  public HashedKey hashed(LinkKey key) {
    return hash.of(key);
  }

  /** The result of looking up a short code: a link, no link, or an unreadable link. */
  public sealed interface Holder {
    /**
     * A link and the position of its newest frame. The link is served unless a later change to it
     * may have been lost to journal damage.
     */
    record Held(Link link, long position) implements Holder {}

    enum Nobody implements Holder {
      NOBODY
    }

    /** The short code is or may be taken, but its link cannot be read. */
    enum Unreadable implements Holder {
      DAMAGED
    }
  }

  /**
   * Adds a new link, given the hash of its short code. The code must not be in use. Adding a link
   * is by far the most frequent change.
   */
  public void add(long key, long number, long position) {
    numbers.put(number, NumberEntry.of(position, false, 0));
    index.add(key, position);
    raiseNextNumber(number + 1);
  }

  void replace(LinkChange.Replaced change) {
    long number = change.number();
    long from = newest(number, change.from());
    numbers.put(number, NumberEntry.of(change.to(), false, olderFrames(number) + 1));
    index.move(change.hash(), from, change.to());

    supersede(from);
    inDoubt.remove(number);
    invalidate(number, from);
  }

  void remove(LinkChange.Removed change) {
    long number = change.number();
    long from = newest(number, change.from());
    numbers.put(number, NumberEntry.of(change.tombstone(), true, olderFrames(number) + 1));
    index.remove(change.hash(), from);

    supersede(from);
    // The tombstone is needed only until the link's older frames have been compacted away.
    supersede(change.tombstone());
    inDoubt.remove(number);
    invalidate(number, from);
    if (change.purges()) {
      purge(number);
    }
    if (change.erasesHistory()) {
      needsErasure.set(true);
    }
  }

  /**
   * Invalidates a changed record in the search index. If it was an alias or a previous code, the
   * row of its link has its number, and is invalidated too.
   */
  private void invalidate(long number, long oldPosition) {
    searchIndex.changed(number);
    invalidateLinkOf(oldPosition);
  }

  /** Returns whether a frame may be an alias or a previous code. Only the writer may call this. */
  boolean mayBeOtherCode(long position) {
    return reader.read(position) && outdated.of(reader).mayBeOtherCode();
  }

  /** Invalidates the link that this superseded frame was an alias or a previous code of. */
  void invalidateLinkOf(long oldPosition) {
    if (mayBeOtherCode(oldPosition)) {
      Optional.ofNullable(outdated.linkIfValid(outdated.key(), tags))
          .flatMap(Link::successor)
          .map(this::servedFrame)
          .ifPresent(link -> searchIndex.changed(link.number()));
    }
  }

  /** Starts to erase the frames and clicks of a deleted link. */
  void purge(long number) {
    purgedWithClicks.add(
        number); // Add this first, or compaction could drop the tombstone too early.
    if (numbers.get(number) != NumberEntry.NONE) {
      purging.add(number);
    }
  }

  /** Creates a reader of links by number, for one thread. */
  public NumberedLinks byNumber() {
    return new NumberedLinks(this, numbers, segments);
  }

  public LinkIndex searchIndex() {
    return searchIndex;
  }

  public SearchTexts searchTexts() {
    return searchTexts;
  }

  public TagTable tags() {
    return tags;
  }

  /** Returns the current position of the link's newest frame, which compaction may have moved. */
  private long newest(long number, long decided) {
    long entry = numbers.get(number);
    return NumberEntry.isLink(entry) ? NumberEntry.position(entry) : decided;
  }

  /** Counts the frame at this position as superseded. Only the writer may call this. */
  void supersede(long position) {
    if (reader.read(position)) {
      superseded.add(position, reader.frameBytes());
    }
  }

  /** Returns an upper bound for the number of obsolete bytes in each segment. */
  public SupersededBytes superseded() {
    return superseded;
  }

  /**
   * Points a link's index entries to the copy of its frame that the compactor has written. Does
   * nothing if the link has a newer frame by now.
   *
   * @param key the hash of the link's key
   */
  public void relocate(long number, long key, long from, long to) {
    long entry = numbers.get(number);
    if (entry == NumberEntry.NONE || NumberEntry.position(entry) != from) {
      supersede(to);
      return;
    }
    numbers.put(number, NumberEntry.at(entry, to));
    if (NumberEntry.isLink(entry)) {
      index.move(key, from, to);
    } else {
      supersede(to);
    }
  }

  /** Records that one earlier version of this link was deleted from disk. */
  public void dropOlder(long number) {
    numbers.put(number, NumberEntry.withOneFewerOlder(numbers.get(number)));
  }

  /** Records that a search of all segments found no earlier version of this link on disk. */
  public void dropAllOlder(long number) {
    numbers.put(number, NumberEntry.withoutOlder(numbers.get(number)));
  }

  /** Records that the tombstone of this link was deleted from disk. */
  public void forget(long number, long tombstone) {
    long entry = numbers.get(number);
    if (NumberEntry.position(entry) == tombstone && NumberEntry.isRemoved(entry)) {
      numbers.put(number, NumberEntry.NONE);
      purging.remove(number);
    }
  }

  /** Frees the memory of the links that were passed to {@link #forget}. */
  public void shrink() {
    numbers.shrink();
  }

  public ReleasedNumbers releasedNumbers() {
    return numbers;
  }

  public long entry(long number) {
    return numbers.get(number);
  }

  /** Returns the flag that is set by each tombstone which erases its link's history. */
  public AtomicBoolean needsErasure() {
    return needsErasure;
  }

  /** Returns the purged link numbers that may still have frames on disk. Thread-safe. */
  public Set<Long> purging() {
    return purging;
  }

  /**
   * Returns the purged link numbers whose clicks have not been deleted yet. Compaction keeps their
   * tombstones, so that the deletion resumes after a restart. Thread-safe.
   */
  public Set<Long> purgedWithClicks() {
    return purgedWithClicks;
  }

  /** Creates a lookup for one thread. */
  public Lookup lookup() {
    return new Lookup(index, segments);
  }

  public LinkKeyHash keyHash() {
    return hash;
  }

  private int olderFrames(long number) {
    return NumberEntry.olderFrames(numbers.get(number));
  }

  /** Returns true if no existing or lost link has this hash. Only the writer may call this. */
  public boolean isFree(long key) {
    return index.hasNone(key) && !lost.has(key);
  }

  /** Prefetches the memory that a lookup of this key will read. Only the writer may call this. */
  public void touch(long key) {
    index.touch(key);
  }

  public void raiseNextNumber(long atLeast) {
    if (atLeast > nextNumber) {
      nextNumber = atLeast;
    }
  }

  public long takeNumber() {
    long number = nextNumber;
    nextNumber = number + 1;
    return number;
  }

  /** Returns the links that are not served because an edit or deletion may have been lost. */
  public List<Link> inDoubt() {
    NumberedLinks links = byNumber();
    return inDoubt.stream()
        .sorted()
        .map(number -> Optional.ofNullable(links.linkEvenInDoubt(number)))
        .flatMap(Optional::stream)
        .toList();
  }

  public @Nullable Link find(LinkKey key) {
    LinkFrame frame = servedFrame(key);
    return frame == null ? null : frame.linkIfValid(key, tags);
  }

  /** Returns the link with this number, or null if it is not being served. Thread-safe. */
  public @Nullable Link find(long number) {
    return read(links -> links.link(number));
  }

  /** Implements {@link gotourl.link.LinkStore#findHeir}. Thread-safe. */
  public OptionalLong heir(long number) {
    return read(links -> links.heir(number));
  }

  private <T extends @Nullable Object> T read(Function<NumberedLinks, T> reading) {
    NumberedLinks links =
        Objects.requireNonNullElseGet(spareReader.getAndSet(null), this::byNumber);
    T result = reading.apply(links);
    spareReader.set(links);
    return result;
  }

  /** Like {@link #find(LinkKey)}, but omits the metadata and author of a link without settings. */
  public @Nullable Link findToRedirect(LinkKey key) {
    LinkFrame frame = servedFrame(key);
    if (frame == null) {
      return null;
    }
    return frame.hasOnlyMetadata() ? frame.bareLink(key) : frame.linkIfValid(key, tags);
  }

  /** Implements {@link gotourl.link.LinkStore#prefetch}. Thread-safe. */
  public void prefetch(CodeBatch codes) {
    lookups.get().prefetch(codes, hash);
  }

  private @Nullable LinkFrame servedFrame(LinkKey key) {
    Lookup lookup = lookups.get();
    if (lookup.find(key, hash)) {
      return isInDoubt(lookup.frame().number()) ? null : lookup.frame();
    }
    if (lookup.isDamaged()) {
      damage.report(lookup.damagedPosition());
    }
    return null;
  }

  /** Returns whether the short code is or may be taken by an unreadable link. Thread-safe. */
  public boolean isUnreadable(LinkKey key) {
    return holder(lookups.get(), hash.of(key)) instanceof Holder.Unreadable;
  }

  /** Returns whether an edit or deletion of this link may have been lost to damage. Thread-safe. */
  public boolean isInDoubt(long number) {
    return !inDoubt.isEmpty() && inDoubt.contains(number);
  }

  /** Returns the number of links whose latest change may have been lost to damage. Thread-safe. */
  public int countInDoubt() {
    return inDoubt.size();
  }

  /** Returns the off-heap size of the key index. Thread-safe. */
  public long keyIndexBytes() {
    return index.bytes();
  }

  /** Returns the off-heap size of the number index. Thread-safe. */
  public long numberIndexBytes() {
    return numbers.bytes();
  }

  /**
   * Returns the link that has this short code, if any, even if that link is not served. Only the
   * writer thread may call this method.
   */
  public Holder holder(HashedKey key) {
    Holder holder = holder(own, key);
    if (own.isDamaged()) {
      damage.report(own.damagedPosition());
    }
    return holder;
  }

  private Holder holder(Lookup lookup, HashedKey key) {
    if (lookup.find(key)) {
      Link link = lookup.frame().linkIfValid(key.key(), tags);
      return link == null ? Holder.Unreadable.DAMAGED : new Holder.Held(link, lookup.position());
    }
    return lookup.isDamaged() || lost.has(key.hash())
        ? Holder.Unreadable.DAMAGED
        : Holder.Nobody.NOBODY;
  }

  public long segmentNumber(long position) {
    SegmentHeader header = segments.header(position);
    return header == null ? LinkFrame.NO_SEGMENT : header.number();
  }

  /** Returns the frame's fields that its codec does not decode. Only the writer may call this. */
  public byte[] unknownFields(long position) {
    return reader.read(position)
        ? new LinkFrame().of(reader).fields().unknown()
        : LinkFrameCodec.NO_BYTES;
  }

  /** Returns the size of the fields in the link's newest version. Thread-safe. */
  public int fieldsBytes(HashedKey key) {
    Lookup lookup = lookups.get();
    return lookup.find(key) ? lookup.frame().fieldsBytes() : 0;
  }

  /** Returns false if the frame shows that its link has only this code. Thread-safe. */
  public boolean mayHaveOtherCodes(HashedKey key) {
    Lookup lookup = lookups.get();
    return lookup.find(key)
        && (lookup.frame().hasSeveralCodes() || lookup.frame().mayBeOtherCode());
  }

  /** Creates a {@link LinkSource} for one page of search results, and for one thread at a time. */
  public LinkSource source() {
    return new SearchedLinks(this, numbers);
  }

  public long size() {
    return index.size() - inDoubt.size();
  }

  public long nextNumber() {
    return nextNumber;
  }
}
