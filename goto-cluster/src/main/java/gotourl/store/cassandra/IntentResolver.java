package gotourl.store.cassandra;

import com.datastax.oss.driver.api.core.cql.BoundStatement;
import gotourl.store.cassandra.CounterTables.Head;
import gotourl.store.cassandra.CounterTables.Intent;
import gotourl.store.cassandra.CounterTables.Sums;
import gotourl.store.cassandra.table.LinkPartition;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;

/**
 * Counts the link writes that a server left unsaved in its slot because it was killed, stalled or
 * lost the quorum. Several servers may try at once, and a compare-and-set lets one of them succeed.
 */
record IntentResolver(CounterTables tables, LinkPartition links) {

  /** The limit on writes per step, so that a backlog does not delay the renewal of a lease. */
  private static final int MAX_WRITES = 100;

  /**
   * The outcome of some abandoned writes.
   *
   * @param changes the count changes of the writes that were applied
   * @param deletions the statements that delete the intents
   * @param isComplete whether the slot has no other abandoned writes
   */
  record Resolution(Map<String, Long> changes, List<BoundStatement> deletions, boolean isComplete) {

    static final Resolution NONE = new Resolution(Map.of(), List.of(), true);
  }

  /** Finds out which writes of other runs were applied, and prevents the rest from applying. */
  Resolution resolve(int slot, UUID exceptRun) {
    // Earlier versions leave an intent for each attempt of a write, which counts only once.
    Map<UUID, List<Intent>> writes =
        tables.intentsExcept(slot, exceptRun).stream()
            .collect(Collectors.groupingBy(Intent::claim, LinkedHashMap::new, Collectors.toList()));
    Map<String, Long> changes = new HashMap<>();
    List<BoundStatement> deletions = new ArrayList<>();
    for (List<Intent> attempts : writes.values().stream().limit(MAX_WRITES).toList()) {
      if (attempts.stream().anyMatch(each -> links.settle(each.key(), each.seen(), each.claim()))) {
        attempts
            .getLast()
            .changes()
            .forEach((label, change) -> changes.merge(label, (long) change, Long::sum));
      }
      // A range deletion could also hide an intent that a stalled server has yet to insert.
      attempts.forEach(intent -> deletions.add(tables.deletion(slot, intent)));
    }
    return new Resolution(changes, deletions, writes.size() <= MAX_WRITES);
  }

  /**
   * Counts abandoned writes in a slot unless it is held, and releases the slot once none are left.
   * Also corrects the slot's listing, because its holder may have died before announcing a save.
   */
  void sweep(Head listed, Instant now) {
    // A serial read completes a save in progress, so the intents that it deletes are not found.
    Sums sums = tables.readSerial(listed.slot());
    if (!sums.head().isHeld(now)) {
      Resolution found = resolve(listed.slot(), CounterTables.NO_RUN);
      if (!found.deletions().isEmpty() || !sums.head().heldUntil().equals(CounterTables.RELEASED)) {
        // An expired lease keeps the slot first in line for the next sweep.
        Instant heldUntil = found.isComplete() ? CounterTables.RELEASED : now.minusSeconds(1);
        Sums next = sums.next(UUID.randomUUID(), heldUntil, found.changes());
        if (tables.save(sums, next, found.deletions())) {
          sums = next;
        }
      }
    }
    if (sums.head().revision() > listed.revision()) {
      tables.announce(sums.head());
    }
  }
}
