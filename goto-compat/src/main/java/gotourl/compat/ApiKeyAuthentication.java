package gotourl.compat;

import gotourl.access.ApiKey.SecretHash;
import gotourl.access.Authenticator;
import gotourl.access.CompatibilityApiKey;
import gotourl.access.Credential;
import gotourl.api.Api;
import gotourl.api.access.RegisteredApiKeys;
import gotourl.api.message.ApiException;
import gotourl.api.message.ApiRequest;
import gotourl.api.message.PasswordAttempts;
import gotourl.api.message.Privilege;
import gotourl.api.message.Problem;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Authenticates the clients of the Shlink and YOURLS APIs. A registered key can be short enough to
 * guess, so a client that has sent too many wrong keys cannot use one for a while. Goto's own keys
 * cannot be guessed, and always work.
 */
public final class ApiKeyAuthentication {
  private final Api api;
  private final Authenticator ownKeys;
  private final RegisteredApiKeys registered;

  public ApiKeyAuthentication(Api api) {
    this.api = api;
    this.ownKeys = api.authenticator();
    this.registered = api.registeredKeys();
  }

  /** Authenticates a request by an API key. Throws 401 or 429 if that fails. */
  public NativeClient byKey(ApiRequest request, String key) throws ApiException {
    SecretHash hash = SecretHash.ofText(key);
    Optional<Credential> own = ownKeys.authenticate(key);
    return own.isPresent()
        ? client(request, own.get(), () -> ownKeys.find(hash))
        : byRegisteredKey(
            request, () -> Optional.of(hash).filter(_ -> CompatibilityApiKey.isValid(key)));
  }

  /** Authenticates a request by a time-limited token of YOURLS. Throws like {@link #byKey}. */
  public NativeClient byToken(ApiRequest request, String timestamp, String token)
      throws ApiException {
    return byRegisteredKey(request, () -> registered.findByToken(timestamp, token));
  }

  private NativeClient byRegisteredKey(ApiRequest request, Supplier<Optional<SecretHash>> key)
      throws ApiException {
    PasswordAttempts attempts = request.passwordAttempts();
    Duration wait = attempts.spend(PasswordAttempts.NO_ACCOUNT);
    if (wait.isPositive()) {
      throw new ApiException(
          Problem.later(
              Problem.TOO_MANY_ATTEMPTS,
              "Too many wrong API keys were sent. Try again in a moment.",
              wait.toSeconds() + 1));
    }
    Optional<SecretHash> hash = key.get();
    Credential credential =
        hash.flatMap(registered.keys()::authenticate)
            .orElseThrow(() ->
                new ApiException(
                    Problem.UNAUTHENTICATED, "The API key is invalid or has been revoked."));
    attempts.refund(PasswordAttempts.NO_ACCOUNT);
    return client(request, credential, () -> hash.flatMap(registered.keys()::find));
  }

  private NativeClient client(
      ApiRequest request, Credential credential, Supplier<Optional<Credential>> current)
      throws ApiException {
    request.admit(Privilege.of(credential));
    request.watchAccess(Api.accessCheck(credential, current));
    return new NativeClient(api, request, credential, current);
  }
}
