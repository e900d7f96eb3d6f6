package gotourl.store.embedded.table;

import gotourl.journal.Segments;
import gotourl.link.Link;
import gotourl.link.LinkStore;
import gotourl.link.code.DomainKey;
import gotourl.store.embedded.index.NumberEntry;
import gotourl.store.embedded.record.JournalRecord;
import gotourl.store.embedded.record.LinkKeyHash;
import java.io.IOException;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.function.IntPredicate;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Everything that a store keeps in memory, restored from its journal: the index of links, the
 * auxiliary tables, the secondary indexes, the identity of the store, and its sequences of codes.
 * Written by one thread (first recovery, then the save loop).
 */
public final class StoreTables {

  /** The minimum size of a claim frame: checksum, length, kind, sequence and next number. */
  private static final int MIN_CLAIM_BYTES = 8;

  private final AuxiliaryTables auxiliary = new AuxiliaryTables();
  private final SecondaryIndexes secondary;
  private final LinkTable links;
  private final SimilarCodes similar;

  private final AtomicLongArray claimed = new AtomicLongArray(LinkStore.MAX_SEQUENCE + 1);

  /** Whether this copy of a store must still switch to different codes than the original. */
  private volatile boolean needsFork;

  private volatile JournalRecord.@Nullable StoreIdentity identity;

  public StoreTables(Segments segments, LinkKeyHash hash) {
    links = new LinkTable(segments, hash, auxiliary.tags());
    similar = new SimilarCodes(this);
    secondary = new SecondaryIndexes(links);
  }

  public LinkTable links() {
    return links;
  }

  /** Returns the index for case-insensitive lookups of short codes. */
  public SimilarCodes similar() {
    return similar;
  }

  /** Returns the auxiliary tables, which only the writer may change. */
  public AuxiliaryTables auxiliary() {
    return auxiliary;
  }

  /** Returns the secondary indexes, which only the writer may change. */
  public SecondaryIndexes secondary() {
    return secondary;
  }

  /** Enables the index of targets. Call it before other threads see the tables. */
  public ReuseIndex indexTargets() {
    return secondary.indexTargets(
        links.keyHash().seed(), auxiliary().tags(), number -> links.byNumber().link(number));
  }

  /** Returns the crawlable links of this domain, newest first. The stream is not thread-safe. */
  public Stream<Link> crawlable(int ofDomain) {
    LongStream numbers = secondary.crawlable().newestFirst(ofDomain);
    return links.byNumber().links(numbers).filter(link -> link.settings().crawlable());
  }

  /** The state of the tables except for the positions of frames. */
  @SuppressWarnings("ArrayRecordComponent") // equals() is never called.
  public record State(
      JournalRecord.StoreIdentity identity,
      long nextNumber,
      long[] claimed,
      Collection<Long> purging,
      AuxiliaryTables auxiliary,
      List<RetryTable.Entry> retries,
      List<CrawlableNumbers.Page> crawlable) {}

  /**
   * Returns a copy of the state. Call it on the writer thread, or while nothing is being written.
   */
  public State state() {
    return new State(
        identity(),
        links.nextNumber(),
        LongStream.range(0, claimed.length()).map(i -> claimed.get((int) i)).toArray(),
        List.copyOf(links.purging()),
        auxiliary.copy(),
        secondary.retries().entries(),
        secondary.crawlable().pages());
  }

  /** Loads a checkpoint into the empty tables. Returns whether any frames have moved since then. */
  boolean load(CheckpointFile checkpoint, IntPredicate isGone) throws IOException {
    boolean hasUnresolved = links.load(checkpoint, isGone);
    CheckpointMap map = checkpoint.map();
    identify(map.identity());
    for (int sequence = 0; sequence < claimed.length(); sequence++) {
      claimed.set(sequence, map.claimed()[sequence]);
    }
    map.auxiliary().forEach(auxiliary::apply);
    auxiliary.deletedRows().load(checkpoint);
    secondary.externalIds().load(checkpoint);
    map.retries().forEach(secondary.retries()::put);
    map.crawlable().forEach(secondary.crawlable()::load);
    return hasUnresolved;
  }

