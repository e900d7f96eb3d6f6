package gotourl.visitor;

import gotourl.visitor.CountryLookup.Location;
import java.net.InetAddress;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The properties of a visitor, computed lazily from one request. Not thread-safe. */
public final class Visitor {

  /**
   * How many characters of a user agent are parsed. Real browsers and known bots use fewer than
   * 300.
   */
  public static final int MAX_USER_AGENT_CHARS = 512;

  /** The number of buckets in a traffic split, one per hundredth of a percent. */
  public static final int SHARES = 10_000;

  private final VisitorFactory visitors;
  private final String userAgent;
  private final String languages;
  private final @Nullable InetAddress address;
  private final String query;

  private @Nullable Device device;
  private @Nullable Browser browser;
  private @Nullable QueryParameters parameters;
  private boolean isCountryKnown;
  private @Nullable String country;
  private @Nullable Location place;
  private @Nullable String foldedCity;
  private @Nullable String foldedRegion;
  private @Nullable Long hash;

  Visitor(
      VisitorFactory visitors,
      String userAgent,
      String languages,
      @Nullable InetAddress address,
      String query) {
    this.visitors = visitors;
    this.userAgent = truncated(userAgent);
    this.languages = languages;
    this.address = address;
    this.query = query;
  }

  public Device device() {
    Device known = device;
    if (known == null) {
      known = Device.of(userAgent);
      device = known;
    }
    return known;
  }

  public Browser browser() {
    Browser known = browser;
    if (known == null) {
      known = Browser.of(userAgent);
      browser = known;
    }
    return known;
  }

  /**
   * Returns whether a user agent belongs to a link preview service. Unlike other bots, such a
   * service fetches the link on behalf of a person who has not opened it yet.
   */
  public static boolean isPreviewBot(String userAgent) {
    return Bots.isPreviewFetcher(truncated(userAgent));
  }

  /** Returns whether the user agent calls itself a preview bot, a crawler or a scanner. */
  public static boolean isCrawler(String userAgent) {
    return Bots.isCrawler(truncated(userAgent));
  }

  /** Returns whether the user agent is a preview bot that builds a card from Open Graph tags. */
  public static boolean isCardBot(String userAgent) {
    return Bots.isCardFetcher(truncated(userAgent));
  }

  /** Returns whether the user agent belongs to a Microsoft Office application. */
  public static boolean isOffice(String userAgent) {
    return Bots.isOffice(truncated(userAgent));
  }

  public static String truncated(String userAgent) {
    return userAgent.length() <= MAX_USER_AGENT_CHARS
        ? userAgent
        : userAgent.substring(0, MAX_USER_AGENT_CHARS);
  }

  public boolean accepts(LanguageRange range) {
    return range.isAcceptedBy(languages);
  }

  public boolean hasMainLanguage(LanguageRange range) {
    return range.isMainIn(languages);
  }

  public boolean hasFirstLanguage(LanguageRange range) {
    return range.isFirstIn(languages);
  }

  /**
   * Returns a number that is higher the more the visitor prefers one of these ranges, or {@link
   * LanguageRange#NOT_ACCEPTED}.
   */
  public long rank(List<LanguageRange> ranges) {
    long rank = LanguageRange.NOT_ACCEPTED;
    for (LanguageRange range : ranges) {
      rank = Math.max(rank, range.rankIn(languages));
    }
    return rank;
  }

  /** Returns the two-letter country code, or empty if it is unknown. */
  public Optional<String> country() {
    if (!isCountryKnown) {
      country = visitors.countries().of(address);
      isCountryKnown = true;
    }
    return Optional.ofNullable(country);
  }

  public Location place() {
    Location known = place;
    if (known == null) {
      known = visitors.countries().place(address);
      place = known;
    }
    return known;
  }

  /** Returns whether the visitor is in this city or a district of it, ignoring case and accents. */
  public boolean isInCity(String name) {
    String city = foldedCity;
    if (city == null) {
      city = PlaceFolding.fold(place().city());
      foldedCity = city;
    }
    String wanted = PlaceFolding.fold(name);
    return city.equals(wanted)
        || (city.startsWith(wanted)
            && city.startsWith(" (", wanted.length())
            && visitors.countries().hasDistricts());
  }

  /** Returns whether the visitor is in this region, ignoring case and accents. */
  public boolean isInRegion(String name) {
    String region = foldedRegion;
    if (region == null) {
      region = PlaceFolding.fold(place().region());
      foldedRegion = region;
    }
    return region.equals(PlaceFolding.fold(name));
  }

  public boolean isIn(AddressBlock block) {
    return address != null && block.contains(address);
  }

  public boolean hasParameter(String name) {
    return parameters().has(name);
  }

  /**
   * Returns whether the query string has a parameter with this decoded name and value. A parameter
   * without a value, as in {@code ?a}, has the empty string as its value.
   */
  public boolean hasParameter(String name, String value) {
    return parameters().has(name, value);
  }

  private QueryParameters parameters() {
    QueryParameters known = parameters;
    if (known == null) {
      known = QueryParameters.of(query);
      parameters = known;
    }
    return known;
  }

  /**
   * Returns the visitor's traffic split bucket for a rule of a link, from 0 to {@link #SHARES} - 1.
   * It is stable as long as the salt, network and user agent stay the same.
   */
  public int share(long link, int rule) {
    Long known = hash;
    if (known == null) {
      known = visitors.salt().get().hash(address, userAgent);
      hash = known;
    }
    return ShareSalt.share(known, link, rule, SHARES);
  }

  /** Returns a fixed text, so that logging a visitor by accident cannot reveal an IP address. */
  @Override
  public String toString() {
    return "a visitor";
  }
}
