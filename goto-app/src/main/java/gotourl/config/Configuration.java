package gotourl.config;

import gotourl.access.ApiKey;
import gotourl.access.PasswordPolicy;
import gotourl.http.HttpServer;
import gotourl.http.handler.AddMode;
import gotourl.http.handler.ApiOptions;
import gotourl.http.redirect.UnknownCodeOptions;
import gotourl.link.redirect.RobotsTxt;
import gotourl.link.service.Shortener;
import gotourl.link.service.TrashCleanup;
import gotourl.link.url.BaseUrl;
import gotourl.link.url.UrlPolicy;
import gotourl.outbound.oidc.OidcOptions;
import gotourl.store.embedded.EmbeddedStore;
import gotourl.store.embedded.Retention;
import gotourl.visitor.AddressBlock;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The parsed configuration, with an options record for each component.
 *
 * @param host the unparsed value of {@code -host}
 * @param base the parsed value of {@code -host}
 * @param adminSecret the configured admin secret. If it is empty, one is generated at the first
 *     start
 * @param certificates the settings for automatic certificates
 * @param loops the number of event loops that serve redirects
 * @param cluster the cluster that stores the links, or empty for the embedded store
 * @param geoip the GeoIP database, or {@code null}
 * @param outbound the settings for requests to other sites, or empty if those are off
 * @param outboundAllowed the ranges that may be contacted although they are not public
 * @param cleanUp when links are moved to the trash and permanently deleted
 * @param blockList the file of blocked hosts
 * @param allowList the file of the only hosts that targets may have
 * @param userScopes the file with the scopes of users who are authenticated by a proxy
 * @param oidc the OpenID Connect provider, if there is one
 * @param monitoring the monitoring and logging settings
 * @param follow whether a backup or import keeps following its source
 * @param backupDirectory the directory for backups started through the API, or {@code null}
 * @param replica the settings for continuous backup
 * @param repair the directory to which {@code goto verify} writes a clean copy, or {@code null}
 * @param importKey the API key of the server to import from, or empty
 * @param client the server that a command connects to, and its API key
 * @param settings the server settings to show to administrators
 * @param lastSettings adds the defaults of a command that runs without its server
 */
