package gotourl.config;

import static gotourl.config.Setting.Use.BACKUP;
import static gotourl.config.Setting.Use.CLIENT;
import static gotourl.config.Setting.Use.CLUSTER;
import static gotourl.config.Setting.Use.DUMP;
import static gotourl.config.Setting.Use.EXPORT;
import static gotourl.config.Setting.Use.IMPORT;
import static gotourl.config.Setting.Use.PURGE;
import static gotourl.config.Setting.Use.SECRETS;
import static gotourl.config.Setting.Use.SERVE;
import static gotourl.config.Setting.Use.VERIFY;

import gotourl.outbound.geoip.GeoIpSource;
import java.util.EnumSet;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;

/**
 * The table of all settings. Flags, environment variables, names in the settings file, help texts
 * and the reference in docs/reference/settings.md are all derived from it.
 */
public enum Setting {
  HTTP(
      "ADDRESS",
      ":3000",
      "address for plain HTTP: :3000, host:3000, [::1]:3000 or unix:/path/to.sock. :$PORT uses"
          + " the PORT environment variable. Can be repeated."
          + " The default applies only without -https and -https-redirect",
      SERVE),
  HTTPS(
      "ADDRESS",
      "",
      "address for HTTPS, in the same format as -http. Requires -acme, or -tls-cert and "
          + "-tls-key",
      SERVE),
  HTTPS_REDIRECT(
      "ADDRESS",
      "",
      "address on which plain HTTP is redirected to HTTPS at -host. With -acme it "
          + "defaults to :80, unless -http or -acme-http is set",
      SERVE),
  ACME(
      "EMAIL",
      "",
      "obtain and renew certificates automatically for -host and every domain, with EMAIL"
          + " as the contact address. By setting it, you agree to the certificate authority's "
          + "terms of service",
      SERVE),
  ACME_DIRECTORY(
      "URL",
      "https://acme-v02.api.letsencrypt.org/directory",
      "ACME directory URL of the certificate authority. The default is Let's Encrypt",
      SERVE),
  ACME_EAB_FILE(
      "FILE",
      "",
      "file with the key ID and HMAC key for external account binding, separated by a "
          + "space or a line break. Only some certificate authorities require it",
      SERVE),
  ACME_HTTP(
      "ADDRESS",
      "",
      "address that serves ACME challenges and redirects other requests to HTTPS, even if"
          + " -http is set. Used only with -acme and without -https-redirect, and skipped if "
          + "the port is in use. The systemd unit and the container image set it to :80",
      SERVE),
  ACME_PROFILE(
      "NAME",
      "",
      "certificate profile to request, such as tlsserver or shortlived at Let's Encrypt. "
          + "By default the certificate authority chooses",
      SERVE),
  ACME_WEBROOT(
      "DIR",
      "",
      "webroot of another ACME client, such as certbot. Files in "
          + "DIR/.well-known/acme-challenge are served at that path",
      SERVE),
  TLS_CERT(
      "FILE",
      "",
      "PEM file with the server certificate followed by the intermediate certificates. "
          + "Reloaded within seconds of a change, and on SIGHUP",
      SERVE),
  TLS_KEY("FILE", "", "PEM file with the certificate's unencrypted private key", SERVE),
  HSTS(
      "SECONDS",
      "0",
      "max-age of the Strict-Transport-Security header, up to 315360000. 0 disables the header",
      SERVE),
  FILE(
      "DIR",
      "goto-data",
      "data directory, created if it does not exist",
      EnumSet.of(SERVE, VERIFY, IMPORT, EXPORT, PURGE, BACKUP, DUMP, SECRETS, CLIENT)),
  STORE(
      "URL",
      "embedded",
      "where links are stored: embedded (in the data directory), or an Apache Cassandra "
          + "cluster shared by several servers, such as cassandra://host1,host2/keyspace",
      EnumSet.of(SERVE, CLUSTER, VERIFY, IMPORT, EXPORT, PURGE, BACKUP, DUMP, SECRETS)),
  CACHE_TTL(
      "TIME",
      "5s",
      "how long a server may serve a cached link after another server has changed it, "
          + "from 1s to 1h",
      SERVE),
  CACHE_SIZE(
      "SIZE",
      "25%",
      "size of the link cache, such as 256m or 2g, or a percentage of the heap",
      SERVE),
  VISIT_LEASE(
      "COUNT",
      "1",
      "how many visits of a link with maxVisits a server reserves at once, from 1 to "
          + "10000. Higher values need fewer writes, but an idle server may hold unused visits",
      SERVE),
  REDIRECT_ONLY(
      "only redirect and record clicks, without the API, the dashboard and /add. "
          + "Intended for servers in a second datacenter",
      SERVE),
  HOST(
      "HOST",
      "localhost:3000",
      "public base of short URLs: host or host:port, optionally with http:// or https://"
          + " and a base path, as in https://example.com/s."
          + " Without a scheme, port 443 or the port of -https means https."
          + " Defaults to localhost and the port of the first -http address",
      EnumSet.of(SERVE, IMPORT, EXPORT, CLIENT, SECRETS)),
  REDIRECT(
      "STATUS",
      "302",
      "HTTP status code of redirects: 301, 302, 303, 307 or 308",
      EnumSet.of(SERVE, EXPORT)),
  ADD(
      "WHO",
      "auto",
      "who can create links at /add: open (everyone), secret (clients with an API key "
          + "that has the create scope), off (no one), or auto (like secret, but local clients "
          + "need no key while -host is local)",
      SERVE),
  ADD_LIMIT(
      "RATE",
      "off",
      "rate limit per client for links that are created at /add without an API key or account, "
          + "such as 10/h (per s, m or h), or off",
      SERVE),
  MANAGEMENT_ALLOW(
      "RANGES",
      "",
      "the only clients that can reach the dashboard, /add and the APIs: comma-separated IP "
          + "addresses, ranges such as 10.0.0.0/8, or unix for Unix sockets. Others get status 404."
          + " Can be repeated. By default all clients are allowed",
      SERVE),
  MEMBER_ACCESS(
      "LINKS",
      "all",
      "which links users with the member role can see: all, or own (only their own and their groups' links)",
      SERVE),
  REQUIRE_2FA("require users who have a password to use an authenticator app or a passkey", SERVE),
  SSO_ONLY(
      "turn off passwords and passkeys for users. Requires -oidc-issuer or -trust-user-header. API keys and goto signin keep working",
      SERVE),
  SHLINK_API(
      "",
      "off",
      "serve the REST API of Shlink at /rest, for its apps and clients. This turns on -reuse-index",
      SERVE),
  YOURLS_API(
      "", "off", "serve the API of YOURLS at /yourls-api.php. This turns on -reuse-index", SERVE),
  CORS(
      "ORIGINS",
      "",
      "origins whose pages may call the API with an API key, and fetch public links: "
          + "comma-separated origins such as "
          + "https://app.example, or * for all. Can be repeated",
      SERVE),
  ADMIN_SECRET(
      "SECRET",
      "",
      "admin secret with full access, generated by goto secrets new. If it is not set, "
          + "one is generated at the first start. Not accepted on the command line, where other"
          + " users could read it. Set GOTO_ADMIN_SECRET_FILE or GOTO_ADMIN_SECRET, or use the "
          + "-config file",
      EnumSet.of(SERVE, SECRETS)),
  NAME("TEXT", "Goto", "site name shown on the server's web pages", SERVE),
  LOGO("FILE", "", "logo shown on the server's web pages (PNG, JPEG, WebP or SVG)", SERVE),
  TRUST_PROXY(
      "CIDR",
      "",
      "proxies whose X-Forwarded-For, X-Forwarded-Proto and PROXY headers are trusted: "
          + "comma-separated IP addresses, ranges such as 10.0.0.0/8, or unix for Unix sockets."
          + " Can be repeated",
      SERVE),
  CLIENT_IP_HEADER(
      "NAME",
      "",
      "header in which a trusted proxy passes the client's IP address, such as X-Real-IP. It is "
          + "read instead of X-Forwarded-For. The proxy must set this header in every request",
      SERVE),
  TRUST_USER_HEADER(
      "NAME",
      "",
      "header in which a trusted proxy passes the signed-in user, such as Remote-User or "
          + "X-Forwarded-Email. The proxy must remove this header from client requests",
      SERVE),
  TRUST_GROUPS_HEADER(
      "NAME",
      "",
      "header in which a trusted proxy passes the user's groups, such as Remote-Groups. "
          + "The proxy must remove this header from client requests",
      SERVE),
  TRUST_GROUPS_SEPARATOR(
      "CHAR",
      "",
      "character between the groups in that header. The default is a comma for Remote-Groups and "
          + "X-Forwarded-Groups, and a vertical bar for X-authentik-groups. Any other header requires it",
      SERVE),
  USER_SCOPES(
      "FILE",
      "",
      "file that assigns scopes to proxy users, with lines of the form NAME = create, "
          + "read, write, admin, a role or none. @GROUP matches a group, and * matches everyone else. "
          + "Without it, everyone is a member. Reloaded like -blocklist",
      SERVE),
  OIDC_ISSUER(
      "URL",
      "",
      "issuer URL of the OpenID Connect provider that users sign in with. Requires a client ID and a client secret",
      SERVE),
  OIDC_CLIENT_ID("ID", "", "client ID of this server at the provider", SERVE),
  OIDC_CLIENT_SECRET(
      "SECRET",
      "",
      "client secret of this server at the provider. Not accepted on the command line. Set "
          + "GOTO_OIDC_CLIENT_SECRET_FILE or GOTO_OIDC_CLIENT_SECRET, or use the -config file",
      SERVE),
  OIDC_SCOPES(
      "LIST", "openid,profile,email", "comma-separated scopes to request from the provider", SERVE),
  OIDC_GROUPS_CLAIM(
      "NAME",
      "groups",
      "claim that lists a user's groups, a path such as realm_access.roles, or none to assign "
          + "groups in Goto",
      SERVE),
  OIDC_USERINFO(
      "",
      "on",
      "read claims from the provider's UserInfo endpoint as well as from the ID token",
      SERVE),
  OIDC_TRUST_EMAIL(
      "treat every email address from the provider as verified. Safe only if users cannot "
          + "choose their own address there",
      SERVE),
  OIDC_LOGOUT("also sign users out at the provider when they sign out of Goto", SERVE),
  OIDC_LABEL("TEXT", "SSO", "name of the provider on the sign-in button", SERVE),
  OIDC_ALLOWED_DOMAINS(
      "LIST",
      "",
      "comma-separated email domains. Only users with a verified address in one of them can "
          + "sign in through the provider, and they need no invitation. Can be repeated",
      SERVE),
  OIDC_ALLOWED_GROUPS(
      "LIST",
      "",
      "comma-separated groups. Only their members can sign in through the provider, and they "
          + "need no invitation. Can be repeated",
      SERVE),
  OIDC_ROLES(
      "LIST",
      "",
      "comma-separated GROUP=ROLE pairs, such as it=admin,staff=member, which set the role "
          + "at each sign-in. Without allowed domains or groups, exactly the members of these "
          + "groups can sign in. Can be repeated",
      SERVE),
  OIDC_DEFAULT_ROLE(
      "ROLE",
      "member",
      "role of users in the allowed domains or groups who get none from -oidc-roles",
      SERVE),
  UNKNOWN_LIMIT(
      "RATE",
      "60/m",
      "rate limit per client for unknown short codes, such as 60/m (per s, m or h), or "
          + "off. Repeated codes count once. A client over the limit gets status 429 for every "
          + "short code",
      SERVE),
  UNKNOWN_REDIRECT(
      "URL",
      "",
      "URL to which unknown short codes are redirected (302) instead of returning 404. "
          + "{path} stands for the requested path. Must not be on this server",
      SERVE),
  GEOIP(
      "FILE",
      "",
      "GeoIP database (.mmdb) for country rules and click statistics. Reloaded on SIGHUP",
      SERVE),
  GEOIP_CITIES(
      "also record the region and city of each click. Requires a city database in -geoip or "
          + "-geoip-url",
      SERVE),
  COUNTRY_HEADER(
      "NAME",
      "",
      "header in which a trusted proxy passes the visitor's country, such as CF-IPCountry. Used "
          + "for country rules and click statistics, and takes precedence over -geoip",
      SERVE),
  OUTBOUND(
      "allow requests to other sites, to fetch page titles and site icons, check for broken "
          + "links, and download a URL in -geoip-url",
      SERVE),
  OUTBOUND_ALLOW(
      "RANGES",
      "",
      "private addresses that webhooks and -outbound may connect to: comma-separated IP addresses or ranges "
          + "such as 10.1.0.0/16. Can be repeated. By default only public addresses are allowed",
      SERVE),
  FETCH_TITLES("", "on", "with -outbound, fetch page titles and site icons", SERVE),
  CHECK_LINKS("", "on", "with -outbound, check destinations and mark broken links", SERVE),
  CHECK_EXEMPT(
      "FILE",
      "",
      "file of hosts whose links are never marked as broken, in the form of -blocklist",
      SERVE),
  GEOIP_URL(
      "URL",
      "",
      "download the GeoIP database (.mmdb, .mmdb.gz or .tar.gz) from this URL and keep it up to "
          + "date. {year} and {month} stand for the current month. The names dbip-country and dbip-city select the free databases of DB-IP. A URL requires -outbound",
      SERVE),
  BLOCKLIST(
      "FILE",
      "",
      "file of blocked destination hosts, one per line or in the format of a hosts file. Subdomains are "
          + "blocked too, and # starts a comment. Reloaded within a second of a change, and on SIGHUP",
      EnumSet.of(SERVE, IMPORT, EXPORT)),
  ALLOWLIST(
      "FILE",
      "",
      "file of the only destination hosts that are allowed, in the form of -blocklist. "
          + "Existing links to other hosts stop redirecting",
      EnumSet.of(SERVE, IMPORT, EXPORT)),
  ABUSE_CONTACT(
      "CONTACT",
      "",
      "email address or URL for reporting harmful links, shown on the preview page",
      SERVE),
  SCHEMES(
      "LIST",
      "",
      "comma-separated URL schemes to allow besides http and https, such as "
          + "mailto,tel,obsidian. Can be repeated. Schemes that can run scripts, such as "
          + "javascript and data, are never allowed",
      EnumSet.of(SERVE, IMPORT, EXPORT)),
  PREVIEW_ROBOTS(
      "",
      "on",
      "allow known link preview bots to fetch all links in robots.txt. Search "
          + "engines remain disallowed",
      SERVE),
  QR_ROBOTS(
      "",
      "off",
      "allow the images of QR codes in robots.txt, for spreadsheets and other services that obey it",
      SERVE),
  SYNC(
      "WHEN",
      "always",
      "when writes are synced to disk: always (before they are acknowledged, so nothing "
          + "acknowledged is lost), 1s (a power failure can lose up to the last second of "
          + "acknowledged writes), or never (a power failure loses whatever the operating "
          + "system has not flushed). In every mode, a crash of the process loses nothing. In a "
          + "cluster, Cassandra's settings decide instead. There, -sync never allows "
          + "goto cluster init to create a keyspace on nodes with commitlog_sync: periodic",
      EnumSet.of(SERVE, IMPORT, CLUSTER)),
  SAVE_QUEUE(
      "COUNT",
      "16384",
      "maximum number of queued writes, from 1 to 1048576 (and at most 16 MiB in total). "
          + "Further writes get status 503",
      EnumSet.of(SERVE, IMPORT)),
  HISTORY_DAYS(
      "DAYS",
      "90",
      "days to keep a link's earlier versions after its last change, from 0 to 36500. Only the server deletes them",
      EnumSet.of(SERVE, IMPORT, EXPORT, PURGE, SECRETS)),
  HISTORY_VERSIONS(
      "COUNT",
      "20",
      "number of earlier versions to keep for each link, from 0 to 1000. Only the server deletes them",
      EnumSet.of(SERVE, IMPORT, EXPORT, PURGE, SECRETS)),
  BIN_DAYS(
      "DAYS",
      "30",
      "days that a deleted link stays in the trash, where it keeps its short code and can"
          + " be restored, up to 36500. 0 means forever",
      SERVE),
  EXPIRED_DAYS(
      "DAYS",
      "0",
      "move a link to the trash this many days after its expiry and its last change, up "
          + "to 36500, unless it has an expiredUrl. 0 means never. A domain can override this",
      SERVE),
  AUDIT_DAYS(
      "DAYS",
      "365",
      "days that the audit log keeps an event, up to 36500. 0 means forever",
      EnumSet.of(SERVE, IMPORT, EXPORT, SECRETS)),
  CLICKS("", "on", "record clicks on links", SERVE),
  CLICK_EXCLUDE(
      "RANGES",
      "",
      "clients whose clicks are not recorded: comma-separated IP addresses or ranges such as "
          + "203.0.113.0/24. Their visits still count toward maxVisits. Can be repeated",
      SERVE),
  CLICK_DAYS(
      "DAYS",
      "400",
      "days to keep full click details, up to 36500. Older clicks are kept forever in "
          + "15-minute buckets, without visitor, exact time, referring page or unknown path. 0 aggregates "
          + "them as soon as possible",
      EnumSet.of(SERVE, IMPORT)),
  KEY_LENGTH("COUNT", "7", "initial length of generated short codes, from 1 to 10", SERVE),
  CODE_ALPHABET(
      "NAME",
      "full",
      "characters of generated short codes: full, or unambiguous to leave out I, l, 1, O and 0",
      SERVE),
  SEQUENTIAL(
      "generate sequential base-62 codes like the original program. They are short but easy "
          + "to guess",
      SERVE),
  CASE_INSENSITIVE(
      "treat /AbC and /abc as the same link. This is fixed when the data directory is "
          + "created, or by goto cluster init",
      EnumSet.of(SERVE, IMPORT, CLUSTER)),
  ACCEPT_LOSS(
      "start even if data segments are missing, swapped, stale or truncated. Their "
          + "contents are permanently discarded, and the losses are reported. Needed for one "
          + "start only",
      SERVE),
  REUSE_INDEX(
      "index links by destination, so that POST links?reuse=true can return an existing link. "
          + "Uses 12 bytes per link. A cluster always has this index",
      SERVE),
  LOOPS(
      "COUNT",
      "cores",
      "number of event loops that serve redirects: cores, or 1 to 256. Intended for benchmarks",
      SERVE),
  ADMIN(
      "ADDRESS",
      "",
      "separate address for metrics and health checks, such as 127.0.0.1:3001. Disabled "
          + "by default",
      SERVE),
  ACCESS_LOG(
      "FILE",
      "",
      "access log file, or - for standard output. Client IP addresses are not logged. "
          + "Disabled by default",
      SERVE),
  ACCESS_LOG_FORMAT(
      "FORMAT", "combined", "access log format: combined (Apache style) or json", SERVE),
  LOG("FORMAT", "text", "format of the server log on standard error: text or json", SERVE),
  LOG_LEVEL("LEVEL", "info", "minimum log level: error, warning, info or debug", SERVE),
  FOLLOW(
      "keep running: goto backup stays at most a second behind until it is stopped, and "
          + "goto import -from-data continues until the source server stops",
      EnumSet.of(BACKUP, IMPORT)),
  BACKUP_DIR(
      "DIR",
      "",
      "directory for backups started with POST /-/api/v1/backup. If it is not set, the "
          + "API cannot create backups",
      SERVE),
  REPLICA(
      "URL",
      "",
      "back up continuously to s3://bucket/prefix or to a directory, and restore an empty data directory from there at the start. Credentials come from the AWS_* variables, a profile or a role",
      SERVE),
  REPLICA_ENDPOINT(
      "URL",
      "",
      "URL of an S3-compatible service other than Amazon S3. Defaults to AWS_ENDPOINT_URL_S3 or AWS_ENDPOINT_URL",
      EnumSet.of(SERVE, VERIFY, BACKUP, IMPORT)),
  REPLICA_KEY(
      "FILE",
      "",
      "key file from age-keygen that encrypts the replica. Keep a copy on another machine, because a restore needs it",
      EnumSet.of(SERVE, VERIFY, BACKUP, IMPORT)),
  REPLICA_DAYS(
      "DAYS",
      "14",
      "how many days the replica keeps the state from the start of each day, up to 366. 0 keeps none",
      EnumSet.of(SERVE, BACKUP)),
  REPAIR(
      "DIR",
      "",
      "new or empty directory to which goto verify writes a clean copy of all readable data",
      VERIFY),
  SERVER(
      "URL",
      "",
      "server to connect to, such as https://go.example. Defaults to the server running "
          + "on the data directory, then to the last goto login (except for goto import)",
      EnumSet.of(CLIENT, SECRETS, IMPORT, EXPORT)),
  SECRET(
      "SECRET",
      "",
      "API key that commands send to the server. Defaults to the admin secret in the data"
          + " directory or the key saved by goto login. Not accepted on the command line. Set "
          + "GOTO_SECRET_FILE or GOTO_SECRET, or use the -config file",
      EnumSet.of(CLIENT, SECRETS, IMPORT, EXPORT)),
  IMPORT_KEY(
      "KEY",
      "",
      "API key of the server that goto import reads from. Not accepted on the command "
          + "line. Set GOTO_IMPORT_KEY_FILE or GOTO_IMPORT_KEY, or use the -config file",
      IMPORT),
  CONFIG(
      "FILE",
      "",
      "settings file with name=value lines, using the flag names. # starts a comment",
      EnumSet.allOf(Use.class));

