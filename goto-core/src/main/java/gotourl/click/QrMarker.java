package gotourl.click;

import java.util.Arrays;
import java.util.stream.Collectors;

/**
 * The query parameter that marks a short URL as the content of a QR code. Only this exact spelling
 * is the marker, so {@code qr=2} and {@code qr} are ordinary parameters.
 */
public final class QrMarker {

  public static final String PARAMETER = "qr=1";

  private QrMarker() {}

  /** Returns whether an undecoded query string contains the marker. Does not allocate. */
  public static boolean isIn(String query) {
    for (int at = query.indexOf(PARAMETER); at >= 0; at = query.indexOf(PARAMETER, at + 1)) {
      int end = at + PARAMETER.length();
      if ((at == 0 || query.charAt(at - 1) == '&')
          && (end == query.length() || query.charAt(end) == '&')) {
        return true;
      }
    }
    return false;
  }

  /** Returns the query string without the marker. All other parameters are unchanged. */
  public static String removeFrom(String query) {
    return isIn(query)
        ? Arrays.stream(query.split("&", -1))
            .filter(parameter -> !parameter.equals(PARAMETER))
            .collect(Collectors.joining("&"))
        : query;
  }
}
