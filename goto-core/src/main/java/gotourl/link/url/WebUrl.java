package gotourl.link.url;

import java.util.Optional;

/** Parses http and https URLs that are not redirect targets, and so need no {@link UrlPolicy}. */
public final class WebUrl {

  private WebUrl() {}

  /** Returns the URL in printable ASCII, or empty if it is not an absolute http or https URL. */
  public static Optional<String> normalize(String text) {
    String url = UrlFixup.unwrap(UrlParser.clean(text));
    String scheme = UrlParser.scheme(url);
    if (scheme == null || !(scheme.equals("http") || scheme.equals("https"))) {
      return Optional.empty();
    }
    try {
      return Optional.of(UrlParser.parse(scheme, url).serialise());
    } catch (InvalidUrlException invalid) {
      return Optional.empty();
    }
  }
}
