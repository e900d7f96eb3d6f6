package gotourl.api.access;

import static gotourl.api.access.UserProblems.attempt;

import gotourl.access.ExternalIdentity;
import gotourl.access.NewCredential;
import gotourl.access.PackedUser;
import gotourl.access.PasswordPolicy;
import gotourl.access.User;
import gotourl.access.UserProfile;
import gotourl.access.UserService;
import gotourl.access.UserService.Reset;
import gotourl.api.endpoint.CallerAccess;
import gotourl.api.endpoint.EffectsJson;
import gotourl.api.endpoint.RoutedCall;
import gotourl.api.message.ApiException;
import gotourl.api.message.ApiRequest;
import gotourl.api.message.ApiResponse;
import gotourl.api.message.ApiTypes;
import gotourl.api.message.ContentTypes;
import gotourl.api.message.FieldError;
import gotourl.api.message.FieldError.FieldErrors;
import gotourl.api.message.PositiveInteger;
import gotourl.api.message.RequestField;
import gotourl.api.message.RequestField.Spec;
import gotourl.api.message.StoreFailures;
import gotourl.json.InvalidValueException;
import gotourl.json.JsonType;
import gotourl.json.RequestValues;
import gotourl.link.code.Accents;
import gotourl.link.domain.NamedDomain;
import gotourl.link.url.BaseUrl;
import gotourl.reference.Effects;
import gotourl.reference.References;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** Serves {@code users}: admins invite, list, edit and delete users. */
record UsersResource(UserService users, References references, BaseUrl base) {

  private static final int DEFAULT_LIMIT = 50;

  /** The limit on a page, which is about 1.5 MB if every user has the most keys. */
  private static final int MAX_LIMIT = 200;

  private static final Spec SEARCH =
      new Spec(
          "search",
          "Text that the name, the email address or the subject contains, in any case, or the whole ID.",
          JsonType.TEXT);
  private static final Spec LIMIT =
      new Spec(
          "limit",
          "The maximum number of users in the response.",
          JsonType.integer(1, MAX_LIMIT).withDefault(DEFAULT_LIMIT));
  private static final Spec CURSOR =
      new Spec("cursor", "The value of next in the previous response.", JsonType.TEXT);

  private static final Spec GROUP =
      new Spec("group", "The exact name of a group that the users are in.", JsonType.TEXT);
  private static final Spec GROUP_SEARCH =
      new Spec("search", "Text that the group's name contains, in any case.", JsonType.TEXT);
  private static final Spec MODE =
      new Spec(
          "mode",
          "With keep, the current password works until the link is used. revoke immediately ends the user's password, passkeys, sessions and personal API keys. recover does the same, enables the user and makes them an admin of all domains. reconnect is like revoke, but also removes their OpenID Connect identity and invites them as if they were new. For a user who has only single sign-on, keep and revoke are refused.",
          JsonType.oneOf(List.of(Reset.values()), UsersResource::label).withDefault("keep"));

  static final List<Spec> PARAMETERS = List.of(SEARCH, LIMIT, CURSOR, GROUP);
  static final List<Spec> GROUP_PARAMETERS = List.of(GROUP_SEARCH);
  static final List<Spec> INVITATION_PARAMETERS = List.of(MODE);

  /** See {@link UserService#onlyWhile}. */
  UsersResource onlyWhile(BooleanSupplier isAuthorized) {
    return new UsersResource(users.onlyWhile(isAuthorized), references, base);
  }

  ApiResponse list(ApiRequest call) throws ApiException {
    FieldErrors faults = new FieldErrors();
    Map<Spec, String> query = RequestField.texts(call, PARAMETERS, faults);
    int limit = RequestField.integer(query, LIMIT, faults);
    String cursor = query.get(CURSOR);
    int after = cursor == null ? 0 : PositiveInteger.parse(cursor).orElse(-1);
    if (after < 0) {
      faults.add(
          FieldError.shape(CURSOR.name(), "must be the value of next in a previous response"));
    }
    String search = fold(RequestField.filter(query, SEARCH, faults));
    faults.throwIfAny();
    String group = query.get(GROUP);
    List<User> found =
        users
            .all()
            .after(after)
            .map(PackedUser::unpack)
            .filter(user -> matches(user, search))
            .filter(user -> group == null || user.profile().groups().contains(group))
            .limit(limit + 1L)
            .toList();
    String next = found.size() > limit ? Integer.toString(found.get(limit - 1).number()) : null;
    return ApiResponse.json(
        200,
        UserJson.PAGE,
        new ApiTypes.Page<>(found.stream().limit(limit).map(UserJson.View::new).toList(), next));
  }

