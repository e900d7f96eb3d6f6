package gotourl.http.api;

import gotourl.access.Credential;
import gotourl.access.CredentialLimits;
import gotourl.access.NewCredential;
import gotourl.access.Scope;
import gotourl.access.StoredCredential;
import gotourl.http.api.message.ApiException;
import gotourl.http.api.message.ApiTypes;
import gotourl.http.api.message.FieldError;
import gotourl.http.api.message.FieldError.FieldErrors;
import gotourl.http.api.message.InvalidValueException;
import gotourl.http.api.message.RequestField;
import gotourl.http.api.message.RequestField.Spec;
import gotourl.json.Timestamp;
import gotourl.link.TagName;
import java.time.Instant;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonGenerator;

/**
 * The JSON fields of an API key, in output order. The key's value is not among them, because it is
 * only shown once, at creation.
 */
@SuppressWarnings("ImmutableEnumChecker") // The lambdas are stateless.
enum SecretField implements RequestField {
  NUMBER(
      "number",
      null,
      null,
      (out, stored) -> out.writeNumber(stored.credential().number()),
      """
      {"type": "integer", "minimum": 1, "readOnly": true, "description": "The number of the API key. It appears in link histories and is used to revoke the key."}
      """),
  NAME(
      "name",
      (json, input) -> input.name = ApiTypes.text(json),
      "name",
      (out, stored) -> out.writeString(stored.credential().name()),
      """
      {"type": "string", "minLength": 1, "maxLength": %s, "description": "A human-readable name for the API key."}
      """
          .formatted(NewCredential.MAX_NAME_LENGTH)),
  SCOPES(
      "scopes",
      (json, input) -> input.scopes = ApiTypes.scopes(json),
      "scopes",
      (out, stored) -> writeScopes(out, stored.credential()),
      """
      {"type": "array", "items": {"type": "string", "enum": ["create", "read", "write", "admin"]}, "description": "The permissions of the API key. At least one is required."}
      """),
  TAGS(
      "tags",
      (json, input) -> input.tags = tags(json),
      "tags",
      (out, stored) -> writeTags(out, stored.credential()),
      """
      {"type": ["array", "null"], "maxItems": %s, "items": {"type": "string", "minLength": 1, "maxLength": %s}, "description": "Limits the API key to links with one of these tags. An empty array or null allows all links."}
      """
          .formatted(NewCredential.MAX_LIMITED_TO, NewCredential.MAX_TAG_LENGTH)),
  CREATIONS_PER_HOUR(
      "creationsPerHour",
      (json, input) ->
          input.creationsPerHour =
              json == null ? CredentialLimits.NO_QUOTA : positive(ApiTypes.integer(json)),
      "quota",
      (out, stored) -> writeQuota(out, stored.credential()),
      """
      {"type": ["integer", "null"], "minimum": 1, "maximum": %s, "description": "The number of links that the API key can create per hour. Null means no limit."}
      """
          .formatted(NewCredential.MAX_CREATIONS)),
  DOMAINS(
      "domains",
      (json, input) -> input.domains = texts(json),
      "domains",
      (out, stored) -> writeDomains(out, stored.credential()),
      """
      {"type": ["array", "null"], "maxItems": %s, "items": {"type": "string"}, "description": "Limits the API key to the links of these domains. Use DEFAULT for the default domain. Null allows all domains."}
      """
          .formatted(NewCredential.MAX_LIMITED_TO)),
  EXPIRES_AT(
      "expiresAt",
      (json, input) -> input.expires = ApiTypes.timeOrNothing(json).orElse(null),
      "expires",
      (out, stored) -> writeTime(out, stored.expires()),
      """
      {"type": ["string", "null"], "format": "date-time", "description": "When the API key expires. Null means never."}
      """),
  CREATED_AT(
      "createdAt",
      null,
      null,
      (out, stored) -> writeTime(out, stored.created()),
      """
      {"type": "string", "format": "date-time", "readOnly": true, "description": "When the API key was created."}
      """),
  LAST_USED_AT(
      "lastUsedAt",
      null,
      null,
      (out, stored) -> writeTime(out, stored.lastUsed()),
      """
      {"type": ["string", "null"], "format": "date-time", "readOnly": true, "description": "When the API key was last used, accurate to the minute. Null if it has never been used."}
      """),
  PROXY_USER(
      "proxyUser",
      null,
      null,
      (out, stored) -> out.writeBoolean(stored.isRemoteUser()),
      """
      {"type": "boolean", "readOnly": true, "description": "Whether this is a user who is authenticated by a proxy and has no API key. The scopes come from -user-scopes, based on the groups in the user's most recent request. Revoking the entry deletes the user, unless they are disabled."}
      """);

  static final class Input {

    private String name = "";
    private Set<Scope> scopes = Set.of();
    private Set<String> tags = Set.of();
    private int creationsPerHour = CredentialLimits.NO_QUOTA;
    private Set<String> domains = Set.of();
    private @Nullable Instant expires;

