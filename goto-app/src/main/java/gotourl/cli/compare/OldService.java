package gotourl.cli.compare;

import static java.nio.charset.StandardCharsets.UTF_8;

import gotourl.concurrent.RetryAfter;
import gotourl.console.CommandException;
import gotourl.http.message.StandardResponses;
import gotourl.link.Domains;
import gotourl.link.url.RequestUrl;
import gotourl.outbound.OutboundClient;
import gotourl.outbound.OutboundRequest;
import gotourl.outbound.OutboundRequest.Content;
import gotourl.outbound.OutboundResponse;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Requests URLs from the old service, without credentials and without following redirects. An
 * {@link IOException} concerns one URL, and a {@link CommandException} ends the comparison.
 *
 * <p>Each host first gets two requests for a made-up code, which show how it treats unknown codes.
 * After status 429 or 503, all requests wait for {@code Retry-After}. Proxy settings apply, except
 * with {@code -connect-to}.
 */
public final class OldService {
  static final String UNKNOWN_CODE = "goto-compare-" + UUID.randomUUID().toString().substring(0, 8);
  private static final Duration TIMEOUT = Duration.ofSeconds(15);
  private static final Duration MAX_RETRY_AFTER = Duration.ofMinutes(5);
  private static final int MAX_ATTEMPTS = 3;
  private static final int MAX_BODY_BYTES = 1 << 16;

  private final OutboundClient client;
  private final Pacer pacer;
  private final boolean mayBeGoto;
  private final Set<String> withoutHead = ConcurrentHashMap.newKeySet();
  private final Map<String, Site> sites = new ConcurrentHashMap<>();

  /** The response of a site to an unknown code, or why there was none. */
  private record Site(@Nullable Reply unknown, String failure) {}

  /** Creates an instance. Unless {@code mayBeGoto} is set, it refuses to query a Goto server. */
  public OldService(OutboundClient client, double perSecond, boolean mayBeGoto) {
    this.client = client;
    this.pacer = new Pacer(perSecond, System::nanoTime, Thread::sleep);
    this.mayBeGoto = mayBeGoto;
  }

  /**
   * Returns the response to a visitor. Many services answer HEAD differently from GET, so HEAD is
   * trusted only if it confirms the expected redirect.
   *
   * @param base the URL that the short codes are appended to
   * @return empty if the target changes from one request to the next
   */
  Optional<Reply> visit(String base, RequestUrl url, Reply expected)
      throws IOException, InterruptedException, CommandException {
    Site site = site(base);
    if (site.unknown == null) {
      throw new IOException(site.failure);
    }
    Reply head = expected.isRedirect() && !withoutHead.contains(base) ? head(base, url) : null;
    if (head != null && head.matches(expected)) {
      return Optional.of(head);
    }
    Reply get = send("GET", url);
    boolean varies =
        head != null
            && head.isRedirect()
            && get.isRedirect()
            && !get.redirectsTo(head.location())
            && !(get.redirectsTo(send("GET", url).location()) && head.matches(send("HEAD", url)));
    return varies ? Optional.empty() : Optional.of(get);
  }

  private @Nullable Reply head(String base, RequestUrl url)
      throws InterruptedException, CommandException {
    try {
      Reply reply = send("HEAD", url);
      if (reply.status() == 405 || reply.status() == 501) {
        withoutHead.add(base);
      }
      return reply;
    } catch (IOException e) {
      return null; // Some servers drop HEAD requests. If GET fails too, its error is reported.
    }
  }

  /** Returns the response to {@link #unknownUrl} of a site that has been visited. */
  Reply unknown(String base) throws InterruptedException, CommandException {
    return Objects.requireNonNull(site(base).unknown);
  }

  static RequestUrl unknownUrl(String base) {
    return RequestUrl.parse(base + UNKNOWN_CODE).orElseThrow();
  }

  /** Returns whether a site has never answered, although another one has. */
  boolean isDownAlone(String base) {
    Site site = sites.get(base);
    return site != null
        && site.unknown == null
        && sites.values().stream().anyMatch(other -> other.unknown != null);
  }

  /** Examines a site before the first of its links is requested. */
  private synchronized Site site(String base) throws InterruptedException, CommandException {
    Site site = sites.get(base);
    if (site != null) {
      return site;
    }
    if (sites.size() > Domains.MAX_DOMAINS) {
      throw new CommandException("the short URLs have more hosts than Goto can have domains");
    }
    RequestUrl unknown = unknownUrl(base);
    try {
      if (!mayBeGoto && isGoto(unknown)) {
        throw new CommandException(
            unknown
                + " is a Goto server, so DNS may already have changed. Name the old server"
                + " with -connect-to, or use -from-goto if the old service is another Goto server");
      }
      Reply reply = send("GET", unknown);
      if (!unknown.isSecure()
          && reply.location().startsWith("https://" + unknown.host())
          && reply.redirectsToItself(unknown)) {
        throw new CommandException(
            unknown + " redirects all requests to HTTPS; use an https URL in -old");
      }
      site = new Site(reply, "");
    } catch (IOException e) {
      site = new Site(null, String.valueOf(e.getMessage()));
    }
    sites.put(base, site);
    return site;
  }

  /** Recognizes Goto by how it declines a prefetch, which it never counts as a visit. */
  private boolean isGoto(RequestUrl url) throws IOException, InterruptedException {
    try (OutboundResponse response = open("GET", url, Map.of("Sec-Purpose", "prefetch"))) {
      if (response.status() != StandardResponses.PREFETCH_DECLINED.status().code()) {
        return false;
      }
      String text = StandardResponses.PREFETCH_DECLINED.text();
      try (InputStream body = response.body()) {
        return new String(body.readNBytes(text.length()), UTF_8).equals(text);
      }
    }
  }

  /** Sends a request, and repeats it while the service is busy. The body is never read. */
  private Reply send(String method, RequestUrl url)
      throws IOException, InterruptedException, CommandException {
    for (int attempt = 1; attempt <= MAX_ATTEMPTS; attempt++) {
      try (OutboundResponse response = open(method, url, Map.of("Accept", "*/*"))) {
        int status = response.status();
        if (response.header("cf-mitigated").isPresent()) {
          throw new IOException("it sent a bot challenge; allow this machine in its firewall");
        }
        if (status != 429 && status != 503) {
          return Reply.of(url, status, response.header("Location").orElse(""));
        }
        Duration wait =
            RetryAfter.parse(response.header("Retry-After").orElse(""), Instant.now())
                .orElse(Duration.ofSeconds(attempt));
        if (wait.compareTo(MAX_RETRY_AFTER) > 0) {
          throw CommandException.temporary(
              "%s asks for a pause of %,d seconds; try again later with a lower -rate"
                  .formatted(url, wait.toSeconds()));
        }
        pacer.hold(wait.isNegative() ? Duration.ZERO : wait);
      }
    }
    throw new IOException("it is busy; try a lower -rate");
  }

  private OutboundResponse open(String method, RequestUrl url, Map<String, String> headers)
      throws IOException, InterruptedException {
    pacer.await();
    return client.send(
        new OutboundRequest(url, headers, TIMEOUT, MAX_BODY_BYTES, _ -> true)
            .withMethod(method, Content.NONE));
  }
}
