package gotourl.api.access;

import static gotourl.json.JsonObject.Order.AS_DECLARED;
import static gotourl.json.JsonType.FLAG;
import static gotourl.json.JsonType.POSITIVE;
import static gotourl.json.JsonType.TEXT;
import static gotourl.json.JsonType.TIME;
import static gotourl.json.JsonType.URL;

import gotourl.access.ExternalIdentity;
import gotourl.access.NewCredential;
import gotourl.access.RemoteUser;
import gotourl.access.Role;
import gotourl.access.User;
import gotourl.access.User.PersonalKey;
import gotourl.access.UserProfile;
import gotourl.api.endpoint.EffectsJson;
import gotourl.api.message.ApiResponse;
import gotourl.api.message.ApiTypes;
import gotourl.json.InvalidValueException;
import gotourl.json.JsonField;
import gotourl.json.JsonObject;
import gotourl.json.JsonType;
import gotourl.json.RequestValues;
import gotourl.owner.Owner;
import gotourl.reference.Effects.Effect;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The JSON forms of users and their API keys. */
final class UserJson {

  /** A user in a response. Only the response that creates an invitation has its URL. */
  record View(
      User user,
      @Nullable String invitationUrl,
      boolean isSsoOnly,
      @Nullable List<Effect> effects) {
    View(User user) {
      this(user, null, false, null);
    }
  }

  /** A user's API key in a response. Only the response that creates it has its value. */
  record KeyView(PersonalKey key, Role role, @Nullable String value) {}

  static final JsonField<String> NAME = AccountJson.NAME;
  static final JsonField<String> EMAIL =
      JsonField.of(
          "email",
          TEXT.with("maxLength", UserProfile.MAX_EMAIL_LENGTH)
              .parsedBy(json -> TEXT.parse(json).strip())
              .check(UserProfile::isEmail, "must be an email address such as ada@example.org"),
          "The address that the user signs in with. It is unique regardless of case. It is empty if single sign-on provided none.");
  static final JsonField<Role> ROLE =
      JsonField.of(
          "role",
          JsonType.oneOf(List.of(Role.values()), Role::label).parsedBy(UserJson::role),
          "A viewer reads links and statistics. A member also creates links, and changes their own and their groups' links. An editor changes all links, and an admin also manages the server. For a proxy user, this is the lowest role that includes the scopes of their last request, and it cannot be edited.");
  static final JsonField<List<String>> GROUPS =
      JsonField.of(
          "groups",
          JsonType.text(1, Owner.MAX_GROUP_LENGTH)
              .list()
              .with("maxItems", UserProfile.MAX_GROUPS)
              .parsedBy(UserJson::groups)
              .ifNull(List.of()),
          "The names of the user's groups, which are case-sensitive. A change replaces the whole list. Single sign-on overwrites it.");

  static final JsonField<Set<String>> DOMAINS =
      JsonField.of(
          ApiKeyJson.DOMAINS.name(),
          ApiTypes.DOMAIN_NAMES,
          "Limits the user and their personal API keys to the links of these domains. Use DEFAULT for the default domain. Null allows all domains, and responses then omit the field. An admin cannot be limited.");

  /** Null is an error, because it must not enable a user by accident. */
  static final JsonField<Boolean> DISABLED =
      JsonField.of(
          "disabled",
          FLAG,
          "Disabling a user ends their sessions, personal API keys and invitation. Enabling the user does not bring them back.");

  static final JsonField<Boolean> HAS_PASSWORD =
      JsonField.of(
          "hasPassword",
          FLAG.check(has -> !has, "can only be set to false; create a link to set a password"),
          "Only false is allowed. It revokes the user's password, passkeys, sessions, personal API keys and invitation.");

  static final JsonObject<RequestValues> NEW_USER =
      JsonObject.request(
              AS_DECLARED, NAME.required(), EMAIL.required(), ROLE.required(), GROUPS, DOMAINS)
          .named("NewUser");
  static final JsonObject<RequestValues> PASSWORD_CHECK =
      JsonObject.request(
              AS_DECLARED, NAME.required(), EMAIL.required(), AccountJson.NEW_PASSWORD.required())
          .named("PasswordCheck");

  static final JsonField<String> SUBJECT =
      JsonField.of(
          "subject",
          TEXT.parsedBy(json -> TEXT.parse(json).strip())
              .check(
                  name -> RemoteUser.whyInvalid(name).isEmpty(),
                  "must have 1 to %d characters, and no comma or control character"
                      .formatted(NewCredential.MAX_NAME_LENGTH)),
          "The user name that the proxy sends. It is case-sensitive, unless it is an email address.");

  static final JsonObject<RequestValues> NEW_PROXY_USER =
      JsonObject.request(AS_DECLARED, SUBJECT.required(), DOMAINS).named("NewProxyUser");

  static final JsonObject<RequestValues> CHANGE =
      JsonObject.request(AS_DECLARED, NAME, EMAIL, ROLE, DISABLED, GROUPS, HAS_PASSWORD, DOMAINS)
          .named("UserChange");

