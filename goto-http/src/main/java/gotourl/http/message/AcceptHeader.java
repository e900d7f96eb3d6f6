package gotourl.http.message;

import java.util.Locale;

final class AcceptHeader {

  private AcceptHeader() {}

  /** Whether the client prefers HTML to plain text; false if it has no preference. */
  static boolean prefersHtml(String accept) {
    return !isIndifferent(accept) && quality(accept, "html") > quality(accept, "plain");
  }

  /** Returns whether this is one of the common non-browser Accept values, which need no parsing. */
  private static boolean isIndifferent(String accept) {
    return accept.isEmpty() || accept.equals("*/*") || accept.equals("text/plain");
  }

  /** Returns the quality value of the most specific media range that matches a text subtype. */
  private static double quality(String accept, String subtype) {
    double quality = 0;
    int specificity = 0;
    for (String range : accept.split(",", -1)) {
      String[] parts = range.split(";", -1);
      int matched =
          switch (parts[0].strip().toLowerCase(Locale.ROOT)) {
            case String type when type.equals("text/" + subtype) -> 3;
            case "text/*" -> 2;
            case "*/*" -> 1;
            case String other -> 0;
          };
      if (matched > specificity) {
        specificity = matched;
        quality = weight(parts);
      }
    }
    return quality;
  }

  private static double weight(String[] parts) {
    for (int i = 1; i < parts.length; i++) {
      String part = parts[i].strip().toLowerCase(Locale.ROOT);
      if (part.startsWith("q=")) {
        return part.matches("q=(0(\\.\\d{0,3})?|1(\\.0{0,3})?)")
            ? Double.parseDouble(part.substring(2))
            : 0;
      }
    }
    return 1;
  }
}