  private static boolean matches(User user, String search) {
    return contains(user.profile().name(), search)
        || contains(user.profile().email(), search)
        || contains(user.identity().map(ExternalIdentity::subject).orElse(""), search)
        || user.id().text().equals(search);
  }

  private static boolean contains(String text, String folded) {
    return fold(text).contains(folded);
  }

  private static String fold(String text) {
    return Accents.fold(text.toLowerCase(Locale.ROOT));
  }

  ApiResponse signInMethods() {
    return ApiResponse.json(200, SessionJson.METHODS, users).uncached();
  }

  /** Lists the first groups by name. A group exists as long as a user is in it. */
  ApiResponse listGroups(ApiRequest call) throws ApiException {
    FieldErrors faults = new FieldErrors();
    Map<Spec, String> query = RequestField.texts(call, GROUP_PARAMETERS, faults);
    String search = fold(RequestField.filter(query, GROUP_SEARCH, faults));
    faults.throwIfAny();
    NavigableMap<String, Integer> sizes = new TreeMap<>();
    users
        .all()
        .after(0)
        .flatMap(user -> user.unpack().profile().groups().stream())
        .filter(group -> contains(group, search))
        .forEach(group -> {
          sizes.merge(group, 1, Integer::sum);
          if (sizes.size() > MAX_LIMIT) {
            sizes.pollLastEntry();
          }
        });
    return ApiResponse.json(200, UserJson.GROUP_LIST, List.copyOf(sizes.entrySet()));
  }

  /**
   * Returns the values of a request, in which the names of domains are checked and normalized.
   *
   * @param current reads the names in the user's limit, which can stay after their domains are
   *     deleted
   */
  private static RequestValues checkingDomains(RoutedCall call, Supplier<Set<String>> current) {
    return new RequestValues()
        .checking(UserJson.DOMAINS, given -> domains(given, current.get(), call.access()));
  }

  private static Set<String> domains(Set<String> given, Set<String> current, CallerAccess access)
      throws InvalidValueException {
    Set<String> names = new HashSet<>();
    for (String name : given) {
      names.add(
          access
              .findDomain(name)
              .map(NamedDomain::name)
              .or(() -> Optional.of(name).filter(current::contains))
              .orElseThrow(() ->
                  InvalidValueException.value("contains a domain that does not exist: " + name)));
    }
    if (!UserProfile.areDomains(names)) {
      throw InvalidValueException.value(
          "must have at most " + NewCredential.MAX_LIMITED_TO + " entries");
    }
    return names;
  }

  ApiResponse create(RoutedCall call) throws ApiException {
    RequestValues body =
        ContentTypes.read(
            call, ContentTypes.JSON, UserJson.NEW_USER, checkingDomains(call, Set::of));
    UserProfile profile =
        new UserProfile(
            body.get(UserJson.NAME),
            body.get(UserJson.EMAIL),
            body.get(UserJson.ROLE),
            body.find(UserJson.GROUPS).orElse(List.of()),
            false,
            body.find(UserJson.DOMAINS).orElse(Set.of()));
    return invited(attempt(() -> users.invite(profile)));
  }

  ApiResponse createProxyUser(RoutedCall call) throws ApiException {
    RequestValues body =
        ContentTypes.read(
            call, ContentTypes.JSON, UserJson.NEW_PROXY_USER, checkingDomains(call, Set::of));
    String name = body.get(UserJson.SUBJECT);
    if (users.all().withIdentity(ExternalIdentity.ofProxyUser(name)).isPresent()) {
      String reason = "\"%s\" already exists; edit that user instead".formatted(name);
      return FieldError.value(UserJson.SUBJECT.name(), reason).response();
    }
    Set<String> domains = body.find(UserJson.DOMAINS).orElse(Set.of());
    User user = attempt(() -> users.addProxyUser(name, domains));
    return ApiResponse.json(201, UserJson.USER, new UserJson.View(user));
  }

