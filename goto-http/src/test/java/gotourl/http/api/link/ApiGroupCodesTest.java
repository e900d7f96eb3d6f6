package gotourl.http.api.link;

import static gotourl.http.fixture.ApiClient.LINKS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import gotourl.http.fixture.ApiClient;
import gotourl.http.fixture.ApiClient.Reply;
import gotourl.http.fixture.TestAccounts;
import gotourl.http.fixture.TestAccounts.Caller;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Tests lists and counts of links that have several short codes: aliases, and the previous codes
 * that a link keeps when its code or domain changes.
 */
public class ApiGroupCodesTest {

  private final TestAccounts accounts = new TestAccounts();
  private final Caller admin = accounts.admin();

  protected ApiGroupCodesTest() throws IOException {}

  /** Creates "plain", and "menu" with the alias "lunch" and previous codes in two domains. */
  @BeforeEach
  void createLinks() throws IOException {
    admin.post("domains", "{'name': 'shop.example'}");
    admin.post("links", "{'shortCode': 'plain', 'longUrl': 'https://a.test/', 'tags': ['food']}");
    admin.post(
        "links",
        "{'shortCode': 'flyer', 'domain': 'shop.example', 'longUrl': 'https://old.test/', 'tags': ['food']}");
    admin.patch("links/flyer?domain=shop.example", "{'shortCode': 'card', 'newDomain': 'DEFAULT'}");
    admin.patch("links/card", "{'shortCode': 'menu'}");
    admin.patch("links/menu", "{'aliases': ['lunch']}");
  }

  @AfterEach
  void close() {
    accounts.close();
  }

  /** Returns the listed codes, and checks that the total matches them. */
  private List<Object> codes(String query) throws IOException {
    Reply page = admin.get("links?total=true&" + query);
    List<Object> codes =
        page.list("links").stream().<Object>map(link -> link.get("shortCode")).toList();
    assertThat(page.json())
        .as(query)
        .containsEntry("total", (long) codes.size())
        .containsEntry("totalExact", true);
    return codes;
  }

  @Test
  void aLinkHasOneRowAndCountsOnce() throws IOException {
    admin.patch("links/lunch", "{'enabled': false}");

    for (String query : List.of("order=newest", "order=created", "tag=food", "domain=DEFAULT")) {
      assertThat(codes(query)).containsExactly("menu", "plain");
    }
    assertThat(codes("domain=shop.example")).isEmpty();
    assertThat(codes("state=disabled")).isEmpty();
    assertThat(codes("groupCodes=false")).hasSize(5);
  }

  @Test
  void theStatesOfOtherCodesListThem() throws IOException {
    admin.delete("links/card");

    assertThat(codes("state=moved")).containsExactly("lunch", "flyer");
    assertThat(codes("state=binned")).containsExactly("card");
    assertThat(codes("state=binned&groupCodes=true")).isEmpty();
  }

  @Test
  void anotherCodeShowsTheCurrentTargetAndRestrictionsOfItsLink() throws IOException {
    admin.patch("links/menu", "{'maxVisits': 5}");
    accounts.anonymous().page("/menu");
    admin.patch("links/menu", "{'longUrl': 'https://new.test/', 'private': true, 'password': 'x'}");

    List<Map<String, @Nullable Object>> shown =
        new ArrayList<>(admin.get("links?groupCodes=false&state=moved").list("links"));
    shown.add(admin.get("links/flyer?domain=shop.example").json());
    shown.add(admin.patch("links/lunch", "{'enabled': false}").json());
    assertThat(shown)
        .extracting("longUrl", "private", "hasPassword", "maxVisits", "visitsCounted")
        .hasSize(5)
        .containsOnly(tuple("https://new.test/", true, true, 5L, 1L));
    assertThat(shown.getLast()).containsEntry("enabled", false).containsEntry("movedTo", "menu");
  }

  @Test
  void aPreviousCodeOfALinkInAPrivateDomainIsPrivate() throws IOException {
    admin.patch("links/plain", "{'newDomain': 'shop.example'}");
    admin.patch("domains/shop.example", "{'private': true}");

    assertThat(admin.get("links/plain").field("private")).isEqualTo(true);
  }

  @Test
  void aCachedAliasIsOutdatedByAnEditOfItsLink() throws IOException {
    admin.post("links", "{'shortCode': 'a', 'longUrl': 'https://old.test/', 'aliases': ['b']}");
    Caller caching = admin.with("If-None-Match: " + admin.get("links/b").header("ETag"));
    admin.patch("links/a", "{'longUrl': 'https://new.test/'}");

    assertThat(caching.get("links/b").field("longUrl")).isEqualTo("https://new.test/");
  }