  /** The commands or tasks that use a setting. */
  public enum Use {
    SERVE,
    VERIFY,
    IMPORT,
    EXPORT,
    PURGE,
    BACKUP,
    DUMP,
    SECRETS,
    /** Commands that connect to a running server. */
    CLIENT,
    CLUSTER,
    NOTHING
  }

  /** The sections in which the help and the manual list the settings. */
  public enum Group {
    GENERAL("General"),
    LISTENING("Listening"),
    HTTPS("HTTPS"),
    LINKS("Links and short codes"),
    ACCESS("Access"),
    CLICKS("Clicks and privacy"),
    OUTBOUND("Outbound requests"),
    STORAGE("Storage and backup"),
    CLUSTER("Cluster"),
    MONITORING("Logging and monitoring"),
    COMMANDS("Commands");

    private final String title;

    Group(String title) {
      this.title = title;
    }

    public String title() {
      return title;
    }
  }

  private static final String ENVIRONMENT_PREFIX = "GOTO_";
  private static final String FILE_SUFFIX = "_FILE";

  private final String label;
  private final String defaultValue;
  private final String description;

  @SuppressWarnings("ImmutableEnumChecker") // Set.copyOf returns an immutable set.
  private final Set<Use> uses;

  Setting(String label, String defaultValue, String description, Use use) {
    this(label, defaultValue, description, EnumSet.of(use));
  }

