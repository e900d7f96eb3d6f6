package gotourl.http.compat;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import gotourl.http.fixture.RawClient.Response;
import gotourl.http.fixture.TestAccounts;
import gotourl.http.fixture.TestServer;
import gotourl.http.handler.ApiOptions;
import gotourl.http.message.Form;
import gotourl.support.Seed;
import java.io.IOException;
import java.net.URLEncoder;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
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
          https://e.test/?a=1%26b=2&client=x         | https://e.test/?a=1&b=2                 | true  | true
          https://e.test/?a%26b[]=%2520&client=x&OWN | https://e.test/?a&b[]=%20               | true  | true
          https://e.test/?a=x%2Fy%26b=2&client=x     | https://e.test/?a=x/y&b=2               | true  | true
          https://e.test/?q=R%26D&page=2             | https://e.test/?q=R%26D&page=2          | true  | true
          https://e.test/R%26D?a=1&b=2               | https://e.test/R%26D?a=1&b=2            | true  | true
          https://e.test/?to=a%3D1%26b%3D2&c=3       | https://e.test/?to=a%3D1%26b%3D2&c=3    | true  | true
          https://e.test/?to=%2F%3Fa=1%26b=2&c=3     | https://e.test/?to=%2F%3Fa=1%26b=2&c=3  | true  | true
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

  @Test
  void aValidlyEncodedUrlIsSavedUnchanged() throws IOException {
    Random random = new Random(Seed.next("encoded URLs"));
    for (int round = 0; round < Seed.rounds(40, 2000); round++) {
      String url =
          "https://e.test/p"
              + text(random)
              + (random.nextInt(4) > 0 ? "?q" + text(random) : "")
              + (random.nextInt(4) > 0 ? "" : "#f" + text(random));
      String minimal =
          url.replace("%", "%25").replace("&", "%26").replace("+", "%2B").replace("#", "%23");
      String known = List.of("", "&KEY", "&format=json").get(random.nextInt(3));
      for (Entrance entrance : ENTRANCES) {
        String following = entrance.isAdd() ? known.replace("format=json", "code=") : known;
        assertThat(target(send(entrance, minimal + following))).as("%s", entrance).isEqualTo(url);
        assertSaved(
            entrance, send(entrance, URLEncoder.encode(url, UTF_8) + "&client=x"), url, false);
      }
    }
  }

  private static String text(Random random) {
    String[] parts =
        "a b=1 & &c=2 &url= &title=t &code=c = + %26 %3D %2F %25 %20 %C3%A9 / ? : , ; https://b.test/"
            .split(" ", -1);
    return random
        .ints(random.nextInt(6), 0, parts.length)
        .mapToObj(i -> parts[i])
        .collect(joining());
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

  private String target(Response response) throws IOException {
    Matcher shortUrl = SHORT_URL.matcher(response.body().replace("\\/", "/"));
    assertThat(shortUrl.find()).as("%s", response.body()).isTrue();
    return accounts.server().get(shortUrl.group(1)).one("Location");
  }

  private void assertSaved(Entrance entrance, Response response, String saved, boolean warns)
      throws IOException {
    assertThat(target(response)).as("%s", entrance).isEqualTo(saved);
    assertThat(response.all("Goto-Warning"))
        .as("%s", entrance)
        .hasSize(warns ? 1 : 0)
        .allMatch(warning -> warning.startsWith("url-not-encoded="));
  }
}
