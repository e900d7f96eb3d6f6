package gotourl.http.api.user;

import static gotourl.http.api.user.UserProblems.attempt;

import gotourl.access.PackedUser;
import gotourl.access.Role;
import gotourl.access.User;
import gotourl.access.UserProfile;
import gotourl.access.UserService;
import gotourl.http.api.message.ApiException;
import gotourl.http.api.message.ApiRequest;
import gotourl.http.api.message.ApiResponse;
import gotourl.http.api.message.ContentTypes;
import gotourl.http.api.message.EntityTags;
import gotourl.http.api.message.FieldError;
import gotourl.http.api.message.FieldError.FieldErrors;
import gotourl.http.api.message.FieldParsers;
import gotourl.http.api.message.InvalidValueException;
import gotourl.http.api.message.RequestField;
import gotourl.http.api.message.RequestField.Spec;
import gotourl.http.api.message.Schemas;
import gotourl.link.url.BaseUrl;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** Serves {@code users}: admins invite, list, edit and delete users. */
public record UsersResource(UserService users, BaseUrl base) {

  private static final int DEFAULT_LIMIT = 50;

  /** The limit on a page, which is about 1.5 MB if every user has the most keys. */
  private static final int MAX_LIMIT = 200;

  private static final Spec SEARCH =
      new Spec(
          "search", "Text that the name or the email address contains, in any case.", Schemas.TEXT);
  private static final Spec LIMIT =
      new Spec(
          "limit",
          "The maximum number of users in the response.",
          Schemas.integer(1, MAX_LIMIT, DEFAULT_LIMIT));
  private static final Spec CURSOR =
      new Spec("cursor", "The value of next in the previous response.", Schemas.TEXT);

  public static final List<Spec> PARAMETERS = List.of(SEARCH, LIMIT, CURSOR);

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
    List<User> found =
        users
            .all()
            .after(after)
            .map(PackedUser::unpack)
            .filter(user -> matches(user.profile(), search))
            .limit(limit + 1L)
            .toList();
    Map<String, @Nullable Object> page = new LinkedHashMap<>();
    page.put("users", found.stream().limit(limit).map(UserJson::of).toList());
    page.put("next", found.size() > limit ? Integer.toString(found.get(limit - 1).number()) : null);
    return UserJson.response(200, page);
  }

  private static boolean matches(UserProfile profile, String search) {
    return profile.name().toLowerCase(Locale.ROOT).contains(search)
        || profile.email().toLowerCase(Locale.ROOT).contains(search);
  }

  public ApiResponse create(ApiRequest call) throws ApiException {
    BodyReader body = BodyReader.of(call, ContentTypes.JSON);
    Optional<String> name = body.required("name", BodyReader::name);
    Optional<String> email = body.required("email", UsersResource::email);
    Optional<Role> role = body.required("role", UsersResource::role);
    body.finish();
    UserProfile profile =
        new UserProfile(name.orElseThrow(), email.orElseThrow(), role.orElseThrow(), false);
    return invited(attempt(() -> users.invite(profile)));
  }

  public ApiResponse invite(String number) throws ApiException {
    return invited(attempt(() -> users.inviteAgain(number(number))));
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
    Optional<String> name = body.optional("name", BodyReader::name);
    Optional<String> email = body.optional("email", UsersResource::email);
    Optional<Role> role = body.optional("role", UsersResource::role);
    Optional<Boolean> disabled = body.optional("disabled", UsersResource::flag);
    body.finish();
    UnaryOperator<UserProfile> change =
        old ->
            new UserProfile(
                name.orElse(old.name()),
                email.orElse(old.email()),
                role.orElse(old.role()),
                old.groups(),
                disabled.orElse(old.isDisabled()));
    return UserJson.response(200, UserJson.of(attempt(() -> users.edit(number(number), change))));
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
    String email = FieldParsers.text(json).strip();
    if (!UserProfile.isEmail(email)) {
      throw InvalidValueException.value("must be an email address such as ada@example.org");
    }
    return email;
  }

  private static Role role(@Nullable Object json) throws InvalidValueException {
    return Role.parse(FieldParsers.text(json))
        .orElseThrow(() -> InvalidValueException.value("must be viewer, member, editor or admin"));
  }

  /** Rejects null, which must not enable a user by accident. */
  private static boolean flag(@Nullable Object json) throws InvalidValueException {
    if (json instanceof Boolean value) {
      return value;
    }
    throw InvalidValueException.shape("must be true or false");
  }
}
