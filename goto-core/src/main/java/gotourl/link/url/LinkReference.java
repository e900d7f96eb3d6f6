package gotourl.link.url;

import gotourl.text.Whitespace;
import java.util.Locale;
import java.util.Optional;

/**
 * A reference to a link as the user typed it: either a short code or a short URL. The scheme is
 * optional, and a trailing {@code +} (as in the preview URL {@code /abc+}) is ignored.
 *
 * <p>Codes can contain slashes and dots, so {@code v1.2/notes} can be a code or the link {@code
 * notes} on the host {@code v1.2}. The caller resolves this ambiguity using the server's hosts.
 *
 * @param whole the short code if the whole text is interpreted as a code
 * @param site the host, the optional port and the base path if the text has it, or empty if the
 *     text can only be a code
 * @param code the code after the site
 * @param isUrl whether the text can only be a short URL
 */
public record LinkReference(
    String text, String whole, Optional<BaseUrl> site, String code, boolean isUrl) {

  /** Parses a link of a server with this base path, ignoring surrounding whitespace and slashes. */
  public static LinkReference parse(String text, BasePath basePath) {
    String typed = text.contains("://") ? UrlFixup.unwrap(text) : Whitespace.trimUrl(text);
    String scheme = UrlParts.split(typed).scheme().toLowerCase(Locale.ROOT);
    boolean isHttp = scheme.equals("https://") || scheme.equals("http://");
    String rest = isHttp ? UrlParts.withoutQuery(typed.substring(scheme.length())) : typed;
    rest = UrlParts.decode(rest.endsWith("+") ? rest.substring(0, rest.length() - 1) : rest);
    String whole = withoutSlashes(rest);
    UrlParts url = UrlParts.split("http://" + whole);
    if (rest.startsWith("/") || (!isHttp && url.path().isEmpty())) {
      return ofCode(text, whole);
    }
    try {
      BasePath prefix = basePath.contains(url.path()) ? basePath : BasePath.NONE;
      BaseUrl site = BaseUrl.parse((isHttp ? scheme : "") + url.authority() + prefix);
      String code = withoutSlashes(url.path().substring(prefix.text().length()));
      boolean isUrl = isHttp || url.authority().contains(":");
      return new LinkReference(text, whole, Optional.of(site), code, isUrl);
    } catch (IllegalArgumentException noHost) {
      return ofCode(text, whole);
    }
  }

  private static String withoutSlashes(String text) {
    int start = 0;
    int end = text.length();
    while (start < end && text.charAt(start) == '/') {
      start++;
    }
    while (end > start && text.charAt(end - 1) == '/') {
      end--;
    }
    return text.substring(start, end);
  }

  /**
   * Returns the text as a code for a new link. Only surrounding whitespace and slashes are removed,
   * so that the link gets exactly the code that was typed.
   */
  public String newCode() {
    return withoutSlashes(Whitespace.trimUrl(text));
  }

  private static LinkReference ofCode(String text, String code) {
    return new LinkReference(text, code, Optional.empty(), code, false);
  }

  /** Returns whether the text has a scheme or port, or a dot before its first slash. */
  public boolean looksLikeUrl() {
    return isUrl || site.map(BaseUrl::authority).orElse("").contains(".");
  }

  /**
   * Returns whether this reference has the same host, port and base path as the server URL {@code
   * root}, ignoring the scheme. Returns false if {@code root} is invalid.
   */
  public boolean isAt(String root) {
    try {
      return isAt(BaseUrl.parse(root));
    } catch (IllegalArgumentException noUrl) {
      return false;
    }
  }

  public boolean isAt(BaseUrl base) {
    return site.isPresent()
        && address(site.get()).equals(address(base))
        && site.get().path().equals(base.path());
  }

  /** Returns the host and port, treating all loopback addresses as the same host. */
  private static String address(BaseUrl base) {
    String address = base.origin().substring(base.scheme().length() + "://".length());
    String usualPort = base.scheme().equals("https") ? ":443" : ":80";
    if (address.endsWith(usualPort)) {
      address = address.substring(0, address.length() - usualPort.length());
    }
    return address.replaceFirst("^(127\\.0\\.0\\.1|\\[::1])(?=:|$)", "localhost");
  }
}