  Setting(String label, String defaultValue, String description, Set<Use> uses) {
    this.label = label;
    this.defaultValue = defaultValue;
    this.description = description;
    this.uses = Set.copyOf(uses);
  }

  Setting(String description, Use use) {
    this(description, EnumSet.of(use));
  }

  Setting(String description, Set<Use> uses) {
    this("", "false", description, uses);
  }

  /** Returns the name used for the flag and in the settings file, such as {@code save-queue}. */
  public String key() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  /** Returns the environment variable's name, such as {@code GOTO_SAVE_QUEUE}. */
  public String environmentName() {
    return ENVIRONMENT_PREFIX + name();
  }

  /**
   * Returns the variable that points to a file with the value, such as {@code
   * GOTO_SAVE_QUEUE_FILE}.
   */
  public String fileEnvironmentName() {
    return environmentName() + FILE_SUFFIX;
  }

  /**
   * Returns the value's placeholder in the help, such as {@code DIR}, or an empty string for a
   * switch.
   */
  public String label() {
    return label;
  }

  /** Returns the default value, or an empty string if there is none. */
  public String defaultValue() {
    return defaultValue;
  }

  /** Returns whether the help names the default. It goes without saying that a switch is off. */
  public boolean hasNotableDefault() {
    return !defaultValue.isEmpty() && !(isSwitch() && isDefault("off"));
  }

