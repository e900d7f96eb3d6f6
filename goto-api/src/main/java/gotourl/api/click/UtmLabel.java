package gotourl.api.click;

import gotourl.link.Link;
import gotourl.link.url.UrlParts;
import gotourl.visitor.QueryParameters;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The UTM value that tells the links of a campaign apart, as in the dashboard's link list. */
final class UtmLabel {

  /** The dashboard adds this to each variant of an A/B test, but a link's clicks cover them all. */
  private static final Pattern VARIANT = Pattern.compile("(?:^|-)variant-([a-z])\\1?$");

  /** A ranking holds thousands of labels, and a value can be as long as its URL. */
  private static final int MAX_CODE_POINTS = 128;

  private UtmLabel() {}

  /** Returns the target's {@code utm_content}, or else its {@code utm_term}, or an empty string. */
  static String of(Link link) {
    String content = parameter(link.target(), "utm_content=");
    if (link.settings().rules().rules().stream()
        .anyMatch(rule -> VARIANT.matcher(parameter(rule.target(), "utm_content=")).find())) {
      content = VARIANT.matcher(content).replaceFirst("");
    }
    String label = content.isEmpty() ? parameter(link.target(), "utm_term=") : content;
    int[] start = label.codePoints().limit(MAX_CODE_POINTS).toArray();
    return new String(start, 0, start.length);
  }

  private static String parameter(String url, String prefix) {
    String query = url.split("#", 2)[0].substring(UrlParts.withoutQuery(url).length());
    return Stream.of(query.replaceFirst("^\\?", "").split("&", -1))
        .filter(pair -> pair.regionMatches(true, 0, prefix, 0, prefix.length()))
        .findFirst()
        .map(pair -> QueryParameters.decode(pair.substring(prefix.length())))
        .orElse("");
  }
}
