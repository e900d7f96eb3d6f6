package gotourl.store.cassandra;

import gotourl.link.UnreachableException;
import gotourl.link.code.LinkKey;
import gotourl.store.cassandra.CounterSlot.Write;
import gotourl.store.cassandra.CounterTables.Head;
import gotourl.store.cassandra.CounterTables.Intent;
import gotourl.store.cassandra.CounterTables.Sums;
import gotourl.store.cassandra.IntentResolver.Resolution;
import gotourl.store.cassandra.list.Labels;
import gotourl.store.cassandra.session.CassandraSession;
import gotourl.store.cassandra.table.LinkPartition;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Maintains exact link counts per {@linkplain Labels label}. A shared counter would be a hot row,
 * and increments cannot be retried after a timeout. So each server has a slot (a partition) with
 * its own sums, and a count is the total over all slots. An intent is a row that announces a write:
 *
 * <pre>
 * record the intent -&gt; write the link -&gt; atomically add to the sums and delete the intent
 * </pre>
 *
 * <p>A server leases its slot and renews the lease with each save. When a lease expires, the
 * running servers count the slot's remaining intents with an {@link IntentResolver}.
 */
final class LinkCounters {

  private static final Logger LOG = System.getLogger(CassandraStore.class.getName());

  /** The duration of a slot's lease, which exceeds the renewal interval plus any clock skew. */
  static final Duration LEASE = Duration.ofSeconds(20);

  private static final Duration RENEWAL = LEASE.dividedBy(4);

  /**
   * The time between saves, per running server. It limits the writes to the list of slots, and each
   * server's reads of other slots, to about ten a second.
   */
  private static final Duration PAUSE_PER_SERVER = Duration.ofMillis(100);

  /** The limit on slots, which far exceeds the number of servers that run at once. */
  private static final int MAX_SLOTS = 4_096;

  private final CounterTables tables;
  private final LinkPartition links;
  private final IntentResolver resolver;
  private final BooleanSupplier isUpgraded;
  private final Predicate<String> isObsolete;
  private final InstantSource clock;

  /** The saved counts of all other slots, by slot number. */
  private final Map<Integer, Sums> others = new ConcurrentHashMap<>();

  /** Link writes that threw an exception, so it is unknown whether they were applied. */
  private final Queue<Write> unknown = new ConcurrentLinkedQueue<>();

  private volatile @Nullable CounterSlot own;
  private volatile int servers = 1;

  // Only the refreshing thread uses the remaining fields.
  private Instant refreshedAt = Instant.EPOCH;
  private Instant sweptAt = Instant.EPOCH;
  private int sweeps;

  /** When the current series of successful refreshes began. */
  private Instant connectedSince = Instant.EPOCH;

  /**
   * Creates the counters, which accept writes after the first successful {@link #refresh}.
   *
   * @param isUpgraded returns false until the {@link DataUpgrade} has announced the slots of schema
   *     version 1
   * @param isObsolete selects the labels that are no longer counted, such as a deleted tag
   */
  LinkCounters(
      CassandraSession session,
      LinkPartition links,
      BooleanSupplier isUpgraded,
      Predicate<String> isObsolete,
      InstantSource clock) {
    this.tables = new CounterTables(session);
    this.links = links;
    this.resolver = new IntentResolver(tables, links);
    this.isUpgraded = isUpgraded;
    this.isObsolete = isObsolete;
    this.clock = clock;
  }

  /**
   * Runs a write to a link and updates the counts if it was applied.
   *
   * @param seen the partition head that the write expects
   * @param before the link's counted labels before the write
   * @param write performs the write and returns whether it was applied
   */
  boolean count(
      LinkKey key,
      UUID claim,
      @Nullable UUID seen,
      Set<String> before,
      Set<String> after,
      BooleanSupplier write) {
    CounterSlot slot = own;
    if (slot == null) {
      throw new UnreachableException(
          "this server has not joined the cluster", CassandraSession.RETRY_AFTER);
    }
    Map<String, Integer> changes = Labels.changes(before, after);
    if (changes.isEmpty()) {
      return write.getAsBoolean();
    }
    Write pending = slot.begin(key, claim, seen, changes);
    try {
      CassandraSession.await(tables.insertAsync(slot.slot, pending.intent));
    } catch (RuntimeException e) {
      pending.finish(false);
      throw e;
    }
    boolean isApplied;
    try {
      isApplied = write.getAsBoolean();
    } catch (RuntimeException e) {
      unknown.add(pending);
      throw e;
    }
    pending.finish(isApplied);
    if (!isApplied) {
      // A retry has the same write ID, so another server could count this intent as well.
      tables.delete(slot.slot, pending.intent);
    }
    return isApplied;
  }

  /** Returns the number of links with this label, as of the last refresh. */
  long count(String label) {
    CounterSlot slot = own;
    long count = slot == null ? 0 : slot.count(label);
    for (Sums sums : others.values()) {
      if (slot == null || sums.head().slot() != slot.slot) {
        count += sums.counts().getOrDefault(label, 0L);
      }
    }
    return Math.max(0, count);
  }

