package gotourl.api.access;

import gotourl.access.Authenticator;
import gotourl.access.CreationQuotas;
import gotourl.access.Credential;
import gotourl.access.RemoteUser;
import gotourl.access.RemoteUsers;
import gotourl.access.Scope;
import gotourl.access.SessionStore;
import gotourl.audit.AuditLog;
import gotourl.link.code.DomainKey;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;

/**
 * Authorizes the creation of links outside the API, with the same API keys, scopes, limits and
 * quotas. Thread-safe and non-blocking.
 */
public final class CreationAuthorization {

  private final Authenticator credentials;
  private final SessionStore sessions;
  private final RemoteUsers users;
  private final CreationQuotas quotas;
  private final AuditLog audit;

  CreationAuthorization(
      Authenticator credentials,
      SessionStore sessions,
      RemoteUsers users,
      CreationQuotas quotas,
      AuditLog audit) {
    this.credentials = credentials;
    this.sessions = sessions;
    this.users = users;
    this.quotas = quotas;
    this.audit = audit;
  }

  public sealed interface Result {}

  /** The link may be created, and has been counted against the quota. */
  public record Granted(Credential credential) implements Result {}

  /** The request has neither an API key nor a session. */
  public record Anonymous() implements Result {}

  /** The API key is invalid, revoked or expired. */
  public record Unknown() implements Result {}

  /** The request has no API key, and its session has expired. */
  public record SignedOut() implements Result {}

  /** A trusted proxy has sent an invalid user name. */
  public record InvalidUser(String message) implements Result {}

  /** The credential may not create an untagged link in the default domain. */
  public record Forbidden() implements Result {}

  /** The quota is used up. The next link can be created after {@code pause} has elapsed. */
  public record UsedUp(Credential credential, Duration pause) implements Result {}

  /**
   * Authorizes the creation of a link without tags in the default domain, and counts it against the
   * quota.
   *
   * @param authorization the Authorization header, which is used if it contains an API key
   * @param field the API key from a form field; may be empty
   * @param session the session token, which is used if there is no API key; may be empty
   * @param user the user of a trusted proxy, who is used if there is no session
   */
  public Result authorize(
      String authorization, String field, String session, Optional<RemoteUser> user) {
    String secret = secretIn(authorization, user).orElse(field);
    if (!secret.isEmpty()) {
      return credentials.authenticate(secret).map(this::take).orElseGet(Unknown::new);
    }
    return signedIn(session, user)
        .map(this::take)
        .or(() -> user.flatMap(RemoteUsers::checkName).map(InvalidUser::new))
        .orElseGet(() -> session.isEmpty() ? new Anonymous() : new SignedOut());
  }

  /** Returns the session's credential, or the proxy user's if there is no valid session. */
  public Optional<Credential> signedIn(String session, Optional<RemoteUser> user) {
    return sessions.authenticate(session).or(() -> user.flatMap(users::authenticate));
  }

  /**
   * Identifies the sender of a request that changes nothing. A proxy user is not registered,
   * because visitors who merely mistype a link must not fill up the list of users.
   */
  public Optional<Credential> identify(
      String authorization, String session, Optional<RemoteUser> user) {
    Optional<String> secret = secretIn(authorization, user);
    return secret.isPresent()
        ? credentials.authenticate(secret.get())
        : sessions.authenticate(session).or(() -> user.flatMap(users::findToRead));
  }

  /**
   * Saves a proxy user who is new, or whose role or groups have changed.
   *
   * @return a stage that completes when the user is saved, or empty if there is nothing to do
   */
  public Optional<CompletionStage<?>> registerProxyUser(Optional<RemoteUser> user) {
    return user.filter(person -> !users.isUpToDate(person)).map(users::signIn);
  }

  private Result take(Credential credential) {
    if (!mayCreate(credential)) {
      return new Forbidden();
    }
    Duration wait = quotas.take(credential);
    return wait.isPositive() ? new UsedUp(credential, wait) : new Granted(credential);
  }

  /**
   * Returns whether the credential may create untagged links in the default domain, ignoring quota.
   */
  public static boolean mayCreate(Credential credential) {
    return credential.allows(Scope.CREATE)
        && credential.limits().allowsDomain(DomainKey.DEFAULT_NAME)
        && credential.limits().allowsTags(Set.of());
  }

  public SessionStore sessions() {
    return sessions;
  }

  /** Returns the audit log, whose methods block. */
  public AuditLog audit() {
    return audit;
  }

  public void refund(Credential credential) {
    quotas.refund(credential);
  }

  /**
   * Returns the API key in an Authorization header, without validating the key. Returns empty if
   * the header holds a proxy's own token.
   */
  public static Optional<String> secretIn(String authorization, Optional<RemoteUser> user) {
    return BearerAuthentication.secret(authorization)
        .filter(_ -> !BearerAuthentication.isProxyToken(authorization, user));
  }

  public static boolean isApiKeyParameter(String parameter) {
    return BearerAuthentication.isApiKeyParameter(parameter);
  }
}
