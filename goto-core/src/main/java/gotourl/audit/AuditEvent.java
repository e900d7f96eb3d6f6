package gotourl.audit;

import static gotourl.json.JsonType.ANY;
import static gotourl.json.JsonType.FLAG;
import static gotourl.json.JsonType.INTEGER;
import static gotourl.json.JsonType.OBJECT;
import static gotourl.json.JsonType.TEXT;
import static gotourl.json.JsonType.TIME;

import gotourl.json.JsonObject;
import gotourl.json.JsonTree;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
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
    return Json.EVENT.toText(this);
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

  public static final class Json {
    private static final JsonObject<AuditParty> PARTY =
        new JsonObject<AuditParty>()
            .field("type", TEXT, AuditParty::type)
            .doc("One of user, key, domain, webhook, server, cli or anonymous.")
            .field("number", INTEGER.nullFor(0), AuditParty::number)
            .doc("The number of the user or API key.")
            .field("name", TEXT, AuditParty::name)
            .doc("The name at the time of the event. It may be empty.");

    private static final JsonObject<AuditChange> CHANGE =
        new JsonObject<AuditChange>()
            .field("field", TEXT, AuditChange::field)
            .field("from", ANY, AuditChange::from)
            .doc("The old value, or null.")
            .field("to", ANY, AuditChange::to)
            .doc("The new value, or null.");

    public static final JsonObject<AuditEvent> EVENT =
        new JsonObject<AuditEvent>()
            .field("id", TEXT, AuditEvent::id)
            .field("time", TIME, AuditEvent::time)
            .field("action", TEXT, AuditEvent::action)
            .doc("What happened, such as user.updated. Later versions may add actions.")
            .field("actor", PARTY, AuditEvent::actor)
            .field("ip", TEXT.nullFor(""), AuditEvent::ip)
            .doc("The IP address of the actor.")
            .field("target", PARTY.orNull(), AuditEvent::target)
            .field("changes", CHANGE.list(), AuditEvent::changes)
            .field("details", OBJECT, AuditEvent::details)
            .doc("Further facts that depend on the action, such as the method of a sign-in.")
            .field("imported", FLAG, AuditEvent::isImported)
            .doc("Whether the event was imported from a file.");

    private Json() {}
  }
}
