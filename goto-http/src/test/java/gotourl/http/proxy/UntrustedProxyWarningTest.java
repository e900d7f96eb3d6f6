package gotourl.http.proxy;

import static gotourl.http.proxy.UntrustedProxyWarning.EXPIRY;
import static gotourl.http.proxy.UntrustedProxyWarning.SAMPLES_PER_TICK;
import static gotourl.http.proxy.UntrustedProxyWarning.THRESHOLD;
import static org.assertj.core.api.Assertions.assertThat;

import gotourl.support.LogLines;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class UntrustedProxyWarningTest {

  private static final String TRUSTED = "10.0.0.1";
  private static final String UNTRUSTED = "172.17.0.1";
  private static final Map<String, String> FORWARDED = Map.of("X-Forwarded-For", "203.0.113.7");

  private long nanos;
  private final UntrustedProxyWarning warning = new UntrustedProxyWarning(() -> nanos);
  private final UntrustedProxyWarning.Sampler sampler = warning.newSampler();

  @ParameterizedTest
  @ValueSource(strings = {"X-Forwarded-For", "Forwarded", "X-Real-IP", "CF-Connecting-IP"})
  void repeatedForwardingHeadersFromAnUntrustedPeerCauseAWarning(String header) {
    visit(THRESHOLD - 1, UNTRUSTED, Map.of(header, "203.0.113.7"));
    assertThat(warning.message()).isEmpty();
    visit(1, UNTRUSTED, Map.of(header, "203.0.113.7"));
    assertThat(warning.message().orElseThrow()).contains("(172.17.0.1)", "-trust-proxy");
  }

  @Test
  void anUntrustedCdnInFrontOfATrustedProxyCausesAWarningWithoutPublicAddresses() {
    visit(THRESHOLD, TRUSTED, Map.of("X-Forwarded-For", "203.0.113.7, 198.51.100.1"));
    assertThat(warning.message().orElseThrow()).doesNotContain("203.0.113.7", "198.51.100.1");
  }

  @Test
  void cloudflareIsNoticedBehindAProxyThatReplacesTheForwardedAddresses() {
    visit(
        100, TRUSTED, Map.of("X-Forwarded-For", "203.0.113.7", "CF-Connecting-IP", "203.0.113.7"));
    assertThat(warning.message()).isEmpty();

    visit(
        100, TRUSTED, Map.of("X-Forwarded-For", "198.51.100.1", "CF-Connecting-IP", "203.0.113.7"));
    assertThat(warning.message()).isPresent();
  }

  @Test
  void trustedProxiesCauseNoWarning() {
    for (String hops : new String[] {"", "203.0.113.7:80", "203.0.113.7, 10.0.0.1", TRUSTED}) {
      visit(100, TRUSTED, Map.of("X-Forwarded-For", hops));
      assertThat(warning.message()).as(hops).isEmpty();
    }
  }

  @Test
  void someVisitorsWithTheirOwnProxyCauseNoWarning() {
    for (int i = 0; i < 100; i++) {
      visit(2, "198.51.100.1", FORWARDED);
      visit(1, "198.51.100.2", Map.of());
      assertThat(warning.message()).isEmpty();
    }
  }

  @Test
  void theWarningClearsAfterDirectVisitsAndIsLoggedOnlyOnce() {
    try (LogLines log = LogLines.of(UntrustedProxyWarning.class)) {
      for (int i = 0; i < 2; i++) {
        visit(100, UNTRUSTED, FORWARDED);
        assertThat(warning.message()).isPresent();
        visit(9, UNTRUSTED, Map.of());
        assertThat(warning.message()).isEmpty();
      }
      assertThat(log.lines()).singleElement().asString().contains("-trust-proxy");
    }
  }

  @Test
  void theWarningExpiresAndASingleVisitDoesNotReviveIt() {
    visit(100, UNTRUSTED, FORWARDED);
    nanos += EXPIRY.toNanos();
    assertThat(warning.message()).isPresent();
    nanos++;
    assertThat(warning.message()).isEmpty();
    visit(1, UNTRUSTED, FORWARDED);
    assertThat(warning.message()).isEmpty();
  }

  @Test
  void onlyAFewVisitsPerTickAreInspected() {
    visit(SAMPLES_PER_TICK - 1, UNTRUSTED, Map.of());
    assertThat(sampler.isDue()).isTrue();
    visit(1, UNTRUSTED, Map.of());
    assertThat(sampler.isDue()).isFalse();
    sampler.tick();
    assertThat(sampler.isDue()).isTrue();
  }

  private void visit(int times, String address, Map<String, String> headers) {
    Peer peer =
        Peer.of(
            new InetSocketAddress(InetAddress.ofLiteral(address), 1),
            false,
            TrustedProxies.parse(TRUSTED));
    for (int i = 0; i < times; i++) {
      sampler.sample(peer, name -> headers.getOrDefault(name.toString(), ""));
    }
  }
}