  /** Applies a change that has been saved. Only the writer may call this. */
  public void apply(LinkChange change) {
    switch (change) {
      case LinkChange.Identified(JournalRecord.StoreIdentity stored) -> identify(stored);
      case LinkChange.Forked _ -> needsFork = false;
      case LinkChange.Several(List<LinkChange> changes) -> changes.forEach(this::apply);
      case LinkChange.Tagged(int[] less, int[] more) -> {
        auxiliary.tags().count(less, -1);
        auxiliary.tags().count(more, 1);
      }
      case LinkChange.Claimed(int sequence, long next) -> {
        claimed.set(sequence, next);
        if (sequence == LinkStore.NUMBERS) {
          links.raiseNextNumber(next);
        }
      }
      case LinkChange.Recorded(List<LinkChange.PlacedRecord> records) ->
          records.forEach(each -> apply(each.record(), each.position()));
      case LinkChange.Purged(long number) -> links.purge(number);
      case LinkChange.Replaced replaced -> links.replace(replaced);
      case LinkChange.Removed removed -> {
        links.remove(removed);
        auxiliary.visits().remove(removed.number());
      }
    }
  }

  private void identify(JournalRecord.StoreIdentity stored) {
    identity = stored;
    auxiliary.domains().ofDefault(domain());
  }

  /** Applies an auxiliary record at this position. Only the writer may call this. */
  void apply(JournalRecord.Auxiliary record, long position) {
    auxiliary.apply(record);
    if (AuxiliaryTables.isShortLived(record)) {
      links.supersede(position);
    }
  }

  /**
   * Returns whether a frame with this record is still needed. The result is only valid if the
   * journal is undamaged. Thread-safe.
   */
  public boolean isNeeded(JournalRecord.Auxiliary record) {
    return auxiliary.isNeeded(record)
        && !(record instanceof JournalRecord.Visited visited
            && !NumberEntry.isLink(links.entry(visited.number())));
  }

  /** Skips all numbers and generated codes that a damaged range in this segment may have used. */
  void skipPossiblyUsedNumbers(long segmentBase, long damagedBytes) {
    links.raiseNextNumber(segmentBase + LinkTable.MAX_NUMBERS_PER_SEGMENT);
    auxiliary.skipPossiblyUsedNumbers(damagedBytes, links.nextNumber());
    long claims = 1 + damagedBytes / MIN_CLAIM_BYTES;
    // The loop excludes the link number sequence, which was already advanced above.
    for (int i = 0; i < LinkStore.NUMBERS; i++) {
      claimed.addAndGet(i, claims * LinkStore.MAX_CLAIM);
    }
  }

  /**
   * Makes the next reservation of codes move the code sequences to new positions, so that this copy
   * of a store does not generate the same codes as the original.
   */
  public void forkAtNextClaim() {
    needsFork = true;
  }

  /**
   * Returns whether this copy must still switch to different codes than the original. Thread-safe.
   */
  public boolean needsFork() {
    return needsFork;
  }

  /** Returns the first unclaimed number of the sequence. Thread-safe. */
  public long claimed(int sequence) {
    return claimed.get(sequence);
  }

  public JournalRecord.@Nullable StoreIdentity identityIfAny() {
    return identity;
  }

  /** Returns the store's newest identity record. Thread-safe. */
  public JournalRecord.StoreIdentity identity() {
    JournalRecord.StoreIdentity known = identity;
    if (known == null) {
      throw new IllegalStateException("the store has no identity record");
    }
    return known;
  }

  /**
   * Returns the default domain, which is case-sensitive until the identity record has been read.
   */
  public DomainKey domain() {
    JournalRecord.StoreIdentity known = identity;
    return DomainKey.ofDefault(known != null && known.foldsCase());
  }
}
