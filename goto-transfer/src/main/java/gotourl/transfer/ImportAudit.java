package gotourl.transfer;

import gotourl.access.Credential;
import gotourl.access.Scope;
import gotourl.access.UserProfile;
import gotourl.audit.AuditAction;
import gotourl.audit.AuditChange;
import gotourl.audit.AuditEvent;
import gotourl.audit.AuditImport;
import gotourl.audit.AuditParty;
import gotourl.audit.AuditTrail;
import gotourl.link.domain.NamedDomain;
import gotourl.transfer.model.Diagnostic;
import gotourl.transfer.model.Row.RowPosition;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Records the users, keys and domains that an import creates, and imports an export's audit log.
 */
final class ImportAudit {

  private static final Map<String, String> DETAILS = Map.of("source", "import");

  private final Optional<AuditTrail> trail;
  private final ImportPipeline pipeline;
  private final boolean isDryRun;
  private @Nullable AuditImport events;
  private @Nullable RowPosition lastPlace;

  ImportAudit(Optional<AuditTrail> trail, ImportPipeline pipeline, boolean isDryRun) {
    this.trail = trail;
    this.pipeline = pipeline;
    this.isDryRun = isDryRun;
  }

  void userCreated(int number, UserProfile profile) {
    List<AuditChange> changes = new ArrayList<>();
    changes.add(new AuditChange("email", null, profile.email()));
    changes.add(new AuditChange("role", null, profile.role().label()));
    if (profile.isLimited()) {
      changes.add(new AuditChange("domains", null, profile.domains().stream().sorted().toList()));
    }
    record(
        AuditAction.USER_CREATED,
        AuditParty.user(number, profile.name()),
        changes.toArray(AuditChange[]::new));
  }

  void keyCreated(Credential key) {
    List<String> scopes = key.scopes().stream().sorted().map(Scope::label).toList();
    record(AuditAction.KEY_CREATED, AuditParty.of(key), new AuditChange("scopes", null, scopes));
  }

  void domainSaved(AuditAction action, NamedDomain domain) {
    record(action, AuditParty.domain(domain.name()));
  }

  private void record(AuditAction action, AuditParty target, AuditChange... changes) {
    if (trail.isPresent() && !isDryRun) {
      var _ = trail.get().tryRecord(action, target, List.of(changes), DETAILS);
    }
  }

  void add(RowPosition place, AuditEvent exported) {
    AuditEvent event = exported.asImported();
    Optional<String> obstacle =
        trail.isEmpty() ? Optional.of("there is no audit log") : trail.get().importObstacle(event);
    if (obstacle.isPresent()) {
      pipeline.refuse(place, "audit event " + event.id() + ": " + obstacle.get());
    } else if (!isDryRun) {
      if (events == null) {
        events = trail.orElseThrow().log().beginImport();
      }
      lastPlace = place;
      try {
        events.add(event);
      } catch (IOException e) {
        refuse(place, e);
      }
    }
  }

  /** Stores the remaining events, and records who has imported them. */
  void finish() {
    if (events == null || lastPlace == null) {
      return;
    }
    AuditImport begun = events;
    events = null;
    try {
      begun.flush();
    } catch (IOException e) {
      refuse(lastPlace, e);
    } finally {
      if (begun.added() > 0) {
        trail
            .orElseThrow()
            .record(AuditAction.AUDIT_IMPORTED, null, Map.of("count", begun.added()));
      }
    }
    if (begun.expired() > 0) {
      pipeline.warn(
          lastPlace,
          "audit events that were skipped because they are older than -audit-days: "
              + begun.expired(),
          Diagnostic.NONE);
    }
  }

  private void refuse(RowPosition place, IOException e) {
    pipeline.refuse(place, "some audit events up to this row were not saved: " + e.getMessage());
  }
}
