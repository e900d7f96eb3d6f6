package gotourl.journal;

import java.io.IOException;

/** Thrown when a copy cannot be created or continued, and retrying will not help. */
public final class CopyRefusedException extends IOException {
  CopyRefusedException(String message) {
    super(message);
  }
}
