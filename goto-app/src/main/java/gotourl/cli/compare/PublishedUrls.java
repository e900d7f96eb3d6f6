package gotourl.cli.compare;

import static java.nio.charset.StandardCharsets.UTF_8;

import gotourl.console.CommandException;
import gotourl.link.LinkSettings;
import gotourl.link.LinkState;
import gotourl.link.code.DomainKey;
import gotourl.link.url.PathSuffix;
import gotourl.link.url.PercentEncoding;
import gotourl.link.url.RequestUrl;
import gotourl.link.url.UrlParts;
import gotourl.transfer.model.SourceLink;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.UUID;
import java.util.stream.Stream;

/** Derives the published URLs from the rows of a source, during one pass over it. */
public final class PublishedUrls {

  /** Rules that became one link repeat its row, but are at most about 6,000 rows apart. */
  private static final int MAX_RECENT = 10_000;

  /**
   * A URL to compare.
   *
   * @param base the URL that the short code is appended to, with a trailing slash
   * @param link the row, under the code of this URL
   * @param isSample whether the URL has a made-up path that stands for a wildcard
   * @param refusal why the row cannot be imported, or an empty string
   * @param intendedChange how the import changes the made-up path on purpose, or an empty string
   */
  record Probe(
      String base,
      RequestUrl url,
      SourceLink link,
      boolean isSample,
      String refusal,
      String intendedChange) {

    LinkState state() {
      return LinkState.of(link.settings(), 0, Instant.now(), _ -> link.origin().visits());
    }

    boolean isActive() {
      return state() == LinkState.ACTIVE || state() == LinkState.MOVED;
    }

    boolean isProtected() {
      return link.settings().password().isPresent() || link.settings().isPrivate();
    }

    /** Ranks the rows that have the same URL. The first row of the highest rank is compared. */
    private int rank() {
      if (isActive()) {
        return refusal.isEmpty() ? 3 : 2;
      }
      return state() == LinkState.SCHEDULED ? 1 : 0;
    }

    private UUID id() {
      return UUID.nameUUIDFromBytes(url.text().getBytes(UTF_8));
    }
  }

  private final Optional<RequestUrl> old;
  private final Optional<RequestUrl> server;
  private final boolean areOwnLinks;

  /** The highest rank so far of each recent URL. */
  private final SequencedMap<UUID, Integer> recent = new LinkedHashMap<>();

  /** The highest rank of the URLs whose first row has a lower one. It is kept between passes. */
  private final Map<UUID, Integer> raised = new HashMap<>();

  private long superseded;
  private volatile boolean areLeftovers;
  private volatile boolean hasExpiryDates;
  private volatile boolean hasVisitLimits;
  private String firstHost = "";
  private volatile boolean hasSeveralHosts;

  /**
   * Creates an instance.
   *
   * @param old gives all URLs their scheme and port, and a missing host
   * @param server the server that the rows are read from, which stands in for {@code old} in rows
   *     without a host
   * @param areOwnLinks whether the rows stand for Goto's own links, and lack most of their fields
   */
  public PublishedUrls(Optional<RequestUrl> old, Optional<RequestUrl> server, boolean areOwnLinks) {
    this.server = server;
    this.old = old;
    this.areOwnLinks = areOwnLinks;
  }

  boolean areOwnLinks() {
    return areOwnLinks || areLeftovers;
  }

  /** Notes that all further rows stand for links in Goto that the source lacks. */
  void beginLeftovers() {
    areLeftovers = true;
  }

  boolean areLeftovers() {
    return areLeftovers;
  }

  boolean hasSeveralHosts() {
    return hasSeveralHosts;
  }

  /** Notes that the source has expiry dates, so that a row without one never expires. */
  public void noteExpiryDates() {
    hasExpiryDates = true;
  }

  boolean hasExpiryDates() {
    return hasExpiryDates;
  }

  /** Notes that the source has visit limits, so that a row without one is unlimited. */
  public void noteVisitLimits() {
    hasVisitLimits = true;
  }

