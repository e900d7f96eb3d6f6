package gotourl.journal;

/** Determines when saved bytes are synced, and thus what an acknowledgement guarantees. */
public enum SyncPolicy {
  /** Saves are acknowledged after the sync, so they are always durable. */
  ALWAYS,
  /**
   * Saves are acknowledged after the write and synced once a second. A power failure loses at most
   * the saves of the last second.
   */
  EACH_SECOND,
  /**
   * Saves are acknowledged after the write, and syncing is left to the operating system. A power
   * failure loses any data that was still in the operating system's cache.
   */
  NEVER
}
