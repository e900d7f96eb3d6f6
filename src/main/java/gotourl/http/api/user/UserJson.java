package gotourl.http.api.user;

import gotourl.access.ExternalIdentity;
import gotourl.access.NewCredential;
import gotourl.access.Role;
import gotourl.access.Scope;
import gotourl.access.User;
import gotourl.access.User.PersonalKey;
import gotourl.access.UserPasswords;
import gotourl.access.UserProfile;
import gotourl.http.api.message.ApiResponse;
import gotourl.json.JsonTree;
import gotourl.json.JsonWriter;
import gotourl.owner.Owner;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The JSON form of users and their API keys, and its schemas. */
public final class UserJson {

  private static final String ROLE =
      """
      {"type": "string", "enum": ["viewer", "member", "editor", "admin"], "description": "A viewer reads links and statistics. A member also creates links, and changes their own and their groups' links. An editor changes all links, and an admin also manages the server. For a proxy user, this is the lowest role that includes the scopes of their last request, and it cannot be edited."}\
      """;

  private static final String PROFILE =
      """
      "name": {"type": "string", "minLength": 1, "maxLength": %d},
      "email": {"type": "string", "maxLength": %d, "description": "The address that the user signs in with. It is unique regardless of case. It is empty if single sign-on provided none."},
      "role": %s,
      "groups": {"type": "array", "maxItems": %d, "items": {"type": "string", "minLength": 1, "maxLength": %d}, "description": "The names of the user's groups, which are case-sensitive. A change replaces the whole list. Single sign-on overwrites it."}\
      """
          .formatted(
              NewCredential.MAX_NAME_LENGTH,
              UserProfile.MAX_EMAIL_LENGTH,
              ROLE,
              UserProfile.MAX_GROUPS,
              Owner.MAX_GROUP_LENGTH);

  private static final String DISABLED =
      """
      "disabled": {"type": "boolean", "description": "Disabling a user ends their sessions, API keys and invitation. Enabling the user does not bring them back."}\
      """;

  private static final String SCOPES =
      """
      "scopes": {"type": "array", "items": {"type": "string", "enum": ["create", "read", "write", "admin"]}, "description": "The permissions of the key, which never exceed the user's current role."}\
      """;

  private static final String NEW_PASSWORD =
      """
      {"type": "string", "minLength": %d, "maxLength": %d}\
      """
          .formatted(UserPasswords.MIN_LENGTH, UserPasswords.MAX_LENGTH);

  private UserJson() {}

