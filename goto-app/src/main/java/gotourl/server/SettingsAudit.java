package gotourl.server;

import gotourl.audit.AuditAction;
import gotourl.audit.AuditChange;
import gotourl.audit.AuditLog;
import gotourl.audit.AuditParty;
import gotourl.config.AuditSettings;
import gotourl.io.HostName;
import gotourl.journal.Disk;
import gotourl.journal.DiskFiles;
import gotourl.journal.FileDisk;
import gotourl.store.audit.AuditFiles;
import java.io.IOException;
import java.lang.System.Logger.Level;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeSet;

/**
 * Records how the settings and the {@code -user-scopes} file differ from those that this server
 * used last. It keeps each of them in a small baseline file, so an unchanged start only reads that
 * file.
 *
 * <p>Without a baseline, as at the first start or after a restore, nothing is recorded. Secrets and
 * values from {@code _FILE} variables are masked.
 */
record SettingsAudit(AuditLog audit, Path data) {

  private static final String SETTINGS = "settings";
  private static final String SCOPES = "user-scopes";

  static boolean hasBaseline(Path data) {
    return Files.exists(AuditFiles.directory(data).resolve(SETTINGS));
  }

  /** Returns the settings that the server used last, apart from those with their defaults. */
  static Map<String, String> lastValues(Path data) throws IOException {
    return hasBaseline(data)
        ? parse(Files.readString(AuditFiles.directory(data).resolve(SETTINGS)))
        : Map.of();
  }

  void compareSettings(SortedMap<String, String> values) {
    compare(SETTINGS, AuditAction.SETTINGS_CHANGED, values);
  }

  void compareScopes(SortedMap<String, String> lines) {
    compare(SCOPES, AuditAction.SETTINGS_SCOPES_CHANGED, lines);
  }

  /** The baseline advances only after the event is stored, so the next start retries a failure. */
  private void compare(String name, AuditAction action, SortedMap<String, String> values) {
    try {
      Disk disk = FileDisk.openExisting(AuditFiles.directory(data));
      String before = DiskFiles.read(disk, name);
      String now = format(values);
      if (!now.equals(before) && (before == null || tryRecord(action, parse(before), parse(now)))) {
        AuditFiles.createDirectory(data);
        DiskFiles.write(disk, name, now);
      }
    } catch (IOException e) {
      System.getLogger(SettingsAudit.class.getName())
          .log(Level.WARNING, "the audit log may miss changes of the settings: " + e);
    }
  }

  private boolean tryRecord(
      AuditAction action, Map<String, String> before, Map<String, String> after)
      throws IOException {
    List<AuditChange> changes = new ArrayList<>();
    Set<String> keys = new TreeSet<>(before.keySet());
    keys.addAll(after.keySet());
    for (String key : keys) {
      String from = before.get(key);
      String to = after.get(key);
      if (!Objects.equals(from, to)) {
        changes.add(
            action == AuditAction.SETTINGS_CHANGED
                ? new AuditChange(
                    "-" + key, AuditSettings.shown(key, from), AuditSettings.shown(key, to))
                : new AuditChange(key, from, to));
      }
    }
    return changes.isEmpty()
        || audit
            .by(AuditParty.server(HostName.read()), "")
            .tryRecord(action, null, changes, Map.of());
  }

  private static String format(SortedMap<String, String> values) {
    StringBuilder text = new StringBuilder();
    for (Map.Entry<String, String> each : values.entrySet()) {
      text.append(cell(each.getKey())).append('\t').append(cell(each.getValue())).append('\n');
    }
    return text.toString();
  }

  private static String cell(String text) {
    return text.replace('\t', ' ').replace('\n', ' ');
  }

  private static Map<String, String> parse(String text) {
    Map<String, String> values = new HashMap<>();
    for (String line : text.split("\n", -1)) {
      int tab = line.indexOf('\t');
      if (tab > 0) {
        values.put(line.substring(0, tab), line.substring(tab + 1));
      }
    }
    return values;
  }
}
