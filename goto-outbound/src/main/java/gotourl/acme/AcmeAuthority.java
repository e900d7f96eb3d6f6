package gotourl.acme;

import gotourl.acme.OrderException.Kind;
import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.net.MalformedURLException;
import java.net.URI;
import java.net.URL;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;
import org.shredzone.acme4j.Authorization;
import org.shredzone.acme4j.Login;
import org.shredzone.acme4j.Order;
import org.shredzone.acme4j.OrderBuilder;
import org.shredzone.acme4j.Problem;
import org.shredzone.acme4j.RenewalInfo;
import org.shredzone.acme4j.Session;
import org.shredzone.acme4j.Status;
import org.shredzone.acme4j.challenge.Http01Challenge;
import org.shredzone.acme4j.connector.Resource;
import org.shredzone.acme4j.exception.AcmeException;
import org.shredzone.acme4j.exception.AcmeServerException;

/**
 * Orders certificates from an ACME server, using the HTTP-01 challenge to prove control of a
 * domain.
 */
final class AcmeAuthority implements CertificateAuthority {

  private static final Logger LOG = System.getLogger(CertificateManager.class.getName());

  /**
   * The minimum time an open order is kept locally. If the order expires sooner, we rely on the
   * certificate authority to report that, because this server's clock may be wrong.
   */
  private static final Duration MIN_ORDER_LIFETIME = Duration.ofDays(7);

  private static final int NOT_FOUND = 404;
  private static final int GONE = 410;

  private final AcmeOptions options;
  private final FileStore files;
  private final ChallengeTracker challenges;
  private final AcmeSession session;
  private final InstantSource clock;
  private final SecureRandom random;

  /** The domains whose order the certificate authority could not find on the latest poll. */
  private final Set<String> missing = new HashSet<>();

  private @Nullable Login login;

  /**
   * Creates a client. {@code trust} supplies the TLS context and is not called until it is needed.
   */
  AcmeAuthority(
      AcmeOptions options,
      FileStore files,
      ChallengeResponder responder,
      Callable<SSLContext> trust,
      InstantSource clock,
      SecureRandom random) {
    this.options = options;
    this.files = files;
    this.challenges = new ChallengeTracker(responder);
    this.session = new AcmeSession(options.directory(), trust, clock);
    this.clock = clock;
    this.random = random;
  }

  @Override
  public OpenOrder placeOrder(
      String name, KeyPair key, @Nullable X509Certificate replaced, Consumer<Instant> pollAfter)
      throws OrderException {
    Login account = begin();
    missing.remove(name);
    challenges.forget(name);
    try {
      Order order = create(account, name, replaced);
      reportRetryAfter(pollAfter);
      Instant earliest = clock.instant().plus(MIN_ORDER_LIFETIME);
      return new OpenOrder(
          name,
          options.directory(),
          uri(account.getAccountLocation()),
          uri(order.getLocation()),
          order.getExpires().filter(earliest::isBefore).orElse(earliest),
          key);
    } catch (AcmeException | RuntimeException e) {
      throw errors().ofOrder(e, name);
    }
  }

  private Order create(Login account, String name, @Nullable X509Certificate replaced)
      throws AcmeException, OrderException {
    Optional<String> replaces = replaced == null ? Optional.empty() : RenewalId.of(replaced);
    if (replaces.isPresent()
        && account.getSession().resourceUrlOptional(Resource.RENEWAL_INFO).isPresent()) {
      try {
        return newOrder(account, name).replaces(replaces.get()).create();
      } catch (AcmeServerException e) {
        if (errors().affectsAllOrders(e)) {
          throw e;
        }
        // The old certificate was already replaced or has a different issuer, so fall back to a
        // normal order.
        LOG.log(Level.DEBUG, "the renewal order for " + name + " was rejected", e);
      }
    }
    return newOrder(account, name).create();
  }

