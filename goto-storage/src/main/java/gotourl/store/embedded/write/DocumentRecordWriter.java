package gotourl.store.embedded.write;

import gotourl.journal.Batch;
import gotourl.link.DocumentStore;
import gotourl.store.embedded.record.JournalRecord;
import gotourl.store.embedded.table.DocumentTable;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Supplier;

/** Writes document changes to the journal. Only the save loop may use this class. */
public final class DocumentRecordWriter
    extends TableRecordWriter<DocumentTable, JournalRecord.Document> {

  DocumentRecordWriter(DocumentTable saved, Supplier<Instant> now) {
    super(saved, now);
  }

  public DocumentStore.Outcome put(Batch batch, String name, String body) {
    if (!DocumentStore.hasRoom(table().all(), name, body)) {
      return new DocumentStore.NoRoom();
    }
    append(batch, name, Optional.of(body));
    return new DocumentStore.Done();
  }

  /** Writes the deletion twice and syncs it, so that a revoked share cannot come back. */
  public DocumentStore.Outcome delete(Batch batch, String name) {
    if (table().all().containsKey(name)) {
      batch.mustSync();
      append(batch, name, Optional.empty());
      append(batch, name, Optional.empty());
    }
    return new DocumentStore.Done();
  }

  private void append(Batch batch, String name, Optional<String> body) {
    append(batch, new JournalRecord.Document(table().nextRevision(), name, body, now.get()));
  }
}
