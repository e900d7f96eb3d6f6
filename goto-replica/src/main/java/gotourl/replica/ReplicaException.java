package gotourl.replica;

import java.io.IOException;

/** Signals that this data directory must not write to a replica. Retrying does not help. */
public final class ReplicaException extends IOException {

  private final boolean isSuperseded;

  private ReplicaException(String message, boolean isSuperseded) {
    super(message);
    this.isSuperseded = isSuperseded;
  }

  static ReplicaException refused(String reason) {
    return new ReplicaException(reason, false);
  }

  static ReplicaException superseded() {
    return new ReplicaException("another server has taken it over", true);
  }

  /** Returns whether another server continues the data that this one used to replicate. */
  boolean isSuperseded() {
    return isSuperseded;
  }
}
