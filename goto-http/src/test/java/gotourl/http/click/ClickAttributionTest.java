package gotourl.http.click;

import static org.assertj.core.api.Assertions.assertThat;

import gotourl.access.Scope;
import gotourl.click.Click;
import gotourl.click.Click.Campaign;
import gotourl.click.ClickRings;
import gotourl.click.LinkCounts;
import gotourl.click.RecordedClick;
import gotourl.http.fixture.ApiClient;
import gotourl.http.fixture.FrameClient;
import gotourl.http.fixture.RawClient;
import gotourl.http.fixture.TestServer;
import gotourl.http.fixture.TestServer.Setup;
import gotourl.http.redirect.UnknownCodeOptions;
import gotourl.link.LinkStore.Peek;
import gotourl.link.code.SipHash;
import gotourl.link.rule.Rule;
import gotourl.store.clicks.details.ClickDetails;
import gotourl.support.KnownSecrets;
import gotourl.visitor.CountryLookup;
import gotourl.visitor.DailyVisitors;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests that the stored click has the redirect rule, campaign, QR flag, path and referrer of its
 * request.
 */
class ClickAttributionTest {

  private static final String FORM = "application/x-www-form-urlencoded";
  private static final String HTML = "Accept: text/html";
  private static final String FALLBACK = "https://example.org/missing?utm_source=fallback";
  private static final String FIREFOX =
      "Mozilla/5.0 (X11; Linux x86_64; rv:140.0) Gecko/20100101 Firefox/140.0";
  private static final String FRENCH_RULE =
      """
      "rules": [{"longUrl": "https://example.org/fr?utm_campaign=french",
                 "conditions": [{"type": "language", "value": "fr"}]}]\
      """;

  private final ClickRings rings = new ClickRings();
  private final KnownSecrets secrets = new KnownSecrets();
  private final Setup setup =
      Setup.USUAL
          .clicks(rings)
          .unknown(new UnknownCodeOptions(Optional.empty(), Optional.of(FALLBACK)));
  private TestServer server = new TestServer(setup, secrets);
  private ClickDetails details;

  @BeforeEach
  void createDetails(@TempDir Path directory) {
    details =
        new ClickDetails(
            CountryLookup.UNKNOWN,
            DailyVisitors.open(directory, InstantSource.system(), key -> new SipHash(key)::hash));
  }

  @AfterEach
  void close() {
    server.close();
  }

  @Test
  void aClickHasTheIdOfTheRuleThatChoseItsTarget() throws IOException {
    server.link("plain", "https://example.org/");
    create("go", FRENCH_RULE);
    assertThat(onEveryPath("/go", "accept-language", "fr"))
        .extracting(Click::rule)
        .containsOnly(firstRule("go").id());
    assertThat(onEveryPath("/go")).extracting(Click::rule).containsOnly(Click.OWN_TARGET);
    assertThat(onEveryPath("/plain")).extracting(Click::rule).containsOnly(Click.OWN_TARGET);
    assertThat(click("/none").rule()).isEmpty();
  }

  @Test
  void optingOutKeepsOnlyTheBotFlagAndWhatTheLinkItselfSays() throws IOException {
    create("go", "\"forwardQuery\": true, " + FRENCH_RULE);
    for (String signal : List.of("dnt", "sec-gpc")) {
      for (String agent : List.of(FIREFOX, "Googlebot/2.1 (+http://www.google.com/bot.html)")) {
        String[] headers = {
          signal, "1", "user-agent", agent, "accept-language", "fr", "referer", "https://t.co/"
        };
        List<Click> clicks = onEveryPath("/go", headers);
        clicks.add(click("/go?qr=1&utm_source=news", headers));
        for (Click click : clicks) {
          assertThat(click)
              .isEqualTo(
                  Click.at(click.link(), click.time())
                      .target(1)
                      .storedRule(firstRule("go").id())
                      .campaign(new Campaign("", "", "french"))
                      .isBot(!agent.equals(FIREFOX))
                      .build());
        }
      }
      assertThat(click("/none", signal, "1").path()).isEmpty();
    }
  }

