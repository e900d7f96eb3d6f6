package gotourl.store.clicks.details;

import gotourl.access.ApiKey;
import gotourl.click.Click;
import gotourl.click.Click.Campaign;
import gotourl.click.FirstClick;
import gotourl.click.Orphan;
import gotourl.click.RecordedClick;
import gotourl.click.RecordedClick.Field;
import gotourl.click.RecordedClick.OptionalField;
import gotourl.link.ranking.UrlText;
import gotourl.visitor.CountryLookup;
import gotourl.visitor.CountryLookup.Location;
import gotourl.visitor.DailyVisitors;
import gotourl.visitor.PreferredLanguage;
import gotourl.visitor.Referrer;
import gotourl.visitor.UserAgent;
import java.time.Instant;

/**
 * Converts a recorded click to a {@link Click} by parsing its headers, looking up the country and
 * computing the visitor ID. The result contains neither the IP address nor the user agent. Not
 * thread-safe.
 *
 * <p>Parsed headers are cached by their bytes, so common ones allocate no strings. In the worst
 * case the caches take 10 MB, of which 5 MB are for locations.
 */
public final class ClickDetails {

  /** The log2 of the referrer cache size. Most referrers are only a host name and repeat often. */
  private static final int REFERRERS_BITS = 12;

  /** The log2 of the language cache size. Most browsers send one of a few hundred lists. */
  private static final int LANGUAGES_BITS = 9;

  /** The log2 of the size of the caches for unknown paths, and for rule IDs and country codes. */
  private static final int TEXTS_BITS = 8;

  private static final long SECOND_MILLIS = 1_000;

  private final ClientCache clients = new ClientCache();
  private final CampaignParser campaigns = new CampaignParser();
  private final BytesCache<String> paths =
      new BytesCache<>(TEXTS_BITS, raw -> UrlText.path(raw, ApiKey::appearsIn));
  private final BytesCache<String> codes = new BytesCache<>(TEXTS_BITS, code -> code);
  private final BytesCache<Referrer> referrers = new BytesCache<>(REFERRERS_BITS, Referrer::of);
  private final BytesCache<String> languages =
      new BytesCache<>(LANGUAGES_BITS, PreferredLanguage::of);
  private final LocationCache locations;
  private final DailyVisitors visitors;
  private Instant lastTime = Instant.EPOCH;

  public ClickDetails(CountryLookup countries, DailyVisitors visitors) {
    this.locations = new LocationCache(countries);
    this.visitors = visitors;
  }

  /**
   * Converts a recorded click to its stored form. If the visitor has opted out of tracking, the
   * click keeps only its link, time, target, rule, bot flag and the campaign in its target.
   */
  public Click of(RecordedClick recorded) {
    ClientCache.Client client = clients.of(recorded);
    UserAgent userAgent = client.userAgent();
    if (recorded.hasOptedOut()) {
      return Click.at(recorded.link(), time(recorded))
          .target(recorded.target())
          .storedRule(rule(recorded))
          .campaign(campaigns.of(recorded.get(OptionalField.TARGET_QUERY)))
          .isBot(userAgent.isBot())
          .build();
    }
    Field referrer = recorded.referrer();
    Field address = recorded.address();
    Referrer page = referrers.get(referrer.bytes(), referrer.start(), withoutQuery(referrer));
    Location location = location(recorded);
    return new Click(
        recorded.link(),
        time(recorded),
        recorded.target(),
        userAgent.isBot(),
        page.host(),
        page.page(),
        location.country(),
        text(languages, recorded.languages()),
        userAgent.browser(),
        userAgent.system(),
        userAgent.device(),
        visitors.number(
            recorded.millis(), address.bytes(), address.start(), address.end(), client.hash()),
        rule(recorded),
        campaign(recorded),
        recorded.has(OptionalField.QR),
        location.region(),
        location.city(),
        text(paths, recorded.get(OptionalField.PATH)),
        FirstClick.NO);
  }

  private Instant time(RecordedClick recorded) {
    long second = Math.floorDiv(recorded.millis(), SECOND_MILLIS);
    if (second != lastTime.getEpochSecond()) {
      lastTime = Instant.ofEpochSecond(second);
    }
    return lastTime;
  }

  private String rule(RecordedClick recorded) {
    return recorded.target() == 0 && !Orphan.isOrphan(recorded.link())
        ? Click.OWN_TARGET
        : text(codes, recorded.get(OptionalField.RULE));
  }

  /** Returns the request's UTM values, completed from the URL that the visitor was sent to. */
  private Campaign campaign(RecordedClick recorded) {
    return campaigns
        .of(recorded.get(OptionalField.QUERY))
        .orElse(campaigns.of(recorded.get(OptionalField.TARGET_QUERY)));
  }

  private Location location(RecordedClick recorded) {
    Field address = recorded.address();
    Location found = locations.of(address.bytes(), address.start(), address.end());
    return found.withCountry(text(codes, recorded.get(OptionalField.COUNTRY)));
  }

  private static String text(BytesCache<String> cache, Field field) {
    return field.isEmpty() ? "" : cache.get(field.bytes(), field.start(), field.end());
  }

  /**
   * Returns the offset at which the referrer ends once its query string is removed. Query strings
   * are not stored, and they would cause cache misses.
   */
  private static int withoutQuery(Field referrer) {
    int end = referrer.start();
    while (end < referrer.end() && referrer.bytes()[end] != '?') {
      end++;
    }
    return end;
  }
}
