package gotourl.link.url;

/**
 * Thrown by the URL parsers for an invalid URL, with a message for users. {@link UrlPolicy} and
 * {@link BaseUrl} catch it and return their own outcome. It has no stack trace.
 */
public final class InvalidUrlException extends Exception {

  InvalidUrlException(String sentence) {
    super(sentence, null, false, false);
  }

  String sentence() {
    return String.valueOf(getMessage());
  }
}
