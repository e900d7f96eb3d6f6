package gotourl.outbound;

import gotourl.link.Domains;
import gotourl.link.Link;
import gotourl.link.LinkSettings;
import gotourl.link.url.RequestUrl;
import gotourl.link.url.UrlPolicy;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Sends requests to the sites that links point to. It never contacts a blocked host or this server,
 * where a request would count as a visit. It is thread-safe.
 */
public final class SiteClient {

  private static final Duration TIMEOUT = Duration.ofSeconds(15);

  /** The headers with which Cloudflare, AWS and Vercel mark their bot challenges. */
  private static final List<String> CHALLENGE_HEADERS =
      List.of("cf-mitigated", "x-amzn-waf-action", "x-vercel-mitigated");

  private final OutboundClient client;
  private final UrlPolicy policy;
  private final Domains domains;
  private final HostPacer pacer;

  public SiteClient(OutboundClient client, UrlPolicy policy, Domains domains, InstantSource clock) {
    this.domains = domains;
    this.client = client;
    this.policy = policy;
    this.pacer = new HostPacer(clock);
  }

  /**
   * Returns whether the link's target may be requested. The target of a link with a password, a
   * visit limit or an external ID is often confidential or works only once.
   */
  public boolean mayRequest(Link link) {
    LinkSettings settings = link.settings();
    return settings.password().isEmpty()
        && !settings.hasVisitLimit()
        && !settings.trashed()
        && link.isCurrentCode()
        && (link.metadata().externalId().isEmpty()
            || domains
                .current()
                .of(link.key().domain())
                .filter(domain -> domain.options().fetchesWithExternalId())
                .isPresent());
  }

  /** Returns the link's target, or empty if it must not be requested. */
  public Optional<RequestUrl> target(Link link) {
    return mayRequest(link)
        ? RequestUrl.parse(link.target()).filter(this::permits)
        : Optional.empty();
  }

  /**
   * Takes the host's next turn and returns zero, or returns how long to wait for it.
   *
   * @param spacing the minimum time since the host's previous turn
   */
  public Duration tryTakeTurn(String host, Duration spacing) {
    return pacer.tryTakeTurn(host, spacing);
  }

  /** Returns whether the host has asked for a pause that has not ended yet. */
  public boolean isPaused(String host) {
    return pacer.isPaused(host);
  }

  /** Sends a request, and pauses the host if the response asks for it. */
  public OutboundResponse get(RequestUrl url, String accept, int maxBytes, PageVisit visit)
      throws OutboundException {
    OutboundResponse response =
        client.get(
            new OutboundRequest(url, Map.of("Accept", accept), TIMEOUT, maxBytes, this::permits),
            visit);
    if (asksForPause(response)) {
      String retryAfter = response.header("Retry-After").orElse("");
      pacer.pause(url.host(), retryAfter);
      pacer.pause(response.url().host(), retryAfter);
    }
    return response;
  }

  public static boolean isChallenge(OutboundResponse response) {
    return CHALLENGE_HEADERS.stream().anyMatch(name -> response.header(name).isPresent());
  }

  private static boolean asksForPause(OutboundResponse response) {
    return response.status() == 429
        || (response.status() == 503 && response.header("Retry-After").isPresent());
  }

  /** The allowlist does not apply, because allowed sites redirect to sign-in pages and CDNs. */
  private boolean permits(RequestUrl url) {
    return !(policy.recheck(url.text()) instanceof UrlPolicy.Refused(_, UrlPolicy.Fault fault))
        || fault == UrlPolicy.Fault.NOT_ON_ALLOWLIST;
  }
}