  private OrderBuilder newOrder(Login account, String name) throws AcmeException, OrderException {
    OrderBuilder order = account.newOrder().domain(name);
    if (options.profile().isEmpty()) {
      return order;
    }
    String profile = options.profile().get();
    Set<String> offered = new TreeSet<>(account.getSession().getMetadata().getProfiles());
    if (!offered.contains(profile)) {
      String fix =
          offered.isEmpty()
              ? "it offers none, so remove -acme-profile"
              : "set -acme-profile to one of: " + String.join(", ", offered);
      String reason = "%s has no profile \"%s\"; %s".formatted(options.directory(), profile, fix);
      throw new OrderException(Kind.ACCOUNT_REFUSED, reason, null, null);
    }
    return order.profile(profile);
  }

  @Override
  public Progress advance(OpenOrder open, Consumer<Instant> pollAfter) throws OrderException {
    Login account = begin();
    try {
      Order order = account.bindOrder(open.location().toURL());
      if (!open.account().equals(uri(account.getAccountLocation())) || !fetch(order, open.name())) {
        reportRetryAfter(pollAfter);
        return new Progress.Gone();
      }
      if (order.getStatus() != Status.PENDING) {
        challenges.forget(open.name());
      }
      return switch (order.getStatus()) {
        case VALID -> download(order, open, pollAfter);
        case INVALID, REVOKED, DEACTIVATED, EXPIRED, CANCELED -> invalid(order, pollAfter);
        case PENDING, READY, PROCESSING, UNKNOWN -> proceed(order, open, pollAfter);
      };
    } catch (AcmeException
        | GeneralSecurityException
        | MalformedURLException
        | RuntimeException e) {
      throw errors().ofOrder(e, open.name());
    }
  }

  /**
   * Fetches an order. The order is considered gone only after two consecutive polls fail to find
   * it, because a certificate authority's database replicas can lag behind.
   *
   * @return whether the order still exists
   */
  private boolean fetch(Order order, String name) throws AcmeException, OrderException {
    boolean wasMissing = missing.remove(name);
    try {
      var _ = order.fetch();
      return true;
    } catch (AcmeException e) {
      if (!hasStatus(NOT_FOUND) && !hasStatus(GONE)) {
        throw e;
      }
      if (wasMissing) {
        return false;
      }
      missing.add(name);
      throw errors()
          .failure(Kind.UNAVAILABLE, "the certificate authority cannot find the order", e);
    }
  }

  private Progress proceed(Order order, OpenOrder open, Consumer<Instant> pollAfter)
      throws AcmeException, GeneralSecurityException {
    Instant authorityTime = session.latest().orElseThrow().date();
    if (order.getExpires().filter(authorityTime::isAfter).isPresent()) {
      return new Progress.Invalid(
          "the order expired before the certificate authority completed it");
    }
    reportRetryAfter(pollAfter);
    Status status = order.getStatus();
    if (status == Status.PENDING) {
      for (Authorization authorization : order.getAuthorizations()) {
        Status proof = authorization.getStatus();
        if (proof == Status.PENDING || proof == Status.PROCESSING) {
          reportRetryAfter(pollAfter);
          Optional<Http01Challenge> challenge = authorization.findChallenge(Http01Challenge.class);
          if (challenge.isEmpty()) {
            return new Progress.Invalid(
                "the certificate authority does not offer an HTTP-01 challenge");
          }
          challenges.answer(open.name(), challenge.get());
          reportRetryAfter(pollAfter);
        } else if (proof != Status.VALID) {
          challenges.forget(open.name());
          return new Progress.Invalid(reason(error(authorization)));
        }
      }
    } else if (status == Status.READY) {
      order.execute(CertificationRequest.of(open.name(), open.key()));
      reportRetryAfter(pollAfter);
    }
    return new Progress.Pending(status.name());
  }

