package gotourl.store.embedded.repair;

import gotourl.journal.Disk;
import gotourl.journal.IncompleteMarker;
import gotourl.journal.Journal;
import gotourl.journal.Segments;
import gotourl.store.embedded.record.LinkKeyHash;
import gotourl.store.embedded.record.RecordCodec;
import gotourl.store.embedded.table.Recovery;
import gotourl.store.embedded.table.StoreTables;
import java.io.IOException;
import java.security.SecureRandom;
import java.util.Set;
import java.util.function.Consumer;

/**
 * The links of a journal, fully read and with all checksums verified. Taking a snapshot needs no
 * lock and does not modify the journal.
 */
record Snapshot(Segments segments, StoreTables tables, Recovery recovery) implements AutoCloseable {

  /**
   * A read is retried if a running server deletes segments during it. Deletions are many seconds
   * apart and a read takes less time, so a few attempts are enough.
   */
  private static final int MAX_ATTEMPTS = 5;

  /**
   * Reads a journal, even while a server is using it.
   *
   * @param findings receives one line for each damaged range or other notable finding
   */
  static Snapshot read(Disk disk, Consumer<String> findings) throws IOException {
    IncompleteMarker.requireAbsent(disk);
    for (int i = 1; ; i++) {
      Set<String> before = Set.copyOf(disk.list());
      try {
        Snapshot read = readOnce(disk, findings);
        if (read.recovery.losses() == 0
            || i >= MAX_ATTEMPTS
            || before.equals(Set.copyOf(disk.list()))) {
          return read;
        }
        read.close();
      } catch (IOException e) {
        if (i >= MAX_ATTEMPTS || before.equals(Set.copyOf(disk.list()))) {
          throw e;
        }
      }
      findings.accept("segments changed during the check; checking again");
    }
  }

  /** Reads the directory even if it is marked as incomplete. */
  static Snapshot readOnce(Disk disk, Consumer<String> findings) throws IOException {
    Segments segments = new Segments();
    try {
      StoreTables tables = new StoreTables(segments, LinkKeyHash.random(new SecureRandom()));
      Recovery recovery = new Recovery(tables, findings);
      Journal.replay(disk, RecordCodec.CONTENT, segments, recovery);
      return new Snapshot(segments, tables, recovery);
    } catch (IOException | RuntimeException e) {
      segments.close();
      throw e;
    }
  }

  @Override
  public void close() {
    segments.close();
  }
}
