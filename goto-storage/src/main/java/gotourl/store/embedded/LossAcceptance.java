package gotourl.store.embedded;

import gotourl.journal.SaveLoop;
import gotourl.link.LinkStore;
import gotourl.store.embedded.record.JournalRecord;
import gotourl.store.embedded.table.StoreTables;
import gotourl.store.embedded.table.VisitTable;
import gotourl.store.embedded.write.LinkRecordWriter;
import java.util.List;

/** Writes the records that let a store continue safely after journal segments were lost. */
final class LossAcceptance {

  /** The number of visit records per batch, which is well within the batch size limit. */
  private static final int VISITS_PER_BATCH = 1_000;

  private LossAcceptance() {}

  /**
   * Reserves every code, credential, domain and tag number that the lost segments may have used,
   * and records that visit counts may be too low. Afterwards the journal shows no sign of the loss.
   * Link numbers are covered by the base number of the new segment.
   */
  static void save(StoreTables tables, LinkRecordWriter recordWriter, SaveLoop saveLoop)
      throws OpenException {
    int sequences = LinkStore.MAX_SEQUENCE + 1;
    saveDoubts(tables, recordWriter, saveLoop);
    StoreOpener.save(
        tables,
        saveLoop,
        sequences + 2,
        (save, batch) -> {
          for (int sequence = 0; sequence < sequences; sequence++) {
            save.change(recordWriter.sequences().claim(batch, sequence, tables.claimed(sequence)));
          }
          recordWriter.credentials().useUpNumbers(batch);
          recordWriter.domains().useUpNumbers(batch);
          recordWriter.tags().useUpNumbers(batch);
        });
  }

  /**
   * Records that visit counts may be too low, then rewrites the counts that are known to be exact.
   */
  private static void saveDoubts(
      StoreTables tables, LinkRecordWriter recordWriter, SaveLoop saveLoop) throws OpenException {
    List<JournalRecord.OfVisits> all = tables.auxiliary().visits().doubtBeyond(new VisitTable());
    for (int from = 0; from < all.size(); from += VISITS_PER_BATCH) {
      List<JournalRecord.OfVisits> some =
          all.subList(from, Math.min(all.size(), from + VISITS_PER_BATCH));
      StoreOpener.save(
          tables,
          saveLoop,
          some.size(),
          (save, batch) -> some.forEach(record -> recordWriter.visits().write(batch, record)));
    }
  }
}