  boolean hasVisitLimits() {
    return hasVisitLimits;
  }

  /** Returns whether a later row has taken the place of this one. */
  boolean isSuperseded(Probe probe) {
    return probe.rank() < raised.getOrDefault(probe.id(), 0);
  }

  /** Returns how many of the URLs of this pass were superseded after they had been returned. */
  long superseded() {
    return superseded;
  }

  /** Starts another pass. */
  void rewind() {
    recent.clear();
    superseded = 0;
  }

  /** Returns the row's URLs without those seen before, or empty if it has no valid URL. */
  Optional<List<Probe>> of(SourceLink row, String refusal, String change) throws CommandException {
    if (row.settings().hasVisitLimit()) {
      noteVisitLimits();
    }
    List<Probe> probes = new ArrayList<>();
    for (SourceLink link :
        Stream.concat(Stream.of(row), row.otherNames().stream().map(row::copyAs)).toList()) {
      String path =
          PercentEncoding.PATH.encode(link.code().replace("%", "%25").replace("\\", "%5C"));
      RequestUrl.parse(base(link))
          .filter(_ -> !path.isEmpty() && !link.code().equals(SourceLink.HOME_PAGE))
          .ifPresent(base -> {
            firstHost = firstHost.isEmpty() ? base.host() : firstHost;
            hasSeveralHosts |= !base.host().equals(firstHost);
            // The code of a link that was read from its URL may already begin with the base path.
            String url =
                (("/" + path).startsWith(base.pathAndQuery()) ? base.root() : base).text() + path;
            for (String suffix : suffixes(link.settings())) {
              boolean isSample = !suffix.isEmpty();
              String intended = isSample ? change : "";
              RequestUrl.parse(url + suffix)
                  .filter(valid -> valid.text().startsWith(base.text()))
                  .ifPresent(valid ->
                      probes.add(new Probe(base.text(), valid, link, isSample, refusal, intended)));
            }
          });
    }
    return probes.isEmpty()
        ? Optional.empty()
        : Optional.of(probes.stream().filter(this::tryClaim).toList());
  }

  private boolean tryClaim(Probe probe) {
    if (recent.size() > MAX_RECENT) {
      recent.pollFirstEntry();
    }
    UUID id = probe.id();
    int rank = probe.rank();
    if (rank <= recent.getOrDefault(id, -1)) {
      return false;
    }
    if (recent.put(id, rank) != null && raised.size() < MAX_RECENT) {
      raised.merge(id, rank, Math::max);
      superseded++;
    }
    return true;
  }

  private String base(SourceLink link) throws CommandException {
    String host = link.domain().equals(DomainKey.DEFAULT_NAME) ? "" : link.domain();
    if (old.isEmpty() && server.isEmpty() && host.isEmpty()) {
      throw CommandException.usageError(
          "the link \"%s\" has no host; name the old service, as in -old https://go.example"
              .formatted(link.code()));
    }
    if (old.isEmpty() && !host.isEmpty()) {
      return "https://" + host + "/";
    }
    RequestUrl site = old.or(() -> server).orElseThrow();
    String name = UrlParts.split(host).host();
    return host.isEmpty() || name.equalsIgnoreCase(site.host())
        ? site.text().replaceFirst("/?$", "/")
        : "%s://%s:%d/".formatted(site.isSecure() ? "https" : "http", name, site.port());
  }

  /** Returns the paths to request after the code: none, and the two shortest that it takes. */
  private static List<String> suffixes(LinkSettings settings) {
    List<String> suffixes = new ArrayList<>(List.of(""));
    List<String> segments = new ArrayList<>();
    // Digits also match the patterns that accept only numbers or only word characters.
    for (int depth = 1; depth <= 9; depth++) {
      segments.add("10" + depth);
      PathSuffix suffix = Objects.requireNonNull(PathSuffix.of(List.copyOf(segments)));
      if (settings.takes(suffix) && suffixes.size() < 3) {
        suffixes.add("/" + String.join("/", segments));
      }
    }
    return suffixes;
  }
}
