package gotourl.replica;

import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** Signals that an object of a replica is missing, or does not have the bytes that were written. */
public final class DamagedObjectException extends IOException {

  private final boolean isExtent;

  DamagedObjectException(String key, String fault, @Nullable Throwable cause) {
    super("the object " + key + " " + fault, cause);
    isExtent = key.startsWith(Replica.DATA);
  }

  /** Returns the ways on, starting with the one that keeps the most data. */
  public String advice(ReplicaLocation location) {
    return isExtent
        ? "if the old server still has its data directory, delete the object and restart that server, which uploads it again; otherwise \"goto backup DIR -file "
            + location
            + "\" rescues all that is readable"
        : "\"goto verify " + location + "\" lists the earlier states";
  }
}
