package gotourl.link.url;

import com.ibm.icu.text.IDNA;
import com.ibm.icu.util.ICUInputTooLongException;
import java.util.EnumSet;
import java.util.Set;

/**
 * Converts international host names to ASCII using UTS #46 with the URL standard's options:
 * non-transitional, with bidi and joiner checks, and without hyphen and length checks. The class is
 * loaded only when a non-ASCII name is first seen, because its tables are slow to load and large.
 */
final class IdnHost {

  private static final IDNA UTS46 =
      IDNA.getUTS46Instance(
          IDNA.CHECK_BIDI
              | IDNA.CHECK_CONTEXTJ
              | IDNA.NONTRANSITIONAL_TO_ASCII
              | IDNA.NONTRANSITIONAL_TO_UNICODE);

  /** Errors that ICU always reports but that the WHATWG URL standard ignores. */
  private static final Set<IDNA.Error> TOLERATED =
      EnumSet.of(
          IDNA.Error.EMPTY_LABEL,
          IDNA.Error.LABEL_TOO_LONG,
          IDNA.Error.DOMAIN_NAME_TOO_LONG,
          IDNA.Error.LEADING_HYPHEN,
          IDNA.Error.TRAILING_HYPHEN,
          IDNA.Error.HYPHEN_3_4);

  private IdnHost() {}

  static String toAscii(String name) throws InvalidUrlException {
    IDNA.Info info = new IDNA.Info();
    StringBuilder ascii = new StringBuilder(name.length() + 16);
    try {
      UTS46.nameToASCII(name, ascii, info);
    } catch (ICUInputTooLongException hostile) {
      // ICU rejects very long labels, because converting them takes quadratic time.
      throw new InvalidUrlException("The host name is too long.");
    }
    if (!TOLERATED.containsAll(info.getErrors())) {
      throw new InvalidUrlException("The host name is not a valid internationalized domain name.");
    }
    return ascii.toString();
  }
}
