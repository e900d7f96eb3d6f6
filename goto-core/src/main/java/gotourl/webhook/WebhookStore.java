package gotourl.webhook;

import gotourl.link.UnreachableException;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * Stores the event log and the delivery state. Every storage engine passes {@code
 * WebhookStoreContract}. Implementations are thread-safe, and all methods may block. A cluster also
 * throws {@link UnreachableException}.
 *
 * <p>The log is a set of segments. Each is a sequence of opaque records from one writer, so it has
 * no gaps, and servers need neither a common order nor synchronized clocks.
 */
public interface WebhookStore extends AutoCloseable {
  /** The size limit of a record and of a state. */
  int MAX_RECORD_BYTES = 1 << 20;

  /**
   * A segment of the log.
   *
   * @param end the offset after the last record, which is about the segment's size in bytes
   */
  record Segment(String id, Instant created, long end, State state) {
    public enum State {
      /** Its writer may still append to it. */
      OPEN,
      /** Its writer has died or given it up, and it may have intents without an outcome. */
      ABANDONED,
      /** It does not change any more, and all its intents have been dealt with. */
      COMPLETE
    }
  }

  @SuppressWarnings("ArrayRecordComponent") // Records are never compared.
  record StoredRecord(long offset, byte[] bytes) {}

  /** Consecutive records, and the offset at which to continue reading. */
  record Chunk(List<StoredRecord> records, long next) {}

  /** Appends to one segment. One thread at a time may use it. */
  interface SegmentWriter {
    /**
     * Appends records, so that they survive the death of this process. After a failure, some of
     * them may have been saved, and the caller must abandon the segment.
     *
     * @param sync whether they and all earlier records must also survive a power failure
     */
    void append(List<byte[]> records, boolean sync) throws IOException;

    /** Makes the segment durable and {@link Segment.State#COMPLETE}. */
    void complete() throws IOException;

    /** Gives up the segment, which then becomes {@link Segment.State#ABANDONED}. Never fails. */
    void abandon();
  }

  SegmentWriter createSegment() throws IOException;

  /**
   * Returns all segments, oldest first. It is called many times per second, so a cluster may return
   * a result that is a fraction of a second old.
   */
  List<Segment> segments() throws IOException;

  /**
   * Reads about {@code maxBytes} of records, and at least one if there is any. A segment that was
   * deleted has none. Damaged records are skipped.
   *
   * @param from 0, the offset of a record, or the {@code next} of an earlier chunk
   */
  Chunk read(String segment, long from, int maxBytes) throws IOException;

  /** Marks an abandoned segment as complete. */
  void markRecovered(String segment) throws IOException;

  void deleteSegment(String segment) throws IOException;

  /** Returns the names of all states. A name consists of lowercase letters, digits and hyphens. */
  List<String> stateNames() throws IOException;

  Optional<String> loadState(String name) throws IOException;

  /** Replaces a state. A power failure may bring back an earlier one, or leave an invalid one. */
  void saveState(String name, String text) throws IOException;

  void deleteState(String name) throws IOException;

  /**
   * Returns whether this server delivers the events. Only one server of a cluster does at a time.
   * It is called many times per second, and keeps the lead for as long as it is.
   */
  boolean tryLead();

  /**
   * Returns an ID of this data directory or keyspace. A copy or a restored backup has another one.
   * It is called many times per second, so a cluster may return a result that is a second old.
   */
  String installation() throws IOException;

  /** Lets another server take the lead. */
  @Override
  void close();
}
