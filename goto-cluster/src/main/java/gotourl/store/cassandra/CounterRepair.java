package gotourl.store.cassandra;

import gotourl.store.cassandra.CounterTables.Head;
import gotourl.store.cassandra.CounterTables.Sums;
import gotourl.store.cassandra.table.LinkPartition;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Makes the {@link LinkCounters} agree with a scan of the links. The scan is exact only if no count
 * has changed meanwhile. Every such change leaves an intent or a higher {@link #revision} behind.
 */
record CounterRepair(CounterTables tables, LinkPartition links, InstantSource clock) {

  List<Head> held() {
    Instant now = clock.instant();
    return tables.scan().stream().filter(head -> head.isHeld(now)).toList();
  }

  /** Resolves the intents in all free slots, and makes the list of slots agree with them. */
  void settle() {
    for (Head listed : tables.listed()) {
      Sums seen = tables.readSerial(listed.slot());
      if (listed.revision() > seen.head().revision() && !seen.head().isHeld(clock.instant())) {
        // The list ignores lower revisions. A server that takes the slot first soon catches up.
        boolean _ = tryRelease(seen, new Sums(listed, seen.counts()), Map.of());
      }
    }
    IntentResolver resolver = new IntentResolver(tables, links);
    for (Head head : tables.scan()) {
      do {
        resolver.sweep(Head.unused(head.slot()), clock.instant());
      } while (hasIntents(head) && !tables.read(head.slot()).head().isHeld(clock.instant()));
    }
  }

  private boolean hasIntents(Head head) {
    return !tables.intentsExcept(head.slot(), CounterTables.NO_RUN).isEmpty();
  }

  /** Returns a number that increases whenever the counts or the holder of any slot change. */
  long revision() {
    return revision(read());
  }

  private static long revision(Map<Integer, Sums> slots) {
    return slots.values().stream().mapToLong(sums -> sums.head().countsRevision()).sum();
  }

  private Map<Integer, Sums> read() {
    return tables.scan().stream()
        .map(Head::slot)
        .collect(Collectors.toMap(slot -> slot, tables::readSerial));
  }

  /**
   * Adds the difference between the counters and a scan to a free slot. Returns false, and changes
   * nothing, if a count may have changed since the scan began at {@code revision}.
   */
  boolean tryCorrect(Map<String, Long> counted, long revision) {
    // The intents come first, because a save replaces them with a higher revision.
    boolean isWriting = tables.scan().stream().anyMatch(this::hasIntents);
    Map<Integer, Sums> slots = read();
    if (isWriting || revision(slots) != revision) {
      return false;
    }
    Map<String, Long> changes = new HashMap<>(counted);
    for (Sums sums : slots.values()) {
      sums.counts().forEach((label, count) -> changes.merge(label, -count, Long::sum));
    }
    changes.values().removeIf(change -> change == 0);
    // Two concurrent repairs choose the same slot, so only one of them can save.
    Sums free =
        Stream.iterate(0, slot -> slot + 1)
            .map(slot -> slots.getOrDefault(slot, new Sums(Head.unused(slot), Map.of())))
            .filter(sums -> sums.head().heldUntil().equals(CounterTables.RELEASED))
            .findFirst()
            .orElseThrow();
    return changes.isEmpty() || tryRelease(free, free, changes);
  }

  private boolean tryRelease(Sums seen, Sums base, Map<String, Long> changes) {
    Sums next = base.next(UUID.randomUUID(), CounterTables.RELEASED, changes);
    boolean isSaved = tables.save(seen, next, List.of());
    if (isSaved) {
      tables.announce(next.head());
    }
    return isSaved;
  }
}
