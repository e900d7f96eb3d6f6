package gotourl.store.clicks.details;

import static org.assertj.core.api.Assertions.assertThat;

import gotourl.click.Click;
import gotourl.click.ClickRing;
import gotourl.click.ClickRings;
import gotourl.click.LinkCounts;
import gotourl.click.RecordedClick;
import gotourl.click.RecordedClick.OptionalField;
import gotourl.link.code.SipHash;
import gotourl.support.Seed;
import gotourl.visitor.ClientHints;
import gotourl.visitor.CountryLookup;
import gotourl.visitor.CountryLookup.Location;
import gotourl.visitor.DailyVisitors;
import gotourl.visitor.PreferredLanguage;
import gotourl.visitor.Referrer;
import gotourl.visitor.UserAgent;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ClickDetailsTest {

  private static final Instant NOON = Instant.parse("2026-12-23T12:00:00.789Z");
  private static final String CHROME =
      "Mozilla/5.0 (Linux; Android 10; K) AppleWebKit/537.36 (KHTML, like Gecko)"
          + " Chrome/143.0.0.0 Mobile Safari/537.36";

  @TempDir private Path directory;

  private final ClickRings rings = new ClickRings();
  private final ClickRing ring = rings.newRing();
  private final Countries countries = new Countries();
  private DailyVisitors visitors;
  private ClickDetails details;

  /**
   * A fake GeoIP database that counts its lookups. The test can change the country that it returns.
   */
  private static final class Countries implements CountryLookup {

    private String code = "DE";
    private int version;
    private int asked;

    @Override
    public @Nullable String of(@Nullable InetAddress address) {
      asked++;
      byte first = Objects.requireNonNull(address).getAddress()[0];
      return first == 0x20 || first == (byte) 192 ? code : null;
    }

    @Override
    public Match locate(InetAddress address) {
      return new Match(CountryLookup.super.locate(address).location(), 24);
    }

    @Override
    public int version() {
      return version;
    }
  }

  @BeforeEach
  void aNewServer() {
    visitors = DailyVisitors.open(directory, () -> NOON, key -> new SipHash(key)::hash);
    details = new ClickDetails(countries, visitors);
  }

  @Test
  void aClickHasTheRequestDetailsButNoIpAddressOrUserAgent() {
    Click click = click("https://www.news.example/a?b=c", CHROME, "de-CH,de;q=0.9", "192.0.2.7");
    assertThat(click.visitor()).isNotZero();
    assertThat(click)
        .isEqualTo(
            new Click(
                7,
                Instant.parse("2026-12-23T12:00:00Z"),
                3,
                false,
                "news.example",
                "news.example/a",
                "DE",
                "de",
                "chrome",
                "android",
                "mobile",
                click.visitor()));
  }

  @Test
  void aVisitorWhoOptsOutKeepsOnlyTheTargetRuleAndBotFlag() {
    Click click =
        click(
            "https://news.example/",
            "curl/8.17.0",
            "de",
            "192.0.2.7",
            () -> {
              ring.optional(OptionalField.RULE, "0123abcd");
              ring.optional(OptionalField.QUERY, "utm_source=news");
              ring.flag(OptionalField.QR);
              ring.flag(OptionalField.OPTED_OUT);
            });
    assertThat(click)
        .isEqualTo(
            Click.at(7, Instant.parse("2026-12-23T12:00:00Z"))
                .target(3)
                .storedRule("0123abcd")
                .isBot(true)
                .build());
  }

  @Test
  void clientHintsAreParsedWithTheUserAgentButDoNotChangeTheVisitorId() {
    Click plain = click("", CHROME, "", "192.0.2.7");
    for (String brand : List.of("Brave", "HeadlessChrome", "Google Chrome", "Brave")) {
      ClientHints hints = new ClientHints("\"" + brand + "\";v=\"143\"", "\"Android\"", "?1");
      Click click =
          click(
              "",
              CHROME,
              "",
              "192.0.2.7",
              () -> {
                ring.optional(OptionalField.BRANDS, hints.brands());
                ring.optional(OptionalField.PLATFORM, hints.platform());
                ring.optional(OptionalField.MOBILE, hints.mobile());
              });
      assertThat(new UserAgent(click.browser(), click.system(), click.device(), click.isBot()))
          .isEqualTo(UserAgent.of(CHROME, hints));
      assertThat(click.visitor()).isEqualTo(plain.visitor());
    }
  }

  @Test
  void aReportedCountryKeepsTheCityOnlyIfTheDatabaseAgrees() {
    CountryLookup cities =
        new CountryLookup() {
          @Override
          public String of(@Nullable InetAddress address) {
            return "DE";
          }

          @Override
          public Match locate(InetAddress address) {
            return new Match(new Location("DE", "Bavaria", "Munich"), 0);
          }
        };
    details = new ClickDetails(cities, visitors);
    assertThat(List.of("", "DE", "FR"))
        .map(code ->
            click("", CHROME, "", "192.0.2.7", () -> ring.optional(OptionalField.COUNTRY, code)))
        .map(click -> click.country() + "/" + click.region() + "/" + click.city())
        .containsExactly("DE/Bavaria/Munich", "DE/Bavaria/Munich", "FR//");
  }

  @Test
  void aClientWithoutHeadersIsStillAVisitor() {
    Click click = click("", "", "", "192.0.2.7");
    assertThat(click.visitor()).isNotZero();
    assertThat(click.target()).isEqualTo(3);
    assertThat(click.country()).isEqualTo("DE");
    assertThat(click.browser()).isEmpty();
    assertThat(click("", CHROME, "", "").visitor()).isZero();
  }

  @Test
  void aBotIsMarked() {
    assertThat(click("", "curl/8.17.0", "", "192.0.2.7").isBot()).isTrue();
  }

  @Test
  void aCountryIsLookedUpOnceForANetworkUntilTheFileIsReadAgain() {
    assertThat(click("", CHROME, "", "192.0.2.7").country()).isEqualTo("DE");
    assertThat(click("", CHROME, "", "192.0.2.8").country()).isEqualTo("DE");
    assertThat(click("", CHROME, "", "2001:db8:1:2::3").country()).isEqualTo("DE");
    assertThat(click("", CHROME, "", "2001:db8:1:3::4").country()).isEqualTo("DE");
    assertThat(click("", CHROME, "", "198.51.100.7").country()).isEmpty();
    assertThat(click("", CHROME, "", "198.51.100.8").country()).isEmpty();
    assertThat(countries.asked).isEqualTo(3);
    countries.code = "AT";
    countries.version++;
    assertThat(click("", CHROME, "", "192.0.2.7").country()).isEqualTo("AT");
    assertThat(click("", CHROME, "", "2001:db8:1:2::3").country()).isEqualTo("AT");
  }

  @Test
  void withoutAGeoIpFileNoCountryIsKnown() {
    details = new ClickDetails(CountryLookup.UNKNOWN, visitors);
    assertThat(click("", CHROME, "", "192.0.2.7").country()).isEmpty();
    assertThat(click("", CHROME, "", "198.51.100.7").country()).isEmpty();
  }

  @Test
  @Tag("slow")
  void cachedDetailsMatchTheParsedHeaders() {
    Random random = new Random(Seed.next("ClickDetailsTest"));
    for (int i = 0; i < Seed.rounds(10_000, 30_000); i++) {
      int many = random.nextBoolean() ? 20 : 100_000;
      String userAgent = CHROME.replace("K)", "K" + random.nextInt(many) + ")");
      String page = "https://site-" + random.nextInt(many) + ".example/" + random.nextInt(3);
      String referrer = page + (random.nextBoolean() ? "?q=" + i : "#" + i);
      String languages = random.nextInt(9) == 0 ? "" : "fr-" + random.nextInt(many) + ",de;q=0.5";
      String address = "192.0." + random.nextInt(256) + "." + random.nextInt(256);
      Click click = click(referrer, userAgent, languages, address);
      UserAgent client = UserAgent.of(userAgent);
      Referrer from = Referrer.of(referrer);
      byte[] bytes = InetAddress.ofLiteral(address).getAddress();
      assertThat(click)
          .isEqualTo(
              new Click(
                  7,
                  Instant.parse("2026-12-23T12:00:00Z"),
                  3,
                  client.isBot(),
                  from.host(),
                  from.page(),
                  "DE",
                  PreferredLanguage.of(languages),
                  client.browser(),
                  client.system(),
                  client.device(),
                  visitors.number(
                      NOON.toEpochMilli(),
                      bytes,
                      0,
                      bytes.length,
                      DailyVisitors.userAgentHash(userAgent))));
    }
  }

  @Test
  void onlyTheStartOfALongUserAgentIsUsed() {
    String start = CHROME + "x".repeat(600);
    assertThat(click("", start + "1", "", "192.0.2.7"))
        .isEqualTo(click("", start + "2", "", "192.0.2.7"));
  }

  /** Records a request in the ring buffer, and returns the click that is derived from it. */
  private Click click(String referrer, String userAgent, String languages, String address) {
    return click(referrer, userAgent, languages, address, () -> {});
  }

  private Click click(
      String referrer, String userAgent, String languages, String address, Runnable addOptional) {
    assertThat(ring.begin(7, 3, NOON.toEpochMilli())).isTrue();
    for (String field : List.of(referrer, userAgent, languages)) {
      byte[] bytes = field.getBytes(StandardCharsets.ISO_8859_1);
      ring.field(bytes, 0, bytes.length);
    }
    addOptional.run();
    ring.end(address.isEmpty() ? new byte[0] : InetAddress.ofLiteral(address).getAddress());
    List<Click> clicks = new ArrayList<>();
    rings.read(
        1,
        new ClickRings.Reader() {
          @Override
          public void clicked(RecordedClick recorded) {
            clicks.add(details.of(recorded));
          }

          @Override
          public void counted(LinkCounts counts) {
            throw new AssertionError("the ring was full");
          }
        });
    assertThat(clicks).hasSize(1);
    return clicks.getFirst();
  }
}
