package gotourl.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import gotourl.http.handler.Health.Check;
import gotourl.http.handler.Health.Verdict;
import gotourl.store.cassandra.ClusterStatus;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ClusterChecksTest {

  private static final Duration MOMENT = Duration.ofMillis(300);

  @Test
  void aClusterWithAllNodesUpIsHealthy() {
    assertThat(checks(new ClusterStatus(3, List.of(), MOMENT, List.of(), 7, 9)))
        .extracting(Check::name, Check::verdict, Check::message)
        .containsExactly(
            tuple("cluster:nodes", Verdict.PASS, ""), tuple("cluster:answers", Verdict.PASS, ""));
  }

  @Test
  void oneNodeThatIsDownIsReportedAndDoesNoHarm() {
    assertThat(checks(new ClusterStatus(3, List.of("10.0.0.3:9042"), MOMENT, List.of(), 0, 0)))
        .extracting(Check::verdict, Check::message)
        .containsExactly(
            tuple(Verdict.WARN, "1 of 3 nodes is not responding: 10.0.0.3:9042"),
            tuple(Verdict.PASS, ""));
  }

  @Test
  void nodesAreNotBlamedWhileAllOfThemAreUp() {
    ClusterStatus behind = new ClusterStatus(3, List.of(), MOMENT, List.of("tags"), 0, 0);
    ClusterStatus slow = new ClusterStatus(3, List.of(), Duration.ofSeconds(9), List.of(), 0, 0);

    assertThat(checks(behind).getLast())
        .returns(Verdict.WARN, Check::verdict)
        .returns(
            "the cluster responds, but this server is behind in refreshing its tags",
            Check::message);
    assertThat(checks(slow).getLast().message())
        .startsWith("requests to the cluster have failed for 9 seconds");
  }

  @Test
  void withoutAQuorumSavingFailsAndDegradedLookupsAreCounted() {
    ClusterStatus silent =
        new ClusterStatus(3, List.of("a:9042", "b:9042"), Duration.ofSeconds(42), List.of(), 7, 9);
    assertThat(checks(silent).getLast())
        .satisfies(check -> {
          assertThat(check.verdict()).isEqualTo(Verdict.FAIL);
          assertThat(check.message())
              .contains(
                  "for 42 seconds", "7 lookups were served by a single node and 9 from the cache");
          assertThat(HealthMessages.of(check).what()).isEqualTo("saving");
        });
  }

  @Test
  void aClockThatUsesMoreThanItsHalfOfTheAllowedDifferenceIsOnlyAWarning() {
    assertThat(ClusterChecks.clock(Duration.ofMillis(125)).verdict()).isEqualTo(Verdict.PASS);
    assertThat(ClusterChecks.clock(Duration.ofMillis(-125)).verdict()).isEqualTo(Verdict.PASS);
    assertThat(ClusterChecks.clock(Duration.ofMillis(126)).message()).contains("126 ms ahead of");

    Check behind = ClusterChecks.clock(Duration.ofHours(-1));
    assertThat(behind.verdict()).isEqualTo(Verdict.WARN);
    assertThat(behind.message()).contains("3600000 ms behind");
    assertThat(HealthMessages.of(behind).what()).isEqualTo("clock");
  }

  private static List<Check> checks(ClusterStatus status) {
    return ClusterChecks.of(status, Optional.empty());
  }
}