  /** Returns whether a text means the default. Each value of a switch has two spellings. */
  public boolean isDefault(String text) {
    return isSwitch() ? asWord(text).equals(asWord(defaultValue)) : text.equals(defaultValue);
  }

  private static String asWord(String value) {
    return value.equals("true") ? "on" : value.equals("false") ? "off" : value;
  }

  /** Returns the help text, which has no final period. */
  public String description() {
    return description;
  }

  /** Returns whether the setting accepts multiple values, repeated or separated by commas. */
  public boolean isList() {
    return switch (this) {
      case HTTP, HTTPS, HTTPS_REDIRECT, TRUST_PROXY, SCHEMES, CLICK_EXCLUDE, OUTBOUND_ALLOW -> true;
      case OIDC_ALLOWED_DOMAINS, OIDC_ALLOWED_GROUPS, OIDC_ROLES, CORS, MANAGEMENT_ALLOW -> true;
      default -> false;
    };
  }

  /**
   * Whether the value is secret: messages never quote it, and it is not accepted on the command
   * line.
   */
  public boolean isSecret() {
    return this == ADMIN_SECRET
        || this == SECRET
        || this == IMPORT_KEY
        || this == OIDC_CLIENT_SECRET;
  }

  /** Returns whether this value is or may contain a secret, so that it is never shown. */
  boolean isConfidential(String value) {
    return !value.isEmpty() && (isSecret() || (this == GEOIP_URL && !GeoIpSource.isName(value)));
  }

