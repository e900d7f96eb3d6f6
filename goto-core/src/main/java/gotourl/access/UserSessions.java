package gotourl.access;

import gotourl.access.ApiKey.SecretHash;
import gotourl.access.User.RememberedSession;
import gotourl.access.UserException.Reason;
import gotourl.visitor.UserAgent;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Adds the sessions of users to an engine's {@link SessionStore}. An ordinary session is kept in
 * that store, like one that was started with an API key. A remembered session is part of its {@link
 * User}, so it survives restarts.
 */
public final class UserSessions implements SessionStore {

  /** The tokens of remembered sessions are longer, which tells them apart. */
  private static final int REMEMBERED_TOKEN_BYTES = 2 * TOKEN_BYTES;

  private final SessionStore ordinary;
  private final UserStore store;
  private final UserWriter writer;
  private final UserAuthenticator users;
  private final UserCredentials credentials;
  private final InstantSource clock;
  private final RandomGenerator random;

  UserSessions(
      SessionStore ordinary,
      UserStore store,
      UserAuthenticator users,
      UserCredentials credentials,
      InstantSource clock,
      RandomGenerator random) {
    this.ordinary = ordinary;
    this.store = store;
    this.writer = new UserWriter(store);
    this.users = users;
    this.credentials = credentials;
    this.clock = clock;
    this.random = random;
  }

  /** A session that has just started. */
  public record Started(String token, Credential credential) {}

  /** A remembered session could not be ended, and is still valid. */
  public static final class NotEndedException extends RuntimeException {

    private NotEndedException(UserException cause) {
      super(cause);
    }

    public UserException reason() {
      return (UserException) Objects.requireNonNull(getCause());
    }
  }

  public PasswordPolicy policy() {
    return credentials.policy();
  }

  public static boolean isRemembered(String token) {
    return token.length() == 2 * REMEMBERED_TOKEN_BYTES;
  }

  /**
   * Starts a session for a user whose password has just been verified or set. It fails if the user
   * has been disabled or has got another password in the meantime.
   */
  public Started signIn(User verified, UserAgent browser, boolean remember) throws UserException {
    Instant now = clock.instant();
    String token = SessionStore.randomHex(random, REMEMBERED_TOKEN_BYTES);
    try {
      writer.update(
          verified.number(),
          next -> {
            if (!next.sessionKey.equals(verified.sessionKey())) {
              throw new UserException(Reason.WRONG_PASSWORD);
            }
            next.lastSignIn = Optional.of(now);
            next.sessions.removeIf(session -> !session.isValidAt(now));
            if (remember) {
              evictIfFull(next.sessions);
              next.sessions.add(
                  new RememberedSession(
                      SecretHash.ofText(token), browser.browser(), browser.system(), now, now));
            }
          });
      if (remember) {
        return new Started(token, credentials.of(verified));
      }
    } catch (UserException e) {
      // A full disk must not lock out the admin who is about to look into it. The user gets an
      // ordinary session, which needs no write.
      if (e.reason() != Reason.UNSAVED) {
        throw e;
      }
    }
    return new Started(ordinary.create(verified.sessionKey(), browser), credentials.of(verified));
  }

  private static void evictIfFull(List<RememberedSession> sessions) {
    if (sessions.size() == User.MAX_SESSIONS) {
      sessions.remove(
          sessions.stream().min(Comparator.comparing(RememberedSession::lastUsed)).orElseThrow());
    }
  }

  @Override
  public String create(SecretHash secret, UserAgent browser) {
    return ordinary.create(secret, browser);
  }

  /** Tries again with the latest users, since another server may have just started the session. */
  @Override
  public Optional<Credential> authenticate(String token) {
    if (token.isEmpty()) {
      return Optional.empty();
    }
    return use(token)
        .or(() -> {
          store.latest();
          return use(token);
        });
  }

  private Optional<Credential> use(String token) {
    return isRemembered(token)
        ? users.findSession(SecretHash.ofText(token), true)
        : ordinary.authenticate(token);
  }

  @Override
  public Optional<SecretHash> use(SecretHash token) {
    return users
        .findSession(token, true)
        .flatMap(credential -> store.table().find(credential.number()))
        .map(User::sessionKey)
        .or(() -> ordinary.use(token));
  }

  @Override
  public Optional<Credential> find(String token) {
    return isRemembered(token)
        ? users.findSession(SecretHash.ofText(token), false)
        : ordinary.find(token);
  }

  /** Lists the ordinary sessions. See {@link #remembered} for the others. */
  @Override
  public List<SessionInfo> list(String current) {
    return ordinary.list(current).stream()
        .map(each ->
            new SessionInfo(
                each.id(),
                each.credential(),
                each.started(),
                each.lastUsed(),
                ProviderSession.unmark(each.browser()),
                each.isCurrent()))
        .toList();
  }

  /** Lists the remembered sessions of one user. */
  public List<SessionInfo> remembered(int number, String current) {
    return rememberedOf(store.latest().find(number).stream(), current).toList();
  }

