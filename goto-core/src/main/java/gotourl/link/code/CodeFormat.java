package gotourl.link.code;

import java.util.OptionalInt;

/**
 * The requested format of a generated code.
 *
 * @param length the length of the generated part (1 to 10), or empty for the configured length.
 *     Longer codes are generated once this length is exhausted.
 * @param prefix the text before the generated part, which may be empty
 */
public record CodeFormat(OptionalInt length, String prefix) {

  /** The default format: a code of the configured length, without a prefix. */
  public static final CodeFormat DEFAULT = new CodeFormat(OptionalInt.empty(), "");

  public CodeFormat {
    if (length.isPresent() && !isLength(length.getAsInt())) {
      throw new IllegalArgumentException(
          "invalid length for a generated code: " + length.getAsInt());
    }
  }

  public static boolean isLength(int length) {
    return length >= CodeGenerator.MIN_LENGTH && length <= CodeGenerator.MAX_LENGTH;
  }
}
