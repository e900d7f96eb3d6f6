package gotourl.transfer.file;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16BE;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.charset.Charset;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Detects the charset of a text file from its bytes.
 *
 * <p>Valid UTF-8 is read as UTF-8. Otherwise the usual sources are tried: Excel on Windows
 * (windows-1252) and on a Mac (Mac OS Roman), PowerShell (UTF-16), and MySQL dumps, which declare
 * their charset. If none matches, the user must specify the charset, because a wrong guess would
 * silently corrupt text.
 */
final class CharsetDetector {

  static final Charset WINDOWS_1252 = Charset.forName("windows-1252");

  /** The number of bytes sampled to detect UTF-16 without a byte order mark. */
  private static final int SAMPLE_BYTES = 1 << 10;

  /** The most consecutive accented letters that are plausible in a Western European language. */
  private static final int MAX_ACCENTS = 4;

  /** The windows-1252 apostrophe, which often appears between letters but is not an accent. */
  private static final int QUOTE = 0x92;

  /** Matches the charset declaration of a MySQL or MariaDB dump. */
  private static final Pattern DECLARED =
      Pattern.compile("(?im)^(?:/\\*!\\d+ )?SET NAMES '?([a-z]\\w*)");

  private CharsetDetector() {}

  /** A detected charset, the length of its byte order mark, and a warning (or an empty string). */
  record Detected(Charset charset, int markBytes, String warning) {}

  /**
   * Detects the charset from a byte order mark. Also detects UTF-16 without a byte order mark,
   * because each of its ASCII characters contains a zero byte.
   */
  static Optional<Detected> detectAtStart(byte[] head, int length) {
    if (startsWith(head, length, 0xEF, 0xBB, 0xBF)) {
      return Optional.of(new Detected(UTF_8, 3, ""));
    }
    if (startsWith(head, length, 0xFF, 0xFE)) {
      return Optional.of(new Detected(UTF_16LE, 2, ""));
    }
    if (startsWith(head, length, 0xFE, 0xFF)) {
      return Optional.of(new Detected(UTF_16BE, 2, ""));
    }
    int[] zeros = new int[2];
    int sample = Math.min(length, SAMPLE_BYTES) & -2;
    for (int i = 0; i < sample; i++) {
      zeros[i & 1] += head[i] == 0 ? 1 : 0;
    }
    if (sample == 0 || (zeros[0] == 0) == (zeros[1] == 0) || 4 * (zeros[0] + zeros[1]) < sample) {
      return Optional.empty();
    }
    Charset charset = zeros[0] == 0 ? UTF_16LE : UTF_16BE;
    return Optional.of(new Detected(charset, 0, "the file was read as " + charset.name()));
  }

  private static boolean startsWith(byte[] head, int length, int... mark) {
    if (length < mark.length) {
      return false;
    }
    for (int i = 0; i < mark.length; i++) {
      if ((head[i] & 0xFF) != mark[i]) {
        return false;
      }
    }
    return true;
  }

  /** Returns the charset that an SQL dump declares, if Java supports it. */
  static Optional<Charset> declared(byte[] head, int length) {
    Matcher names = DECLARED.matcher(new String(head, 0, length, ISO_8859_1));
    if (!names.find()) {
      return Optional.empty();
    }
    String name =
        switch (names.group(1).toLowerCase(Locale.ROOT)) {
          case "utf8", "utf8mb3", "utf8mb4", "binary" -> "UTF-8";
          case "latin1" -> "windows-1252"; // MySQL's latin1 is really windows-1252.
          case "latin2" -> "ISO-8859-2";
          case "latin5" -> "ISO-8859-9";
          case "latin7" -> "ISO-8859-13";
          case "greek" -> "ISO-8859-7";
          case "koi8r" -> "KOI8-R";
          case "koi8u" -> "KOI8-U";
          case "ujis" -> "EUC-JP";
          case "euckr" -> "EUC-KR";
          case "sjis", "cp932" -> "windows-31j";
          case "cp1250", "cp1251", "cp1256", "cp1257" -> "windows-" + names.group(1).substring(2);
          default -> names.group(1);
        };
    return Charset.isSupported(name) ? Optional.of(Charset.forName(name)) : Optional.empty();
  }

