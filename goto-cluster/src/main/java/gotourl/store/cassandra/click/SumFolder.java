package gotourl.store.cassandra.click;

import gotourl.store.cassandra.click.DeletionLog.Snapshot;
import gotourl.store.cassandra.click.SumRows.Stored;
import gotourl.store.cassandra.click.SumStore.Sum;
import gotourl.store.cassandra.click.SumStore.SumKey;
import java.time.Duration;
import java.time.InstantSource;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;

/**
 * Combines the aggregates of finished journals into one row per group and day, so that a report's
 * cost does not depend on the number of servers. Each finishes one of its {@link JournalParts}
 * daily.
 *
 * <p>One run writes the folded row, which names the journals that it has taken in. Readers get that
 * row first and skip the rows that it names. A later run deletes those rows. Every version of the
 * folded row is thus correct on its own, wherever a run stops and whichever write wins.
 */
record SumFolder(SumRows rows, SumDirectory directory, InstantSource clock) {

  /** How long a folded row must be unchanged, so that no reader still has its earlier version. */
  private static final Duration SETTLING_TIME = Duration.ofMinutes(10);

  /** The number of journals per run. The others wait for a later run. */
  private static final int MAX_JOURNALS = 1_000;

  /** The number of folded rows after which a run begins no further day. They take a few minutes. */
  private static final int MAX_ROWS = 20_000;

  void fold(Snapshot deleted) {
    Map<Long, Set<UUID>> journalsByDay = new TreeMap<>();
    for (UUID journal : directory.unfolded().stream().limit(MAX_JOURNALS).toList()) {
      List<Long> days = directory.days(journal);
      days.forEach(day -> journalsByDay.computeIfAbsent(day, _ -> new HashSet<>()).add(journal));
      if (days.isEmpty()) {
        directory.markFolded(journal);
      }
    }
    int visited = 0;
    for (Map.Entry<Long, Set<UUID>> each : journalsByDay.entrySet()) {
      if (visited < MAX_ROWS) {
        visited += foldDay(each.getKey(), each.getValue(), deleted);
      }
    }
  }

  /** Folds the rows of a day, and returns the number of its groups. */
  private int foldDay(long day, Set<UUID> finished, Snapshot deleted) {
    Set<UUID> done = new HashSet<>(finished);
    List<String> groups = directory.groups(day);
    for (String group : groups) {
      done.removeAll(foldGroup(new SumKey(group, day, SumRows.FOLDED), finished, deleted));
    }
    done.forEach(journal -> directory.markFolded(journal, day));
    return groups.size();
  }

  /** Updates one folded row, and returns the journals whose rows a later run must delete. */
  private Set<UUID> foldGroup(SumKey key, Set<UUID> finished, Snapshot deleted) {
    long settled = ClickTimes.micros(clock.instant().minus(SETTLING_TIME));
    DaySum sum = new DaySum();
    long written = 0;
    int ttl = ClickRetention.EXPIRED;
    Set<UUID> included = Set.of();
    Set<UUID> remaining = new HashSet<>();
    boolean isChanged = false;
    for (Stored row : rows.read(key.group(), key.day(), key.day() + 1)) {
      if (row.journal().equals(SumRows.FOLDED)) {
        sum = deleted.erase(row).orElse(row).decode();
        written = row.written();
        ttl = row.ttl();
        included = row.folded();
      } else if (included.contains(row.journal())) {
        if (written < settled) {
          rows.delete(row);
        } else {
          remaining.add(row.journal());
        }
      } else if (finished.contains(row.journal())
          && sum.tryAdd(deleted.erase(row).orElse(row).decode())) {
        remaining.add(row.journal());
        ttl = Math.max(ttl, row.ttl());
        isChanged = true;
      }
    }
    if (isChanged) {
      Sum folded = new Sum(key, 0, sum.values(), sum.details());
      rows.rewrite(new Stored(folded, written, ttl, remaining), clock.instant());
    }
    return remaining;
  }
}
