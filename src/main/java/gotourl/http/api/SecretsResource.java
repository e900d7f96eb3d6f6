package gotourl.http.api;

import gotourl.access.Credential;
import gotourl.access.CredentialLimits;
import gotourl.access.CredentialStore;
import gotourl.access.NewCredential;
import gotourl.access.RevokedCredential;
import gotourl.access.Secret;
import gotourl.access.SecretService;
import gotourl.access.StoredCredential;
import gotourl.http.api.AccessScope.DomainAccess;
import gotourl.http.api.key.KeyRegistration;
import gotourl.http.api.key.RegisteredKeys;
import gotourl.http.api.message.AccessDenied;
import gotourl.http.api.message.ApiException;
import gotourl.http.api.message.ApiResponse;
import gotourl.http.api.message.ContentTypes;
import gotourl.http.api.message.EntityTags;
import gotourl.http.api.message.FieldError;
import gotourl.http.api.message.FieldError.FieldErrors;
import gotourl.http.api.message.Problem;
import gotourl.http.api.message.WriteFailures;
import gotourl.json.JsonWriter;
import gotourl.json.Timestamp;
import gotourl.link.DocumentStore;
import gotourl.link.LinkService;
import gotourl.link.domain.NamedDomain;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonGenerator;

/** Serves {@code secrets}: lists, creates and revokes API keys. */
final class SecretsResource {

  static final String VALUE = "secret";

  static final String VALUE_SCHEMA =
      """
      {"type": "string", "readOnly": true, "description": "The API key, which is only shown once. It is empty if you registered an existing key."}
      """;

  static final String LIST_SCHEMA =
      """
      {"type": "object", "required": ["secrets"], "properties": {
        "secrets": {"type": "array", "items": {"$ref": "#/components/schemas/Secret"}},
        "revoked": {"type": "array", "description": "The names and numbers of revoked API keys.", "items": {"type": "object", "required": ["number", "name", "createdAt", "revokedAt"], "properties": {
          "number": {"type": "integer", "minimum": 1},
          "name": {"type": "string"},
          "createdAt": {"type": "string", "format": "date-time"},
          "revokedAt": {"type": "string", "format": "date-time"}}}}}}
      """;

  private final SecretService secrets;
  private final DomainAccess access;
  private final DocumentStore documents;

  SecretsResource(SecretService secrets, LinkService links) {
    this.secrets = secrets;
    this.access = new DomainAccess(links);
    this.documents = links.documents();
  }

  RegisteredKeys registeredKeys() {
    return new RegisteredKeys(secrets.compatibilityKeys(), documents);
  }

  ApiResponse list() {
    byte[] body =
        JsonWriter.bytes(out -> {
          out.writeStartObject();
          out.writeArrayPropertyStart("secrets");
          for (StoredCredential stored : secrets.list()) {
            out.writeStartObject();
            write(out, stored);
            out.writeEndObject();
          }
          out.writeEndArray();
          out.writeArrayPropertyStart("revoked");
          for (RevokedCredential revoked : secrets.revoked()) {
            out.writeStartObject();
            out.writeNumberProperty("number", revoked.number());
            out.writeStringProperty("name", revoked.name());
            out.writeStringProperty("createdAt", Timestamp.of(revoked.created()));
            out.writeStringProperty("revokedAt", Timestamp.of(revoked.revoked()));
            out.writeEndObject();
          }
          out.writeEndArray();
          out.writeEndObject();
        });
    return ApiResponse.json(200, body).uncached();
  }

