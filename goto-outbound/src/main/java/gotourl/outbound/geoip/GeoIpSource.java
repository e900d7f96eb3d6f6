package gotourl.outbound.geoip;

import gotourl.link.url.RequestUrl;
import java.time.Instant;
import java.time.YearMonth;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/** A download URL that may contain the placeholders {@code {year}} and {@code {month}}. */
public final class GeoIpSource {

  private final String template;

  private GeoIpSource(String template) {
    this.template = template;
  }

  /**
   * Parses a URL.
   *
   * @throws IllegalArgumentException with a message for users, which does not quote the URL
   */
  public static GeoIpSource parse(String template) {
    String example = expand(template, YearMonth.of(2026, 1));
    if (RequestUrl.parse(example).isEmpty()) {
      throw new IllegalArgumentException("is not a valid http or https URL");
    }
    if (example.contains("{") || example.contains("}")) {
      throw new IllegalArgumentException("has an unknown placeholder; use {year} and {month}");
    }
    if (example.matches("[^/]*//[^/?#]*@.*")) {
      throw new IllegalArgumentException(
          "has a user name or password, which Goto never sends; put the license key in the query");
    }
    return new GeoIpSource(template);
  }

  /** Returns the URLs to try in order. A monthly file may not be published on the first day. */
  List<RequestUrl> urls(Instant now) {
    YearMonth month = YearMonth.from(now.atZone(ZoneOffset.UTC));
    return Stream.of(month, month.minusMonths(1))
        .map(each -> expand(template, each))
        .distinct()
        .map(url -> RequestUrl.parse(url).orElseThrow())
        .toList();
  }

  private static String expand(String template, YearMonth month) {
    return template
        .replace("{year}", Integer.toString(month.getYear()))
        .replace("{month}", String.format(Locale.ROOT, "%02d", month.getMonthValue()));
  }
}
