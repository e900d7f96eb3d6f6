package gotourl.outbound.oidc;

import com.nimbusds.jwt.JWT;
import com.nimbusds.oauth2.sdk.id.ClientID;
import com.nimbusds.openid.connect.sdk.LogoutRequest;
import com.nimbusds.openid.connect.sdk.claims.LogoutTokenClaimsSet;
import gotourl.access.Credential;
import gotourl.access.ExternalIdentity;
import gotourl.access.ProviderSession;
import gotourl.access.RefusedUserLog;
import gotourl.access.SignOnException;
import gotourl.access.SignOnException.Reason;
import gotourl.access.UserException;
import gotourl.access.UserSessions;
import gotourl.crypto.Sha256;
import gotourl.link.UnreachableException;
import java.net.URI;
import java.time.InstantSource;
import java.util.LinkedHashSet;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Signing out in both directions: at the provider (RP-initiated logout), and by the provider
 * (back-channel logout). Thread-safe; calls block on the provider and on the store.
 *
 * <p>Signing out at the provider applies only to sessions that came from it while {@code
 * -oidc-logout} was on, because the browser keeps their ID token in cookies for {@code
 * id_token_hint}. If the provider is down or has no {@code end_session_endpoint}, the session still
 * ends in Goto.
 */
public final class ProviderLogout {

  /**
   * The number of used tokens to remember. A token's time already protects later sessions, so this
   * matters only for those that started within the same second, or within the clock skew.
   */
  private static final int MAX_USED = 1_000;

  private final OidcOptions options;
  private final URI returnUrl;
  private final CachedDocument<ProviderMetadata> metadata;
  private final TokenVerifier verifier;

  // Anyone can send invalid tokens, which must not hide the failures in the other log.
  private final RefusedUserLog rejections;
  private final RefusedUserLog failures;

  /** The hashes of the used tokens' IDs, oldest first. Guarded by {@code this}. */
  private final LinkedHashSet<Long> used = new LinkedHashSet<>();

  ProviderLogout(
      OidcOptions options,
      URI returnUrl,
      CachedDocument<ProviderMetadata> metadata,
      TokenVerifier verifier,
      InstantSource clock) {
    this.options = options;
    this.returnUrl = returnUrl;
    this.metadata = metadata;
    this.verifier = verifier;
    this.rejections = new RefusedUserLog(clock);
    this.failures = new RefusedUserLog(clock);
  }

  /** Returns whether signing out of Goto also signs out at the provider. */
  public boolean signsOutAtProvider() {
    return options.signsOut();
  }

  /**
   * Returns the URL of the provider's sign-out page, or logs why there is none.
   *
   * @param idToken the ID token of the session that has ended. Any other text is left out.
   */
  public Optional<String> url(String idToken) {
    try {
      URI endpoint = metadata.get().endpoint(ProviderMetadata.END_SESSION);
      JWT hint = TokenVerifier.parse(idToken).orElse(null);
      var clientId = new ClientID(options.clientId());
      var request = new LogoutRequest(endpoint, hint, null, clientId, returnUrl, null, null);
      return Optional.of(request.toURI().toASCIIString());
    } catch (SignOnException e) {
      failures.log("-oidc-logout: a user stays signed in at the provider: " + e.getMessage());
      return Optional.empty();
    }
  }

  /**
   * Validates a logout token, and ends the sessions that it names.
   *
   * @param onEnded receives the user of each session that has ended
   * @throws SignOnException with the reason {@code INVALID} if the token or the provider's keys are
   *     invalid. After any other reason, the same token can be sent again.
   */
  public void accept(String token, UserSessions sessions, Consumer<Credential> onEnded)
      throws SignOnException {
    try {
      LogoutTokenClaimsSet claims = verifier.verifyLogout(token);
      long id = Sha256.prefixOf(claims.getJWTID().getValue());
      if (isUsed(id)) {
        throw new SignOnException(Reason.INVALID, "the logout token has already been used");
      }
      end(claims, sessions, onEnded);
      markUsed(id);
    } catch (SignOnException e) {
      (e.reason() == Reason.INVALID ? rejections : failures)
          .log("back-channel logout failed: " + e.getMessage());
      throw e;
    }
  }

  private void end(LogoutTokenClaimsSet claims, UserSessions sessions, Consumer<Credential> onEnded)
      throws SignOnException {
    Optional<String> subject = Optional.ofNullable(claims.getStringClaim("sub"));
    ProviderSession session =
        ProviderSession.of(
            options.issuer(), claims.getStringClaim("sid"), claims.getIssueTime().toInstant());
    if (!subject.map(ExternalIdentity::isPart).orElse(!session.tag().isEmpty())) {
      throw new SignOnException(Reason.INVALID, "the logout token has no valid sub or sid");
    }
    try {
      sessions.endForProvider(
          subject.map(sub -> new ExternalIdentity(options.issuer(), sub)), session, onEnded);
    } catch (UserException e) {
      throw new SignOnException(Reason.BUSY, "the end of a session could not be saved");
    } catch (UnreachableException e) {
      throw new SignOnException(Reason.BUSY, "the database cannot be reached");
    }
  }

  private synchronized boolean isUsed(long id) {
    return used.contains(id);
  }

  private synchronized void markUsed(long id) {
    if (used.add(id) && used.size() > MAX_USED) {
      used.removeFirst();
    }
  }
}
