package gotourl.http.compat;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import gotourl.http.fixture.RawClient.Response;
import gotourl.http.fixture.TestAccounts;
import gotourl.http.fixture.TestServer;
import gotourl.http.handler.ApiOptions;
import gotourl.http.message.Form;
import java.io.IOException;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests that /add and the APIs of YOURLS and Shlink read a URL in the same way. */
class UnencodedUrlTest {

  private static final Pattern SHORT_URL = Pattern.compile("http://goto\\.example(/[\\w-]+)");

  /**
   * A way to create a link.
   *
   * @param own a parameter of this entrance that the request can do without
   */
  private record Entrance(String path, boolean isPost, String url, String own, String key) {
    boolean isAdd() {
      return path.equals("/add");
    }
  }

  private static final Entrance[] ENTRANCES = {
    new Entrance("/add", false, "url", "code=get", ""),
    new Entrance("/add", true, "url", "code=post", "secret"),
    new Entrance("/yourls-api.php", false, "action=shorturl&url", "keyword=y", "signature"),
    new Entrance("/yourls-api.php", true, "action=shorturl&url", "format=json", "signature"),
    new Entrance("/rest/v3/short-urls/shorten", false, "longUrl", "format=txt", "apiKey")
  };

  private final TestAccounts accounts = new TestAccounts();
  private final String key;

  UnencodedUrlTest() throws IOException {
    accounts.restart(TestAccounts.SETUP.apis(new ApiOptions(true, true, Set.of())));
    key =
        String.valueOf(
            accounts
                .admin()
                .post("secrets", "{'name': 'script', 'scopes': ['create']}")
                .field("secret"));
  }

  @AfterEach
  void close() {
    accounts.close();
  }

  /** OWN stands for a parameter of the entrance, and KEY for the one with the API key. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          # Sent                                     | Saved                                   | Warns | /add refuses
          https%3A%2F%2Fe.test%2F%3Fa%26b&OWN        | https://e.test/?a&b                     | false | false
          https%3A%2F%2Fe.test%2Fa+b&client=x        | https://e.test/a%20b                    | false | false
          https:%2F%2Fe.test%2Fa+b&client=x          | https://e.test/a%20b                    | false | false
          https://e.test/?a=1%26b=2                  | https://e.test/?a=1&b=2                 | false | false
          https://e.test/+a?q=b+c                    | https://e.test/+a?q=b+c                 | false | false
          https://e.test/a&OWN                       | https://e.test/a                        | false | false
          https://e.test/?a=1&                       | https://e.test/?a=1                     | false | false
          https://e.test/?a=1&KEY                    | https://e.test/?a=1                     | false | false
          https://e.test/?a=1&OWN                    | https://e.test/?a=1                     | true  | false
          https://e.test/?a%3D1%26b%3D2&client=x     | https://e.test/?a=1&b=2                 | false | false
          https://e.test/a&b=2                       | https://e.test/a                        | true  | false
          https://e.test/view?doc=7&page=2           | https://e.test/view?doc=7&page=2        | true  | true
          e.test/?a&&b+c                             | https://e.test/?a&&b+c                  | true  | true
          https://e.test/wiki/Q&A&OWN                | https://e.test/wiki/Q&A                 | true  | true
          https://e.test/a&b?c=1&d=2                 | https://e.test/a&b?c=1&d=2              | true  | true
          https://e.test/?a=1&q=b%26c&off=5%         | https://e.test/?a=1&q=b%26c&off=5%      | true  | true
          https://bü.test/?a=1&q=é                   | https://xn--b-eha.test/?a=1&q=%C3%A9    | true  | true
          https://e.test/?a=1&action=edit            | https://e.test/?a=1&action=edit         | true  | true
          https://e.test/?a=1&url=https://b.test/    | https://e.test/?a=1&url=https://b.test/ | true  | true
          https://e.test/?a=1&b=2&KEY&client=x       | https://e.test/?a=1&b=2                 | true  | true
          https://e.test/?a=1&b=2&OWN                | https://e.test/?a=1&b=2                 | true  | true
          https://e.test/?a=1&OWN&b=2                | https://e.test/?a=1                     | true  | true
          """)
  void aUrlIsNeverCutOffSilently(String sent, String saved, boolean warns, boolean addRefuses)
      throws IOException {
    for (Entrance entrance : ENTRANCES) {
      Response response = send(entrance, sent);
      if (entrance.isAdd() && addRefuses) {
        assertThat(response.status()).as("%s", entrance).isEqualTo(400);
        assertThat(response.body()).contains("--data-urlencode");
      } else {
        assertSaved(entrance, response, saved, warns);
      }
    }
  }

  @ParameterizedTest
  @CsvSource({
    "&keyword=shoes&keyword=mine, &keyword=shoes, true",
    "&action=shorturl&format=json, '', false",
    "&password=abc, '', true",
    "&KEY&KEY, '', false",
    "&signature=abc&KEY, '', true"
  })
  void aRepeatedParameterBelongsToTheUrlUnlessItMayBeAnApiKey(
      String following, String kept, boolean warns) throws IOException {
    Entrance yourls = ENTRANCES[2];
    String url = "https://e.test/?a=1";
    assertSaved(yourls, send(yourls, url + following), url + kept, warns);
  }

  private Response send(Entrance entrance, String sent) throws IOException {
    String credential = entrance.key.isEmpty() ? "" : entrance.key + "=" + key;
    String fields =
        (sent.contains("KEY") ? "" : credential + "&")
            + entrance.url
            + "="
            + new String(sent.getBytes(UTF_8), ISO_8859_1)
                .replace("OWN", entrance.own)
                .replace("KEY", credential);
    return entrance.isPost
        ? accounts.server().exchange(TestServer.post(entrance.path, Form.URL_ENCODED, fields))
        : accounts.server().get(entrance.path + "?" + fields, "Authorization: Bearer " + key);
  }

  private void assertSaved(Entrance entrance, Response response, String saved, boolean warns)
      throws IOException {
    Matcher shortUrl = SHORT_URL.matcher(response.body().replace("\\/", "/"));
    assertThat(shortUrl.find()).as("%s: %s", entrance, response.body()).isTrue();
    assertThat(accounts.server().get(shortUrl.group(1)).one("Location"))
        .as("%s", entrance)
        .isEqualTo(saved);
    assertThat(response.all("Goto-Warning"))
        .as("%s", entrance)
        .hasSize(warns ? 1 : 0)
        .allMatch(warning -> warning.startsWith("url-not-encoded="));
  }
}
