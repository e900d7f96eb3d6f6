package gotourl.http.message;

import java.util.regex.Pattern;

/** Reads the Accept-Encoding header. */
final class AcceptEncoding {

  private static final Pattern GZIP =
      Pattern.compile("\\bgzip\\b(?!\\s*;\\s*q=0(\\.0*)?\\s*(,|$))", Pattern.CASE_INSENSITIVE);

  private AcceptEncoding() {}

  static boolean allowsGzip(String header) {
    return GZIP.matcher(header).find();
  }
}
