package gotourl.transfer.click;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import gotourl.access.ApiKey;
import gotourl.click.Click;
import gotourl.click.Click.Campaign;
import gotourl.click.Orphan;
import gotourl.link.code.SipHash;
import gotourl.link.ranking.UrlText;
import gotourl.link.url.UrlParts;
import gotourl.transfer.model.Row.SourceClick;
import gotourl.visitor.Referrer;
import gotourl.visitor.UserAgent;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/**
 * Converts the visits that another product recorded into clicks, which contain neither the IP
 * address nor the user agent. Each import uses its own instance, which derives visitor IDs from a
 * random key that is never saved. Not thread-safe.
 */
public final class PastVisits {

  /** The maximum number of cached user agents. All common ones fit in less than a megabyte. */
  private static final int MAX_USER_AGENTS = 2_000;

  private static final long DAY_SECONDS = Duration.ofDays(1).toSeconds();

  private final SipHash salted = new SipHash(salt());

  private final Map<String, UserAgent> userAgents =
      new LinkedHashMap<>(16, 0.75f, true) {
        @Override
        protected boolean removeEldestEntry(Map.Entry<String, UserAgent> eldest) {
          return size() > MAX_USER_AGENTS;
        }
      };

  /**
   * A visit as the source recorded it. See {@link SourceClick} for the meaning of {@code domain},
   * {@code code} and {@code orphan}.
   *
   * @param referrer a URL; any other string means no referrer
   * @param country a two-letter code; any other string means unknown
   * @param isBot whether the source classified the visitor as a bot
   * @param address the IP address; empty if the source does not provide it
   * @param visitedUrl the requested URL; empty if the source does not provide it
   * @param target the URL that the visitor was redirected to; empty if it is unknown
   */
  public record Visit(
      String domain,
      String code,
      Optional<Orphan> orphan,
      Instant time,
      String referrer,
      String userAgent,
      String country,
      boolean isBot,
      String address,
      String visitedUrl,
      String target) {

    /** Omits everything that could identify the visitor. */
    @Override
    public String toString() {
      return "visit to " + code + " at " + time;
    }
  }

  private static byte[] salt() {
    byte[] salt = new byte[SipHash.KEY_BYTES];
    new SecureRandom().nextBytes(salt);
    return salt;
  }

  public SourceClick click(Visit visit) {
    UserAgent userAgent = userAgents.computeIfAbsent(visit.userAgent, UserAgent::of);
    Referrer referrer = Referrer.of(visit.referrer);
    // A missing user agent says nothing here, because the source may not have recorded it.
    boolean isBot = visit.isBot || (!visit.userAgent.isEmpty() && userAgent.isBot());
    Campaign requested = campaign(visit.visitedUrl);
    Click click =
        Click.at(0, visit.time.truncatedTo(ChronoUnit.SECONDS))
            .isBot(isBot)
            .referrer(referrer.host())
            .referrerPage(referrer.page())
            .country(country(visit.country))
            .browser(userAgent.browser())
            .system(userAgent.system())
            .device(userAgent.device())
            .visitor(visitor(visit))
            .campaign(requested.equals(Campaign.NONE) ? campaign(visit.target) : requested)
            .path(visit.orphan.equals(Optional.of(Orphan.UNKNOWN)) ? path(visit.visitedUrl) : "")
            .build();
    return new SourceClick(visit.domain, visit.code, visit.orphan, click, true);
  }

  private static Campaign campaign(String url) {
    String withoutFragment = url.split("#", 2)[0];
    int start = withoutFragment.indexOf('?');
    if (start < 0) {
      return Campaign.NONE;
    }
    String[] query = withoutFragment.substring(start + 1).split("&", -1);
    return new Campaign(
        parameter(query, "utm_source="),
        parameter(query, "utm_medium="),
        parameter(query, "utm_campaign="));
  }

  private static String parameter(String[] query, String prefix) {
    for (String parameter : query) {
      if (parameter.startsWith(prefix)) {
        return UrlText.campaignValue(asSent(parameter.substring(prefix.length())));
      }
    }
    return "";
  }

  private static String path(String url) {
    String path = UrlParts.split(UrlParts.withoutQuery(url)).path();
    return path.isEmpty() ? "" : UrlText.path(asSent(path.substring(1)), ApiKey::appearsIn);
  }

  /** Returns a part of a URL as it appears in a request, with one char for each byte. */
  private static String asSent(String text) {
    return new String(text.getBytes(UTF_8), ISO_8859_1);
  }

  private static String country(String code) {
    boolean isCode =
        code.length() == 2 && code.chars().allMatch(c -> (c | 0x20) >= 'a' && (c | 0x20) <= 'z');
    return isCode ? code.toUpperCase(Locale.ROOT) : "";
  }

  /**
   * Returns an ID that is stable for one visitor during one UTC day, or 0 if the IP address is
   * unknown.
   */
  private int visitor(Visit visit) {
    if (visit.address.isEmpty()) {
      return 0;
    }
    long day = Math.floorDiv(visit.time.getEpochSecond(), DAY_SECONDS);
    String text = day + " " + visit.address + " " + visit.userAgent;
    int number = (int) salted.hash(text.getBytes(UTF_8));
    return number == 0 ? 1 : number;
  }
}
