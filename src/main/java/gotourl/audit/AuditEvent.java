package gotourl.audit;

import gotourl.json.JsonTree;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * An entry of the audit log. The API, the export and both engines use the same JSON form.
 *
 * @param action the label of an {@link AuditAction}, possibly from a newer version
 * @param ip the actor's IP address, or an empty string
 * @param isImported whether the event came from a file, so that this server cannot vouch for it
 */
public record AuditEvent(
    String id,
    String action,
    AuditParty actor,
    String ip,
    @Nullable AuditParty target,
    List<AuditChange> changes,
    Map<String, @Nullable Object> details,
    boolean isImported) {

  /** The limit on the JSON form, which keeps a page of the largest events below 4 MB. */
  public static final int MAX_BYTES = 16_000;

  public Instant time() {
    return AuditIds.time(id);
  }

  /** Returns whether an anonymous client can cause this event. Stores limit those separately. */
  public boolean isFailedSignIn() {
    return action.equals(AuditAction.SESSION_FAILED.label());
  }

  public AuditEvent asImported() {
    return new AuditEvent(id, action, actor, ip, target, changes, details, true);
  }

  boolean fits() {
    return text().getBytes(StandardCharsets.UTF_8).length <= MAX_BYTES;
  }

  /** Returns the JSON form on one line. It starts with the ID. */
  public String text() {
    return JsonTree.write(json());
  }

  public Map<String, @Nullable Object> json() {
    Map<String, @Nullable Object> json = new LinkedHashMap<>();
    json.put("id", id);
    json.put("time", time());
    json.put("action", action);
    json.put("actor", actor.json());
    json.put("ip", ip.isEmpty() ? null : ip);
    json.put("target", target == null ? null : target.json());
    json.put("changes", changes.stream().map(AuditChange::json).toList());
    json.put("details", details);
    json.put("imported", isImported);
    return json;
  }

  /**
   * Reads the JSON form. The time is taken from the ID.
   *
   * @throws IllegalArgumentException if the tree is not an event
   */
  public static AuditEvent parse(@Nullable Object json) {
    if (json instanceof Map<?, ?> members
        && members.get("id") instanceof String id
        && AuditIds.isValid(id)
        && members.get("action") instanceof String action
        && members.get("changes") instanceof List<?> changes
        && members.get("details") instanceof Map<?, ?> details) {
      return new AuditEvent(
          id,
          action,
          AuditParty.parse(members.get("actor")),
          JsonTree.text(members, "ip"),
          members.get("target") == null ? null : AuditParty.parse(members.get("target")),
          changes.stream().map(AuditChange::parse).toList(),
          JsonTree.members(details),
          Boolean.TRUE.equals(members.get("imported")));
    }
    throw new IllegalArgumentException(
        "an event must have a valid id, action, changes and details");
  }
}
