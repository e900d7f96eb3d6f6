package gotourl.io;

import java.nio.BufferUnderflowException;
import java.util.Optional;
import java.util.function.Supplier;

/** Thrown if a stored record does not match the format described in docs/internals/journal.md. */
public class MalformedRecordException extends RuntimeException {
  public MalformedRecordException(String message) {
    super(message, null, false, false);
  }

  /** Runs a decoder that relies on the range checks of buffers, arrays and constructors. */
  public static <T> T decoding(String name, Supplier<T> decoder) {
    try {
      return decoder.get();
    } catch (BufferUnderflowException | IndexOutOfBoundsException | IllegalArgumentException e) {
      throw new MalformedRecordException(name + " is malformed: " + e);
    }
  }

  /** Works like {@link #decoding}, but returns empty if the data is malformed. */
  public static <T> Optional<T> tryDecoding(Supplier<T> decoder) {
    try {
      return Optional.of(decoding("the data", decoder));
    } catch (MalformedRecordException e) {
      return Optional.empty();
    }
  }
}
