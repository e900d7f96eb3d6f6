package gotourl.http.api.owner;

import gotourl.access.Ownership;
import gotourl.http.api.message.RequestField.Spec;
import gotourl.link.Link;
import gotourl.owner.Owner;
import gotourl.owner.OwnerDirectory;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import tools.jackson.core.JsonGenerator;

/** The JSON members about owners, and their schemas. */
public final class OwnerJson {

  /** The schema of a link's owner, which accepts more in requests than is stored. */
  public static final String OWNER_SCHEMA =
      """
      {"type": ["string", "null"], "description": "The owner of the link, as user:ID or group:NAME. A request can also use me or the email address of a user. A new link belongs to the user who creates it."}
      """;

  private static final Spec OWNER_NAME =
      new Spec(
          "ownerName",
          """
          {"type": ["string", "null"], "readOnly": true, "description": "The name of the owner. Null if the link has no owner, or the user has been deleted."}
          """);
  private static final Spec AUTHOR_NAME =
      new Spec(
          "authorName",
          """
          {"type": ["string", "null"], "readOnly": true, "description": "The name of the author. Null unless the author is an existing user."}
          """);

  /** The members of a link that are looked up for each response. */
  public static final List<Spec> OF_LINK = List.of(OWNER_NAME, AUTHOR_NAME);

  private static final Spec OWNER =
      new Spec(
          "owner",
          """
          {"type": ["string", "null"], "description": "The caller as an owner (user:ID). Null for an API key that belongs to no user."}
          """);
  private static final Spec OWNERS =
      new Spec(
          "owners",
          """
          {"type": "array", "items": {"type": "string"}, "description": "The caller and their groups."}
          """);
  private static final Spec CHANGES_ONLY_OWN =
      new Spec(
          "changesOnlyOwnLinks",
          """
          {"type": "boolean", "description": "Whether the caller can change only the links of these owners."}
          """);
  private static final Spec SEES_ONLY_OWN =
      new Spec(
          "seesOnlyOwnLinks",
          """
          {"type": "boolean", "description": "Whether the caller can see only the links of these owners."}
          """);

  public static final List<Spec> OF_SESSION =
      List.of(OWNER, OWNERS, CHANGES_ONLY_OWN, SEES_ONLY_OWN);

  private OwnerJson() {}

  public static Map<String, String> schemas() {
    return new TreeMap<>(
        Map.of(
            "OwnerList",
            """
            {"type": "object", "required": ["owners"], "properties": {
              "owners": {"type": "array", "items": {"type": "object", "required": ["owner", "name", "email"], "properties": {
                "owner": {"type": "string", "description": "user:ID or group:NAME."},
                "name": {"type": "string"},
                "email": {"type": ["string", "null"], "description": "Null for a group, and for a user without an email address."}}}}}}
            """,
            "Handover",
            """
            {"type": "object", "additionalProperties": false, "required": ["from", "to"], "properties": {
              "from": {"type": "string", "description": "The current owner: user:ID, group:NAME, an email address, me or none. The user may have been deleted."},
              "to": {"type": "string", "description": "The new owner, in the same form."}}}
            """,
            "HandoverStep",
            """
            {"type": "object", "required": ["changed", "done"], "properties": {
              "changed": {"type": "integer", "minimum": 0, "description": "The number of links that this request changed."},
              "done": {"type": "boolean", "description": "False if the request must be repeated."}}}
            """));
  }

  /** Writes the members {@link #OF_LINK}. Each takes one lookup in memory. */
  public static void writeNames(JsonGenerator out, Link link, OwnerDirectory directory) {
    out.writeStringProperty(OWNER_NAME.label(), directory.name(link.owner()).orElse(null));
    out.writeStringProperty(AUTHOR_NAME.label(), directory.authorName(link.author()).orElse(null));
  }

  /** Writes the members {@link #OF_SESSION}. */
  public static void writeSession(JsonGenerator out, Ownership ownership) {
    Owner user = ownership.user();
    out.writeStringProperty(OWNER.label(), user.isNone() ? null : user.text());
    out.writeArrayPropertyStart(OWNERS.label());
    ownership.owners().stream().map(Owner::text).sorted().forEach(out::writeString);
    out.writeEndArray();
    out.writeBooleanProperty(CHANGES_ONLY_OWN.label(), ownership.changesOnlyOwnLinks());
    out.writeBooleanProperty(SEES_ONLY_OWN.label(), ownership.seesOnlyOwnLinks());
  }
}
