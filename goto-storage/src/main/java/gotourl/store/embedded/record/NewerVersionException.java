package gotourl.store.embedded.record;

import gotourl.io.MalformedRecordException;

/**
 * Thrown if a valid frame contains something that only a newer version understands. The frame is
 * not damaged.
 */
public final class NewerVersionException extends MalformedRecordException {
  NewerVersionException(String message) {
    super(message);
  }
}