  /** Returns the counts of all labels with this prefix, as of the last refresh. */
  Map<String, Long> counts(String prefix) {
    Map<String, Long> counts = new HashMap<>();
    BiConsumer<String, Long> add =
        (label, count) -> {
          if (label.startsWith(prefix)) {
            counts.merge(label, count, Long::sum);
          }
        };
    CounterSlot slot = own;
    if (slot != null) {
      slot.forEachCount(add);
    }
    others.values().stream()
        .filter(sums -> slot == null || sums.head().slot() != slot.slot)
        .forEach(sums -> sums.counts().forEach(add));
    return counts;
  }

  /** Returns the number of running servers that can write links, which is at least 1. */
  int servers() {
    return servers;
  }

  private List<Head> slots() {
    return isUpgraded.getAsBoolean() ? tables.listed() : tables.scan();
  }

  private void load(List<Head> slots) {
    Instant now = clock.instant();
    servers = Math.max(1, (int) slots.stream().filter(head -> head.isHeld(now)).count());
    CounterSlot slot = own;
    for (Head head : slots) {
      Sums known = others.get(head.slot());
      boolean isOwn = slot != null && slot.slot == head.slot();
      if (!isOwn && (known == null || head.hasNewerCountsThan(known.head()))) {
        others.put(head.slot(), tables.read(head.slot()));
      }
    }
  }

  /**
   * Saves this server's changes, loads other servers' counts, and counts abandoned writes. The
   * first call acquires a slot. Not thread-safe.
   */
  void refresh() {
    Instant now = clock.instant();
    if (isWithin(PAUSE_PER_SERVER.multipliedBy(servers - 1L), refreshedAt, now)
        && isWithin(RENEWAL, refreshedAt, now)) {
      return;
    }
    if (!isWithin(RENEWAL.multipliedBy(2), refreshedAt, now)) {
      connectedSince = now;
    }
    CounterSlot slot = saveOrAcquire(now);
    settleUnknown();
    List<Head> slots = slots();
    load(slots);
    // After an outage all leases have expired, and their holders need time to renew them.
    if (!isWithin(RENEWAL, connectedSince, now)) {
      sweep(slot, slots, now);
    }

    refreshedAt = now;
  }

  /** Returns whether less than {@code time} has passed. Returns false if the clock was set back. */
  private static boolean isWithin(Duration time, Instant since, Instant now) {
    return !now.isBefore(since) && now.isBefore(since.plus(time));
  }

  private void settleUnknown() {
    for (Write write = unknown.peek(); write != null; write = unknown.peek()) {
      Intent intent = write.intent;
      write.finish(links.settle(intent.key(), intent.seen(), intent.claim()));
      unknown.remove();
    }
  }

  private CounterSlot saveOrAcquire(Instant now) {
    CounterSlot slot = own;
    if (slot != null) {
      boolean isDue =
          slot.hasUnsaved() || !isWithin(RENEWAL, slot.head().heldUntil().minus(LEASE), now);
      if (isDue ? slot.save(now.plus(LEASE), Resolution.NONE) : slot.confirm()) {
        return slot;
      }
      LOG.log(
          Level.WARNING,
          "this server was unresponsive for too long, so another server took over its link "
              + "counters");
    }
    slot = acquire(now);
    own = slot;
    others.remove(slot.slot);
    return slot;
  }

  /** Leases the lowest slot that is free. */
  private CounterSlot acquire(Instant now) {
    Set<Integer> held =
        slots().stream()
            .filter(head -> head.isHeld(now))
            .map(Head::slot)
            .collect(Collectors.toSet());
    for (int number = 0; number < MAX_SLOTS; number++) {
      if (held.contains(number)) {
        continue;
      }
      Sums seen = tables.readSerial(number);
      UUID run = CounterTables.newRun();
      Sums next = seen.next(run, now.plus(LEASE), Map.of());
      if (!seen.head().isHeld(now) && tables.save(seen, next, List.of())) {
        tables.insertPlaceholder(number);
        tables.announce(next.head());
        return new CounterSlot(tables, run, next, isObsolete);
      }
    }
    throw new UnreachableException(
        "all " + MAX_SLOTS + " link counter slots are in use", CassandraSession.RETRY_AFTER);
  }

  /**
   * Counts abandoned writes in expired slots at once. A server can also leave some in a slot that
   * it has released or lost, so this server's slot and one free slot are checked periodically.
   */
  private void sweep(CounterSlot slot, List<Head> slots, Instant now) {
    List<Head> free =
        slots.stream().filter(head -> head.slot() != slot.slot && !head.isHeld(now)).toList();
    free.stream()
        .filter(head -> !head.heldUntil().equals(CounterTables.RELEASED))
        .findFirst()
        .ifPresent(expired -> resolver.sweep(expired, now));
    if (isWithin(RENEWAL, sweptAt, now)) {
      return;
    }
    if (!free.isEmpty()) {
      resolver.sweep(free.get(Math.floorMod(sweeps++, free.size())), now);
    }
    Resolution inherited = resolver.resolve(slot.slot, slot.run);
    if (!inherited.deletions().isEmpty()) {
      // If the slot was lost, the next renewal notices it.
      boolean _ = slot.save(now.plus(LEASE), inherited);
    }
    if (inherited.isComplete()) {
      sweptAt = now;
    }
  }

  /** Saves the counts and releases the slot. The refreshing thread must have stopped. */
  void close() {
    CounterSlot slot = own;
    if (slot != null) {
      // If the slot was lost, its new holder counts the unsaved writes.
      boolean _ = slot.save(CounterTables.RELEASED, Resolution.NONE);
    }
  }
}