  /** Returns the schemas for the OpenAPI document, by name. */
  public static Map<String, String> schemas() {
    Map<String, String> schemas = new LinkedHashMap<>();
    schemas.put(
        "User",
        """
        {"type": "object", "required": ["number", "id", "name", "email", "role", "groups", "disabled", "signIn", "subject", "hasPassword", "createdAt", "lastSignInAt", "invitationExpiresAt", "keys"], "properties": {
          "number": {"type": "integer", "minimum": 1, "description": "The number of the user. It appears as the author in link histories, and no API key has the same number."},
          "id": {"type": "string", "description": "The ID by which the user's links refer to their owner. An export and import keeps it."},
          %s, %s,
          "signIn": {"type": "string", "enum": ["password", "oidc", "proxy"], "description": "How the user signs in."},
          "subject": {"type": ["string", "null"], "description": "The user's name at the proxy, or their ID at the OpenID Connect provider. Null for other users."},
          "hasPassword": {"type": "boolean", "description": "False until the user has accepted an invitation, after the password has been revoked, and for users of single sign-on."},
          "createdAt": {"type": "string", "format": "date-time"},
          "lastSignInAt": {"type": ["string", "null"], "format": "date-time"},
          "invitationExpiresAt": {"type": ["string", "null"], "format": "date-time", "description": "When the user's unused invitation expires or has expired. Null if there is none."},
          "keys": {"type": "array", "items": {"$ref": "#/components/schemas/PersonalKey"}},
          "invitationUrl": {"type": "string", "format": "uri", "description": "The one-time link with which the user chooses a password. Only the response that creates the invitation has it."}}}
        """
            .formatted(PROFILE, DISABLED));
    schemas.put(
        "UserPage",
        """
        {"type": "object", "required": ["users", "next"], "properties": {
          "users": {"type": "array", "items": {"$ref": "#/components/schemas/User"}},
          "next": {"type": ["string", "null"], "description": "The cursor for the next request. Null if there are no more results."}}}
        """);
    schemas.put(
        "NewUser",
        """
        {"type": "object", "additionalProperties": false, "required": ["name", "email", "role"], "properties": {%s}}
        """
            .formatted(PROFILE));
    schemas.put(
        "UserChange",
        """
        {"type": "object", "additionalProperties": false, "properties": {%s, %s,
          "hasPassword": {"type": "boolean", "description": "Only false is allowed. It revokes the user's password, passkeys, sessions, API keys and invitation."}}}
        """
            .formatted(PROFILE, DISABLED));
    schemas.put(
        "GroupList",
        """
        {"type": "object", "required": ["groups"], "properties": {
          "groups": {"type": "array", "description": "The groups that have users, sorted by name.", "items": {"type": "object", "required": ["name", "users"], "properties": {
            "name": {"type": "string"},
            "users": {"type": "integer", "minimum": 1, "description": "The number of users in the group."}}}}}}
        """);
    schemas.put(
        "PersonalKey",
        """
        {"type": "object", "required": ["id", "name", "scopes", "createdAt", "expiresAt", "lastUsedAt"], "properties": {
          "id": {"type": "string", "description": "The ID used to revoke the key. It cannot be used to authenticate."},
          "name": {"type": "string"},
          %s,
          "createdAt": {"type": "string", "format": "date-time"},
          "expiresAt": {"type": ["string", "null"], "format": "date-time"},
          "lastUsedAt": {"type": ["string", "null"], "format": "date-time", "description": "When the key was last used, accurate to about an hour."},
          "secret": {"type": "string", "description": "The API key. Only the response that creates it has this field."}}}
        """
            .formatted(SCOPES));
    schemas.put(
        "NewPersonalKey",
        """
        {"type": "object", "additionalProperties": false, "required": ["name", "scopes"], "properties": {
          "name": {"type": "string", "minLength": 1, "maxLength": %d},
          %s,
          "currentPassword": {"type": "string", "description": "Required if the user has a password."},
          "expiresAt": {"type": ["string", "null"], "format": "date-time", "description": "When the key expires. Null means never."}}}
        """
            .formatted(NewCredential.MAX_NAME_LENGTH, SCOPES));
    schemas.put(
        "PasswordChange",
        """
        {"type": "object", "additionalProperties": false, "required": ["currentPassword", "newPassword"], "properties": {
          "currentPassword": {"type": "string"},
          "newPassword": %s}}
        """
            .formatted(NEW_PASSWORD));
    return schemas;
  }

  static Map<String, @Nullable Object> of(User user) {
    Map<String, @Nullable Object> json = new LinkedHashMap<>();
    json.put("number", user.number());
    json.put("id", user.id().text());
    json.put("name", user.profile().name());
    json.put("email", user.profile().email());
    json.put("role", user.profile().role().label());
    json.put("groups", user.profile().groups());
    json.put("disabled", user.profile().isDisabled());
    json.put("signIn", user.identity().map(UserJson::signInMethod).orElse("password"));
    json.put("subject", user.identity().map(ExternalIdentity::subject).orElse(null));
    json.put("hasPassword", user.hasPassword());
    json.put("createdAt", user.created());
    json.put("lastSignInAt", user.lastSignIn().orElse(null));
    json.put("invitationExpiresAt", user.invitation().map(User.Invitation::expires).orElse(null));
    json.put("keys", user.keys().stream().map(key -> of(key, user.profile().role())).toList());
    return json;
  }

  private static String signInMethod(ExternalIdentity identity) {
    return identity.isProxy() ? "proxy" : "oidc";
  }

  static Map<String, @Nullable Object> of(PersonalKey key, Role role) {
    Map<String, @Nullable Object> json = new LinkedHashMap<>();
    json.put("id", key.id());
    json.put("name", key.name());
    json.put("scopes", role.limit(key.scopes()).stream().sorted().map(Scope::label).toList());
    json.put("createdAt", key.created());
    json.put("expiresAt", key.expires().orElse(null));
    json.put("lastUsedAt", key.lastUsed().orElse(null));
    return json;
  }

  static ApiResponse response(int status, Object tree) {
    return ApiResponse.json(status, JsonWriter.bytes(out -> JsonTree.write(out, tree))).uncached();
  }
}
