package gotourl.store.embedded.record;

/** A table that is built from records, and is small enough to be copied for a batch. */
public interface AuxiliaryTable<T, R extends JournalRecord.Auxiliary> {

  /** Returns a copy. The caller must prevent concurrent writes. */
  T copy();

  void apply(R record);
}
