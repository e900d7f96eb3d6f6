package gotourl.api.access;

import static gotourl.json.JsonObject.Order.AS_SENT;
import static gotourl.json.JsonType.FLAG;
import static gotourl.json.JsonType.TEXT;
import static gotourl.json.JsonType.TIME;

import gotourl.access.Credential;
import gotourl.access.CredentialLimits;
import gotourl.access.CredentialStore.RevokedCredential;
import gotourl.access.NewCredential;
import gotourl.access.Scope;
import gotourl.access.StoredCredential;
import gotourl.api.message.ApiTypes;
import gotourl.api.message.FieldError;
import gotourl.api.message.FieldError.FieldErrors;
import gotourl.json.InvalidValueException;
import gotourl.json.JsonField;
import gotourl.json.JsonObject;
import gotourl.json.JsonType;
import gotourl.json.RequestValues;
import gotourl.link.TagName;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The JSON forms of API keys. */
final class ApiKeyJson {

  /**
   * An API key in a response.
   *
   * @param value the key's value, which is shown only when the key is created
   */
  record View(StoredCredential stored, boolean acceptsTokens, @Nullable String value) {}

  record Listing(List<View> keys, List<RevokedCredential> revoked) {}

  private static final JsonField<String> NAME =
      JsonField.of(
          "name",
          JsonType.TEXT.withLength(1, NewCredential.MAX_NAME_LENGTH),
          "A human-readable name for the API key.");
  private static final JsonField<Set<Scope>> SCOPES =
      JsonField.of(
          "scopes", ApiTypes.SCOPES, "The permissions of the API key. At least one is required.");
  private static final JsonField<Set<String>> TAGS =
      JsonField.of(
          "tags",
          ApiTypes.limitTo(JsonType.text(1, NewCredential.MAX_TAG_LENGTH))
              .orNull()
              .parsedBy(ApiKeyJson::tags),
          "Limits the API key to links with one of these tags. An empty array or null allows all links.");
  private static final JsonField<Number> QUOTA =
      JsonField.of(
          "creationsPerHour",
          JsonType.integer(1, NewCredential.MAX_CREATIONS)
              .check(quota -> quota.intValue() >= 1, "must be at least 1, or null for no limit")
              .nullFor(CredentialLimits.NO_QUOTA),
          "The number of links that the API key can create per hour. Null means no limit.");
  static final JsonField<Set<String>> DOMAINS =
      JsonField.of(
          "domains",
          ApiTypes.DOMAIN_NAMES,
          "Limits the API key to the links of these domains. Use DEFAULT for the default domain. Null allows all domains.");
  private static final JsonField<Instant> EXPIRES_AT =
      JsonField.of(
              "expiresAt",
              ApiTypes.TIMESTAMP.orNull(),
              "When the API key expires. Null means never.")
          .ignoringNull();

  /** The members that a session shows too. */
  static final JsonObject<Credential> CREDENTIAL =
      new JsonObject<Credential>()
          .field("number", ApiTypes.NUMBER.readOnly(), Credential::number)
          .doc(
              "The number of the API key. It appears in link histories and is used to revoke the key.")
          .field(NAME, Credential::name)
          .field(SCOPES, Credential::scopes)
          .field(TAGS, credential -> credential.limits().tags())
          .field(QUOTA, credential -> credential.limits().creationsPerHour())
          .field(DOMAINS, credential -> credential.limits().domains());

  static final JsonObject<View> KEY =
      new JsonObject<View>()
          .include(CREDENTIAL, view -> view.stored.credential())
          .field(EXPIRES_AT, view -> view.stored.expires())
          .field("createdAt", TIME.readOnly(), view -> view.stored.created())
          .doc("When the API key was created.")
          .field("lastUsedAt", TIME.orNull().readOnly(), view -> view.stored.lastUsed())
          .doc(
              "When the API key was last used, accurate to the minute. Null if it has never been used.")
          .field("proxyUser", FLAG.readOnly(), view -> view.stored.isRemoteUser())
          .doc(
              "Whether this is a user who is authenticated by a proxy and has no API key. The scopes come from -user-scopes, based on the groups in the user's most recent request. Revoking the entry deletes the user, unless they are disabled or limited to domains.")
          .field(ApiKeyRegistration.COMPATIBILITY_ONLY, view -> view.stored.isCompatibilityKey())
          .field(ApiKeyRegistration.TIME_LIMITED_TOKENS, View::acceptsTokens)
          .optional(
              "adminSecret", FLAG.readOnly(), view -> view.stored.isAdminSecret() ? true : null)
          .doc("Present and true for the server's own admin key, which commands on the server use.")
          .named("Secret");

  static final JsonObject<View> CREATED =
      KEY.optional("secret", TEXT.readOnly(), View::value)
          .doc(
              "The API key, which is only shown once. It is empty if you registered an existing key.")
          .named("MadeSecret");

  private static final JsonObject<RevokedCredential> REVOKED =
      new JsonObject<RevokedCredential>()
          .field("number", ApiTypes.NUMBER, RevokedCredential::number)
          .field("name", TEXT, RevokedCredential::name)
          .field("createdAt", TIME, RevokedCredential::created)
          .field("revokedAt", TIME, RevokedCredential::revoked);

  static final JsonObject<Listing> LIST =
      new JsonObject<Listing>()
          .field("secrets", KEY.list(), Listing::keys)
          .optional("revoked", REVOKED.list(), Listing::revoked)
          .doc("The names and numbers of the last 10,000 revoked API keys.")
          .named("SecretList");

  static final JsonObject<RequestValues> NEW_KEY =
      JsonObject.request(
              AS_SENT,
              Stream.concat(
                      Stream.<JsonField<?>>of(
                          NAME.required(), SCOPES.required(), TAGS, QUOTA, DOMAINS, EXPIRES_AT),
                      ApiKeyRegistration.FIELDS.stream())
                  .toList())
          .rejecting(
              "is read-only", "number", "createdAt", "lastUsedAt", "proxyUser", "adminSecret")
          .named("NewSecret");

  private ApiKeyJson() {}

  /** Reads a request, after {@link ApiKeyRegistration} has taken its own members from it. */
  static NewCredential read(Map<String, @Nullable Object> json, FieldErrors faults) {
    RequestValues body = NEW_KEY.read(json, new RequestValues(), faults);
    return new NewCredential(
        body.find(NAME).orElse(""),
        body.find(SCOPES).orElse(Set.of()),
        new CredentialLimits(
            body.find(DOMAINS).orElse(Set.of()),
            body.find(TAGS).orElse(Set.of()),
            body.find(QUOTA).orElse(CredentialLimits.NO_QUOTA).intValue()),
        body.find(EXPIRES_AT).orElse(null));
  }

  /** Converts an API key validation error to an error on the corresponding JSON field. */
  static FieldError fault(NewCredential.Fault fault) {
    String field =
        switch (fault.part()) {
          case "quota" -> QUOTA.name();
          case "expires" -> EXPIRES_AT.name();
          default -> fault.part();
        };
    return FieldError.value(field, fault.reason());
  }

  private static Set<String> tags(@Nullable Object json) throws InvalidValueException {
    return ApiTypes.tags(json).names().stream().map(TagName::text).collect(Collectors.toSet());
  }
}