  @Test
  void theCampaignAndItsSourceEachComeFromTheRequestOrElseFromTheTarget() throws IOException {
    server.link("go", "https://example.org/?utm_source=own&utm_medium=print");
    assertThat(
            click("/go?fbclid=1&utm_campaign=Spring+Sale&utm_medium=e%2Dmail&utm_source=a=b")
                .campaign())
        .isEqualTo(new Campaign("a=b", "e-mail", "Spring Sale"));
    assertThat(click("/go?utm_campaign=first&utm_campaign=second").campaign())
        .isEqualTo(new Campaign("own", "print", "first"));
    assertThat(click("/go?id=" + "x".repeat(7_000) + "&utm_source=last").campaign())
        .isEqualTo(new Campaign("last", "", ""));
    create("forwarding", "\"forwardQuery\": true, " + FRENCH_RULE);
    assertThat(click("/forwarding?utm_source=news", "accept-language", "fr").campaign())
        .isEqualTo(new Campaign("news", "", "french"));
    assertThat(click("/forwarding?utm_campaign=", "accept-language", "fr").campaign())
        .isEqualTo(Campaign.NONE);
  }

  @Test
  void withoutACampaignInTheRequestThatOfTheChosenTargetIsUsed() throws IOException {
    server.link("plain", "https://example.org/?a&utm_source=own#top&utm_medium=fragment");
    server.link("fragment", "https://example.org/#/page?utm_source=fragment");
    create("go", FRENCH_RULE);
    Campaign own = new Campaign("own", "", "");
    assertThat(onEveryPath("/plain")).extracting(Click::campaign).containsOnly(own);
    assertThat(click("/plain?utm_source=&utm_term=a&xutm_medium=b").campaign()).isEqualTo(own);
    assertThat(click("/fragment").campaign()).isEqualTo(Campaign.NONE);
    assertThat(click("/go").campaign()).isEqualTo(Campaign.NONE);
    assertThat(onEveryPath("/go", "accept-language", "fr"))
        .extracting(Click::campaign)
        .containsOnly(new Campaign("", "", "french"));
  }

  @Test
  void anOrphanVisitHasOnlyTheCampaignOfItsRequest() throws IOException {
    assertThat(click("/none?utm_source=news").campaign().source()).isEqualTo("news");
    assertThat(click("/?utm_source=news").campaign().source()).isEqualTo("news");
    assertThat(click("/none").campaign()).isEqualTo(Campaign.NONE);
  }

  @Test
  void theQrMarkerIsRecordedButNeverForwarded() throws IOException {
    create("go", "\"forwardQuery\": true, " + FRENCH_RULE);
    assertThat(server.get("/go?qr=1").one("Location")).isEqualTo("https://example.org/");
    assertThat(recorded().isQr()).isTrue();
    assertThat(server.get("/go?a=b&qr=1", "Accept-Language: fr").one("Location"))
        .isEqualTo("https://example.org/fr?utm_campaign=french&a=b");
    assertThat(recorded().isQr()).isTrue();
    assertThat(server.get("/none?qr=1").one("Location")).isEqualTo(FALLBACK);
    assertThat(recorded().isQr()).isTrue();
    assertThat(server.get("/go+?qr=1&a").body()).isEqualTo("https://example.org/?a");
    assertThat(server.get("/go?qr=2").one("Location")).isEqualTo("https://example.org/?qr=2");
    assertThat(recorded().isQr()).isFalse();
  }

  @Test
  void onlyAnUnknownCodeHasAPathAndItHasNoQuery() throws IOException {
    create("off", "\"enabled\": false");
    server.link("go", "https://example.org/");
    assertThat(onEveryPath("/team/none")).extracting(Click::path).containsOnly("team/none");
    assertThat(click("/men%C3%BC?token=secret").path()).isEqualTo("menü");
    assertThat(click("/no%20code").path()).isEqualTo("no code");
    assertThat(click("/a%ff").path()).isEqualTo("a\ufffd");
    for (String known : List.of("/go?x", "/off", "/")) {
      assertThat(click(known).path()).as(known).isEmpty();
    }
  }

