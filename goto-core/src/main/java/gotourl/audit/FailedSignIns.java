package gotourl.audit;

import gotourl.concurrent.Intervals;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/**
 * Limits how many failed sign-ins become events, because anyone can cause them. The others are only
 * counted, and reported together after an hour. Thread-safe.
 */
final class FailedSignIns {

  static final Duration PERIOD = Duration.ofHours(1);

  /** The events per period. A year of them takes about 60 MB. */
  static final int MAX_EVENTS = 30;

  /** The events per client and period, so that one client does not hide all others. */
  static final int MAX_PER_CLIENT = 5;

  /** The failures that were only counted, and the start of their period. */
  record Summary(long count, Instant since) {}

  private final List<String> clients = new ArrayList<>();
  private Instant since = Instant.EPOCH;
  private long counted;

  /** Returns true if the failure gets its own event, and counts it otherwise. */
  synchronized boolean tryAdmit(String ip, Instant now) {
    if (clients.isEmpty()) {
      since = now;
    }
    if (clients.size() < MAX_EVENTS && Collections.frequency(clients, ip) < MAX_PER_CLIENT) {
      clients.add(ip);
      return true;
    }
    counted++;
    return false;
  }

  synchronized Optional<Summary> endPeriodIfDue(Instant now) {
    return Intervals.hasPassed(PERIOD, since, now) ? endPeriod() : Optional.empty();
  }

  synchronized Optional<Summary> endPeriod() {
    Summary summary = new Summary(counted, since);
    clients.clear();
    counted = 0;
    return summary.count > 0 ? Optional.of(summary) : Optional.empty();
  }
}
