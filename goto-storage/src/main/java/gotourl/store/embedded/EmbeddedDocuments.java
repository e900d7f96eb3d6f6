package gotourl.store.embedded;

import gotourl.journal.Batch;
import gotourl.journal.SaveLoop;
import gotourl.link.DocumentStore;
import gotourl.store.embedded.record.DocumentCodec;
import gotourl.store.embedded.record.RecordCodec;
import gotourl.store.embedded.table.StoreTables;
import gotourl.store.embedded.write.AuxiliarySave;
import gotourl.store.embedded.write.DocumentRecordWriter;
import java.util.NavigableMap;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/** The embedded {@link DocumentStore}, which saves to the link journal and reads from memory. */
record EmbeddedDocuments(StoreTables tables, DocumentRecordWriter recordWriter, SaveLoop saveLoop)
    implements DocumentStore {

  @Override
  public NavigableMap<String, String> all() {
    return tables.auxiliary().documents().all();
  }

  @Override
  public CompletionStage<Outcome> put(String name, String body) {
    DocumentStore.requireValid(name, body);
    return save(
        frameBytes(name.length() + body.length()), batch -> recordWriter.put(batch, name, body));
  }

  @Override
  public CompletionStage<Outcome> delete(String name) {
    // A deletion is written twice. A name that is too long to exist is not written at all.
    int chars = Math.min(name.length(), MAX_DOCUMENT_CHARS);
    return save(2 * frameBytes(chars), batch -> recordWriter.delete(batch, name));
  }

  private static int frameBytes(int chars) {
    return DocumentCodec.maxBytes(chars) + RecordCodec.FRAME_OVERHEAD_BYTES;
  }

  private CompletionStage<Outcome> save(int maxBytes, Function<Batch, Outcome> decision) {
    return new AuxiliarySave<>(
            tables, maxBytes, recordWriter.frames(), decision, unsaved -> unsaved)
        .submitTo(saveLoop);
  }
}
