package gotourl.api.access;

import static gotourl.json.JsonObject.Order.AS_SENT;
import static gotourl.json.JsonType.FLAG;
import static gotourl.json.JsonType.TEXT;
import static gotourl.json.JsonType.TIME;
import static gotourl.json.JsonType.URL;

import gotourl.access.Credential;
import gotourl.access.Ownership;
import gotourl.access.PasswordPolicy;
import gotourl.access.SessionStore.SessionInfo;
import gotourl.access.UserService;
import gotourl.api.endpoint.Caller;
import gotourl.api.server.Features;
import gotourl.json.JsonField;
import gotourl.json.JsonObject;
import gotourl.json.JsonType;
import gotourl.json.RequestValues;
import gotourl.link.domain.NamedDomain;
import gotourl.link.url.BaseUrl;
import gotourl.owner.Owner;
import java.time.Instant;
import java.util.List;
import java.util.Locale;

/** The JSON forms of sessions and of the requests that start them. */
final class SessionJson {

  /** The caller, and what the dashboard needs to know about the server. */
  record Identity(
      Credential credential,
      Caller.Proof proof,
      BaseUrl base,
      NamedDomain host,
      Features features,
      boolean isInCluster) {}

  record Listing(List<SessionInfo> sessions, boolean isTruncated) {}

  record SignInLink(String url, Instant expires) {}

  static final JsonObject<UserService> METHODS =
      new JsonObject<UserService>()
          .field("password", FLAG, users -> allowsPasswords(users) && users.all().hasPasswords())
          .doc("Whether any user can sign in with a password.")
          .field("passkey", FLAG, users -> allowsPasswords(users) && users.all().hasPasskeys())
          .doc("Whether any user can sign in with a passkey.")
          .named("SignInMethods", "The sign-in methods that are in use on this server.");

  static final JsonField<String> SECRET = JsonField.of("secret", TEXT, "An API key.");
  static final JsonField<String> TOKEN =
      JsonField.of("token", TEXT, "The one-time token that follows signin= in a sign-in link.");

  static final JsonObject<RequestValues> KEY_SIGN_IN = JsonObject.request(AS_SENT, SECRET, TOKEN);

  /** The members of all sign-in methods together. Each method reads only its own. */
  static final JsonObject<RequestValues> SIGN_IN =
      JsonObject.request(
              AS_SENT,
              AccountJson.CODE,
              AccountJson.EMAIL,
              AccountJson.INVITATION,
              PasskeyJson.ASSERTION,
              AccountJson.PASSWORD,
              AccountJson.REMEMBER,
              SECRET,
              TOKEN)
          .named(
              "SignIn",
              "Send an API key, a sign-in token, a passkey, or a password with either an email address or an invitation.");

  private static final JsonObject<Features> FEATURES =
      new JsonObject<Features>()
          .field("clicks", FLAG, Features::clicks)
          .doc("Whether clicks are recorded.")
          .field("countries", FLAG, features -> features.places().countries())
          .doc("Whether the server can tell a visitor's country.")
          .optional("cities", FLAG, features -> features.places().cities().getAsBoolean())
          .doc("Whether redirect rules can tell a visitor's region and city.")
          .optional("geoipDatabase", FLAG, features -> features.geoip().databaseType().isPresent())
          .doc(
              "Whether a GeoIP database is loaded. With -geoip-url, it is false until the first download has finished.")
          .optional("geoipAttribution", FLAG, features -> features.geoip().needsAttribution())
          .doc(
              "Whether that database is DB-IP Lite, whose license requires a link to https://db-ip.com on pages that show locations.")
          .field("siteIcons", FLAG, features -> features.icons().isEnabled())
          .doc("Whether titles and site icons are fetched.")
          .field("linkChecks", FLAG, Features::linkChecks)
          .doc("Whether targets are checked for broken links.")
          .field("shlinkApi", FLAG, Features::shlinkApi)
          .doc("Whether the Shlink API is enabled.")
          .field("yourlsApi", FLAG, Features::yourlsApi)
          .doc("Whether the YOURLS API is enabled.");

