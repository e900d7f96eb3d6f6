package gotourl.http.tls;

import gotourl.concurrent.Intervals;
import gotourl.json.Timestamp;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Logs once a day which certificates are about to expire. Confined to one thread. */
final class CertificateExpiryLog {

  private static final Logger LOG = System.getLogger(CertificateExpiryLog.class.getName());

  private static final Duration EVERY = Duration.ofDays(1);

  private final Map<String, Instant> lastWarnings = new HashMap<>();

  void check(List<CertificateValidity> validities, Instant now) {
    lastWarnings.values().removeIf(time -> Intervals.hasPassed(EVERY, time, now));
    for (CertificateValidity validity : validities) {
      if (validity.isExpiring(now) && lastWarnings.putIfAbsent(validity.name(), now) == null) {
        LOG.log(
            Level.WARNING,
            "the certificate for "
                + validity.name()
                + (validity.hasExpired(now)
                    ? " expired at " + Timestamp.of(validity.end()) + ", so clients reject it"
                    : " expires at "
                        + Timestamp.of(validity.end())
                        + " and has not been renewed yet"));
      }
    }
  }
}
