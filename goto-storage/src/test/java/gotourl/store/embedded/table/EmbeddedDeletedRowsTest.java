package gotourl.store.embedded.table;

import static gotourl.support.Keys.key;
import static org.assertj.core.api.Assertions.assertThat;

import gotourl.journal.SyncPolicy;
import gotourl.link.DeletedRow;
import gotourl.link.LinkStore;
import gotourl.store.embedded.EmbeddedStore;
import gotourl.store.embedded.Retention;
import gotourl.store.embedded.record.JournalRecord;
import gotourl.store.embedded.record.JournalRecord.RowDeleted;
import gotourl.store.embedded.record.JournalRecord.RowForgotten;
import gotourl.store.embedded.search.SimStore;
import gotourl.support.SimDisk;
import java.time.Duration;
import java.util.HashSet;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;

class EmbeddedDeletedRowsTest {

  private static final Retention NO_HISTORY = new Retention(Duration.ZERO, 0);
  private static final int SEGMENT_BYTES = 1 << 12;

  private final SimDisk disk = new SimDisk(1);

  @Test
  void rowsSurviveCrashesCheckpointsAndCompaction() throws Exception {
    Random random = new Random(7);
    Set<DeletedRow> expected = new HashSet<>();
    EmbeddedStore store = SimStore.open(disk, SyncPolicy.ALWAYS, SEGMENT_BYTES, NO_HISTORY, 1);
    store.add(key("hot"), "http://hot/");
    for (int i = 1; i <= 400; i++) {
      DeletedRow row = new DeletedRow(random.nextInt(-20, 20), random.nextInt(-1, 2));
      if (random.nextInt(3) == 0) {
        store.deletedRows().remove(row);
        expected.remove(row);
      } else {
        store.deletedRows().add(row);
        store.deletedRows().add(row);
        expected.add(row);
      }
      store.replace(key("hot"), LinkStore.ANY_VERSION, "http://hot/" + "x".repeat(200));
      while (store.saveOnce()) {
        // A batch in such a small segment cannot hold all these saves.
      }
      store.maintenance().maintainOnce();
      if (i % 100 == 0) {
        disk.crash();
        store =
            i % 200 == 0
                ? SimStore.openWithoutCheckpoints(
                    disk, SyncPolicy.ALWAYS, SEGMENT_BYTES, NO_HISTORY, i)
                : SimStore.open(disk, SyncPolicy.ALWAYS, SEGMENT_BYTES, NO_HISTORY, i);
        assertThat(store.deletedRows().all()).hasSameElementsAs(expected);
      }
    }
    assertThat(disk.list())
        .as("a compacted segment")
        .anyMatch(name -> name.matches("\\w+\\.\\w+\\.seg"));
  }

  @Test
  void aCheckpointHoldsMoreRowsThanFitIntoOneBlock() throws Exception {
    try (EmbeddedStore store = SimStore.open(disk)) {
      for (long i = 0; i < 5_000; i++) {
        store.deletedRows().add(new DeletedRow(i << 50, i));
        if (i % 100 == 99) {
          store.saveOnce();
        }
      }
    }

    assertThat(disk.list()).contains(CheckpointFile.NAME);
    assertThat(SimStore.open(disk).deletedRows().all()).hasSize(5_000).doesNotHaveDuplicates();
  }

  @Test
  void compactionErasesTheHashOfAForgottenRow() {
    DeletedRowTable table = new DeletedRowTable();
    RowDeleted deleted = new RowDeleted(1, new DeletedRow(-1, 0), JournalRecord.NO_TIME);
    table.apply(deleted);
    assertThat(table.isNeeded(deleted)).isTrue();

    table.apply(new RowForgotten(1, JournalRecord.NO_TIME));

    assertThat(table.isNeeded(deleted)).isFalse();
  }
}
