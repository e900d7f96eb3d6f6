package gotourl.cli;

import static org.assertj.core.api.Assertions.assertThat;

import gotourl.console.JsonInput;
import gotourl.metrics.Metric;
import gotourl.support.GotoProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the configuration files for Prometheus, Grafana and logrotate. */
class MonitoringFilesTest {

  private static final Path DIRECTORY = Path.of("packaging", "monitoring");

  /** Matches a metric name in a rule or a panel, without the suffixes of a histogram's series. */
  private static final Pattern METRIC =
      Pattern.compile("\\b((?:goto|process)_[a-z_]+?)(?:_bucket|_sum|_count)?\\b");

  @TempDir Path dir;

  @ParameterizedTest
  @ValueSource(strings = {"goto-alerts.yml", "goto-alerts-test.yml", "goto-dashboard.json"})
  void onlyExistingMetricsAreReferenced(String file) throws IOException {
    Set<String> named =
        METRIC
            .matcher(Files.readString(DIRECTORY.resolve(file)))
            .results()
            .map(found -> found.group(1))
            .collect(Collectors.toCollection(TreeSet::new));
    assertThat(named).isNotEmpty();
    assertThat(Stream.of(Metric.values()).map(Metric::scrapedName)).containsAll(named);
  }

  @Test
  void theDashboardIsJson() throws Exception {
    assertThat(JsonInput.parse(Files.readString(DIRECTORY.resolve("goto-dashboard.json"))))
        .asString()
        .contains("panels");
  }

  /** The manual does not explain the alerts, so each must explain itself. */
  @Test
  void everyAlertHasASummary() throws IOException {
    String[] parts = Files.readString(DIRECTORY.resolve("goto-alerts.yml")).split("- alert: ", -1);
    assertThat(Stream.of(parts).skip(1))
        .isNotEmpty()
        .allMatch(alert -> alert.contains("summary: "));
  }

  @Test
  @Tag("monitoring")
  @Tag("long")
  void prometheusAcceptsTheAlertsAndTheyFireAsExpected() throws Exception {
    succeeds("promtool", "check", "rules", DIRECTORY.resolve("goto-alerts.yml").toString());
    succeeds("promtool", "test", "rules", DIRECTORY.resolve("goto-alerts-test.yml").toString());
  }

  @Test
  @Tag("monitoring")
  void logrotateAcceptsItsConfiguration() throws Exception {
    // The test uses a copy, because the file in the repository may be group-writable, and logrotate
    // rejects such a configuration file.
    Path copy = Files.copy(Path.of("packaging/logrotate"), dir.resolve("goto"));
    succeeds("logrotate", "--debug", "--state", dir.resolve("state").toString(), copy.toString());
  }

  private static void succeeds(String... command) throws Exception {
    try (GotoProcess process = GotoProcess.of(new ProcessBuilder(command))) {
      // promtool takes ten seconds of CPU time, and shares two cores with other long tests.
      int code = process.exitCode(Duration.ofMinutes(5));
      assertThat(code).as("%s%s", process.out().all(), process.err().all()).isZero();
      assertThat(process.err().all()).noneMatch(line -> line.startsWith("error:"));
    }
  }
}
