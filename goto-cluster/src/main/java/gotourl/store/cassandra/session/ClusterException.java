package gotourl.store.cassandra.session;

/** Thrown if a cluster or keyspace cannot be used. The message is meant for the operator. */
public final class ClusterException extends Exception {

  public ClusterException(String message) {
    super(message);
  }

  public ClusterException(String message, Throwable cause) {
    super(message, cause);
  }
}