  @Test
  void theReferrerCampaignAndQrMarkerSurviveThePasswordForm() throws IOException {
    create("docs", "\"password\": \"right\", \"forwardQuery\": true");
    String url = "/docs?qr=1&utm_source=news";
    String form = server.get(url, HTML, "Referer: https://news.example/a\"b?token=secret").body();
    // The form has no action attribute, so the browser posts it to the page's own URL, including
    // the query.
    assertThat(form).contains("<form method=\"post\">").doesNotContain("token=secret", "a\"b");
    String again = submit(url, form, "wrong").body();
    assertThat(submit(url, again, "right").one("Refresh"))
        .isEqualTo("0;url=https://example.org/?utm_source=news");
    Click click = recorded();
    assertThat(click.referrerPage()).isEqualTo("news.example/a\"b");
    assertThat(click.campaign().source()).isEqualTo("news");
    assertThat(click.isQr()).isTrue();
  }

  @Test
  void thePasswordFormIsNeverTheReferrer() throws IOException {
    server.close();
    server = new TestServer(setup.redirect(307), secrets);
    create("docs", "\"password\": \"right\", \"maxVisits\": 1");
    String form = server.get("/docs", HTML).body();
    assertThat(submit("/docs", form, "right").status()).isEqualTo(200);
    assertThat(recorded().referrer()).isEmpty();
    assertThat(submit("/docs", form, "right").status()).isEqualTo(404);
    assertThat(recorded().referrer()).isEmpty();
  }

  /** Submits the password form with its hidden field, as a browser would. */
  private RawClient.Response submit(String url, String form, String password) throws IOException {
    String body = "password=" + password;
    Matcher hidden = Pattern.compile("name=\"referrer\" value=\"(.*?)\"").matcher(form);
    if (hidden.find()) {
      String value = hidden.group(1).replace("&quot;", "\"");
      body += "&referrer=" + URLEncoder.encode(value, StandardCharsets.UTF_8);
    }
    return server.exchange(
        TestServer.post(url, FORM, body, HTML, "Referer: http://goto.example" + url));
  }

  private void create(String code, String settings) throws IOException {
    String link =
        "{\"longUrl\": \"https://example.org/\", \"shortCode\": \""
            + code
            + "\", "
            + settings
            + "}";
    ApiClient api = new ApiClient(server, secrets.of(Scope.ADMIN));
    assertThat(api.post(link).status()).isEqualTo(201);
  }

  private Rule firstRule(String code) {
    Peek.Found found = (Peek.Found) server.store().peek(server.key(code));
    return found.link().settings().rules().rules().getFirst();
  }

  /**
   * Requests the path over HTTP/1 and HTTP/2, each with and without an added query, and returns the
   * four recorded clicks. Over HTTP/2, the query keeps a request off the fast path for simple
   * redirects, so the normal path is tested too.
   */
  private List<Click> onEveryPath(String path, String... namesAndValues) throws IOException {
    List<Click> clicks = new ArrayList<>();
    try (FrameClient client = FrameClient.connect(server.address())) {
      for (String url : List.of(path, path + "?x")) {
        clicks.add(click(url, namesAndValues));
        client.answer(client.request("GET", url, namesAndValues));
        clicks.add(recorded());
      }
    }
    return clicks;
  }

  private Click click(String url, String... namesAndValues) throws IOException {
    String[] lines = new String[namesAndValues.length / 2];
    for (int i = 0; i < lines.length; i++) {
      lines[i] = namesAndValues[2 * i] + ": " + namesAndValues[2 * i + 1];
    }
    server.get(url, lines);
    return recorded();
  }

  /** Returns the only click since the last call. */
  private Click recorded() {
    List<Click> clicks = new ArrayList<>();
    rings.read(
        Integer.MAX_VALUE,
        new ClickRings.Reader() {
          @Override
          public void clicked(RecordedClick click) {
            clicks.add(details.of(click));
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
