package gotourl.api.access;

import static gotourl.concurrent.Blocking.await;

import gotourl.access.ApiKey;
import gotourl.access.ApiKeyService;
import gotourl.access.CredentialLimits;
import gotourl.access.CredentialStore;
import gotourl.access.NewCredential;
import gotourl.access.StoredCredential;
import gotourl.api.endpoint.CallerAccess;
import gotourl.api.endpoint.RoutedCall;
import gotourl.api.message.AccessDenied;
import gotourl.api.message.ApiException;
import gotourl.api.message.ApiResponse;
import gotourl.api.message.ContentTypes;
import gotourl.api.message.FieldError;
import gotourl.api.message.FieldError.FieldErrors;
import gotourl.api.message.PositiveInteger;
import gotourl.api.message.Problem;
import gotourl.api.message.StoreFailures;
import gotourl.link.DocumentStore;
import gotourl.link.domain.NamedDomain;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Serves {@code secrets}: lists, creates and revokes API keys. */
final class ApiKeysResource {

  private final ApiKeyService secrets;
  private final DocumentStore documents;

  ApiKeysResource(ApiKeyService secrets, DocumentStore documents) {
    this.secrets = secrets;
    this.documents = documents;
  }

  RegisteredApiKeys registeredKeys() {
    return new RegisteredApiKeys(secrets.compatibilityKeys(), documents);
  }

  ApiResponse list() {
    List<ApiKeyJson.View> keys = secrets.list().stream().map(key -> view(key, null)).toList();
    return ApiResponse.json(200, ApiKeyJson.LIST, new ApiKeyJson.Listing(keys, secrets.revoked()));
  }

  ApiResponse create(RoutedCall call) throws ApiException {
    FieldErrors faults = new FieldErrors();
    Map<String, @Nullable Object> body =
        new LinkedHashMap<>(ContentTypes.read(call, ContentTypes.JSON, faults));
    Optional<ApiKeyRegistration> registration = ApiKeyRegistration.takeFrom(body, faults);
    NewCredential newCredential = normalize(ApiKeyJson.read(body, faults), call.access(), faults);
    faults.throwIfAny();
    if (registration.isPresent()) {
      return register(newCredential, registration.get());
    }
    return switch (await(secrets.create(newCredential))) {
      case ApiKeyService.Created(StoredCredential stored, ApiKey secret) ->
          shown(stored, secret.reveal());
      case ApiKeyService.Refused(List<NewCredential.Fault> wrong) -> refused(wrong);
      case CredentialStore.NotAdded reason -> notCreated(reason);
    };
  }

  private ApiResponse register(NewCredential request, ApiKeyRegistration registration)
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

  private ApiKeyJson.View view(StoredCredential stored, @Nullable String value) {
    return new ApiKeyJson.View(stored, registeredKeys().acceptsTokens(stored), value);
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
          StoreFailures.of(
              unsaved, "If the key is in the list of API keys, revoke it and create another.");
    };
  }

  /**
   * Normalizes the domain names that a new API key is limited to. Unknown domains are rejected,
   * because the names are stored with the key and cannot be corrected later.
   */
  private NewCredential normalize(
      NewCredential newCredential, CallerAccess access, FieldErrors faults) {
    Set<String> names = new HashSet<>();
    for (String given : newCredential.limits().domains()) {
      Optional<NamedDomain> domain = access.findDomain(given);
      domain.ifPresent(found -> names.add(found.name()));
      if (domain.isEmpty()) {
        faults.add(
            FieldError.value(ApiKeyJson.DOMAINS.name(), "contains a domain that does not exist"));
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
    return ApiResponse.json(201, ApiKeyJson.CREATED, view(stored, value));
  }

  private static ApiResponse refused(List<NewCredential.Fault> wrong) {
    FieldErrors faults = new FieldErrors();
    wrong.forEach(fault -> faults.add(ApiKeyJson.fault(fault)));
    return faults.response();
  }

  ApiResponse revoke(RoutedCall call) throws ApiException {
    OptionalInt named = PositiveInteger.parse(call.variable("number"));
    if (named.isEmpty()) {
      throw AccessDenied.notFound();
    }
    for (StoredCredential stored : secrets.list()) {
      if (stored.credential().number() == named.getAsInt()) {
        registeredKeys().forgetValue(stored);
      }
    }
    return switch (await(secrets.revoke(named.getAsInt()))) {
      case CredentialStore.Gone _ -> ApiResponse.empty(204).uncached();
      case CredentialStore.Missing _ ->
          Problem.of(Problem.NOT_FOUND, "There is no API key with this number.");
      case CredentialStore.Unsaved unsaved ->
          StoreFailures.of(unsaved, "Revoke the key again to make sure.");
    };
  }
}
