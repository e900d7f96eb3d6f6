package gotourl.journal;

import org.jspecify.annotations.Nullable;

/**
 * A request to the save loop. After {@link SaveLoop#submit}, exactly one of {@link #acknowledge},
 * {@link #refuse} and {@link #fail} is called, once. {@link #publish} precedes an acknowledgement.
 *
 * <pre>
 * submit --> decide --> (written, synced) --> publish --> acknowledge
 *     \         \-- throws --> fail     \-- disk fails --> refuse
 *      \-- queue full, closed --> refuse
 * </pre>
 *
 * <p>All callbacks run on the save loop unless noted otherwise.
 */
public abstract class Save {

  /** The exception thrown by {@link #decide}, if any. Only {@link SaveLoop} uses it. */
  @Nullable RuntimeException failure;

  private final int maxBytes;

  /**
   * Creates a save request.
   *
   * @param maxBytes an upper bound for the size of the frames that {@link #decide} may append
   */
  protected Save(int maxBytes) {
    this.maxBytes = maxBytes;
  }

  /**
   * Estimates the heap bytes that {@link #decide} loaded, which stay in use until the save
   * completes.
   */
  protected int readBytes() {
    return 0;
  }

  /**
   * Returns the bytes that the save takes in the queue, which must not change. They exclude the
   * frames of records that only {@link #decide} loads, for which the batch has to have room.
   */
  protected int queuedBytes() {
    return maxBytes;
  }

  final int maxBytes() {
    return maxBytes;
  }

  /**
   * Called on every save in a group before {@link #decide} is called on any of them. An
   * implementation can prefetch the memory that {@code decide} reads, so that cache misses overlap.
   */
  protected void prepareToDecide() {}

  /**
   * Evaluates the request and appends its frames, if any. This method sees the effects of earlier
   * saves in the same batch.
   */
  protected abstract void decide(Batch batch);

  /**
   * Returns whether the save may append frames. A save that never appends frames is published even
   * if the rest of its batch cannot be written.
   */
  protected boolean needsDisk() {
    return true;
  }

  /** Returns whether the save is a change that {@link SaveLoop#refuseChanges} prevents. */
  protected boolean isChange() {
    return needsDisk();
  }

  /** Like {@link #prepareToDecide}, but called before a group is published. */
  protected void prepareToPublish() {}

  /** Makes the saved frames visible to readers. */
  protected abstract void publish();

  /** Reports success to the caller, after the whole batch has been published. */
  protected abstract void acknowledge();

  /**
   * Reports that nothing was saved. If the queue rejects the save, this method runs on the
   * submitting thread.
   */
  protected abstract void refuse(Refusal refusal);

  protected abstract void fail(RuntimeException failure);

  public enum Refusal {
    QUEUE_FULL,
    /** A write or sync failed, or a new segment cannot be created. */
    DISK,
    /** See {@link SaveLoop#refuseChanges}. */
    READ_ONLY,
    CLOSED
  }
}
