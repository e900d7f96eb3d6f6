package gotourl.server;

import gotourl.http.handler.Health.Check;
import gotourl.http.handler.Health.Observed;
import gotourl.http.handler.Health.Verdict;
import gotourl.store.cassandra.ClusterStatus;
import gotourl.store.cassandra.Durability;
import gotourl.store.cassandra.click.ClusterClicks;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * The health checks of a server in a cluster. A node that is down is a warning, because the other
 * nodes still respond. Losing the quorum is a failure: cached links still redirect, but links
 * cannot be created or changed.
 */
final class ClusterChecks {

  static final String NODES = "cluster:nodes";
  static final String ANSWERS = "cluster:answers";
  static final String CLOCK = "cluster:clock";
  static final String DURABILITY = "cluster:durability";

  private ClusterChecks() {}

  /** Checks the nodes and the quorum. {@code problem} is the reason for degraded mode, if any. */
  static List<Check> of(ClusterStatus status, Optional<String> problem) {
    return List.of(
        nodes(status),
        problem.map(reason -> degraded(reason, status)).orElseGet(() -> answers(status)));
  }

  /** Checks how far this server's clock is ahead of the nodes'. A wrong one is only a warning. */
  static Check clock(Duration offset) {
    long millis = offset.toMillis();
    // Another server may be as far off in the other direction.
    long limit = ClusterClicks.MAX_CLOCK_DIFFERENCE.toMillis() / 2;
    boolean isRight = Math.abs(millis) <= limit;
    return new Check(
        CLOCK,
        isRight ? Verdict.PASS : Verdict.WARN,
        isRight
            ? ""
            : ("this server's clock is at least %d ms %s the Cassandra nodes, so a reset can keep "
                    + "or delete the wrong clicks; synchronize all clocks to within %d ms")
                .formatted(Math.abs(millis), millis > 0 ? "ahead of" : "behind", limit),
        new Observed(millis, "milliseconds"),
        Instant.now());
  }

  static Check durability(Durability durability) {
    return new Check(
        DURABILITY,
        durability.isSafe() ? Verdict.PASS : Verdict.WARN,
        durability.message(),
        null,
        Instant.now());
  }

  private static Check degraded(String problem, ClusterStatus status) {
    return new Check(
        ANSWERS,
        Verdict.FAIL,
        "this server is in degraded mode: " + problem,
        new Observed(status.silence().toSeconds(), "seconds"),
        Instant.now());
  }

  private static Check nodes(ClusterStatus status) {
    if (status.nodes() == 0) {
      return new Check(
          NODES, Verdict.WARN, "no node has been reached", new Observed(0, "nodes"), Instant.now());
    }
    int down = status.down().size();
    return new Check(
        NODES,
        down == 0 ? Verdict.PASS : Verdict.WARN,
        down == 0
            ? ""
            : "%d of %d nodes %s not responding: %s"
                .formatted(
                    down,
                    status.nodes(),
                    down == 1 ? "is" : "are",
                    String.join(", ", status.down())),
        new Observed(status.nodes() - down, "nodes"),
        Instant.now());
  }

  private static Check answers(ClusterStatus status) {
    Verdict verdict = Verdict.PASS;
    String message = "";
    if (status.isSilent()) {
      verdict = Verdict.FAIL;
      message =
          ("%s for %d seconds, so links cannot be created or changed; since startup, %d lookups "
                  + "were served by a single node and %d from the cache")
              .formatted(
                  status.down().isEmpty()
                      ? "requests to the cluster have failed"
                      : "too few nodes have responded",
                  status.silence().toSeconds(),
                  status.fromOneNode(),
                  status.fromMemory());
    } else if (!status.overdue().isEmpty()) {
      verdict = Verdict.WARN;
      message =
          "the cluster responds, but this server is behind in refreshing its "
              + String.join(", ", status.overdue());
    }
    return new Check(
        ANSWERS,
        verdict,
        message,
        new Observed(status.silence().toSeconds(), "seconds"),
        Instant.now());
  }
}
