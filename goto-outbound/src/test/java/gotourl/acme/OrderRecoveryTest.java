package gotourl.acme;

import static org.assertj.core.api.Assertions.assertThat;

import gotourl.acme.CertificateManager.Problem;
import gotourl.acme.MockAuthority.Endpoint;
import gotourl.acme.MockAuthority.Fault;
import gotourl.support.LogLines;
import java.net.URI;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests that the certificate manager resumes pending orders and honors Retry-After, even after
 * errors and restarts. The tests use a mock certificate authority and a fake clock.
 */
@Tag("slow")
class OrderRecoveryTest {

  private static final String NAME = "go.example";
  private static final String ORDER_FILE = "go.example.order";

  private volatile Instant now = Instant.now();
  private final MockAuthority authority = new MockAuthority(() -> now);
  private final MemoryFiles files = new MemoryFiles();
  private final Map<String, String> installed = new TreeMap<>();
  private final Set<String> tokens = new HashSet<>();
  private final LogLines log = LogLines.of(CertificateManager.class);
  private List<String> names = List.of(NAME);
  private URI directory = authority.directory();
  private Optional<String> profile = Optional.empty();
  private CertificateManager manager = newManager();

  @AfterEach
  void close() {
    manager.close();
    authority.close();
    log.close();
  }

  @ParameterizedTest
  @EnumSource(names = {"ORDER", "AUTHORIZATION", "CHALLENGE", "FINALIZE", "CERTIFICATE"})
  void resumesTheOrderAfterAnErrorAndARestart(Endpoint endpoint) {
    authority.lateFaults.put(endpoint, Fault.INTERNAL);
    runUntilFailure();
    restart();
    run(10);
    assertIssuedOnce();
    assertThat(files.texts).containsOnlyKeys("account.pem", "go.example.pem");
  }

  @ParameterizedTest
  @CsvSource({"503,serverInternal", "404,malformed", "403,unauthorized", "502,", "200,"})
  void aFailedDownloadDoesNotCostASecondCertificate(int status, String type) {
    authority.faults.put(Endpoint.CERTIFICATE, new Fault(status, type, "not now"));
    runUntilFailure();
    advance(Duration.ofSeconds(70));
    assertIssuedOnce();
  }

  @Test
  void doesNotFinalizeBeforeTheOrderIsSaved() {
    files.texts.put(AccountKey.FILE, PemKeyPair.encode(TestCertificates.newKey()));
    files.isFull = true;
    run(3);
    assertThat(authority.count(Endpoint.FINALIZE)).isZero();
    assertThat(reason()).contains("the order cannot be saved: no space left");
    files.isFull = false;
    run(10);
    assertIssuedOnce();
  }

  @Test
  void aFullDiskDoesNotLetACertificateExpire() {
    run(3);
    String first = installed.get(NAME);
    files.isFull = true;
    advance(Duration.ofDays(89).plusHours(1));
    run(3);
    assertThat(installed.get(NAME)).isNotEqualTo(first);
  }

  @Test
  void downloadsACertificateAgainThatCouldNotBeSaved() {
    authority.faults.put(Endpoint.CERTIFICATE, Fault.INTERNAL);
    runUntilFailure();
    files.isFull = true;
    run(10);
    assertThat(installed).containsKey(NAME);
    files.isFull = false;
    restart();
    run(3);
    assertIssuedOnce();
  }

  @Test
  void ignoresAFinishedOrderThatACrashLeftBehind() {
    authority.faults.put(Endpoint.CERTIFICATE, Fault.INTERNAL);
    runUntilFailure();
    String order = Objects.requireNonNull(files.texts.get(ORDER_FILE));
    run(10);
    files.texts.put(ORDER_FILE, order);
    restart();
    advance(Duration.ofDays(61));
    run(3);
    assertThat(authority.orders).extracting(each -> each.status).containsExactly("valid", "valid");
  }

  @Test
  void renewsWithoutReplacesIfTheAuthorityRefusesThat() {
    run(3);
    authority.faults.put(Endpoint.NEW_ORDER, new Fault(409, "alreadyReplaced", "replaced"));
    advance(Duration.ofDays(61));
    run(3);
    assertThat(manager.issued()).isEqualTo(2);
    assertThat(authority.orders.getLast().request.contains("replaces")).isFalse();
  }

  @Test
  void anotherServerOfAClusterResumesTheOrder() {
    files.isShared = true;
    CertificateManager other = newManager();
    authority.faults.put(Endpoint.CERTIFICATE, Fault.INTERNAL);
    authority.retryAfter.put(Endpoint.CERTIFICATE, "3600");
    runUntilFailure();
    manager.close();
    manager = other;
    assertNoRequestsFor(Duration.ofHours(1));
    assertIssuedOnce();
  }