  private static final JsonObject<Ownership> OWNERSHIP =
      new JsonObject<Ownership>()
          .field(
              "owner",
              TEXT.orNull(),
              caller -> caller.user().isNone() ? null : caller.user().text())
          .doc("The caller as an owner (user:ID). Null for an API key that belongs to no user.")
          .field(
              "owners",
              TEXT.list(),
              caller -> caller.owners().stream().map(Owner::text).sorted().toList())
          .doc("The caller and their groups.")
          .field("changesOnlyOwnLinks", FLAG, Ownership::changesOnlyOwnLinks)
          .doc("Whether the caller can change only the links of these owners.")
          .field("seesOnlyOwnLinks", FLAG, Ownership::seesOnlyOwnLinks)
          .doc("Whether the caller can see only the links of these owners.");

  static final JsonObject<Identity> SESSION =
      new JsonObject<Identity>()
          .include(ApiKeyJson.CREDENTIAL, Identity::credential)
          .include(OWNERSHIP, caller -> caller.credential.ownership())
          .field(
              "signedInBy",
              JsonType.oneOf(
                  List.of(Caller.Proof.values()), proof -> proof.name().toLowerCase(Locale.ROOT)),
              Identity::proof)
          .doc(
              "How the caller was authenticated. Users who were authenticated by a proxy must sign out through that proxy.")
          .optional("baseUrl", URL, caller -> caller.base.url())
          .doc("The start of the default domain's short URLs.")
          .optional("features", FEATURES, Identity::features)
          .doc("The optional features that are enabled on this server.")
          .optional("user", FLAG, caller -> caller.credential.isSignedInUser() ? true : null)
          .doc(
              "Present and true if the caller is a user who has signed in as a person rather than with an API key, and who can therefore call the account routes.")
          .optional("cluster", FLAG, caller -> caller.isInCluster ? true : null)
          .doc(
              "Present and true if the server is part of a cluster, where some queries return 501.")
          .optional(
              "hostDomain", TEXT, caller -> caller.host.isDefault() ? null : caller.host.name())
          .doc(
              "The domain that serves the host of this request, unless that is the default domain.")
          .named("Session");

  private static final JsonObject<SessionInfo> INFO =
      new JsonObject<SessionInfo>()
          .field("id", TEXT, SessionInfo::id)
          .doc("The ID used to end the session. It cannot be used to sign in.")
          .field("number", JsonType.INT32, session -> session.credential().number())
          .doc("The number of the API key or user that the session belongs to.")
          .field("name", TEXT, session -> session.credential().name())
          .doc("The name of that API key or user.")
          .field("createdAt", TIME, SessionInfo::started)
          .doc("When the session started.")
          .field("lastUsedAt", TIME, SessionInfo::lastUsed)
          .field("browser", TEXT, session -> session.browser().browser())
          .doc(
              "The browser as statistics name it, such as chrome, firefox, brave or other. Empty if unknown.")
          .field("system", TEXT, session -> session.browser().system())
          .doc("One of android, ios, windows, macos, linux, chromeos or other. Empty if unknown.")
          .field("current", FLAG, SessionInfo::isCurrent)
          .doc("Whether this is the caller's own session.");

  static final JsonObject<Listing> LIST =
      new JsonObject<Listing>()
          .field("sessions", INFO.list(), Listing::sessions)
          .doc("The sessions, most recently used first.")
          .optional("truncated", FLAG, list -> list.isTruncated ? true : null)
          .doc(
              "Present and true if other users have more than 1,000 sessions with \"Stay signed in\". The least recently used of those are left out.")
          .named("SessionList");

  static final JsonObject<SignInLink> SIGN_IN_LINK =
      new JsonObject<SignInLink>()
          .field("url", URL, SignInLink::url)
          .doc(
              "The sign-in URL. The first browser to open it is signed in with the permissions of the API key that created the link.")
          .field("expiresAt", TIME, SignInLink::expires)
          .doc("When the link expires if it has not been used.")
          .named("SignInLink");

  private SessionJson() {}

  private static boolean allowsPasswords(UserService users) {
    return users.policy() != PasswordPolicy.SSO_ONLY;
  }
}
