package gotourl.http.api.user;

import static gotourl.http.api.user.UserProblems.attempt;

import gotourl.access.ExternalIdentity;
import gotourl.access.PackedUser;
import gotourl.access.Role;
import gotourl.access.User;
import gotourl.access.UserProfile;
import gotourl.access.UserService;
import gotourl.access.UserService.Reset;
import gotourl.http.api.message.ApiException;
import gotourl.http.api.message.ApiRequest;
import gotourl.http.api.message.ApiResponse;
import gotourl.http.api.message.ApiTypes;
import gotourl.http.api.message.ContentTypes;
import gotourl.http.api.message.EntityTags;
import gotourl.http.api.message.FieldError;
import gotourl.http.api.message.FieldError.FieldErrors;
import gotourl.http.api.message.InvalidValueException;
import gotourl.http.api.message.RequestField;
import gotourl.http.api.message.RequestField.Spec;
import gotourl.http.api.message.Schemas;
import gotourl.link.url.BaseUrl;
import gotourl.owner.Owner;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Serves {@code users}: admins invite, list, edit and delete users. */
public record UsersResource(UserService users, BaseUrl base) {

  private static final int DEFAULT_LIMIT = 50;

  /** The limit on a page, which is about 1.5 MB if every user has the most keys. */
  private static final int MAX_LIMIT = 200;

  private static final Spec SEARCH =
      new Spec(
          "search",
          "Text that the name, the email address or the subject contains, in any case, or the whole ID.",
          Schemas.TEXT);
  private static final Spec LIMIT =
      new Spec(
          "limit",
          "The maximum number of users in the response.",
          Schemas.integer(1, MAX_LIMIT, DEFAULT_LIMIT));
  private static final Spec CURSOR =
      new Spec("cursor", "The value of next in the previous response.", Schemas.TEXT);

  private static final Spec GROUP =
      new Spec("group", "The exact name of a group that the users are in.", Schemas.TEXT);
  private static final Spec GROUP_SEARCH =
      new Spec("search", "Text that the group's name contains, in any case.", Schemas.TEXT);
  private static final Spec MODE =
      new Spec(
          "mode",
          "With keep, the current password works until the link is used. revoke immediately ends the user's password, passkeys, sessions and API keys. recover does the same, enables the user and makes them an admin. reconnect is like revoke, but also removes their OpenID Connect identity and invites them as if they were new. For a user who has only single sign-on, keep and revoke are refused.",
          Schemas.oneOf(Stream.of(Reset.values()).map(UsersResource::label).toList(), "keep"));

  public static final List<Spec> PARAMETERS = List.of(SEARCH, LIMIT, CURSOR, GROUP);
  public static final List<Spec> GROUP_PARAMETERS = List.of(GROUP_SEARCH);
  public static final List<Spec> INVITATION_PARAMETERS = List.of(MODE);

  /** See {@link UserService#onlyWhile}. */
  public UsersResource onlyWhile(BooleanSupplier isAuthorized) {
    return new UsersResource(users.onlyWhile(isAuthorized), base);
  }

  public ApiResponse list(ApiRequest call) throws ApiException {
    FieldErrors faults = new FieldErrors();
    Map<Spec, String> query = RequestField.texts(call, PARAMETERS, faults);
    int limit = EntityTags.version(query.getOrDefault(LIMIT, "" + DEFAULT_LIMIT)).orElse(0);
    if (limit < 1 || limit > MAX_LIMIT) {
      faults.add(FieldError.shape(LIMIT.name(), "must be a number from 1 to " + MAX_LIMIT));
    }
    String cursor = query.get(CURSOR);
    int after = cursor == null ? 0 : EntityTags.version(cursor).orElse(-1);
    if (after < 0) {
      faults.add(
          FieldError.shape(CURSOR.name(), "must be the value of next in a previous response"));
    }
    faults.throwIfAny();
    String search = query.getOrDefault(SEARCH, "").strip().toLowerCase(Locale.ROOT);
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
    Map<String, @Nullable Object> page = new LinkedHashMap<>();
    page.put("users", found.stream().limit(limit).map(UserJson::of).toList());
    page.put("next", found.size() > limit ? Integer.toString(found.get(limit - 1).number()) : null);
    return UserJson.response(200, page);
  }

  private static boolean matches(User user, String search) {
    return contains(user.profile().name(), search)
        || contains(user.profile().email(), search)
        || contains(user.identity().map(ExternalIdentity::subject).orElse(""), search)
        || user.id().text().equals(search);
  }

  private static boolean contains(String text, String lowerCase) {
    return text.toLowerCase(Locale.ROOT).contains(lowerCase);
  }

