package gotourl.api.access;

import gotourl.access.ApiKey.SecretHash;
import gotourl.access.Authenticator;
import gotourl.access.Credential;
import gotourl.access.RemoteUser;
import gotourl.access.RemoteUsers;
import gotourl.access.SessionStore;
import gotourl.api.endpoint.Caller;
import gotourl.api.endpoint.Caller.Proof;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/** Finds out who has sent a request, for the API and for the pages. Thread-safe. */
public final class Callers {

  public sealed interface Identity {

    /** Returns the credential with which the sender may read, if there is one. */
    default Optional<Credential> reader() {
      return switch (this) {
        case Known(Caller caller) -> Optional.of(caller.credential());
        case Unregistered(Credential credential) -> Optional.of(credential);
        default -> Optional.empty();
      };
    }
  }

  public record Known(Caller caller) implements Identity {}

  /** A proxy's user who has never signed in. The credential has no number, so it cannot save. */
  public record Unregistered(Credential credential) implements Identity {}

  public record Anonymous() implements Identity {}

  /** The API key is invalid, revoked or expired. */
  public record InvalidKey() implements Identity {}

  /** The request has no API key, and its session has ended. */
  public record SignedOut() implements Identity {}

  /** A trusted proxy has sent an invalid user name. */
  public record InvalidUser(String message) implements Identity {}

  public static final Identity ANONYMOUS = new Anonymous();

  private final Authenticator credentials;
  private final SessionStore sessions;
  private final RemoteUsers users;

  Callers(Authenticator credentials, SessionStore sessions, RemoteUsers users) {
    this.credentials = credentials;
    this.sessions = sessions;
    this.users = users;
  }

  /**
   * Tries the API key, the session and the proxy's user, in this order. It registers no user,
   * because visitors who merely mistype a link must not fill up the list of users. It blocks only
   * to look up a session.
   */
  public Identity identify(Presented presented) {
    if (presented.isEmpty()) {
      return ANONYMOUS;
    }
    String key = presented.key();
    if (!key.isEmpty()) {
      Optional<Credential> byKey = credentials.authenticate(key);
      if (byKey.isPresent()) {
        return new Known(
            new Caller(byKey.get(), Proof.SECRET, () -> credentials.find(SecretHash.ofText(key))));
      }
      if (!Presented.isProxyToken(key, presented.proxyUser())) {
        return new InvalidKey();
      }
    }
    String token = presented.session();
    return sessions
        .authenticate(token)
        .<Identity>map(
            found -> new Known(new Caller(found, Proof.SESSION, () -> sessions.find(token))))
        .or(() -> presented.proxyUser().flatMap(this::identify))
        .orElseGet(() -> token.isEmpty() ? ANONYMOUS : new SignedOut());
  }

  private Optional<Identity> identify(RemoteUser user) {
    return users
        .authenticate(user)
        .<Identity>map(found -> new Known(ofProxy(user, found)))
        .or(() -> users.findToRead(user).map(Unregistered::new))
        .or(() -> RemoteUsers.checkName(user).map(InvalidUser::new));
  }

  Caller ofProxy(RemoteUser user, Credential credential) {
    return new Caller(credential, Proof.PROXY, () -> users.find(user));
  }

  /**
   * Saves a proxy's user who is new, or whose role or groups have changed.
   *
   * @return a stage that completes when the user is saved, or empty if there is nothing to do
   */
  public Optional<CompletionStage<?>> register(Optional<RemoteUser> user) {
    return user.filter(person -> !users.isUpToDate(person)).map(users::signIn);
  }

  public SessionStore sessions() {
    return sessions;
  }
}