    NewCredential newCredential() {
      return new NewCredential(
          name, scopes, new CredentialLimits(domains, tags, creationsPerHour), expires);
    }
  }

  private interface Reads {
    void read(@Nullable Object json, Input input) throws InvalidValueException;
  }

  private interface Writes {
    void write(JsonGenerator out, StoredCredential stored);
  }

  private final Spec spec;
  private final @Nullable Reads reads;
  private final @Nullable String part;
  private final Writes writes;

  /**
   * Defines a field.
   *
   * @param reads {@code null} if the server sets the field
   * @param part the field's name in {@link NewCredential.Fault#part}
   */
  SecretField(
      String name, @Nullable Reads reads, @Nullable String part, Writes writes, String schema) {
    this.spec = new Spec(name, schema);
    this.reads = reads;
    this.part = part;
    this.writes = writes;
  }

  @Override
  public Spec spec() {
    return spec;
  }

  boolean isSetByClient() {
    return reads != null;
  }

  @Override
  public boolean isRequired() {
    return this == NAME || this == SCOPES;
  }

  static NewCredential read(Map<String, @Nullable Object> body, FieldErrors faults)
      throws ApiException {
    Input input = new Input();
    List<SecretField> known = List.of(values());
    RequestField.read(
        body,
        known,
        faults,
        (field, json) -> {
          if (field.reads == null) {
            throw InvalidValueException.shape("is read-only");
          }
          field.reads.read(json, input);
        });
    RequestField.requireAll(body, known, faults);
    return input.newCredential();
  }

  /** Converts an API key validation error to an error on the corresponding JSON field. */
  static FieldError fault(NewCredential.Fault fault) {
    for (SecretField field : values()) {
      if (fault.part().equals(field.part)) {
        return FieldError.value(field.label(), fault.reason());
      }
    }
    throw new IllegalStateException("unknown API key field: " + fault.part());
  }

  static void write(JsonGenerator out, StoredCredential stored) {
    for (SecretField field : values()) {
      out.writeName(field.label());
      field.writes.write(out, stored);
    }
  }

  /** The fields that {@link #write(JsonGenerator, Credential)} writes. */
  static final List<SecretField> OF_CREDENTIAL =
      List.of(NUMBER, NAME, SCOPES, TAGS, CREATIONS_PER_HOUR, DOMAINS);

  static void write(JsonGenerator out, Credential credential) {
    out.writeNumberProperty(NUMBER.label(), credential.number());
    out.writeStringProperty(NAME.label(), credential.name());
    out.writeName(SCOPES.label());
    writeScopes(out, credential);
    out.writeName(TAGS.label());
    writeTags(out, credential);
    out.writeName(CREATIONS_PER_HOUR.label());
    writeQuota(out, credential);
    out.writeName(DOMAINS.label());
    writeDomains(out, credential);
  }

  private static int positive(int quota) throws InvalidValueException {
    if (quota < 1) {
      throw InvalidValueException.value("must be at least 1, or null for no limit");
    }
    return quota;
  }

  private static Set<String> tags(@Nullable Object json) throws InvalidValueException {
    return ApiTypes.tags(json).names().stream().map(TagName::text).collect(Collectors.toSet());
  }

  private static void writeTags(JsonGenerator out, Credential credential) {
    out.writeStartArray();
    new TreeSet<>(credential.limits().tags()).forEach(out::writeString);
    out.writeEndArray();
  }

  private static void writeScopes(JsonGenerator out, Credential credential) {
    out.writeStartArray();
    credential.scopes().stream().sorted().forEach(scope -> out.writeString(scope.label()));
    out.writeEndArray();
  }

  private static Set<String> texts(@Nullable Object json) throws InvalidValueException {
    if (json == null) {
      return Set.of();
    }
    if (!(json instanceof List<?> items) || items.isEmpty()) {
      throw InvalidValueException.shape(
          "must be a non-empty array of domain names, or null for all domains");
    }
    Set<String> texts = new LinkedHashSet<>();
    for (Object item : items) {
      texts.add(ApiTypes.text(item));
    }
    return texts;
  }

  private static void writeDomains(JsonGenerator out, Credential credential) {
    Set<String> domains = credential.limits().domains();
    if (domains.isEmpty()) {
      out.writeNull();
      return;
    }
    out.writeStartArray();
    new TreeSet<>(domains).forEach(out::writeString);
    out.writeEndArray();
  }

  private static void writeQuota(JsonGenerator out, Credential credential) {
    int quota = credential.limits().creationsPerHour();
    if (quota == CredentialLimits.NO_QUOTA) {
      out.writeNull();
    } else {
      out.writeNumber(quota);
    }
  }

  private static void writeTime(JsonGenerator out, @Nullable Instant time) {
    if (time == null) {
      out.writeNull();
    } else {
      out.writeString(Timestamp.of(time));
    }
  }
}