  static final JsonObject<KeyView> KEY =
      new JsonObject<KeyView>()
          .field("id", TEXT, view -> view.key.id())
          .doc("The ID used to revoke the key. It cannot be used to authenticate.")
          .field("name", TEXT, view -> view.key.name())
          .field(AccountJson.SCOPES, view -> view.role.limit(view.key.scopes()))
          .field("createdAt", TIME, view -> view.key.created())
          .field("expiresAt", TIME.asOptional(), view -> view.key.expires())
          .field("lastUsedAt", TIME.asOptional(), view -> view.key.lastUsed())
          .doc("When the key was last used, accurate to about an hour.")
          .optional("secret", TEXT, KeyView::value)
          .doc("The API key. Only the response that creates it has this field.")
          .named("PersonalKey");

  private static final JsonObject<User> STORED =
      new JsonObject<User>()
          .field("number", ApiTypes.NUMBER, User::number)
          .doc(
              "The number of the user. It appears as the author in link histories, and no API key has the same number.")
          .field("id", TEXT, user -> user.id().text())
          .doc(
              "The ID by which the user's links refer to their owner. An export and import keeps it.")
          .field(NAME, user -> user.profile().name())
          .field(EMAIL, user -> user.profile().email())
          .field(ROLE, user -> user.profile().role())
          .field(GROUPS, user -> user.profile().groups())
          .optional(DOMAINS, user -> user.profile().isLimited() ? user.profile().domains() : null)
          .field(DISABLED, user -> user.profile().isDisabled())
          .field(
              "signIn",
              JsonType.oneOf("password", "oidc", "proxy"),
              user -> user.identity().map(UserJson::signInMethod).orElse("password"))
          .doc("How the user signs in.")
          .field(
              "subject", TEXT.asOptional(), user -> user.identity().map(ExternalIdentity::subject))
          .doc(
              "The user's name at the proxy, or their ID at the OpenID Connect provider. Null for other users.")
          .field("hasPassword", FLAG, User::hasPassword)
          .doc(
              "False until the user has accepted an invitation, after the password has been revoked, and for users of single sign-on.")
          .optional("twoFactor", FLAG, user -> user.secondFactor().isPresent() ? true : null)
          .doc("Present and true if the user has set up an authenticator app.")
          .optional(
              "recoveryCodesLeft",
              JsonType.INTEGER,
              user -> user.secondFactor().map(each -> each.recoveryCodes().size()).orElse(null))
          .doc("The number of unused recovery codes, if the user has an authenticator app.")
          .field("createdAt", TIME, User::created)
          .field("lastSignInAt", TIME.asOptional(), User::lastSignIn)
          .field(
              "invitationExpiresAt",
              TIME.asOptional(),
              user -> user.invitation().map(User.Invitation::expires))
          .doc("When the user's unused invitation expires or has expired. Null if there is none.")
          .field("passkeys", PasskeyJson.PASSKEY.list(), User::passkeys)
          .field("keys", KEY.list(), UserJson::keys);

  static final JsonObject<View> USER =
      new JsonObject<View>()
          .include(STORED, View::user)
          .optional("invitationUrl", URL, View::invitationUrl)
          .doc(
              "The one-time link with which the user chooses a password. Only the response that creates the invitation has it.")
          .optional("ssoOnly", FLAG, view -> view.isSsoOnly ? true : null)
          .doc(
              "Present and true if the link sets no password, and asks the user to use single sign-on instead.")
          .optional(EffectsJson.FIELD, View::effects)
          .named("User");

  static final JsonObject<ApiTypes.Page<View>> PAGE =
      ApiTypes.page("users", USER).named("UserPage");

  private static final JsonObject<Map.Entry<String, Integer>> GROUP =
      new JsonObject<Map.Entry<String, Integer>>()
          .field("name", TEXT, Map.Entry::getKey)
          .field("users", POSITIVE, Map.Entry::getValue)
          .doc("The number of users in the group.");

  static final JsonObject<List<Map.Entry<String, Integer>>> GROUP_LIST =
      JsonObject.of("groups", GROUP.list().describe("The groups that have users, sorted by name."))
          .named("GroupList");

  private UserJson() {}

  static ApiResponse response(User user) {
    return ApiResponse.json(200, USER, new View(user));
  }

  private static String signInMethod(ExternalIdentity identity) {
    return identity.isProxy() ? "proxy" : "oidc";
  }

  private static List<KeyView> keys(User user) {
    return user.keys().stream().map(key -> new KeyView(key, user.profile().role(), null)).toList();
  }

  private static Role role(@Nullable Object json) throws InvalidValueException {
    return Role.parse(TEXT.parse(json))
        .orElseThrow(() -> InvalidValueException.value("must be viewer, member, editor or admin"));
  }

  private static List<String> groups(@Nullable Object json) throws InvalidValueException {
    Set<String> groups = new HashSet<>();
    JsonType.texts("must be an array of strings")
        .parse(json)
        .forEach(name -> groups.add(name.strip()));
    if (groups.size() > UserProfile.MAX_GROUPS || !groups.stream().allMatch(Owner::isGroupName)) {
      throw InvalidValueException.value(
          "must have at most %d names, each 1 to %d characters long, without control characters"
              .formatted(UserProfile.MAX_GROUPS, Owner.MAX_GROUP_LENGTH));
    }
    return List.copyOf(groups);
  }
}