  /** Returns whether the setting is on or off. As a flag without a value, it means on. */
  public boolean isSwitch() {
    return label.isEmpty();
  }

  public Group group() {
    return switch (this) {
      case HOST, NAME, LOGO, CONFIG -> Group.GENERAL;
      case HTTP, TRUST_PROXY, CLIENT_IP_HEADER, LOOPS -> Group.LISTENING;
      case HTTPS, HTTPS_REDIRECT, TLS_CERT, TLS_KEY, HSTS -> Group.HTTPS;
      case ACME, ACME_DIRECTORY, ACME_EAB_FILE, ACME_HTTP, ACME_PROFILE, ACME_WEBROOT ->
          Group.HTTPS;
      case REDIRECT, UNKNOWN_REDIRECT, BLOCKLIST, ALLOWLIST, SCHEMES -> Group.LINKS;
      case PREVIEW_ROBOTS,
          QR_ROBOTS,
          KEY_LENGTH,
          CODE_ALPHABET,
          SEQUENTIAL,
          CASE_INSENSITIVE,
          REUSE_INDEX ->
          Group.LINKS;
      case HISTORY_DAYS, HISTORY_VERSIONS, BIN_DAYS, EXPIRED_DAYS, ABUSE_CONTACT -> Group.LINKS;
      case ADD, ADD_LIMIT, MANAGEMENT_ALLOW, ADMIN_SECRET, USER_SCOPES, UNKNOWN_LIMIT ->
          Group.ACCESS;
      case MEMBER_ACCESS, SHLINK_API, YOURLS_API, CORS -> Group.ACCESS;
      case TRUST_USER_HEADER, TRUST_GROUPS_HEADER, TRUST_GROUPS_SEPARATOR -> Group.ACCESS;
      case OIDC_ISSUER, OIDC_CLIENT_ID, OIDC_CLIENT_SECRET, OIDC_SCOPES, OIDC_LABEL -> Group.ACCESS;
      case OIDC_GROUPS_CLAIM, OIDC_ALLOWED_DOMAINS, OIDC_ALLOWED_GROUPS -> Group.ACCESS;
      case OIDC_ROLES, OIDC_DEFAULT_ROLE, OIDC_USERINFO, OIDC_TRUST_EMAIL, OIDC_LOGOUT ->
          Group.ACCESS;
      case REQUIRE_2FA, SSO_ONLY -> Group.ACCESS;
      case AUDIT_DAYS -> Group.ACCESS;
      case GEOIP, GEOIP_CITIES, COUNTRY_HEADER, CLICKS, CLICK_EXCLUDE, CLICK_DAYS -> Group.CLICKS;
      case OUTBOUND, OUTBOUND_ALLOW, FETCH_TITLES, CHECK_LINKS, CHECK_EXEMPT, GEOIP_URL ->
          Group.OUTBOUND;
      case FILE, SYNC, SAVE_QUEUE, ACCEPT_LOSS, BACKUP_DIR -> Group.STORAGE;
      case REPLICA, REPLICA_ENDPOINT, REPLICA_KEY, REPLICA_DAYS -> Group.STORAGE;
      case STORE, CACHE_TTL, CACHE_SIZE, VISIT_LEASE, REDIRECT_ONLY -> Group.CLUSTER;
      case ADMIN, ACCESS_LOG, ACCESS_LOG_FORMAT, LOG, LOG_LEVEL -> Group.MONITORING;
      case FOLLOW, REPAIR, SERVER, SECRET, IMPORT_KEY -> Group.COMMANDS;
    };
  }

  public boolean appliesTo(Use use) {
    return uses.contains(use);
  }

  public static Optional<Setting> ofKey(String key) {
    for (Setting setting : values()) {
      if (setting.key().equals(key)) {
        return Optional.of(setting);
      }
    }
    return Optional.empty();
  }

  static boolean hasEnvironmentPrefix(String environmentName) {
    return environmentName.startsWith(ENVIRONMENT_PREFIX);
  }

  static boolean isEnvironmentName(String environmentName) {
    for (Setting setting : values()) {
      if (setting.environmentName().equals(environmentName)
          || setting.fileEnvironmentName().equals(environmentName)) {
        return true;
      }
    }
    return false;
  }
}
