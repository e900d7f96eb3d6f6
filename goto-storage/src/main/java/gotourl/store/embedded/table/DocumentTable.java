package gotourl.store.embedded.table;

import gotourl.store.embedded.record.AuxiliaryTable;
import gotourl.store.embedded.record.JournalRecord;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;

/**
 * The table of documents, restored from the journal. One thread writes it (first recovery, then the
 * save loop), and any thread may read it.
 */
public final class DocumentTable implements AuxiliaryTable<DocumentTable, JournalRecord.Document> {

  private final Map<String, JournalRecord.Document> records = new ConcurrentHashMap<>();
  private final NavigableMap<String, String> bodies = new ConcurrentSkipListMap<>();

  /** Only the writing thread uses this field. A checkpoint reads a copy of the table. */
  private long nextRevision;

  @Override
  public DocumentTable copy() {
    DocumentTable copy = new DocumentTable();
    copy.records.putAll(records);
    copy.bodies.putAll(bodies);
    copy.nextRevision = nextRevision;
    return copy;
  }

  @Override
  public void apply(JournalRecord.Document record) {
    if (record.body().isPresent()) {
      records.put(record.name(), record);
      bodies.put(record.name(), record.body().get());
    } else {
      records.remove(record.name());
      bodies.remove(record.name());
    }
    if (record.revision() >= nextRevision) {
      nextRevision = record.revision() + 1;
    }
  }

  /** Returns a live view of the bodies by name. */
  public NavigableMap<String, String> all() {
    return Collections.unmodifiableNavigableMap(bodies);
  }

  public long nextRevision() {
    return nextRevision;
  }

  /** Returns records that rebuild this table. The caller must prevent concurrent writes. */
  List<JournalRecord.Document> records() {
    return List.copyOf(records.values());
  }

  /** Returns whether compaction must keep this record: a deletion or a document's newest record. */
  boolean isNeeded(JournalRecord.Document record) {
    return record.body().isEmpty() || isCurrent(record);
  }

  private boolean isCurrent(JournalRecord.Document record) {
    JournalRecord.Document current = records.get(record.name());
    return current != null && current.revision() == record.revision();
  }
}