  ApiResponse create(RoutedCall call) throws ApiException {
    FieldErrors faults = new FieldErrors();
    Map<String, @Nullable Object> body =
        new LinkedHashMap<>(ContentTypes.read(call, ContentTypes.JSON, faults));
    Optional<KeyRegistration> registration = KeyRegistration.takeFrom(body, faults);
    NewCredential newCredential =
        normalize(SecretField.read(body, faults), call.credential(), faults);
    faults.throwIfAny();
    if (registration.isPresent()) {
      return register(newCredential, registration.get());
    }
    return switch (secrets.create(newCredential).toCompletableFuture().join()) {
      case SecretService.Created(StoredCredential stored, Secret secret) ->
          shown(stored, secret.reveal());
      case SecretService.Refused(List<NewCredential.Fault> wrong) -> refused(wrong);
      case CredentialStore.NotAdded reason -> notCreated(reason);
    };
  }

  private ApiResponse register(NewCredential request, KeyRegistration registration)
      throws ApiException {
    List<NewCredential.Fault> wrong = secrets.compatibilityKeys().faults(request);
    if (!wrong.isEmpty()) {
      return refused(wrong);
    }
    return switch (registeredKeys().register(request, registration)) {
      case CredentialStore.New(StoredCredential stored) ->
          shown(stored, registration.generatedValue());
      case CredentialStore.NotAdded reason -> notCreated(reason);
    };
  }

  private void write(JsonGenerator out, StoredCredential stored) {
    SecretField.write(out, stored);
    registeredKeys().write(out, stored);
  }

  private static ApiResponse notCreated(CredentialStore.NotAdded reason) {
    return switch (reason) {
      case CredentialStore.Full _ ->
          Problem.of(
              Problem.TOO_MANY_SECRETS,
              "The limit of "
                  + CredentialStore.MAX_CREDENTIALS
                  + " API keys has been reached. Revoke a key first.");
      case CredentialStore.Unsaved unsaved ->
          WriteFailures.of(
              unsaved, "If the key is in the list of API keys, revoke it and create another.");
    };
  }

  /**
   * Normalizes the domain names that a new API key is limited to. Unknown domains are rejected,
   * because the names are stored with the key and cannot be corrected later.
   */
  private NewCredential normalize(
      NewCredential newCredential, Credential credential, FieldErrors faults) {
    Set<String> names = new HashSet<>();
    for (String given : newCredential.limits().domains()) {
      Optional<NamedDomain> domain = access.find(credential, given);
      domain.ifPresent(found -> names.add(found.name()));
      if (domain.isEmpty()) {
        faults.add(
            FieldError.value(SecretField.DOMAINS.label(), "contains a domain that does not exist"));
      }
    }
    CredentialLimits limits =
        new CredentialLimits(
            names, newCredential.limits().tags(), newCredential.limits().creationsPerHour());
    return new NewCredential(
        newCredential.name(), newCredential.scopes(), limits, newCredential.expires());
  }

  /** Returns the response for a new API key. No other response contains the key's value. */
  private ApiResponse shown(StoredCredential stored, String value) {
    byte[] body =
        JsonWriter.bytes(out -> {
          out.writeStartObject();
          write(out, stored);
          out.writeStringProperty(VALUE, value);
          out.writeEndObject();
        });
    return ApiResponse.json(201, body).uncached();
  }

  private static ApiResponse refused(List<NewCredential.Fault> wrong) {
    FieldErrors faults = new FieldErrors();
    wrong.forEach(fault -> faults.add(SecretField.fault(fault)));
    return faults.response();
  }

  ApiResponse revoke(RoutedCall call) throws ApiException {
    OptionalInt named = EntityTags.version(call.variable("number"));
    if (named.isEmpty()) {
      throw AccessDenied.notFound();
    }
    for (StoredCredential stored : secrets.list()) {
      if (stored.credential().number() == named.getAsInt()) {
        registeredKeys().forgetValue(stored);
      }
    }
    return switch (secrets.revoke(named.getAsInt()).toCompletableFuture().join()) {
      case CredentialStore.Gone _ -> ApiResponse.empty(204).uncached();
      case CredentialStore.Missing _ ->
          Problem.of(Problem.NOT_FOUND, "There is no API key with this number.");
      case CredentialStore.Unsaved unsaved ->
          WriteFailures.of(unsaved, "Revoke the key again to make sure.");
    };
  }
}
