package gotourl.server;

import gotourl.audit.AuditAction;
import gotourl.audit.AuditLog;
import gotourl.audit.AuditParty;
import gotourl.audit.AuditStore;
import gotourl.audit.AuditTrail;
import gotourl.config.Configuration;
import gotourl.console.CommandException;
import gotourl.http.handler.Health.Check;
import gotourl.http.handler.Health.Verdict;
import gotourl.store.audit.AuditFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Map;
import java.util.Optional;

/** Connects the audit log to the server's configuration and health checks. */
public final class AuditSetup {

  static final String CHECK = "audit:writing";

  private AuditSetup() {}

  public static AuditLog log(Configuration configuration, AuditStore store) {
    return new AuditLog(store, configuration.audit().retention(), InstantSource.system());
  }

  /** Returns a command's access to the log, for which no event has expired. */
  public static AuditTrail forCommand(AuditStore store) {
    return new AuditLog(store, Duration.ZERO, InstantSource.system()).by(AuditParty.COMMAND, "");
  }

  /** Returns a warning while events cannot be written. */
  static Optional<Check> check(AuditLog audit) {
    return audit.failure().map(message -> ServerHealth.check(CHECK, Verdict.WARN, message));
  }

  /**
   * Records a backup that a command creates, unless no server has run on the source. A backup of a
   * backup must not change its source.
   */
  public static void recordBackup(Path source, Path target) {
    recordBackup(source, target.toAbsolutePath().normalize().toString());
  }

  public static void recordBackup(Path source, String target) {
    if (SettingsAudit.hasBaseline(source)) {
      try (AuditFiles files = AuditFiles.in(source)) {
        forCommand(files)
            .record(AuditAction.DATA_BACKUP_STARTED, null, Map.of("directory", target));
      }
    }
  }

  /** Returns the settings of the server that ran last in a data directory, if one has. */
  public static Map<String, String> lastSettings(Path data) throws CommandException {
    try {
      return SettingsAudit.lastValues(data);
    } catch (IOException e) {
      throw new CommandException("cannot read the server's settings in " + data + ": " + e, e);
    }
  }
}