  /**
   * Detects the charset from the bytes that follow the leading ASCII text.
   *
   * @param from the index of the first non-ASCII byte
   * @param declared the charset that the text itself declares
   */
  static Detected of(byte[] bytes, int from, int to, Optional<Charset> declared) {
    if (!isLegacy(bytes, from, to)) {
      return new Detected(UTF_8, 0, "");
    }
    if (declared.isPresent()) {
      return new Detected(declared.get(), 0, "");
    }
    Letters letters = Letters.of(bytes, from, to);
    if (letters.isWestern()) {
      Charset charset = letters.isMacRoman() ? MacRoman.CHARSET : WINDOWS_1252;
      return new Detected(
          charset,
          0,
          "the file is not UTF-8 and was read as "
              + charset.name()
              + "; if characters look wrong, specify its charset with -charset");
    }
    return new Detected(
        UTF_8,
        0,
        "the file is not UTF-8 and its charset could not be detected; specify it with "
            + "-charset, for example windows-1251 or Shift_JIS");
  }

  /** Returns whether invalid UTF-8 sequences outnumber valid ones. */
  private static boolean isLegacy(byte[] bytes, int from, int to) {
    int valid = 0;
    int invalid = 0;
    for (int i = from; i < to; ) {
      int length = sequence(bytes, i, to);
      valid += length > 1 ? 1 : 0;
      invalid += length == 0 ? 1 : 0;
      i += Math.max(1, length);
    }
    return invalid > valid;
  }

  /**
   * Returns the length of the UTF-8 sequence at this index, or 0 if it is invalid. A sequence cut
   * off by the end of the sample counts as ASCII, so it does not affect the result.
   */
  private static int sequence(byte[] bytes, int at, int to) {
    int first = bytes[at] & 0xFF;
    if (first < 0x80) {
      return 1;
    }
    int length = first >= 0xC2 && first < 0xE0 ? 2 : first >= 0xE0 && first < 0xF0 ? 3 : 4;
    if (first < 0xC2 || first > 0xF4) {
      return 0;
    }
    for (int i = 1; i < length; i++) {
      if (at + i == to) {
        return 1;
      }
      if ((bytes[at + i] & 0xC0) != 0x80) {
        return 0;
      }
    }
    return length;
  }

  /**
   * Statistics about the non-ASCII bytes.
   *
   * @param longest the most non-ASCII bytes in a row
   * @param low the number of bytes 0x80 to 0x9F next to a letter (accented letters on a Mac)
   * @param high the number of bytes 0xC0 to 0xFF next to a letter (accented letters on Windows)
   * @param isUndefined whether any byte is undefined in windows-1252
   */
  private record Letters(int longest, int low, int high, boolean isUndefined) {

    static Letters of(byte[] bytes, int from, int to) {
      int longest = 0;
      int run = 0;
      int low = 0;
      int high = 0;
      boolean isUndefined = false;
      for (int i = from; i < to; i++) {
        int octet = bytes[i] & 0xFF;
        run = octet < 0x80 ? 0 : run + 1;
        longest = Math.max(longest, run);
        boolean isInWord =
            (i > 0 && isLetter(bytes[i - 1])) || (i + 1 < to && isLetter(bytes[i + 1]));
        if (isInWord && octet >= 0x80 && octet < 0xA0 && octet != QUOTE) {
          low++;
        } else if (isInWord && octet >= 0xC0) {
          high++;
        }
        isUndefined |=
            octet == 0x81 || octet == 0x8D || octet == 0x8F || octet == 0x90 || octet == 0x9D;
      }
      return new Letters(longest, low, high, isUndefined);
    }

    private static boolean isLetter(byte octet) {
      int lower = octet | 0x20;
      return lower >= 'a' && lower <= 'z';
    }

    boolean isMacRoman() {
      return low > high;
    }

    boolean isWestern() {
      return longest <= MAX_ACCENTS && (isMacRoman() || !isUndefined);
    }
  }
}