  @Test
  void keepsPollingASlowOrderWithoutDelayingOtherNames() {
    authority.statusAfterFinalize = "processing";
    run(3);
    authority.statusAfterFinalize = "valid";
    names = List.of(NAME, "d.example");
    run(3);
    assertThat(installed).containsOnlyKeys("d.example");
    for (int hours = 0; hours < 3; hours++) {
      long polls = authority.count(Endpoint.ORDER);
      advance(Duration.ofHours(1));
      assertThat(authority.count(Endpoint.ORDER)).isEqualTo(polls + 1);
    }
    authority.orders.getFirst().status = "valid";
    advance(Duration.ofMinutes(10));
    assertThat(installed).containsOnlyKeys(NAME, "d.example");
    assertThat(authority.orders).hasSize(2);
    assertThat(manager.failed()).isZero();
  }

  @Test
  void answersAChallengeUntilItIsDecidedAndTriggersItOnce() {
    authority.statusAfterChallenge = "pending";
    run(3);
    assertThat(authority.count(Endpoint.CHALLENGE)).isOne();
    restart();
    run(1);
    assertThat(tokens).containsExactly("token0");
    authority.orders.getFirst().status = "ready";
    run(3);
    assertIssuedOnce();
    assertThat(tokens).isEmpty();
  }

  @Test
  void anInvalidOrderIsReportedAndReplacedAfterAPause() {
    authority.statusAfterChallenge = "invalid";
    runUntilFailure();
    assertThat(reason()).contains("no such host");
    assertThat(files.texts).doesNotContainKey(ORDER_FILE);
    assertThat(tokens).isEmpty();
    authority.statusAfterChallenge = "ready";
    assertNoRequestsFor(Duration.ofSeconds(50));
    assertReplaced();
  }

  @ParameterizedTest
  @ValueSource(strings = {"gone", "invalid", "expired", "account", "key", "410", "damaged"})
  void replacesAnOrderThatCannotSucceed(String cause) {
    authority.statusAfterFinalize = "processing";
    run(3);
    authority.statusAfterFinalize = "valid";
    MockAuthority.Order order = authority.orders.getFirst();
    switch (cause) {
      case "expired" -> order.expires = Instant.now().minusSeconds(60);
      case "account" -> authority.account = 2;
      case "key" -> {
        order.key = TestCertificates.newKey().getPublic();
        order.status = "valid";
      }
      case "410" -> {
        authority.faults.put(Endpoint.CERTIFICATE, new Fault(410, null, ""));
        order.status = "valid";
      }
      case "damaged" -> files.texts.put(ORDER_FILE, "authority: x\n");
      default -> order.status = cause;
    }
    restart();
    run(1);
    assertReplaced();
  }

  @Test
  void aSingle404DoesNotDropTheOrder() {
    authority.statusAfterFinalize = "processing";
    run(3);
    authority.faults.put(Endpoint.ORDER, new Fault(404, "malformed", "No order for ID 0"));
    authority.orders.getFirst().status = "valid";
    run(10);
    assertIssuedOnce();
  }

  @Test
  void dropsAnOrderThatStillFailsAfterItsExpiry() {
    authority.faults.put(Endpoint.CERTIFICATE, Fault.INTERNAL);
    runUntilFailure();
    authority.faults.put(Endpoint.ORDER, Fault.INTERNAL);
    advance(Duration.ofDays(6));
    assertThat(files.texts).containsKey(ORDER_FILE);
    authority.faults.put(Endpoint.ORDER, Fault.INTERNAL);
    advance(Duration.ofDays(2));
    assertReplaced();
  }

  @ParameterizedTest
  @CsvSource({
    "CERTIFICATE,404,malformed",
    "CERTIFICATE,403,unauthorized",
    "CERTIFICATE,500,",
    "ORDER,403,unauthorized"
  })
  void replacesAFailingOrderBeforeTheCertificateExpires(Endpoint at, int status, String type) {
    run(3);
    authority.lastingFaults.put(at, new Fault(status, type, "no"));
    advance(Duration.ofDays(61));
    retry(4, Duration.ofDays(1));
    assertThat(authority.orders).hasSize(2);

    retry(1, Duration.ofDays(24));
    assertThat(authority.orders).hasSize(3);
    authority.lastingFaults.clear();
    retry(1, Duration.ofHours(14));
    assertThat(manager.issued()).isEqualTo(2);
    assertThat(manager.problems()).isEmpty();
  }