public record Configuration(
    String host,
    BaseUrl base,
    Optional<ApiKey> adminSecret,
    CertificateSettings certificates,
    int loops,
    HttpServer.Options http,
    Shortener.Options shortener,
    UrlPolicy.Options policy,
    Optional<Path> blockList,
    Optional<Path> allowList,
    EmbeddedStore.Options store,
    Optional<ClusterSettings> cluster,
    @Nullable Path geoip,
    Optional<OutboundSettings> outbound,
    List<AddressBlock> outboundAllowed,
    TrashCleanup.Options cleanUp,
    boolean showsMembersOnlyOwnLinks,
    PasswordPolicy passwordPolicy,
    Optional<Path> userScopes,
    Optional<OidcOptions> oidc,
    ClickSettings clicks,
    AuditSettings audit,
    MonitoringSettings monitoring,
    boolean follow,
    @Nullable Path backupDirectory,
    ReplicaSettings replica,
    @Nullable Path repair,
    String importKey,
    ClientSettings client,
    List<EffectiveSetting> settings,
    LastSettings lastSettings) {

  /** Environment variables that the launch script reads, not the Java program. */
  private static final Set<String> LAUNCHER_VARIABLES = Set.of("GOTO_JAVA_OPTS");

  /** Returns whether a GeoIP database is configured, as a file or as a download. */
  public boolean hasGeoIp() {
    return geoip != null || outbound.flatMap(OutboundSettings::geoipSource).isPresent();
  }

  public boolean knowsCountries() {
    return hasGeoIp() || !http.proxies().countryHeader().isEmpty();
  }

  /** Returns whether the server only redirects, and leaves all other work to other servers. */
  public boolean isRedirectOnly() {
    return http.isRedirectOnly();
  }

  public sealed interface Loaded {
    /** Returns one-line warnings, which do not prevent startup. */
    List<String> warnings();
  }

  public record Valid(Configuration configuration, List<String> warnings) implements Loaded {}

  /** An invalid configuration. Each error is one line that starts with the source of the value. */
  public record Invalid(List<String> errors, List<String> warnings) implements Loaded {}

  /**
   * Loads the configuration. Flags take precedence over the environment, the environment over the
   * file, and the file over the defaults.
   */
  public static Loaded load(Map<Setting, String> flags, Map<String, String> environment) {
    SettingValues values = new SettingValues(flags, environment);
    values.addBelow(values.read(Setting.CONFIG, text -> file(text, values.errors())));
    values.replace(Setting.HTTP, addresses -> ListenAddress.withPort(addresses, environment));
    PublicHost.byDefault(values).ifPresent(host -> values.derive(Setting.HOST, host));
    return load(values, environment);
  }

  static Loaded load(SettingValues values, Map<String, String> environment) {
    Configuration configuration = of(values, environment);
    List<String> warnings = warnings(environment);
    return values.errors().isEmpty()
        ? new Valid(configuration, warnings)
        : new Invalid(List.copyOf(values.errors()), warnings);
  }

  private static Map<Setting, ConfiguredValue> file(String name, List<String> errors)
      throws InvalidSettingException {
    return name.isEmpty() ? Map.of() : PropertiesFile.read(SettingParsers.path(name), errors);
  }

  private static Configuration of(SettingValues values, Map<String, String> environment) {
    BaseUrl base =
        values.read(Setting.HOST, text -> SettingParsers.host(PublicHost.withScheme(text, values)));
    ListenerSettings listening = ListenerSettings.of(values, base);
    Path directory = values.read(Setting.FILE, SettingParsers::path);
    String host = values.read(Setting.HOST, text -> text);
    int redirect = values.read(Setting.REDIRECT, SettingParsers::redirect);
    AddMode add = mode(values.read(Setting.ADD, SettingParsers::add), base);
    int saveQueue = values.read(Setting.SAVE_QUEUE, SettingParsers::saveQueue);
    ApiOptions apis = ApiSettings.of(values);
    EmbeddedStore.Options store =
        new EmbeddedStore.Options(
            directory,
            values.read(Setting.SYNC, SettingParsers::sync),
            saveQueue,
            values.read(Setting.CASE_INSENSITIVE, SettingParsers::onOrOff),
            values.read(Setting.ACCEPT_LOSS, SettingParsers::onOrOff),
            new Retention(
                Duration.ofDays(values.read(Setting.HISTORY_DAYS, SettingParsers::days)),
                values.read(Setting.HISTORY_VERSIONS, SettingParsers::historyVersions)),
            values.read(Setting.REUSE_INDEX, SettingParsers::onOrOff) || apis.hasCompatibleApi());
    Optional<ClusterSettings> cluster = ClusterSettings.of(values, store.sync());
    Shortener.Options shortener =
        new Shortener.Options(
            values.read(Setting.KEY_LENGTH, SettingParsers::keyLength),
            values.read(Setting.SEQUENTIAL, SettingParsers::onOrOff),
            values.read(Setting.CODE_ALPHABET, SettingParsers::codeAlphabet),
            saveQueue);
    UrlPolicy.Options policy =
        new UrlPolicy.Options(
            base, Set.copyOf(values.readAll(Setting.SCHEMES, SettingParsers::scheme)));
    return new Configuration(
        host,
        base,
        values.read(Setting.ADMIN_SECRET, SettingParsers::optionalSecret),
        CertificateSettings.of(values, base, listening),
        values.read(Setting.LOOPS, SettingParsers::loops),
        http(values, listening, base, redirect, add, policy, apis),
        shortener,
        policy,
        values.read(Setting.BLOCKLIST, SettingParsers::optionalPath),
        values.read(Setting.ALLOWLIST, SettingParsers::optionalPath),
        store,
        cluster,
        values.read(Setting.GEOIP, SettingParsers::optionalPath).orElse(null),
        OutboundSettings.of(values),
        values.readAll(Setting.OUTBOUND_ALLOW, SettingParsers::range),
        new TrashCleanup.Options(
            Duration.ofDays(values.read(Setting.BIN_DAYS, SettingParsers::days)),
            Duration.ofDays(values.read(Setting.EXPIRED_DAYS, SettingParsers::days))),
        values.read(Setting.MEMBER_ACCESS, SettingParsers::isOwnOnly),
        passwordPolicy(values),
        values.read(Setting.USER_SCOPES, SettingParsers::optionalPath),
        OidcSettings.of(values),
        ClickSettings.of(values),
        AuditSettings.of(values),
        MonitoringSettings.of(values),
        values.read(Setting.FOLLOW, SettingParsers::onOrOff),
        values.read(Setting.BACKUP_DIR, SettingParsers::optionalPath).orElse(null),
        ReplicaSettings.of(values, environment),
        values.read(Setting.REPAIR, SettingParsers::optionalPath).orElse(null),
        values.read(Setting.IMPORT_KEY, String::strip),
        ClientSettings.of(values, base, environment),
        EffectiveSetting.of(values, cluster.isPresent()),
        new LastSettings(values, environment));
  }

  private static PasswordPolicy passwordPolicy(SettingValues values) {
    boolean requiresTwoFactor = values.read(Setting.REQUIRE_2FA, SettingParsers::onOrOff);
    if (!values.read(Setting.SSO_ONLY, SettingParsers::onOrOff)) {
      return requiresTwoFactor ? PasswordPolicy.TWO_FACTOR : PasswordPolicy.ALLOWED;
    }
    if (!values.isGiven(Setting.OIDC_ISSUER) && !values.isGiven(Setting.TRUST_USER_HEADER)) {
      values.addError(
          Setting.SSO_ONLY,
          "requires -oidc-issuer or -trust-user-header, because no user could sign in otherwise");
    }
    return PasswordPolicy.SSO_ONLY;
  }

  private static HttpServer.Options http(
      SettingValues values,
      ListenerSettings listening,
      BaseUrl base,
      int redirect,
      AddMode add,
      UrlPolicy.Options policy,
      ApiOptions apis) {
    return new HttpServer.Options(
        listening.listeners(),
        listening.certificate(),
        listening.hstsSeconds(),
        base,
        redirect,
        add,
        values.read(Setting.NAME, SettingParsers::siteName),
        values.read(Setting.LOGO, SettingParsers::optionalPath),
        ProxySettings.of(values),
        new UnknownCodeOptions(
            values.read(Setting.UNKNOWN_LIMIT, SettingParsers::rate),
            values.read(Setting.UNKNOWN_REDIRECT, text -> SettingParsers.target(text, policy))),
        new RobotsTxt.Options(
            values.read(Setting.PREVIEW_ROBOTS, SettingParsers::onOrOff),
            values.read(Setting.QR_ROBOTS, SettingParsers::onOrOff)),
        ClickSettings.excludedClients(values),
        values.read(Setting.REDIRECT_ONLY, SettingParsers::onOrOff),
        apis,
        PublicSettings.of(values));
  }

  /**
   * Resolves {@code -add auto}. If {@code -host} is local, the user is probably just trying Goto
   * out, so local clients need no API key.
   */
  private static AddMode mode(SettingParsers.AddSetting add, BaseUrl base) {
    return switch (add) {
      case AUTO -> PublicHost.isLocal(base) ? AddMode.LOCAL : AddMode.SECRET;
      case OPEN -> AddMode.OPEN;
      case SECRET -> AddMode.SECRET;
      case OFF -> AddMode.OFF;
    };
  }

  private static List<String> warnings(Map<String, String> environment) {
    List<String> warnings = new ArrayList<>();
    for (String name : environment.keySet().stream().sorted().toList()) {
      if (Setting.hasEnvironmentPrefix(name)
          && !Setting.isEnvironmentName(name)
          && !LAUNCHER_VARIABLES.contains(name)) {
        warnings.add(name + ": unknown setting, ignored");
      }
    }
    return warnings;
  }
}
