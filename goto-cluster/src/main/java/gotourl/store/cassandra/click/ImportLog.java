package gotourl.store.cassandra.click;

import java.time.Instant;
import java.util.Optional;
import java.util.UUID;

/** A cluster's write-ahead log for imported clicks, which holds at most one batch. */
public interface ImportLog {

  /**
   * Imported clicks, along with everything that determines the keys and timestamps of their rows.
   *
   * @param position the position of the first click in the journal
   * @param clicks the output of an {@link ImportBuffer}
   */
  @SuppressWarnings("ArrayRecordComponent") // equals() is never called.
  record Batch(UUID journal, long position, Instant recorded, byte[] clicks) {}

  /** One import's exclusive right to write to the log. */
  interface Turn {

    /** Replaces the pending batch. Returns false if another import has taken over. */
    boolean tryWrite(Batch batch);

    void end();
  }

  /** Begins a turn, unless another import has one and its process is still responding. */
  Optional<Turn> tryBeginTurn();

  Optional<Batch> pending();

  /** Removes a batch if it is still the pending one. */
  void remove(Batch batch);
}
