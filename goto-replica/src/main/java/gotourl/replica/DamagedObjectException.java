package gotourl.replica;

import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** Signals that an object of a replica is missing, or does not have the bytes that were written. */
public final class DamagedObjectException extends IOException {

  DamagedObjectException(String key, String fault, @Nullable Throwable cause) {
    super("the object " + key + " " + fault, cause);
  }
}
