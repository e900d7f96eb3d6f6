package gotourl.config;

import static org.assertj.core.api.Assertions.assertThat;

import gotourl.http.Listener;
import gotourl.http.handler.AddMode;
import gotourl.http.handler.PublicOptions;
import gotourl.http.limit.ClientRateLimiter.Rate;
import gotourl.http.proxy.ManagementAccess;
import gotourl.http.proxy.TrustedProxies;
import gotourl.http.redirect.UnknownCodeOptions;
import gotourl.journal.SyncPolicy;
import gotourl.link.url.BaseUrl;
import gotourl.store.cassandra.session.ClusterAddress;
import gotourl.visitor.AddressBlock;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ConfigurationTest {

  @TempDir Path dir;

  @Test
  void anEmptyConfigurationGivesTheDefaults() {
    Configuration configuration = valid(Map.of(), Map.of());
    assertThat(configuration.host()).isEqualTo("localhost:3000");
    assertThat(configuration.base()).isEqualTo(BaseUrl.parse("localhost:3000"));
    assertThat(configuration.loops()).isEqualTo(Runtime.getRuntime().availableProcessors());
    assertThat(configuration.http().listeners()).containsExactly(plain(":3000"));
    assertThat(configuration.http().certificate()).isNull();
    assertThat(configuration.http().hstsSeconds()).isZero();
    assertThat(configuration.http().redirectStatus()).isEqualTo(302);
    assertThat(configuration.http().add()).isEqualTo(AddMode.LOCAL);
    assertThat(configuration.http().siteName()).isEqualTo("Goto");
    assertThat(configuration.http().proxies()).isEqualTo(TrustedProxies.NONE);
    assertThat(configuration.http().unknown().limit())
        .contains(new Rate(60, Duration.ofMinutes(1)));
    assertThat(configuration.http().unknown().redirect()).isEmpty();
    assertThat(configuration.http().base()).isEqualTo(configuration.base());
    assertThat(configuration.policy().base()).isEqualTo(configuration.base());
    assertThat(configuration.policy().schemes()).isEmpty();
    assertThat(configuration.shortener().keyLength()).isEqualTo(7);
    assertThat(configuration.shortener().sequential()).isFalse();
    assertThat(configuration.store().directory()).isEqualTo(Path.of("goto-data"));
    assertThat(configuration.store().sync()).isEqualTo(SyncPolicy.ALWAYS);
    assertThat(configuration.store().maxSaveQueue()).isEqualTo(16_384);
    assertThat(configuration.store().foldsCase()).isFalse();
  }

  @Test
  void everySettingReachesItsComponent() {
    Configuration configuration =
        valid(
            Map.of(
                Setting.HTTP, "127.0.0.1:8080",
                Setting.FILE, "elsewhere",
                Setting.REDIRECT, "307",
                Setting.ADD, "off",
                Setting.SYNC, "1s",
                Setting.SAVE_QUEUE, "5",
                Setting.KEY_LENGTH, "10",
                Setting.SEQUENTIAL, "true",
                Setting.CASE_INSENSITIVE, "true",
                Setting.LOOPS, "3"),
            Map.of());
    assertThat(configuration.http().listeners()).containsExactly(plain("127.0.0.1:8080"));
    assertThat(configuration.store().directory()).isEqualTo(Path.of("elsewhere"));
    assertThat(configuration.http().redirectStatus()).isEqualTo(307);
    assertThat(configuration.http().add()).isEqualTo(AddMode.OFF);
    assertThat(configuration.store().sync()).isEqualTo(SyncPolicy.EACH_SECOND);
    assertThat(configuration.store().maxSaveQueue()).isEqualTo(5);
    assertThat(configuration.shortener().keyLength()).isEqualTo(10);
    assertThat(configuration.shortener().maxWaiting())
        .isEqualTo(configuration.store().maxSaveQueue());
    assertThat(configuration.shortener().sequential()).isTrue();
    assertThat(configuration.store().foldsCase()).isTrue();
    assertThat(configuration.loops()).isEqualTo(3);
  }

  @Test
  void clientRelatedSettingsReachTheHttpLayer() {
    Configuration configuration =
        valid(
            Map.of(
                Setting.NAME, " Links & more ",
                Setting.TRUST_PROXY, "10.0.0.0/8, ::1",
                Setting.UNKNOWN_LIMIT, "5/h",
                Setting.UNKNOWN_REDIRECT, "HTTPS://Example.org/a b"),
            Map.of());
    assertThat(configuration.http().siteName()).isEqualTo("Links & more");
    assertThat(configuration.http().proxies()).isEqualTo(TrustedProxies.parse("10.0.0.0/8,::1"));
    assertThat(configuration.http().unknown())
        .isEqualTo(
            new UnknownCodeOptions(
                Optional.of(new Rate(5, Duration.ofHours(1))),
                Optional.of("https://example.org/a%20b")));
    assertThat(valid(Map.of(Setting.UNKNOWN_LIMIT, "off"), Map.of()).http().unknown().limit())
        .isEmpty();
    assertThat(valid(Map.of(Setting.UNKNOWN_LIMIT, "3/s"), Map.of()).http().unknown().limit())
        .contains(new Rate(3, Duration.ofSeconds(1)));
  }

  @ParameterizedTest
  @CsvSource({
    "auto,   localhost:3000,     LOCAL",
    "auto,   127.0.0.1,          LOCAL",
    "auto,   https://go.example, SECRET",
    "open,   localhost:3000,     OPEN",
    "open,   go.example,         OPEN",
    "secret, localhost:3000,     SECRET",
    "off,    localhost:3000,     OFF",
  })
  void theAddModeDependsOnTheHostUnlessItIsSet(String word, String host, AddMode mode) {
    Configuration configuration = valid(Map.of(Setting.ADD, word, Setting.HOST, host), Map.of());
    assertThat(configuration.http().add()).isEqualTo(mode);
  }

  @ParameterizedTest
  @CsvSource({"flag,variable,file,1", ",variable,file,2", ",,file,3", ",,,7"})
  void aFlagWinsOverTheEnvironmentOverTheFileOverTheDefault(
      @Nullable String flag, @Nullable String variable, @Nullable String file, int keyLength)
      throws IOException {
    Map<Setting, String> flags = new HashMap<>();
    Map<String, String> environment = new HashMap<>();
    if (flag != null) {
      flags.put(Setting.KEY_LENGTH, "1");
    }
    if (variable != null) {
      environment.put("GOTO_KEY_LENGTH", "2");
    }
    if (file != null) {
      environment.put("GOTO_CONFIG", file("key-length = 3").toString());
    }
    assertThat(valid(flags, environment).shortener().keyLength()).isEqualTo(keyLength);
  }

  @Test
  void anEmptyVariableCountsAsUnset() {
    assertThat(valid(Map.of(), Map.of("GOTO_KEY_LENGTH", "")).shortener().keyLength()).isEqualTo(7);
  }

  @Test
  void allErrorsAreReportedAtOnceWithTheirOrigins() throws IOException {
    Path file = file("# ours\n\nkey-length=11\nslug-length=3\nnonsense\n");
    List<String> mistakes =
        mistakes(
            Map.of(Setting.HTTP, ":99999", Setting.CONFIG, file.toString()),
            Map.of("GOTO_SYNC", "2s"));
    assertThat(mistakes).hasSize(5);
    assertThat(mistakes)
        .anySatisfy(line -> assertThat(line).startsWith("-http: \":99999\" "))
        .anySatisfy(line -> assertThat(line).startsWith("GOTO_SYNC: \"2s\" "))
        .anySatisfy(line -> assertThat(line).startsWith(file + ":3: \"11\" "))
        .anySatisfy(line -> assertThat(line).startsWith(file + ":4: ").contains("slug-length"))
        .anySatisfy(line -> assertThat(line).startsWith(file + ":5: ").contains("nonsense"));
  }

  @ParameterizedTest
  @CsvSource({
    "REDIRECT,304",
    "REDIRECT,''",
    "ADD,yes",
    "SYNC,Always",
    "SAVE_QUEUE,0",
    "SAVE_QUEUE,1048577",
    "KEY_LENGTH,0",
    "KEY_LENGTH,11",
    "KEY_LENGTH,seven",
    "SEQUENTIAL,1",
    "CASE_INSENSITIVE,yes",
    "LOOPS,0",
    "LOOPS,257",
    "FILE,''",
    "NAME,''",
    "NAME,'  '",
    "NAME,1234567890123456789012345678901234567890123456789012345678901",
    "TRUST_PROXY,localhost",
    "TRUST_PROXY,10.0.0.1/8",
    "TRUST_PROXY,10.0.0.0/8;::1",
    "UNKNOWN_LIMIT,0/m",
    "UNKNOWN_LIMIT,60",
    "UNKNOWN_LIMIT,60/d",
    "UNKNOWN_LIMIT,/m",
    "UNKNOWN_LIMIT,60/m/m",
    "UNKNOWN_LIMIT,1000001/s",
    "UNKNOWN_LIMIT,on",
    "UNKNOWN_REDIRECT,/lost",
    "UNKNOWN_REDIRECT,https://{path}.example/",
    "UNKNOWN_REDIRECT,http://localhost:3000/{path}",
    "STORE,cassandra://a",
    "STORE,goto-data",
    "SCHEMES,javascript",
    "SCHEMES,mailto:",
    "UNKNOWN_REDIRECT,javascript:alert(1)",
    "UNKNOWN_REDIRECT,http://localhost:3000/",
    "UNKNOWN_REDIRECT,http://LOCALHOST.:3000/lost",
    "UNKNOWN_REDIRECT,http://127.0.0.1:3000/lost"
  })
  void aValueOutOfRangeIsAnError(Setting setting, String value) {
    assertThat(mistakes(Map.of(setting, value), Map.of()))
        .singleElement()
        .asString()
        .startsWith("-" + setting.key() + ": \"" + value + "\" ");
  }

  @Test
  void proxySignInRequiresATrustedProxy() {
    Map<Setting, String> flags =
        Map.of(
            Setting.TRUST_PROXY, "unix",
            Setting.TRUST_USER_HEADER, "Remote-User",
            Setting.TRUST_GROUPS_HEADER, "Remote-Groups",
            Setting.USER_SCOPES, "people");
    Configuration configuration = valid(flags, Map.of());
    assertThat(configuration.http().proxies())
        .isEqualTo(
            TrustedProxies.parse("unix").withUserHeaders("Remote-User", "Remote-Groups", ","));
    assertThat(configuration.userScopes()).contains(Path.of("people"));
    assertThat(mistakes(Map.of(Setting.TRUST_USER_HEADER, "Remote-User"), Map.of()))
        .singleElement()
        .asString()
        .startsWith("-trust-user-header: requires -trust-proxy");
    assertThat(
            mistakes(
                Map.of(Setting.TRUST_PROXY, "unix", Setting.TRUST_USER_HEADER, "Remote User"),
                Map.of()))
        .containsExactly(
            "-trust-user-header: \"Remote User\" is not a valid header name (for example, Remote-User)");
    assertThat(mistakes(Map.of(Setting.USER_SCOPES, "people"), Map.of()))
        .containsExactly("-user-scopes: requires -trust-user-header");
  }

  @ParameterizedTest
  @CsvSource({"Remote-Groups, ','", "x-forwarded-groups, ','", "X-authentik-groups, |"})
  void theGroupSeparatorFollowsFromAKnownHeader(String header, String separator) {
    assertThat(valid(withGroupsHeader(header, ""), Map.of()).http().proxies().groupSeparator())
        .isEqualTo(separator);
    assertThat(valid(withGroupsHeader(header, ";"), Map.of()).http().proxies().groupSeparator())
        .isEqualTo(";");
  }

  @Test
  void anyOtherGroupsHeaderNeedsTheSeparator() {
    assertThat(mistakes(withGroupsHeader("X-Teams", ""), Map.of()))
        .singleElement()
        .asString()
        .startsWith("-trust-groups-header: requires -trust-groups-separator");
    assertThat(valid(withGroupsHeader("X-Teams", ","), Map.of()).http().proxies().groupSeparator())
        .isEqualTo(",");
  }

  private static Map<Setting, String> withGroupsHeader(String header, String separator) {
    return Map.of(
        Setting.TRUST_PROXY,
        "unix",
        Setting.TRUST_USER_HEADER,
        "Remote-User",
        Setting.TRUST_GROUPS_HEADER,
        header,
        Setting.TRUST_GROUPS_SEPARATOR,
        separator);
  }

  @Test
  void groupSeparatorIsOnePunctuationCharacterAndNeedsTheGroupsHeader() {
    assertThat(mistakes(Map.of(Setting.TRUST_GROUPS_SEPARATOR, "|"), Map.of()))
        .containsExactly("-trust-groups-separator: requires -trust-groups-header");
    for (String invalid : new String[] {",|", "comma", "x"}) {
      assertThat(mistakes(Map.of(Setting.TRUST_GROUPS_SEPARATOR, invalid), Map.of()))
          .singleElement()
          .asString()
          .contains("must be a single punctuation character");
    }
  }

  @Test
  void schemesAreAListInAnyForm() {
    for (String text : new String[] {"mailto,tel", "Mailto, tel", "mailto,tel,https"}) {
      assertThat(valid(Map.of(Setting.SCHEMES, text), Map.of()).policy().schemes())
          .containsExactlyInAnyOrder("mailto", "tel");
    }
    assertThat(valid(Map.of(), Map.of()).policy().schemes()).isEmpty();
    assertThat(valid(Map.of(), Map.of("GOTO_SCHEMES", "tel")).policy().schemes())
        .containsExactly("tel");
  }

  @Test
  void anUnknownVariableCausesAWarning() {
    Configuration.Loaded loaded =
        Configuration.load(Map.of(), Map.of("GOTO_PORT", "1", "GOTO_JAVA_OPTS", "-Xmx1g"));
    assertThat(loaded).isInstanceOf(Configuration.Valid.class);
    assertThat(loaded.warnings()).singleElement().asString().startsWith("GOTO_PORT: ");
  }

  @Test
  void clicksAreRecordedAndKeptInFullForMoreThanAYear() {
    assertThat(valid(Map.of(), Map.of()).clicks()).isEqualTo(new ClickSettings(true, 400, false));
    assertThat(valid(Map.of(Setting.CLICKS, "off"), Map.of("GOTO_CLICK_DAYS", "0")).clicks())
        .isEqualTo(new ClickSettings(false, 0, false));
  }

  @Test
  void managementCanBeLimitedToRangesAndUnixSockets() {
    assertThat(valid(Map.of(), Map.of()).http().forPublic()).isEqualTo(PublicOptions.NONE);
    assertThat(
            valid(Map.of(Setting.MANAGEMENT_ALLOW, "10.0.0.0/8, unix"), Map.of())
                .http()
                .forPublic()
                .management())
        .isEqualTo(new ManagementAccess(List.of(AddressBlock.parse("10.0.0.0/8")), true));
    for (String list : List.of("office", ",", "10.0.0.1,")) {
      assertThat(mistakes(Map.of(Setting.MANAGEMENT_ALLOW, list), Map.of()))
          .as(list)
          .first()
          .asString()
          .startsWith("-management-allow: ");
    }
  }

  @Test
  void anOpenServerNeedsALimitUnlessItsManagementIsClosed() {
    Map<Setting, String> open = Map.of(Setting.ADD, "open");
    assertThat(valid(open, Map.of()).http().isOpenWithoutLimit()).isTrue();
    assertThat(valid(Map.of(), Map.of()).http().isOpenWithoutLimit()).isFalse();
    assertThat(valid(open, Map.of("GOTO_ADD_LIMIT", "10/h")).http().isOpenWithoutLimit()).isFalse();
    assertThat(
            valid(open, Map.of("GOTO_MANAGEMENT_ALLOW", "10.0.0.0/8")).http().isOpenWithoutLimit())
        .isFalse();
  }

  @Test
  void theAbuseContactIsAnEmailAddressOrAWebPage() {
    for (String contact : List.of("abuse@example.org", "https://example.org/report")) {
      assertThat(
              valid(Map.of(Setting.ABUSE_CONTACT, contact), Map.of())
                  .http()
                  .forPublic()
                  .abuseContact())
          .isEqualTo(contact);
    }
    for (String contact : List.of("javascript://a/1", "https:///", "https://a b/", "abuse")) {
      assertThat(mistakes(Map.of(Setting.ABUSE_CONTACT, contact), Map.of()))
          .singleElement()
          .asString()
          .startsWith("-abuse-contact: ");
    }
  }

  @Test
  void invalidExcludedRangesAreRejected() {
    assertThat(mistakes(Map.of(Setting.CLICK_EXCLUDE, "10.0.0.0/8, office"), Map.of()))
        .singleElement()
        .asString()
        .startsWith("-click-exclude: \"office\" is not valid")
        .contains("not an IP address or a CIDR range");
    String tooMany = "10.0.0.1" + ",10.0.0.1".repeat(ClickSettings.MAX_EXCLUDED);
    assertThat(mistakes(Map.of(Setting.CLICK_EXCLUDE, tooMany), Map.of()))
        .containsExactly("-click-exclude: has 101 entries, but the limit is 100");
  }

  @Test
  void theClientIpHeaderNeedsAValidNameAndATrustedProxy() {
    assertThat(mistakes(Map.of(Setting.CLIENT_IP_HEADER, "X-Real-IP"), Map.of()))
        .containsExactly(
            "-client-ip-header: requires -trust-proxy, because any client could send this header");
    assertThat(
            mistakes(
                Map.of(Setting.CLIENT_IP_HEADER, "X-Real-IP:", Setting.TRUST_PROXY, "unix"),
                Map.of()))
        .singleElement()
        .asString()
        .contains("-client-ip-header", "is not a valid header name");
  }

  @Test
  void locationSettingsRequireTheirSource() {
    assertThat(
            mistakes(
                Map.of(Setting.COUNTRY_HEADER, "CF-IPCountry", Setting.GEOIP_CITIES, "true"),
                Map.of()))
        .containsExactlyInAnyOrder(
            "-country-header: requires -trust-proxy, because any client could send this header",
            "-geoip-cities: requires -geoip or -geoip-url with a city database");
  }

  @Test
  void invalidClickSettingsAreReported() {
    assertThat(mistakes(Map.of(Setting.CLICKS, "yes", Setting.CLICK_DAYS, "-1"), Map.of()))
        .containsExactlyInAnyOrder(
            "-clicks: \"yes\" must be on or off",
            "-click-days: \"-1\" is not a number from 0 to 36500");
  }

  @Test
  void linksAreStoredInTheDataDirectoryUnlessAClusterIsConfigured() {
    assertThat(valid(Map.of(), Map.of()).cluster()).isEmpty();
    assertThat(valid(Map.of(Setting.STORE, "embedded"), Map.of()).cluster()).isEmpty();
    String url = "cassandra://a,b:9043/links?dc=east";
    assertThat(valid(Map.of(Setting.STORE, url), Map.of()).cluster())
        .contains(
            new ClusterSettings(
                ClusterAddress.parse(url),
                Duration.ofSeconds(5),
                Runtime.getRuntime().maxMemory() / 100 * 25,
                1));
    assertThat(
            valid(
                    Map.of(
                        Setting.STORE, url, Setting.CACHE_TTL, "10m", Setting.CACHE_SIZE, "256m"),
                    Map.of())
                .cluster())
        .contains(
            new ClusterSettings(ClusterAddress.parse(url), Duration.ofMinutes(10), 256L << 20, 1));
  }

  @Test
  void settingsThatDoNotApplyToAClusterAreErrors() {
    Map<Setting, String> flags =
        Map.of(
            Setting.STORE, "cassandra://a/links",
            Setting.SYNC, "never",
            Setting.ACCEPT_LOSS, "true",
            Setting.BACKUP_DIR, "copy");
    assertThat(mistakes(Map.of(Setting.STORE, "cassandra://a/links", Setting.SYNC, "1s"), Map.of()))
        .singleElement()
        .asString()
        .startsWith("-sync: \"1s\" applies only to the embedded store");
    assertThat(mistakes(flags, Map.of()))
        .hasSize(2)
        .allMatch(line ->
            line.endsWith("applies only to the embedded store and cannot be combined with -store"));
    assertThat(mistakes(Map.of(), Map.of("GOTO_CACHE_TTL", "10s")))
        .containsExactly("GOTO_CACHE_TTL: requires -store");
  }

  @Test
  void noMessageQuotesAPasswordFromAUrl() {
    assertThat(
            mistakes(
                Map.of(),
                Map.of("GOTO_STORE", "cassandra://goto:wordpass@a/links?password=wordpass&tls=x")))
        .singleElement()
        .asString()
        .contains("cassandra://•••@a/links")
        .doesNotContain("wordpass");
  }

  private Path file(String text) throws IOException {
    return Files.writeString(dir.resolve("goto.properties"), text);
  }

  private static Listener plain(String address) {
    return ListenerSettingsTest.listener(Listener.Kind.PLAIN, address);
  }

  private static Configuration valid(Map<Setting, String> flags, Map<String, String> environment) {
    Configuration.Loaded loaded = Configuration.load(flags, environment);
    assertThat(loaded).isInstanceOf(Configuration.Valid.class);
    return ((Configuration.Valid) loaded).configuration();
  }

  private static List<String> mistakes(
      Map<Setting, String> flags, Map<String, String> environment) {
    Configuration.Loaded loaded = Configuration.load(flags, environment);
    assertThat(loaded).isInstanceOf(Configuration.Invalid.class);
    return ((Configuration.Invalid) loaded).errors();
  }

  @ParameterizedTest
  @CsvSource({
    ":8087,                        http://localhost:8087",
    "127.0.0.1:8087,               http://localhost:8087",
    "'10.0.0.5:8087, :8088',       http://10.0.0.5:8087",
    "'unix:/run/a.sock, :8088',    http://localhost:8088",
    "unix:/run/a.sock,             http://localhost:3000",
    "127.0.0.1:0,                  http://localhost:3000",
    "[::1%1]:8087,                 http://localhost:3000",
    "'[::1%1]:8087, :8088',       http://localhost:8088",
  })
  void withoutAHostTheBaseUrlIsTheFirstListenAddress(String addresses, String base) {
    assertThat(valid(Map.of(Setting.HTTP, addresses), Map.of()).base())
        .isEqualTo(BaseUrl.parse(base));
    assertThat(valid(Map.of(Setting.HTTP, addresses, Setting.HOST, "go.example"), Map.of()).base())
        .isEqualTo(BaseUrl.parse("go.example"));
  }
}