  ApiResponse invite(ApiRequest call, String number) throws ApiException {
    FieldErrors faults = new FieldErrors();
    String mode =
        RequestField.texts(call, INVITATION_PARAMETERS, faults)
            .getOrDefault(MODE, label(Reset.KEEP));
    Optional<Reset> reset =
        Stream.of(Reset.values()).filter(each -> label(each).equals(mode)).findAny();
    if (reset.isEmpty()) {
      faults.add(FieldError.shape(MODE.name(), "must be keep, revoke, recover or reconnect"));
    }
    faults.throwIfAny();
    return invited(attempt(() -> users.inviteAgain(number(number), reset.orElseThrow())));
  }

  private static String label(Reset reset) {
    return reset.name().toLowerCase(Locale.ROOT);
  }

  /** The token is in the URL's fragment, which browsers never send to a server. */
  private ApiResponse invited(UserService.Invited invited) {
    String email = URLEncoder.encode(invited.user().profile().email(), StandardCharsets.UTF_8);
    String url = base.url() + "/-/#invitation=" + invited.token() + "&email=" + email;
    boolean isSsoOnly = users.policy() == PasswordPolicy.SSO_ONLY;
    return ApiResponse.json(
        201, UserJson.USER, new UserJson.View(invited.user(), url, isSsoOnly, null));
  }

  ApiResponse show(String number) throws ApiException {
    return UserJson.response(attempt(() -> users.get(number(number))));
  }

  ApiResponse edit(RoutedCall call, String number) throws ApiException {
    Supplier<Set<String>> current =
        () ->
            users.all().find(number(number)).map(user -> user.profile().domains()).orElse(Set.of());
    RequestValues body =
        ContentTypes.read(
            call, ContentTypes.MERGE_PATCH, UserJson.CHANGE, checkingDomains(call, current));
    boolean revokesPassword = body.find(UserJson.HAS_PASSWORD).isPresent();
    UnaryOperator<UserProfile> change =
        old ->
            new UserProfile(
                body.find(UserJson.NAME).orElse(old.name()),
                body.find(UserJson.EMAIL).orElse(old.email()),
                body.find(UserJson.ROLE).orElse(old.role()),
                body.find(UserJson.GROUPS).orElse(old.groups()),
                body.find(UserJson.DISABLED).orElse(old.isDisabled()),
                body.find(UserJson.DOMAINS).orElse(old.domains()));
    UserService service = users.calledBy(call.credential());
    if (!call.listsEffects()) {
      return UserJson.response(
          attempt(() -> service.edit(number(number), change, revokesPassword)));
    }
    return attempt(() -> {
      User before = users.get(number(number));
      User after = service.dryRun().edit(before.number(), change, revokesPassword);
      var effects = call.access().shown(references.ofChanging(before, after));
      return ApiResponse.json(200, UserJson.USER, new UserJson.View(after, null, false, effects));
    });
  }

  ApiResponse delete(RoutedCall call, String number) throws ApiException {
    UserService service = users.calledBy(call.credential());
    return attempt(() -> {
      User user = users.get(number(number));
      service.dryRun().delete(user.number()); // A refused deletion must not revoke a share.
      Effects effects = references.ofDeleting(user);
      if (call.listsEffects()) {
        references.addLeftBehind(effects, user);
        return EffectsJson.response(effects, call.access());
      }
      StoreFailures.requireDone(references.apply(effects, call::audit));
      service.delete(user.number());
      return ApiResponse.empty(204).uncached();
    });
  }

  ApiResponse resetTwoFactor(String number) throws ApiException {
    return attempt(() -> {
      users.resetSecondFactor(number(number));
      return ApiResponse.empty(204).uncached();
    });
  }

  ApiResponse revokeKey(String number, String id) throws ApiException {
    return attempt(() -> {
      users.revokeKey(number(number), id);
      return ApiResponse.empty(204).uncached();
    });
  }

  /** Parses a user's number. Any other text yields 0, which no user has. */
  static int number(String text) {
    return PositiveInteger.parse(text).orElse(0);
  }
}
