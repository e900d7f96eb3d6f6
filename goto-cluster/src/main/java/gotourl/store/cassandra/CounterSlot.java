package gotourl.store.cassandra;

import com.datastax.oss.driver.api.core.cql.BoundStatement;
import gotourl.link.code.LinkKey;
import gotourl.store.cassandra.CounterTables.Head;
import gotourl.store.cassandra.CounterTables.Intent;
import gotourl.store.cassandra.CounterTables.Sums;
import gotourl.store.cassandra.IntentResolver.Resolution;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The slot that this server holds: its saved link counts, and the writes that they do not include
 * yet. Writes finish in any order but are saved in the order they started, so that each save can
 * delete a single range of intents.
 */
final class CounterSlot {

  final int slot;

  /** Identifies this lease and the intents that are written under it. */
  final UUID run;

  private final CounterTables tables;
  private final Predicate<String> isObsolete;

  /** The writes that the saved counts do not include, oldest first. */
  private final Deque<Write> writes = new ArrayDeque<>();

  /** The sum of the changes of the applied {@link #writes}. */
  private final Map<String, Long> unsaved = new HashMap<>();

  private Sums saved;
  private long nextEntry;

  /** A save that got no response and must be repeated unchanged. */
  private @Nullable Save unconfirmed;

  /** A save that includes the first {@code writes} unsaved writes. */
  private record Save(Sums seen, Sums next, List<BoundStatement> deletions, int writes) {}

  /**
   * Creates the slot for a lease that was just acquired.
   *
   * @param isObsolete selects the labels that are no longer counted
   */
  CounterSlot(CounterTables tables, UUID run, Sums saved, Predicate<String> isObsolete) {
    this.tables = tables;
    this.slot = saved.head().slot();
    this.run = run;
    this.saved = saved;
    this.isObsolete = isObsolete;
  }

  /** A link write that is about to start, is running or has finished. */
  final class Write {
    final Intent intent;
    private boolean isFinished;
    private boolean wasApplied;

    private Write(Intent intent) {
      this.intent = intent;
    }

    void finish(boolean applied) {
      synchronized (CounterSlot.this) {
        isFinished = true;
        wasApplied = applied;
        addTo(unsaved, 1);
      }
    }

    private void addTo(Map<String, Long> counts, long sign) {
      if (wasApplied) {
        intent.changes().forEach((label, change) -> counts.merge(label, sign * change, Long::sum));
      }
    }
  }

  synchronized Write begin(
      LinkKey key, UUID claim, @Nullable UUID seen, Map<String, Integer> changes) {
    Write write = new Write(new Intent(run, nextEntry++, key, claim, seen, changes));
    writes.add(write);
    return write;
  }

  /** Returns the slot's count for a label, including all finished writes. */
  synchronized long count(String label) {
    return saved.counts().getOrDefault(label, 0L) + unsaved.getOrDefault(label, 0L);
  }

  /** Passes on the saved counts, and then the changes of all finished writes. */
  synchronized void forEachCount(BiConsumer<String, Long> action) {
    saved.counts().forEach(action);
    unsaved.forEach(action);
  }

  synchronized Head head() {
    return saved.head();
  }

  synchronized boolean hasUnsaved() {
    return !writes.isEmpty() && writes.getFirst().isFinished;
  }

  /**
   * Saves the writes before the first unfinished one, and renews the lease. Call it from one thread
   * at a time.
   *
   * @param inherited the intents of earlier holders to count as well
   * @return false if another server has taken over the slot
   */
  boolean save(Instant heldUntil, Resolution inherited) {
    return confirm() && apply(prepare(heldUntil, inherited));
  }

  /** Repeats a save that got no response. Returns false if the slot was taken over. */
  boolean confirm() {
    return unconfirmed == null || apply(unconfirmed);
  }

  private synchronized Save prepare(Instant heldUntil, Resolution inherited) {
    List<Write> finished = writes.stream().takeWhile(write -> write.isFinished).toList();
    Map<String, Long> changes = new HashMap<>(inherited.changes());
    finished.forEach(write -> write.addTo(changes, 1));
    Sums next = saved.next(run, heldUntil, changes);
    next.counts().keySet().removeIf(isObsolete);
    List<BoundStatement> deletions = new ArrayList<>(inherited.deletions());
    if (!finished.isEmpty()) {
      deletions.add(tables.deletionBelow(slot, run, finished.getLast().intent.entry() + 1));
    }
    return new Save(saved, next, deletions, finished.size());
  }

  private boolean apply(Save save) {
    unconfirmed = save;
    boolean isHeld = tables.save(save.seen, save.next, save.deletions);
    unconfirmed = null;
    if (isHeld) {
      forget(save);
      tables.announce(save.next.head());
    }
    return isHeld;
  }

  private synchronized void forget(Save save) {
    saved = save.next;
    for (int i = 0; i < save.writes; i++) {
      writes.removeFirst().addTo(unsaved, -1);
    }
    unsaved.values().removeIf(change -> change == 0);
  }
}