  @Test
  void anEditOfAnAliasMayRepeatTheValuesThatItShowsButNotChangeThem() throws IOException {
    admin.patch("links/menu", "{'longUrl': 'https://new.test/', 'private': true}");

    String repeated = "{'longUrl': 'https://new.test/', 'private': true, 'enabled': false}";
    assertThat(admin.patch("links/lunch", repeated).field("state")).isEqualTo("disabled");
    assertThat(admin.patch("links/lunch", "{'private': false}").status()).isEqualTo(409);
    assertThat(admin.patch("links/lunch", "{'longUrl': 'https://old.test/'}").status())
        .isEqualTo(409);
  }

  @Test
  void aPreviousCodeRevealsNothingOfALinkThatTheCallerMayNotSee() throws IOException {
    String key = "{'name': 'a', 'scopes': ['read', 'write'], 'domains': ['shop.example']}";
    Caller limited = accounts.withKey(admin.post("secrets", key));
    admin.patch("links/menu", "{'longUrl': 'https://new.test/'}");

    assertThat(limited.get("links/flyer?domain=shop.example").status()).isEqualTo(404);
    assertThat(limited.patch("links/flyer?domain=shop.example", "{}").status()).isEqualTo(404);
    assertThat(limited.get("links?groupCodes=false").list("links")).isEmpty();
  }

  @Test
  void theValuesThatAliasesShowCountTowardsTheSizeOfAPage() throws IOException {
    String target = "https://long.test/" + "x".repeat(8_000);
    for (int i = 0; i < 30; i++) {
      String aliases = "'N0','N1','N2','N3','N4','N5','N6','N7','N8','N9'".replace("N", i + "-");
      admin.post(
          "links",
          "{'shortCode': 'c%d', 'longUrl': 'https://a.test/', 'aliases': [%s]}"
              .formatted(i, aliases));
      admin.patch("links/c" + i, "{'longUrl': '" + target + "'}");
    }

    for (String order : List.of("newest", "oldest", "created")) {
      String list = "links?state=moved&limit=1000&order=" + order;
      Reply first = admin.get(list);
      Reply second = admin.get(list + "&cursor=" + first.field("next"));
      assertThat(Stream.concat(first.list("links").stream(), second.list("links").stream()))
          .extracting("shortCode")
          .hasSize(303)
          .doesNotHaveDuplicates();
    }
  }

  @Test
  void tagsCountALinkOnce() throws IOException {
    admin.delete("links/card");

    assertThat(admin.get("tags").list("tags"))
        .extracting("name", "links")
        .containsExactly(tuple("food", 2L));
    assertThat(admin.get("tags?groupCodes=false").list("tags"))
        .extracting("links")
        .containsExactly(4L);
  }

  @Test
  void aSearchForAnyCodeFindsTheLinkOnce() throws IOException {
    String oldUrl = String.valueOf(admin.get("links/flyer?domain=shop.example").field("shortUrl"));

    for (String text : List.of("menu", "LUN", "/card/", "flyer", "lunch%20old.test", oldUrl)) {
      assertThat(codes("search=" + text)).as(text).containsExactly("menu");
    }
    assertThat(codes("search=" + oldUrl.replace("flyer", "card"))).isEmpty();
    assertThat(codes("groupCodes=false&search=lunch")).containsExactly("lunch");
  }

  @Test
  void aSearchDoesNotRevealAPreviousCodeInAHiddenDomain() throws IOException {
    Reply key = admin.post("secrets", "{'name': 'a', 'scopes': ['read'], 'domains': ['DEFAULT']}");
    ApiClient limited = new ApiClient(accounts.server(), String.valueOf(key.field("secret")));

    assertThat(limited.get(LINKS + "?search=card").list("links")).hasSize(1);
    assertThat(limited.get(LINKS + "?search=flyer").list("links")).isEmpty();
  }

  @Test
  void otherCodesDoNotMatchATargetThatTheirLinkNoLongerHas() throws IOException {
    assertThat(codes("groupCodes=false&search=old.test"))
        .containsExactly("lunch", "menu", "card", "flyer");

    admin.patch("links/menu", "{'longUrl': 'https://new.test/'}");

    assertThat(codes("groupCodes=false&search=old.test")).isEmpty();
    assertThat(codes("groupCodes=false&search=lunch")).containsExactly("lunch");
  }

  @Test
  void theTotalOfARankingMatchesItsRows() throws IOException {
    assertThat(codes("order=clicks")).containsExactly("menu", "plain");
    assertThat(codes("order=visits")).containsExactly("menu", "plain");
    assertThat(codes("order=clicks&search=lunch")).containsExactly("menu");
  }
}
