package gotourl.http;

import gotourl.click.ClickRing;
import gotourl.click.ExpiredVisits;
import gotourl.click.Orphan;
import gotourl.click.QrMarker;
import gotourl.click.RecordedClick.OptionalField;
import gotourl.click.RecordedGroups;
import gotourl.http.message.BrowserSignals;
import gotourl.http.message.HandlerResult;
import gotourl.http.message.HandlerResult.ClickedLink;
import gotourl.http.message.HeaderLookup;
import gotourl.http.message.Request;
import gotourl.http.proxy.Peer;
import gotourl.http.proxy.UntrustedProxyWarning;
import gotourl.link.Link;
import gotourl.link.rule.Rule;
import gotourl.visitor.AddressBlock;
import io.netty.handler.codec.http.HttpHeaderNames;
import java.net.InetAddress;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Records the clicks of one event loop by copying request data into its ring buffer ({@link
 * ClickRing}), which another thread drains. {@link HandlerResult.Now#clicked} decides which
 * responses are clicks. HEAD requests and requests from excluded IP addresses never count.
 */
final class ClickRecorder {

  private static final byte[] NOTHING = {};
  private static final long NANOS_PER_MILLI = 1_000_000;

  /** The common prefix of the campaign parameters. Query strings without it are not copied. */
  private static final String UTM = "utm_";

  private final @Nullable ClickRing ring;
  private final RequestStats stats;
  private final List<AddressBlock> excluded;
  private final UntrustedProxyWarning.Sampler proxies;

  /** The time of the last tick, on the wall clock and the monotonic clock. */
  private long tickMillis;

  private long tickNanos;

  /**
   * Creates a recorder.
   *
   * @param ring where clicks are recorded, or {@code null} if recording is off
   * @param excluded the clients whose clicks are not recorded
   * @param proxies receives a sample of the visits, whether or not they are recorded
   */
  ClickRecorder(
      @Nullable ClickRing ring,
      RequestStats stats,
      List<AddressBlock> excluded,
      UntrustedProxyWarning proxies) {
    this.ring = ring;
    this.stats = stats;
    this.excluded = List.copyOf(excluded);
    this.proxies = proxies.newSampler();
    updateClock();
  }

  private void updateClock() {
    tickMillis = System.currentTimeMillis();
    tickNanos = System.nanoTime();
  }

  /**
   * Estimates the wall-clock time of the request from the last tick. Reading the clock would double
   * the cost of recording a click.
   */
  private long millis() {
    return tickMillis + Math.max(0, stats.readBegan() - tickNanos) / NANOS_PER_MILLI;
  }

  /**
   * Records a request from the HTTP decoder. The request is {@code null} if it could not be
   * decoded.
   */
  void record(@Nullable Request request, HandlerResult.Now result) {
    ClickedLink clicked = result.clicked();
    if (clicked != null && request != null && !request.isHead()) {
      String unknownPath = isUnknownCode(clicked) ? request.rawPath() : "";
      record(request, request.peer(), clicked, request.query(), unknownPath);
    }
  }

  private static boolean isUnknownCode(ClickedLink clicked) {
    return Orphan.of(clicked.number()).orElse(null) == Orphan.UNKNOWN;
  }

  /** Records a GET request that has no query string and has found its link. */
  void recordWithoutQuery(HeaderLookup request, Peer peer, HandlerResult.Now result) {
    ClickedLink clicked = result.clicked();
    if (clicked != null) {
      record(request, peer, clicked, "", "");
    }
  }

  void recordFastPath(FastPathRequest request, Peer peer, HandlerResult.Now result) {
    ClickedLink clicked = result.clicked();
    if (clicked != null && !request.isHead()) {
      record(request, peer, clicked, request.query(), "");
    }
  }

  private void record(
      HeaderLookup request, Peer peer, ClickedLink clicked, String query, String unknownPath) {
    if (proxies.isDue()) {
      proxies.sample(peer, request::header);
    }
    ClickRing clicks = ring;
    if (clicks == null) {
      return;
    }
    InetAddress address = clientAddress(request, peer);
    if (isExcluded(address) || !clicks.begin(clicked.number(), clicked.position(), millis())) {
      return;
    }
    if (hasOptedOut(request)) {
      // The user agent and its hints only decide the bot flag.
      addHeaders(clicks, request, "", "");
      addLink(clicks, clicked);
      addTargetQuery(clicks, clicked.storedTarget());
      clicks.flag(OptionalField.OPTED_OUT);
      clicks.end(NOTHING);
      return;
    }
    if (request instanceof FastPathRequest parsed) {
      parsed.recordFields(clicks);
    } else {
      String referrer = clicked.referrer();
      addHeaders(
          clicks,
          request,
          referrer == null ? request.header(HttpHeaderNames.REFERER) : referrer,
          request.header(HttpHeaderNames.ACCEPT_LANGUAGE));
    }
    addLink(clicks, clicked);
    addQuery(clicks, query);
    addTargetQuery(clicks, clicked.target());
    clicks.optional(OptionalField.PATH, unknownPath);
    clicks.optional(OptionalField.COUNTRY, peer.country(request::header));
    clicks.end(address == null ? NOTHING : address.getAddress());
  }

  private static @Nullable InetAddress clientAddress(HeaderLookup request, Peer peer) {
    return peer.usesForwardedFor() && request instanceof FastPathRequest parsed
        ? peer.forwardedAddress(parsed.forwardedFor())
        : peer.clientAddress(request::header);
  }

  private boolean isExcluded(@Nullable InetAddress address) {
    for (int i = 0; address != null && i < excluded.size(); i++) {
      if (excluded.get(i).contains(address)) {
        return true;
      }
    }
    return false;
  }

  private static boolean hasOptedOut(HeaderLookup request) {
    return request instanceof FastPathRequest parsed
        ? parsed.hasOptedOut()
        : BrowserSignals.hasOptedOut(request);
  }

  private static void addHeaders(
      ClickRing clicks, HeaderLookup request, String referrer, String languages) {
    clicks.field(referrer);
    clicks.field(request.header(HttpHeaderNames.USER_AGENT));
    clicks.field(languages);
    clicks.optional(OptionalField.BRANDS, request.header(BrowserSignals.BRANDS));
    clicks.optional(OptionalField.PLATFORM, request.header(BrowserSignals.PLATFORM));
    clicks.optional(OptionalField.MOBILE, request.header(BrowserSignals.MOBILE));
  }

  private static void addLink(ClickRing clicks, ClickedLink clicked) {
    Link link = clicked.link();
    if (clicked.isOrphan() && link != null) {
      clicks.optional(OptionalField.RULE, ExpiredVisits.reference(link.number()));
      return;
    }
    Rule rule = clicked.rule();
    if (rule != null) {
      clicks.optional(OptionalField.RULE, rule.id());
    }
    if (clicks.recordsGroups()) {
      addGroups(clicks, link);
    }
  }

  /** Adds a link's domain and tags. For an alias, the redirect has already resolved the link. */
  private static void addGroups(ClickRing clicks, @Nullable Link link) {
    if (link != null) {
      String tags = link.metadata().tags().ids();
      if (tags != null) {
        clicks.groups(
            link.key().domain(),
            link.settings().isPrivate() ? RecordedGroups.markPrivate(tags) : tags);
      }
    }
  }

  private static void addQuery(ClickRing clicks, String query) {
    if (query.contains(UTM)) {
      clicks.optional(OptionalField.QUERY, query);
    }
    if (QrMarker.isIn(query)) {
      clicks.flag(OptionalField.QR);
    }
  }

  private static void addTargetQuery(ClickRing clicks, String target) {
    int mark = target.indexOf('?');
    if (mark >= 0 && target.indexOf(UTM, mark) >= 0) {
      // If the question mark is part of the fragment, the range is empty.
      int hash = target.indexOf('#');
      clicks.optional(
          OptionalField.TARGET_QUERY, target, mark + 1, hash < 0 ? target.length() : hash);
    }
  }

  /** Refreshes the cached time, resumes sampling, and publishes the counts of overflowed clicks. */
  void tick() {
    updateClock();
    proxies.tick();
    if (ring != null) {
      ring.handOver();
    }
  }
}
