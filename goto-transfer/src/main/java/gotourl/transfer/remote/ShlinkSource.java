package gotourl.transfer.remote;

import gotourl.click.Orphan;
import gotourl.link.field.LinkField;
import gotourl.text.Plural;
import gotourl.transfer.click.PastVisits;
import gotourl.transfer.model.InvalidRowException;
import gotourl.transfer.model.JsonMembers;
import gotourl.transfer.model.OptionalValues;
import gotourl.transfer.model.Row;
import gotourl.transfer.model.Row.RowPosition;
import gotourl.transfer.model.Source;
import gotourl.transfer.model.SourceDomain;
import gotourl.transfer.model.SourceLink;
import gotourl.transfer.model.SourceLink.SourceName;
import java.io.IOException;
import java.net.URI;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Reads a running Shlink server through version 3 of its REST API (Shlink 3.3 and later). Returns
 * the domains first, then the links oldest first, each preceded by its visits, and finally the
 * orphan visits.
 *
 * <p>Sources: shlink-open-api-specs 3.3 to 5.1, and Shlink's source code where those are unclear.
 *
 * <p>A click gets its UTM values from the visited URL, or else from the URL that the visitor was
 * redirected to. Links whose start or expiry date is invalid or before 1970 are rejected, while an
 * invalid creation date, title, tag or count is only dropped.
 */
final class ShlinkSource implements Source {

  static final String PRODUCT = "Shlink";

  static final String KEY_HEADER = "X-Api-Key";

  static final String API = "/rest/v3";

  private final RemoteApiClient api;
  private final boolean hasVisits;
  private final ShlinkPages pages;
  private final ShlinkRules rules;
  private final Queue<Row> warnings = new ArrayDeque<>();
  private final PastVisits pastVisits = new PastVisits();

  /** The domains not yet returned, or {@code null} before they are fetched. */
  private @Nullable Queue<Row> domains;

  /** The host names of the server's domains, excluding the default domain. */
  private final Set<String> hosts = new HashSet<>();

  /** The link to return once all of its visits have been returned. */
  private Row.@Nullable Read held;

  /** The visits of {@link #held} or, after the last link, the visits that matched no link. */
  private @Nullable ShlinkVisits visits;

  private long links;
  private boolean ended;

  ShlinkSource(RemoteApiClient api, boolean hasVisits) {
    this.api = api;
    this.hasVisits = hasVisits;
    this.pages = new ShlinkPages(api);
    this.rules = new ShlinkRules(api);
  }

  /**
   * Returns the API path of a link. Slashes in the code are not encoded, because some reverse
   * proxies reject encoded slashes.
   */
  static String path(String code) {
    return Arrays.stream(code.split("/", -1))
        .map(RemoteEndpoint::encoded)
        .collect(Collectors.joining("/", API + "/short-urls/", ""));
  }

  @Override
  public @Nullable Row next() throws IOException {
    if (domains == null) {
      domains = new ArrayDeque<>(ShlinkDomains.read(api));
      for (Row row : domains) {
        if (row instanceof Row.OfDomain(RowPosition _, SourceDomain domain)) {
          hosts.add(domain.name());
        }
      }
    }
    Row ready = domains.isEmpty() ? warnings.poll() : domains.poll();
    if (ready != null) {
      return ready;
    }
    if (visits != null) {
      JsonMembers visit = visits.next();
      if (visit != null) {
        return visit(visit);
      }
      visits = null;
    }
    Row link = held;
    held = null;
    return link == null ? link() : link;
  }

  /** Returns the next link, or its first visit if it has any. */
  private @Nullable Row link() throws IOException {
    JsonMembers link = ended ? null : pages.next();
    if (link == null) {
      return ended ? null : end();
    }
    Row row = row(new RowPosition(RowPosition.Unit.LINK, ++links), link);
    if (!hasVisits || !(row instanceof Row.Read read) || read.link().visits() == 0) {
      return row;
    }
    String domain = SourceName.of(link, "shortCode").domain();
    String query = domain.isEmpty() ? "?" : "?domain=" + RemoteEndpoint.encoded(domain) + "&";
    visits = new ShlinkVisits(api, path(read.link().code()) + "/visits" + query);
    held = read;
    return next();
  }

  /** Reports any links that were missed, then starts reading the visits that matched no link. */
  private @Nullable Row end() throws IOException {
    long missing = pages.missing();
    ended = true;
    visits = hasVisits ? new ShlinkVisits(api, API + "/visits/orphan?") : null;
    return missing == 0
        ? next()
        : new Row.Unreadable(
            new RowPosition(RowPosition.Unit.LINK, links + 1),
            "Shlink reports "
                + Plural.of(missing, "more link")
                + " than it returned; run the import again, or create the missing "
                + "links manually");
  }