  /**
   * Streams the remembered sessions of all users, which can be too many to collect. This reads at
   * most {@link UserTable#MAX_BYTES} from memory.
   */
  public Stream<SessionInfo> allRemembered() {
    return rememberedOf(store.latest().after(0).map(PackedUser::unpack), "");
  }

  private Stream<SessionInfo> rememberedOf(Stream<User> holders, String current) {
    SecretHash own = SecretHash.ofText(current);
    Instant now = clock.instant();
    return holders.flatMap(user ->
        user.sessions().stream()
            .filter(session -> session.isValidAt(now) && policy().accepts(user, session))
            .map(session ->
                new SessionInfo(
                    session.id(),
                    credentials.of(user),
                    session.started(),
                    session.lastUsed(),
                    ProviderSession.unmark(
                        new UserAgent(session.browser(), session.system(), "", false)),
                    session.token().equals(own))));
  }

  @Override
  public void endById(String id) {
    ordinary.endById(id);
  }

  @Override
  public void endStartedWith(Set<SecretHash> secrets) {
    ordinary.endStartedWith(secrets);
  }

  /**
   * Ends all sessions of a user, including those that were started with a personal API key. The
   * keys and an open invitation stay valid.
   */
  public void endAllOf(int number) throws UserException {
    User user =
        writer.update(
            number,
            next -> {
              next.sessionKey = UserService.newSessionKey(random);
              next.sessions.clear();
            });
    endStartedWith(user.keys().stream().map(User.PersonalKey::hash).collect(Collectors.toSet()));
  }

  /** Ends one of the sessions that {@link #remembered} lists. */
  public void endRemembered(int number, String id) throws UserException {
    writer.update(number, next -> next.sessions.removeIf(session -> session.id().equals(id)));
  }

  /**
   * Ends the sessions of both kinds that the identity provider has signed out.
   *
   * @param identity the user, if the provider has named one. Otherwise all users are searched.
   * @param onEnded receives the user of each session that has ended
   */
  public void endForProvider(
      Optional<ExternalIdentity> identity, ProviderSession logout, Consumer<Credential> onEnded)
      throws UserException {
    Optional<User> named = identity.flatMap(store.latest()::withIdentity);
    if (identity.isEmpty() || named.isPresent()) {
      endAll(named, (system, started) -> logout.ends(system, started, named.isPresent()), onEnded);
    }
  }

  /**
   * Also ends the sessions that came from the same provider session. Tabs that sign in at once each
   * start one, and a visit pass keeps working after another tab has replaced the cookie.
   *
   * @throws NotEndedException if the store cannot save the change
   */
  @Override
  public void signOut(String token) {
    Optional<User> user =
        find(token)
            .flatMap(credential -> store.latest().find(credential.number()))
            .filter(found -> found.identity().isPresent());
    String tag =
        user.flatMap(found -> systemOf(found, token)).map(ProviderSession::tagOf).orElse("");
    if (tag.isEmpty()) {
      end(token);
      return;
    }
    try {
      endAll(user, (system, _) -> tag.equals(ProviderSession.tagOf(system)), _ -> {});
    } catch (UserException e) {
      throw new NotEndedException(e);
    }
  }

  private Optional<String> systemOf(User user, String token) {
    return isRemembered(token)
        ? user.session(SecretHash.ofText(token)).map(RememberedSession::system)
        : ordinary.list(token).stream()
            .filter(SessionInfo::isCurrent)
            .map(session -> session.browser().system())
            .findAny();
  }

  /**
   * Ends sessions of both kinds, of one user or else of all users.
   *
   * @param ends tests the stored operating system and the start of a session
   */
  private void endAll(
      Optional<User> named, BiPredicate<String, Instant> ends, Consumer<Credential> onEnded)
      throws UserException {
    for (SessionInfo session : ordinary.list("")) {
      if ((named.isEmpty() || named.get().number() == session.credential().number())
          && ends.test(session.browser().system(), session.started())) {
        ordinary.endById(session.id());
        onEnded.accept(session.credential());
      }
    }
    Predicate<RememberedSession> isOver = session -> ends.test(session.system(), session.started());
    Stream<User> candidates =
        named.isPresent() ? named.stream() : store.latest().after(0).map(PackedUser::unpack);
    for (User user :
        candidates.filter(each -> each.sessions().stream().anyMatch(isOver)).toList()) {
      writer.update(user.number(), next -> next.sessions.removeIf(isOver));
      user.sessions().stream().filter(isOver).forEach(_ -> onEnded.accept(credentials.of(user)));
    }
  }

  /**
   * Ends a session of either kind.
   *
   * @throws NotEndedException if the store cannot save the change
   */
  @Override
  public void end(String token) {
    if (!isRemembered(token)) {
      ordinary.end(token);
      return;
    }
    SecretHash hash = SecretHash.ofText(token);
    User user = store.latest().withHash(hash).orElse(null);
    if (user == null || user.session(hash).isEmpty()) {
      return;
    }
    try {
      endRemembered(user.number(), user.session(hash).orElseThrow().id());
    } catch (UserException e) {
      if (e.reason() != Reason.NO_SUCH_USER) {
        throw new NotEndedException(e);
      }
    }
  }
}
