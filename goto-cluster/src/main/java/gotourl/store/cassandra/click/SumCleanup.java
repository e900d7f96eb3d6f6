package gotourl.store.cassandra.click;

import gotourl.store.cassandra.click.DeletionLog.Snapshot;
import gotourl.store.cassandra.click.SumRows.Stored;
import gotourl.store.cassandra.click.SumStore.SumKey;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;

/** Rewrites stored aggregates. */
record SumCleanup(SumRows rows, SumDirectory directory, DeletionLog log, InstantSource clock) {

  /** How many snapshots of the log a run applies, enough for a million rarely clicked links. */
  private static final int MAX_ROUNDS = 35;

  /**
   * Returns a cleanup whose clock is not ahead of a Cassandra node's. A server with a new data
   * directory has no other way to notice that its clock is wrong.
   */
  SumCleanup notAheadOf(Instant nodeTime) {
    Duration offset = Duration.between(clock.instant(), nodeTime);
    return offset.isNegative()
        ? new SumCleanup(rows, directory, log, InstantSource.offset(clock, offset))
        : this;
  }

  /** Folds the rows of finished journals, and erases deleted links from all rows. */
  void run() {
    Instant begin = clock.instant();
    Snapshot deleted = log.reload();
    new SumFolder(rows, directory, clock).fold(deleted);
    for (int round = 1; round <= MAX_ROUNDS; round++) {
      erase(deleted);
      if (!tryRemove(deleted, begin) || !deleted.deletions().isTruncated()) {
        return;
      }
      deleted = log.reload();
    }
  }

  private void erase(Snapshot deleted) {
    for (long day : deleted.days()) {
      for (String group : directory.groups(day)) {
        for (Stored row : rows.read(group, day, day + 1)) {
          deleted.erase(row).ifPresent(erased -> rows.rewrite(erased, clock.instant()));
        }
      }
    }
  }

  /** Removes applied entries from the log. Returns false if all of them are too recent. */
  private boolean tryRemove(Snapshot deleted, Instant begin) {
    // A deletion stays in the log while servers may still upload clicks that it covers.
    Optional<ClickDeletion> last =
        deleted.entries().stream()
            .filter(entry -> entry.time().plus(ClickDeletion.MAX_BACKLOG).isBefore(begin))
            .reduce((_, later) -> later);
    last.ifPresent(log::removeThrough);
    return last.isPresent();
  }

  /**
   * Adds the rows of earlier versions to the directory, and moves the referrer pages of schema
   * version 1 into the column that expires. They get the TTL of their row's visitor IDs.
   */
  void upgrade() {
    for (Stored row : rows.scan()) {
      SumKey key = row.sum().key();
      if (!row.journal().equals(SumRows.FOLDED)) {
        directory.add(List.of(key));
      }
      if (SumRows.isOfFirstSchema(row.sum().values()) && key.day() != SumStore.ALL_TIME) {
        rows.rewrite(row.with(row.decode()), clock.instant());
      }
    }
  }
}
