package gotourl.audit;

import static org.assertj.core.api.Assertions.assertThat;

import gotourl.audit.AuditLog.AuditQuery;
import gotourl.audit.AuditLog.SignInMethod;
import gotourl.json.JsonTree;
import gotourl.support.MemoryAuditEvents;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class AuditLogTest {

  private static final AuditParty ADA = AuditParty.user(2, "Ada");

  private Instant now = Instant.parse("2026-01-31T08:00:00Z");
  private final MemoryAuditEvents store = new MemoryAuditEvents();
  private final AuditLog log = store.log(() -> now);

  private AuditQuery.Page list(String action, String end) throws IOException {
    return log.list(new AuditQuery(AuditIds.MIN, end, action, "", "", 200));
  }

  private List<AuditEvent> all() throws IOException {
    return list("", AuditIds.MAX).events();
  }

  @Test
  void failedSignInsBeyondTheLimitsBecomeOneEventAfterAnHour() throws IOException {
    for (int i = 0; i < 1_000; i++) {
      log.signInFailed(ADA, SignInMethod.PASSWORD, "192.0.2.1");
    }
    assertThat(all()).hasSize(5);
    for (int i = 0; i < 1_000; i++) {
      log.signInFailed(null, SignInMethod.KEY, "2001:db8::" + i);
    }
    assertThat(all()).hasSize(30);

    now = now.plus(Duration.ofHours(1));
    assertThat(all()).hasSize(31);
    assertThat(all().getFirst().text())
        .contains("{\"count\":1970,\"since\":\"2026-01-31T08:00:00.000Z\"}");
    log.signInFailed(ADA, SignInMethod.PASSWORD, "192.0.2.1");
    assertThat(all()).hasSize(32);
  }

  @Test
  void aPartOfItsNameFindsAUserOrAnApiKey() {
    AuditParty user = AuditParty.user(3, "Zoë Mickey");

    assertThat(List.of("zoë", "ZOE", "mick", "mickey zoe", "3", "user")).allMatch(user::matches);
    assertThat(List.of("zoe smith", "key", "33", " ")).noneMatch(user::matches);
    assertThat(AuditParty.key(4, "Client portal 2").matches("portal")).isTrue();
    assertThat(List.of("cli", "2")).noneMatch(AuditParty.key(4, "Client portal 2")::matches);
    assertThat(AuditParty.domain("logo.example").matches("go.example")).isFalse();
  }

  @Test
  void closingRecordsTheFailuresThatWereOnlyCounted() throws IOException {
    for (int i = 0; i < 7; i++) {
      log.signInFailed(null, SignInMethod.KEY, "192.0.2.1");
    }
    log.close();
    assertThat(JsonTree.count(all().getFirst().details(), "count")).isEqualTo(2);
  }

  @Test
  void aFilterWithFewMatchesReturnsACursorInsteadOfScanningEverything() throws IOException {
    log.by(ADA, "").record(AuditAction.KEY_RESET, null, Map.of());
    for (int i = 0; i < AuditLog.MAX_EXAMINED; i++) {
      log.signedIn(ADA, SignInMethod.OIDC, "");
    }
    AuditQuery.Page first = list("key", AuditIds.MAX);
    assertThat(first.events()).isEmpty();
    AuditQuery.Page second = list("key", first.next().orElseThrow());
    assertThat(second.events()).hasSize(1);
    assertThat(second.next()).isEmpty();
  }

  @Test
  void longValuesAreShortenedAndManyChangesAreSplitWithoutLosingAny() throws IOException {
    List<AuditChange> changes =
        IntStream.range(0, 100)
            .mapToObj(
                i -> new AuditChange("field" + i, "\0".repeat(9_000), "a" + "😀".repeat(9_000)))
            .toList();
    assertThat(log.by(ADA, "").tryRecord(AuditAction.DOMAIN_UPDATED, null, changes, Map.of()))
        .isTrue();

    assertThat(all()).allMatch(AuditEvent::fits);
    assertThat(all().stream().flatMap(event -> event.changes().stream()))
        .hasSize(100)
        .allMatch(change -> ("a" + "😀".repeat(499) + "…").equals(change.to()));
  }
}