  private Progress download(Order order, OpenOrder open, Consumer<Instant> pollAfter)
      throws AcmeException {
    try {
      order.getCertificate().download();
    } catch (AcmeException e) {
      if (!hasStatus(GONE)) {
        throw e;
      }
      reportRetryAfter(pollAfter);
      return new Progress.Invalid("the certificate authority no longer has the certificate");
    }
    List<X509Certificate> chain = order.getCertificate().getCertificateChain();
    if (chain.isEmpty()) {
      throw new AcmeException("the certificate chain is empty");
    }
    return open.matches(chain.getFirst())
        ? new Progress.Issued(chain)
        : new Progress.Invalid(
            "the certificate authority issued a certificate for a different key");
  }

  /**
   * Finds out why an order is invalid. Some authorities report the reason only in the challenge.
   */
  private Progress invalid(Order order, Consumer<Instant> pollAfter) {
    Optional<Problem> error = order.getError();
    try {
      for (Authorization authorization : order.getAuthorizations()) {
        var _ = authorization.fetch();
        error = error(authorization).or(order::getError);
      }
    } catch (AcmeException | RuntimeException e) {
      LOG.log(Level.DEBUG, "cannot determine why the order is invalid", e);
      reportRetryAfter(pollAfter);
    }
    return new Progress.Invalid(reason(error));
  }

  private static Optional<Problem> error(Authorization authorization) {
    return authorization.findChallenge(Http01Challenge.class).flatMap(Http01Challenge::getError);
  }

  private static String reason(Optional<Problem> error) {
    return error
        .map(Problem::toString)
        .orElse("the certificate authority marked the order invalid without giving a reason");
  }

  private void reportRetryAfter(Consumer<Instant> pollAfter) {
    session.latest().map(AcmeResponse::retryAfter).ifPresent(pollAfter);
  }

  private boolean hasStatus(int status) {
    return session.latest().filter(response -> response.status() == status).isPresent();
  }

  @Override
  public Optional<RenewalWindow> renewalWindow(X509Certificate certificate) throws OrderException {
    Optional<String> id = RenewalId.of(certificate);
    if (id.isEmpty()) {
      return Optional.empty();
    }
    Session open = session.begin();
    Optional<URL> resource;
    try {
      resource = open.resourceUrlOptional(Resource.RENEWAL_INFO);
    } catch (AcmeException | RuntimeException e) {
      throw errors().ofAccount(e);
    }
    if (resource.isEmpty()) {
      return Optional.empty();
    }
    try {
      URL location = below(resource.get(), id.get());
      // This request is not signed, so it needs no account. The key is only a placeholder.
      RenewalInfo info =
          open.login(location, AccountKey.newEcKey(random)).bindRenewalInfo(location);
      Instant askAgain = info.fetch().orElse(null);
      return Optional.of(
          new RenewalWindow(
              info.getSuggestedWindowStart(), info.getSuggestedWindowEnd(), askAgain));
    } catch (AcmeException | GeneralSecurityException | IOException | RuntimeException e) {
      throw errors().ofRenewalInfo(e);
    }
  }

  private static URL below(URL resource, String id) throws MalformedURLException {
    String text = resource.toExternalForm();
    return URI.create(text + (text.endsWith("/") ? "" : "/") + id).toURL();
  }

  private static URI uri(URL url) {
    return URI.create(url.toExternalForm());
  }

  /** Begins an operation that needs the account, and logs in if necessary. */
  private Login begin() throws OrderException {
    Session open = session.begin();
    Login known = login;
    if (known == null) {
      try {
        known = AccountRegistry.login(options, open, AccountKey.of(files, random));
      } catch (AcmeException | GeneralSecurityException | IOException | RuntimeException e) {
        throw errors().ofAccount(e);
      }
      login = known;
    }
    return known;
  }

  private AcmeErrors errors() {
    return new AcmeErrors(options, session.latest());
  }

  @Override
  public void closeIdle() {
    session.reset();
    login = null;
  }

  @Override
  public void close() {
    session.close();
  }
}