  /** Lists the first groups by name. A group exists as long as a user is in it. */
  public ApiResponse listGroups(ApiRequest call) throws ApiException {
    FieldErrors faults = new FieldErrors();
    Map<Spec, String> query = RequestField.texts(call, GROUP_PARAMETERS, faults);
    faults.throwIfAny();
    String search = query.getOrDefault(GROUP_SEARCH, "").strip().toLowerCase(Locale.ROOT);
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
    List<?> groups =
        sizes.entrySet().stream()
            .map(group -> new TreeMap<>(Map.of("name", group.getKey(), "users", group.getValue())))
            .toList();
    return UserJson.response(200, Map.of("groups", groups));
  }

  public ApiResponse create(ApiRequest call) throws ApiException {
    BodyReader body = BodyReader.of(call, ContentTypes.JSON);
    Optional<String> name = body.required("name", BodyReader::name);
    Optional<String> email = body.required("email", UsersResource::email);
    Optional<Role> role = body.required("role", UsersResource::role);
    List<String> groups = body.optional("groups", UsersResource::groups).orElse(List.of());
    body.finish();
    UserProfile profile =
        new UserProfile(name.orElseThrow(), email.orElseThrow(), role.orElseThrow(), groups, false);
    return invited(attempt(() -> users.invite(profile)));
  }

  public ApiResponse invite(ApiRequest call, String number) throws ApiException {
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
    Map<String, @Nullable Object> json = UserJson.of(invited.user());
    json.put("invitationUrl", base.url() + "/-/#invitation=" + invited.token() + "&email=" + email);
    return UserJson.response(201, json);
  }

  public ApiResponse show(String number) throws ApiException {
    return UserJson.response(200, UserJson.of(attempt(() -> users.get(number(number)))));
  }

  public ApiResponse edit(ApiRequest call, String number) throws ApiException {
    BodyReader body = BodyReader.of(call, ContentTypes.MERGE_PATCH);
    Optional<String> name = body.patched("name", BodyReader::name);
    Optional<String> email = body.patched("email", UsersResource::email);
    Optional<Role> role = body.patched("role", UsersResource::role);
    Optional<Boolean> disabled = body.patched("disabled", UsersResource::flag);
    Optional<List<String>> groups = body.patched("groups", UsersResource::groups);
    boolean revokesPassword = body.patched("hasPassword", UsersResource::onlyFalse).isPresent();
    body.finish();
    UnaryOperator<UserProfile> change =
        old ->
            new UserProfile(
                name.orElse(old.name()),
                email.orElse(old.email()),
                role.orElse(old.role()),
                groups.orElse(old.groups()),
                disabled.orElse(old.isDisabled()));
    return UserJson.response(
        200, UserJson.of(attempt(() -> users.edit(number(number), change, revokesPassword))));
  }

  public ApiResponse delete(String number) throws ApiException {
    return attempt(() -> {
      users.delete(number(number));
      return ApiResponse.empty(204).uncached();
    });
  }

  public ApiResponse revokeKey(String number, String id) throws ApiException {
    return attempt(() -> {
      users.revokeKey(number(number), id);
      return ApiResponse.empty(204).uncached();
    });
  }

  /** Parses a user's number. Any other text yields 0, which no user has. */
  private static int number(String text) {
    return EntityTags.version(text).orElse(0);
  }

  private static String email(@Nullable Object json) throws InvalidValueException {
    String email = ApiTypes.text(json).strip();
    if (!UserProfile.isEmail(email)) {
      throw InvalidValueException.value("must be an email address such as ada@example.org");
    }
    return email;
  }

  private static Role role(@Nullable Object json) throws InvalidValueException {
    return Role.parse(ApiTypes.text(json))
        .orElseThrow(() -> InvalidValueException.value("must be viewer, member, editor or admin"));
  }

  /** Parses the names of groups. As in any merge patch, null removes them. */
  private static List<String> groups(@Nullable Object json) throws InvalidValueException {
    if (json == null) {
      return List.of();
    }
    if (!(json instanceof List<?> items)) {
      throw InvalidValueException.shape("must be an array of strings");
    }
    Set<String> groups = new HashSet<>();
    for (Object item : items) {
      if (!(item instanceof String name)) {
        throw InvalidValueException.shape("must be an array of strings");
      }
      groups.add(name.strip());
    }
    if (groups.size() > UserProfile.MAX_GROUPS || !groups.stream().allMatch(Owner::isGroupName)) {
      throw InvalidValueException.value(
          "must have at most %d names, each 1 to %d characters long, without control characters"
              .formatted(UserProfile.MAX_GROUPS, Owner.MAX_GROUP_LENGTH));
    }
    return List.copyOf(groups);
  }

  private static boolean onlyFalse(@Nullable Object json) throws InvalidValueException {
    if (flag(json)) {
      throw InvalidValueException.value(
          "can only be set to false; create a link to set a password");
    }
    return false;
  }

  /** Rejects null, which must not enable a user by accident. */
  private static boolean flag(@Nullable Object json) throws InvalidValueException {
    if (json instanceof Boolean value) {
      return value;
    }
    throw InvalidValueException.shape("must be true or false");
  }
}
