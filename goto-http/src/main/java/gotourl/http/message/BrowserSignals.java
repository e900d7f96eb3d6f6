package gotourl.http.message;

import io.netty.util.AsciiString;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/** The headers with which a browser describes itself, marks a prefetch or opts out of tracking. */
public final class BrowserSignals {

  // The client hints that Chromium sends without being asked.
  public static final AsciiString BRANDS = AsciiString.cached("sec-ch-ua");
  public static final AsciiString PLATFORM = AsciiString.cached("sec-ch-ua-platform");
  public static final AsciiString MOBILE = AsciiString.cached("sec-ch-ua-mobile");

  /** The headers that mark a prefetch: the standard one, two older ones, and Safari's. */
  private static final List<AsciiString> PURPOSES =
      names("sec-purpose", "purpose", "x-moz", "x-purpose");

  /** Do Not Track, and its successor, Global Privacy Control. */
  private static final List<AsciiString> OPT_OUTS = names("dnt", "sec-gpc");

  /** The lowercase names of all prefetch and opt-out headers. Few requests have any. */
  public static final List<AsciiString> HEADERS =
      Stream.concat(PURPOSES.stream(), OPT_OUTS.stream()).toList();

  private static List<AsciiString> names(String... names) {
    return Stream.of(names).map(AsciiString::cached).toList();
  }

  private BrowserSignals() {}

  /** Returns whether the browser is prefetching the link before the user has followed it. */
  public static boolean isPrefetch(HeaderLookup request) {
    for (AsciiString name : PURPOSES) {
      if (isPrefetch(request.header(name))) {
        return true;
      }
    }
    return false;
  }

  /** Matches {@code prefetch}, {@code prefetch;prerender} and Safari's {@code preview}. */
  private static boolean isPrefetch(String value) {
    if (value.isEmpty()) {
      return false;
    }
    String first = value.split("[;, ]", 2)[0].toLowerCase(Locale.ROOT);
    return first.equals("prefetch") || first.equals("preview");
  }

  public static boolean hasOptedOut(HeaderLookup request) {
    for (AsciiString name : OPT_OUTS) {
      // Only the first character is checked, because Do Not Track allows extensions after the "1".
      if (request.header(name).startsWith("1")) {
        return true;
      }
    }
    return false;
  }
}