  @Test
  void replacesFailingOrdersWithinTheWeeklyLimitDespiteRestarts() {
    authority.lastingFaults.put(Endpoint.CERTIFICATE, new Fault(404, "malformed", "no"));
    runUntilFailure();
    retry(3, Duration.ofHours(1));
    assertThat(authority.orders).hasSize(1);
    restart();
    retry(1, Duration.ofHours(2));
    assertThat(authority.orders).hasSize(2);

    for (int hours = 5; hours < 7 * 24; hours += 12) {
      restart();
      manager.retryNow();
      retry(1, Duration.ofHours(12));
    }
    assertThat(authority.orders).hasSize(4);
  }

  @Test
  void keepsAFailingOrderWhileTheAuthorityIsDown() {
    authority.faults.put(Endpoint.CERTIFICATE, Fault.INTERNAL);
    runUntilFailure();
    authority.lastingFaults.put(Endpoint.DIRECTORY, Fault.PAGE);
    retry(6, Duration.ofHours(2));
    authority.lastingFaults.clear();
    retry(1, Duration.ofHours(1));
    assertIssuedOnce();
  }

  @Test
  void deletesTheExpiredOrderOfARemovedDomain() {
    authority.statusAfterFinalize = "processing";
    run(3);
    names = List.of();
    restart();
    assertThat(files.texts).containsKey(ORDER_FILE);
    advance(Duration.ofDays(8));
    restart();
    assertThat(files.texts).doesNotContainKey(ORDER_FILE);
  }

