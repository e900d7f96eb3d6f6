package gotourl.api.endpoint;

import static org.assertj.core.api.Assertions.assertThat;

import gotourl.api.ApiRouteList;
import gotourl.audit.AuditAction;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class RouteAuditTest {

  /**
   * The OpenAPI tags of the routes that concern links. These routes do not have to write to the
   * audit log, because links have their own history.
   */
  private static final Set<String> LINK_TAGS =
      Set.of("Links", "Clicks", "Shares", "UTM templates", "Tags", "Jobs");

  @Test
  void everyChangingRouteDeclaresWhatTheAuditLogRecords() {
    assertThat(
            ApiRouteList.routes().stream()
                .filter(route -> !route.method().equals("GET"))
                .filter(route -> !LINK_TAGS.contains(route.operation().tag()))
                .filter(route -> route.declaredAudit() == null)
                .map(route -> route.method() + " " + route.path().template()))
        .as("routes that need audit(...) or auditExempt(...)")
        .isEmpty();
  }

  @Test
  void streamedRoutesRecordTheirOwnEvents() {
    assertThat(ApiRouteList.routes())
        .filteredOn(route -> route.streaming() != null && route.declaredAudit() != null)
        .allMatch(route -> route.declaredAudit() instanceof RouteAudit.Exempt);
  }

  @Test
  void everyActionIsInTheManualAndHasASentenceInTheDashboard() throws IOException {
    List<String> actions = Stream.of(AuditAction.values()).map(AuditAction::label).toList();
    assertThat(Files.readString(Path.of("docs/reference/events.md")))
        .contains(actions.stream().map(action -> "`" + action + "`").toList());
    assertThat(Files.readString(Path.of("dashboard/src/texts/en/audit.js")))
        .contains(actions.stream().map(action -> "'" + action + "':").toList());
  }
}
