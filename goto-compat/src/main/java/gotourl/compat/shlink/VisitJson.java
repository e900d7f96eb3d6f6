package gotourl.compat.shlink;

import static gotourl.compat.shlink.ShlinkJson.object;

import gotourl.api.Api.Services;
import gotourl.click.Click;
import gotourl.click.Orphan;
import gotourl.link.ShortUrls;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Converts clicks to Shlink's visit objects.
 *
 * <p>The referrer always starts with {@code https://}, {@code redirectUrl} is null, and a visit to
 * an inactive link has no {@code visitedUrl}.
 */
final class VisitJson {
  static final String BASE_URL = "base_url";
  static final String INVALID_SHORT_URL = "invalid_short_url";

  private VisitJson() {}

  /** Converts clicks, except those on links that the caller can no longer access. */
  static Stream<Object> of(List<Click> clicks, Services services) {
    Map<Long, String> urls = shortUrls(clicks, services);
    return clicks.stream()
        .filter(click ->
            urls.containsKey(click.link()) || services.visibleClicks().seesWithoutLink(click))
        .map(click ->
            Orphan.isOrphan(click.link())
                ? orphan(click, services.urls())
                : visit(click, urls.get(click.link())));
  }

  private static Map<Long, String> shortUrls(List<Click> clicks, Services services) {
    Map<Long, String> urls = new HashMap<>();
    Stream<Long> numbers =
        clicks.stream().map(Click::link).filter(number -> !Orphan.isOrphan(number)).distinct();
    services
        .links()
        .findAll(numbers)
        .forEach(found ->
            found
                .link()
                .ifPresent(link -> urls.put(found.number(), services.urls().shortUrl(link.key()))));
    return urls;
  }

  private static Map<String, @Nullable Object> visit(Click click, @Nullable String visitedUrl) {
    String referrer = click.referrerPage().isEmpty() ? click.referrer() : click.referrerPage();
    return object(
        "referer",
        referrer.isEmpty() ? "" : "https://" + referrer,
        "date",
        ShlinkJson.time(click.time()),
        "userAgent",
        SyntheticUserAgent.of(click),
        "visitLocation",
        click.country().isEmpty() ? null : location(click),
        "potentialBot",
        click.isBot(),
        "visitedUrl",
        visitedUrl,
        "redirectUrl",
        null);
  }

  private static Object orphan(Click click, ShortUrls urls) {
    String type = orphanType(click.link());
    String visitedUrl =
        urls.domains()
            .current()
            .of(Orphan.domain(click.link()))
            .filter(_ -> type.equals(BASE_URL) || !click.path().isEmpty())
            .map(domain -> urls.baseOf(domain).url() + "/" + click.path())
            .orElse(null);
    Map<String, @Nullable Object> visit = visit(click, visitedUrl);
    visit.put("type", type);
    return visit;
  }

  static String orphanType(long number) {
    return Orphan.of(number).orElseThrow() == Orphan.BASE ? BASE_URL : INVALID_SHORT_URL;
  }

  /** Goto stores neither coordinates nor time zones, but clients require the fields. */
  private static Object location(Click click) {
    return object(
        "countryCode",
        click.country(),
        "countryName",
        Locale.of("", click.country()).getDisplayCountry(Locale.ENGLISH),
        "regionName",
        click.region(),
        "cityName",
        click.city(),
        "latitude",
        0,
        "longitude",
        0,
        "timezone",
        "",
        "isEmpty",
        false);
  }
}
