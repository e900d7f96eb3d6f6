package gotourl.store.embedded.write;

import gotourl.access.CredentialRules;
import gotourl.access.StoredCredential;
import gotourl.journal.Batch;
import gotourl.store.embedded.record.CredentialTable;
import gotourl.store.embedded.record.JournalRecord;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/** Writes credential changes to the journal. Only the save loop may use this class. */
public final class CredentialRecordWriter
    extends TableRecordWriter<CredentialTable, JournalRecord.OfCredential> {

  CredentialRecordWriter(CredentialTable saved, Supplier<Instant> now) {
    super(saved, now);
  }

  /** Returns a {@link CredentialRules} instance that writes its changes to the given batch. */
  public CredentialRules rules(Batch batch) {
    return new CredentialRules(new BatchTable(batch), now.get());
  }

  /** Ensures that future credentials get numbers of at least {@code next}. */
  public void skipNumbers(Batch batch, int next) {
    if (next > table().nextNumber()) {
      batch.mustSync();
      append(batch, new JournalRecord.Revoked(next - 1, now.get()));
    }
  }

  /** Records last-used times for existing credentials, under the normal sync policy. */
  public void recordUses(Batch batch, Map<Integer, Instant> uses) {
    uses.forEach((number, time) -> {
      if (table().get(number) != null) {
        append(batch, new JournalRecord.Used(number, time.truncatedTo(ChronoUnit.MILLIS)));
      }
    });
  }

  /** Prevents the reuse of credential numbers whose records the journal may have lost. */
  public void useUpNumbers(Batch batch) {
    int last = table().nextNumber() - 1;
    if (last >= CredentialTable.MIN_NUMBER && table().get(last) == null) {
      append(batch, new JournalRecord.Revoked(last, now.get()));
    }
  }

  /** Writes changes as journal records, which are synced under every sync policy. */
  private final class BatchTable implements CredentialRules.Table {

    private final Batch batch;

    BatchTable(Batch batch) {
      this.batch = batch;
    }

    @Override
    public List<StoredCredential> all() {
      return table().all();
    }

    @Override
    public int nextNumber() {
      return table().nextNumber();
    }

    @Override
    public void skipNumbers(int next) {
      CredentialRecordWriter.this.skipNumbers(batch, next);
    }

    @Override
    public void put(StoredCredential stored) {
      batch.mustSync();
      append(batch, new JournalRecord.Issued(stored.usedAt(null)));
      if (stored.lastUsed() != null) {
        append(batch, new JournalRecord.Used(stored.credential().number(), stored.lastUsed()));
      }
    }

    @Override
    public void revoke(StoredCredential stored, boolean bar) {
      batch.mustSync();
      int number = stored.credential().number();
      if (bar) {
        // Write a last-used record with the same timestamp as the revocation. This combination
        // means that the API key must never be reinstated.
        append(batch, new JournalRecord.Used(number, now.get()));
      }
      // The record is written twice, so that the key stays revoked if one copy is damaged.
      JournalRecord.Revoked revoked = new JournalRecord.Revoked(number, now.get());
      append(batch, revoked);
      append(batch, revoked);
    }
  }
}
