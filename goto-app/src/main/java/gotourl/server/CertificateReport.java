package gotourl.server;

import gotourl.acme.CertificateManager.Problem;
import gotourl.api.server.ServerReport.HostCertificate;
import gotourl.api.server.ServerReport.State;
import gotourl.http.handler.Health.Check;
import gotourl.http.handler.Health.Observed;
import gotourl.http.handler.Health.Verdict;
import gotourl.http.tls.CertificateValidity;
import gotourl.json.Timestamp;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A snapshot of the server's certificates for metrics and health checks.
 *
 * @param mainHost the host name in short URLs
 * @param wanted the hosts for which the server orders certificates
 * @param validities the validity periods of the existing certificates
 * @param problems the orders that failed
 */
record CertificateReport(
    String mainHost,
    List<String> wanted,
    List<CertificateValidity> validities,
    List<Problem> problems) {

  static final String CHECK = "tls:certificates";

  /**
   * The maximum number of hosts in the report. If there are more, the hosts whose certificates
   * expire first are reported.
   */
  static final int MAX_HOSTS = 100;

  /** The maximum number of problems in the health report. The log contains all problems. */
  private static final int MAX_SENTENCES = 5;

  private static final double NONE_YET = 0;

  /**
   * Maps each host to the expiry time of its certificate, in Unix time. Only the {@link #MAX_HOSTS}
   * certificates that expire first are included.
   */
  Map<String, Double> expiryTimes() {
    Map<String, Double> expiryTimes = new LinkedHashMap<>();
    wanted.forEach(host -> expiryTimes.put(host, NONE_YET));
    validities.forEach(
        validity -> expiryTimes.put(validity.name(), (double) validity.end().getEpochSecond()));
    Map<String, Double> first = new LinkedHashMap<>();
    expiryTimes.entrySet().stream()
        .sorted(Map.Entry.comparingByValue())
        .limit(MAX_HOSTS)
        .forEach(end -> first.put(end.getKey(), end.getValue()));
    return first;
  }

  /** Returns the certificates that expire first, for the server report. */
  List<HostCertificate> hosts(Instant now) {
    Map<String, HostCertificate> hosts = new LinkedHashMap<>();
    wanted.forEach(host -> hosts.put(host, new HostCertificate(host, null, State.WARNING)));
    for (CertificateValidity validity : validities) {
      State state =
          validity.hasExpired(now)
              ? State.ERROR
              : validity.isExpiring(now) ? State.WARNING : State.OK;
      hosts.put(validity.name(), new HostCertificate(validity.name(), validity.end(), state));
    }
    return hosts.values().stream()
        .sorted(
            Comparator.comparing(
                HostCertificate::expiresAt, Comparator.nullsFirst(Comparator.naturalOrder())))
        .limit(MAX_HOSTS)
        .toList();
  }

  /** Returns the health check, or empty if TLS is off. */
  Optional<Check> check(Instant now) {
    if (wanted.isEmpty() && validities.isEmpty()) {
      return Optional.empty();
    }
    List<String> sentences = sentences(now);
    boolean isMainExpired =
        validities.stream()
            .anyMatch(validity -> validity.name().equals(mainHost) && validity.hasExpired(now));
    Verdict verdict =
        isMainExpired ? Verdict.FAIL : sentences.isEmpty() ? Verdict.PASS : Verdict.WARN;
    int more = sentences.size() - MAX_SENTENCES;
    String message =
        String.join("; ", sentences.subList(0, Math.min(sentences.size(), MAX_SENTENCES)))
            + (more > 0 ? "; and " + more + " more" : "");
    Observed daysLeft =
        validities.stream()
            .map(CertificateValidity::end)
            .min(Comparator.naturalOrder())
            .map(end -> new Observed(Duration.between(now, end).toDays(), "days"))
            .orElse(null);
    return Optional.of(new Check(CHECK, verdict, message, daysLeft, now));
  }

  private List<String> sentences(Instant now) {
    List<String> sentences = new ArrayList<>();
    for (CertificateValidity validity : validities) {
      if (validity.isExpiring(now)) {
        String verb = validity.hasExpired(now) ? " expired at " : " expires at ";
        sentences.add(
            "the certificate for " + validity.name() + verb + Timestamp.of(validity.end()));
      }
    }
    for (String host : wanted) {
      if (validities.stream().noneMatch(validity -> validity.name().equals(host))) {
        sentences.add("there is no certificate for " + host + " yet");
      }
    }
    for (Problem problem : problems) {
      String prefix = problem.name().isEmpty() ? "" : problem.name() + ": ";
      sentences.add(
          prefix + problem.reason() + " (next attempt at " + Timestamp.of(problem.next()) + ")");
    }
    return sentences;
  }
}