  @ParameterizedTest
  @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "RENEWAL_INFO")
  void obeysRetryAfterOfAnErrorPageDespiteRestartAndReload(Endpoint endpoint) {
    authority.faults.put(endpoint, Fault.PAGE);
    authority.retryAfter.put(endpoint, "3600");
    runUntilFailure();
    assertThat(manager.problems()).extracting(Problem::next).containsExactly(now.plusSeconds(3600));
    names = List.of(NAME, "d.example");
    restart();
    manager.retryNow();
    assertNoRequestsFor(Duration.ofHours(1));
    assertThat(installed).containsOnlyKeys(NAME, "d.example");
    assertThat(authority.orders).hasSize(2);
  }

  @ParameterizedTest
  @CsvSource({"500,serverInternal", "400,badNonce", "403,orderNotReady", "429,rateLimited", "429,"})
  void obeysRetryAfterOfAnyProblem(int status, String type) {
    authority.faults.put(Endpoint.FINALIZE, new Fault(status, type, "not now"));
    authority.retryAfter.put(Endpoint.FINALIZE, "3600");
    runUntilFailure();
    assertNoRequestsFor(Duration.ofHours(1));
    assertIssuedOnce();
  }

  @ParameterizedTest
  @EnumSource(names = {"NEW_ORDER", "ORDER", "AUTHORIZATION", "CHALLENGE", "FINALIZE"})
  void obeysRetryAfterWhilePollingDespiteRestartAndReload(Endpoint endpoint) {
    authority.retryAfter.put(endpoint, "3600");
    for (int i = 0; i < 5 && authority.count(endpoint) == 0; i++) {
      advance(Duration.ofSeconds(1));
    }
    restart();
    manager.retryNow();
    assertNoRequestsFor(Duration.ofHours(1));
    assertIssuedOnce();
  }

  @ParameterizedTest
  @ValueSource(ints = {200, 404, 429, 503})
  void obeysRetryAfterOfRenewalInfoAcrossRestarts(int status) {
    run(3);
    if (status != 200) {
      authority.faults.put(Endpoint.RENEWAL_INFO, new Fault(status, null, ""));
    }
    authority.retryAfter.put(Endpoint.RENEWAL_INFO, "36000");
    advance(Duration.ofHours(7));
    restart();
    assertNoRequestsFor(Duration.ofHours(10));
    assertThat(authority.count(Endpoint.RENEWAL_INFO)).isOne();
  }

  @Test
  void retryAfterOfOneAuthorityDoesNotDelayAnother() {
    authority.faults.put(Endpoint.NEW_ORDER, Fault.PAGE);
    authority.retryAfter.put(Endpoint.NEW_ORDER, "86400");
    runUntilFailure();
    try (MockAuthority other = new MockAuthority(() -> now)) {
      directory = other.directory();
      restart();
      run(10);
      assertThat(installed).containsKey(NAME);
    }
  }

  @Test
  void waitsAWeekAtMost() {
    authority.faults.put(Endpoint.DIRECTORY, Fault.PAGE);
    authority.retryAfter.put(Endpoint.DIRECTORY, "99999999999999999999999");
    runUntilFailure();
    assertNoRequestsFor(Duration.ofDays(7));
    assertIssuedOnce();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          true  | too many new orders (300) from this account in the last 3h0m0s
          true  | Slow down
          false | too many certificates (5) already issued for this exact set of identifiers
          false | too many failed authorizations (5) for "a.go.example" in the last 1h0m0s
          false | The quota of go.example is used up.
          """)
  void aRateLimitPausesAllNamesUnlessItIsAboutOne(boolean pausesAll, String detail) {
    names = List.of("a.go.example", "d.example");
    authority.faults.put(Endpoint.NEW_ORDER, new Fault(429, "rateLimited", detail));
    authority.retryAfter.put(Endpoint.NEW_ORDER, "3600");
    run(3);
    assertThat(installed.keySet()).isEqualTo(pausesAll ? Set.of() : Set.of("d.example"));
    assertThat(manager.problems())
        .extracting(Problem::name)
        .containsExactly(pausesAll ? "" : "a.go.example");
    advance(Duration.ofHours(1));
    run(3);
    assertThat(installed).hasSize(2);
  }

  @Test
  void ordersTheChosenProfile() {
    profile = Optional.of("shortlived");
    restart();
    run(3);
    assertIssuedOnce();
    assertThat(authority.orders.getFirst().request.get("profile").asString())
        .isEqualTo("shortlived");
  }

  @Test
  void anUnknownProfileIsReportedWithTheAvailableOnes() {
    profile = Optional.of("short");
    restart();
    runUntilFailure();
    assertThat(reason())
        .endsWith("has no profile \"short\"; set -acme-profile to one of: classic, shortlived");
  }

  @Test
  void aRefusedContactNamesTheSetting() {
    authority.faults.put(Endpoint.ACCOUNT, new Fault(400, "invalidContact", "forbidden domain"));
    runUntilFailure();
    assertThat(reason())
        .endsWith(
            "rejected the contact address \"you@go.example\" (forbidden domain); set -acme to your own"
                + " email address");
  }

  private void assertIssuedOnce() {
    assertThat(authority.orders).hasSize(1);
    StoredCertificate certificate =
        StoredCertificate.parse(NAME, installed.getOrDefault(NAME, "")).orElseThrow();
    assertThat(certificate.certificate().getPublicKey()).isEqualTo(authority.orders.get(0).key);
    assertThat(manager.problems()).isEmpty();
  }

  private void assertReplaced() {
    advance(Duration.ofSeconds(70));
    run(3);
    assertThat(authority.orders).hasSize(2);
    assertThat(installed).containsKey(NAME);
  }

  /**
   * Asserts that the authority gets no requests during the pause, then lets the manager continue.
   */
  private void assertNoRequestsFor(Duration pause) {
    authority.requests.clear();
    advance(Duration.ZERO);
    advance(pause.minusSeconds(1));
    assertThat(authority.requests).isEmpty();
    run(4);
  }

  private String reason() {
    return manager.problems().getFirst().reason();
  }

  private void runUntilFailure() {
    for (int i = 0; i < 10 && manager.failed() == 0; i++) {
      advance(Duration.ofSeconds(1));
    }
    assertThat(manager.failed()).isOne();
  }

  private void run(int seconds) {
    for (int i = 0; i < seconds; i++) {
      advance(Duration.ofSeconds(1));
    }
  }

  private void retry(int times, Duration pause) {
    for (int i = 0; i < times; i++) {
      advance(pause);
      run(3);
    }
  }

  private void advance(Duration time) {
    now = now.plus(time);
    for (int steps = 0; manager.step(); steps++) {
      assertThat(steps).as("steps").isLessThan(100);
    }
  }

  private void restart() {
    manager.close();
    installed.clear();
    tokens.clear();
    manager = newManager();
  }

  private CertificateManager newManager() {
    CertificateManager created =
        new CertificateManager(
            new AcmeOptions("you@go.example", directory, Optional.empty(), profile),
            () -> names,
            new ChallengeResponder() {
              @Override
              public void answer(String token, String text) {
                tokens.add(token);
              }

              @Override
              public void forget(String token) {
                tokens.remove(token);
              }
            },
            new CertificateInstaller() {
              @Override
              public void install(String name, String pem) {
                installed.put(name, pem);
              }

              @Override
              public void remove(String name) {
                installed.remove(name);
              }
            },
            files,
            SSLContext::getDefault,
            () -> now,
            new SecureRandom());
    created.restore();
    return created;
  }
}