  /**
   * Converts a visit to a row. The visit belongs to the link in {@link #held}. If that field is
   * null, the visit matched no link.
   */
  private Row visit(JsonMembers visit) {
    RowPosition place = new RowPosition(RowPosition.Unit.LINK, links);
    try {
      Optional<Orphan> orphan =
          held == null ? Optional.of(orphan(visit.text("type"))) : Optional.empty();
      Instant time =
          visit.time("date").orElseThrow(() -> new InvalidRowException("the visit has no date"));
      return new Row.OfClick(
          place,
          pastVisits.click(
              new PastVisits.Visit(
                  held == null ? domain(visit.text("visitedUrl")) : held.link().domain(),
                  held == null ? "" : held.link().code(),
                  orphan,
                  time,
                  visit.text("referer"),
                  visit.text("userAgent"),
                  visit.object("visitLocation").text("countryCode"),
                  visit.flag("potentialBot", false),
                  "",
                  visit.text("visitedUrl"),
                  held == null ? "" : visit.text("redirectUrl"))));
    } catch (InvalidRowException fault) {
      return new Row.UnreadableClick(place, fault.reason());
    }
  }

  private static Orphan orphan(String type) {
    return switch (type) {
      case "base_url" -> Orphan.BASE;
      case "expired_short_url" -> Orphan.INACTIVE;
      default -> Orphan.UNKNOWN; // Shlink's types invalid_short_url and regular_404.
    };
  }

  /** Returns the domain of a visited URL, or an empty string for the default domain. */
  private String domain(String url) {
    try {
      String host = URI.create(url).getHost();
      return host != null && hosts.contains(host) ? host : "";
    } catch (IllegalArgumentException noUrl) {
      return "";
    }
  }

  private Row row(RowPosition place, JsonMembers link) throws IOException {
    SourceName name = SourceName.of(link, "shortCode");
    SourceLink read = SourceLink.of("", "");
    try {
      read = read(link, new OptionalValues(place, name.code(), warnings::add));
      requireSupportedLimit(link.object("meta"));
      return new Row.Read(place, read.withRules(rules.of(link)));
    } catch (InvalidRowException fault) {
      return name.unreadable(place, fault).about(read);
    }
  }

  private static SourceLink read(JsonMembers link, OptionalValues optional)
      throws InvalidRowException {
    JsonMembers meta = link.object("meta");
    Optional<Instant> since = meta.time("validSince");
    Optional<Instant> until = meta.time("validUntil");
    Optional<Instant> created = optional.read(() -> link.time("dateCreated"), Optional.empty());
    boolean crawlable = link.flag("crawlable", false);
    // Before Shlink 2.9 made this an option, queries were always forwarded.
    boolean forwards = link.flag("forwardQuery", true);
    // A link with an unsupported limit is refused later, so that its row still has the link.
    int maxVisits = (int) Math.min(meta.count("maxVisits"), Integer.MAX_VALUE);
    boolean allowsVisits = maxVisits > 0 || !meta.has("maxVisits");
    // Without a valid count, a link with a visit limit is assumed to be used up.
    long visits =
        optional.read(
            () ->
                link.has("visitsSummary")
                    ? link.object("visitsSummary").count("total")
                    : link.count("visitsCount"),
            (long) maxVisits);
    return SourceLink.of(link.text("shortCode"), link.text("longUrl"))
        .stating(
            LinkField.TITLE,
            LinkField.TAGS,
            LinkField.VALID_SINCE,
            LinkField.VALID_UNTIL,
            LinkField.MAX_VISITS,
            LinkField.CRAWLABLE,
            LinkField.FORWARD_QUERY,
            LinkField.RULES,
            LinkField.IMPORTED_VISITS)
        .withDomain(ShlinkDomains.host(link.text("domain")))
        .withTitle(optional.read(() -> link.text("title"), ""))
        .withTags(optional.read(() -> link.texts("tags"), List.<String>of()))
        .withSettings(settings ->
            settings
                .withEnabled(allowsVisits)
                .withValidSince(since)
                .withValidUntil(until)
                .withMaxVisits(maxVisits)
                .withCrawlable(crawlable)
                .withForwardsQuery(forwards))
        .withVisits(visits)
        .withOrigin(origin ->
            created
                .map(origin::withCreated)
                .orElse(origin)
                .withVisits((int) Math.min(visits, maxVisits)));
  }

  private static void requireSupportedLimit(JsonMembers meta) throws InvalidRowException {
    long visits = meta.count("maxVisits");
    if (visits > Integer.MAX_VALUE || (visits == 0 && meta.has("maxVisits"))) {
      throw new InvalidRowException("a visit limit of " + visits + " is not supported");
    }
  }
}
