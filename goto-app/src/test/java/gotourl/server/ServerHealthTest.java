package gotourl.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import gotourl.http.handler.Health.Check;
import gotourl.http.handler.Health.Verdict;
import gotourl.journal.SaveLoop;
import gotourl.store.embedded.EmbeddedStore.StoreStatus;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ServerHealthTest {

  private static final SaveLoop.DiskFailure FULL =
      new SaveLoop.DiskFailure(Instant.parse("2026-11-23T12:00:00Z"), "no space left");

  private static final CertificateReport NO_TLS =
      new CertificateReport("localhost", List.of(), List.of(), List.of());

  private static final CopyReport NO_COPIES = new CopyReport(List.of());

  @TempDir Path dir;

  @Test
  void allChecksPassOnAHealthyStore() {
    assertThat(checks(new StoreStatus(null, false, 0, 0, 0)))
        .extracting(Check::name, Check::verdict, Check::message)
        .containsExactly(
            tuple("store:saving", Verdict.PASS, ""),
            tuple("store:damage", Verdict.PASS, ""),
            tuple("disk:free", Verdict.PASS, ""));
  }

  @Test
  void refusedSavesFailTheCheckWithTheStartTimeAndReason() {
    Check check = check("store:saving", FULL, false, 0);
    assertThat(check.verdict()).isEqualTo(Verdict.FAIL);
    assertThat(check.message()).contains("since 2026-11-23T12:00:00.000Z", "no space left");
  }

  @Test
  void aSaveLoopThatDiedFails() {
    Check check = check("store:saving", null, true, 0);
    assertThat(check.verdict()).isEqualTo(Verdict.FAIL);
    assertThat(check.message()).contains("restart");
  }

  @Test
  void damageWarns() {
    Check check = check("store:damage", null, false, 3);
    assertThat(check.verdict()).isEqualTo(Verdict.WARN);
    assertThat(check.message()).contains("at startup: 3");
    assertThat(check.observed()).isNotNull();
  }

  @Test
  void anUnresponsiveDiskWarns() {
    List<Check> checks =
        new ServerHealth(
                "1",
                List::of,
                new DiskUsage(dir.resolve("missing")),
                () -> NO_TLS,
                () -> NO_COPIES,
                Optional::empty)
            .checks();
    assertThat(checks.getLast().verdict()).isEqualTo(Verdict.WARN);
  }

  private Check check(
      String name, SaveLoop.@Nullable DiskFailure failing, boolean died, int damages) {
    return checks(new StoreStatus(failing, died, damages, 0, 0)).stream()
        .filter(check -> check.name().equals(name))
        .findFirst()
        .orElseThrow();
  }

  private List<Check> checks(StoreStatus condition) {
    return new ServerHealth(
            "1",
            () -> EmbeddedEngine.checks(condition),
            new DiskUsage(dir),
            () -> NO_TLS,
            () -> NO_COPIES,
            Optional::empty)
        .checks();
  }
}
