package gotourl.http.api.link;

import static gotourl.http.fixture.ApiClient.LINKS;
import static gotourl.support.Keys.key;
import static gotourl.support.TagCounts.tagged;
import static org.assertj.core.api.Assertions.assertThat;

import gotourl.access.Scope;
import gotourl.http.fixture.ApiClient;
import gotourl.http.fixture.ApiClient.Reply;
import gotourl.http.fixture.TestServer;
import gotourl.http.fixture.TestServer.Setup;
import gotourl.link.AddOptions;
import gotourl.link.ImportOrigin;
import gotourl.link.LinkStore;
import gotourl.link.LinkStore.Page;
import gotourl.link.LinkStore.Total;
import gotourl.link.LinkStore.Unlisted;
import gotourl.link.ListRequest;
import gotourl.link.PendingPage;
import gotourl.support.ForwardingStore;
import gotourl.support.KnownSecrets;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Tests totals, sorting by creation time and searches for several words. */
class ApiListTest {

  private final KnownSecrets secrets = new KnownSecrets();

  @Test
  void listsByCreationTimeAndCountsWhatTheCallerMaySee() throws IOException {
    try (TestServer server = new TestServer(Setup.USUAL.around(ApiListTest::filled), secrets)) {
      ApiClient admin = new ApiClient(server, secrets.of(Scope.ADMIN));
      ApiClient shop = new ApiClient(server, secrets.ofTags(Set.of("shop"), Scope.READ));
      assertThat(admin.delete(LINKS + "/trashed").status()).isEqualTo(204);

      Reply first = admin.get(LINKS + "?order=created&limit=2&total=true");
      assertThat(codes(first)).containsExactly("spring", "winter");
      assertThat(first.json()).containsEntry("total", 3L).containsEntry("totalExact", true);
      String cursor = "cursor=" + first.field("next");
      Reply second = admin.get(LINKS + "?order=created&total=true&" + cursor);
      assertThat(codes(second)).containsExactly("autumn");
      assertThat(second.json()).containsEntry("total", 3L).containsEntry("next", null);
      assertThat(admin.get(LINKS + "?" + cursor).errors())
          .containsExactly(
              "cursor: is invalid: the cursor belongs to a list with a different sort order");

      assertThat(codes(admin.get(LINKS + "?search=shop+example+spr"))).containsExactly("spring");
      assertThat(admin.get(LINKS + "?total=true&state=binned").field("total")).isEqualTo(1L);
      assertThat(admin.get(LINKS + "?total=true&order=clicks").field("total")).isEqualTo(3L);
      assertThat(shop.get(LINKS + "?total=true&limit=1").field("total")).isEqualTo(2L);
      assertThat(shop.get(LINKS + "?total=true&tag=blog").field("total")).isEqualTo(0L);
      assertThat(admin.get(LINKS + "?total=false").json()).containsOnlyKeys("links", "next");
      assertThat(admin.get(LINKS + "?total=1").errors())
          .containsExactly("total: must be true or false");
    }
  }

  @Test
  void listsOnlyTheRequestedFields() throws IOException {
    try (TestServer server = new TestServer(Setup.USUAL.around(ApiListTest::filled), secrets)) {
      ApiClient admin = new ApiClient(server, secrets.of(Scope.ADMIN));
      for (String order : List.of("newest", "visits")) {
        String page = LINKS + "?limit=2&total=true&days=2&order=" + order;
        for (List<String> fields : List.of(List.of("shortUrl"), List.of("clicks", "tags"))) {
          Reply expected = admin.get(page);
          expected.list("links").forEach(link -> link.keySet().retainAll(fields));

          assertThat(admin.get(page + "&fields=" + String.join(",", fields)).json())
              .isEqualTo(expected.json());
        }
      }
      assertThat(admin.get(LINKS + "?fields=title,password").errors())
          .containsExactly(
              "fields: must be a comma-separated list of link fields such as shortUrl,title, but has \"password\"");
    }
  }

  @Test
  void reportsTheLimitsOfAStore() throws IOException {
    Setup setup =
        Setup.USUAL.around(store ->
            new ForwardingStore(store) {
              @Override
              public PendingPage list(ListRequest request) {
                if (request.isCount()) {
                  return PendingPage.of(Page.of(new Total(7, false)));
                }
                if (request.from().order() != ListRequest.Order.CREATED) {
                  return request.filter().matchesMostLinks()
                      ? super.list(request)
                      : PendingPage.of(
                          new Page(List.of(), Optional.empty()).withExactSearch(false));
                }
                return PendingPage.of(new Unlisted(Unlisted.Reason.TIMEOUT, Duration.ofSeconds(5)));
              }
            });
    try (TestServer server = new TestServer(setup, secrets)) {
      ApiClient client = new ApiClient(server, secrets.of(Scope.READ));
      assertThat(client.get(LINKS + "?total=true").json())
          .containsEntry("total", 7L)
          .containsEntry("totalExact", false);
      assertThat(client.get(LINKS + "?search=a").json()).containsEntry("searchExact", false);
      assertThat(client.get(LINKS + "?order=created&limit=1").status()).isEqualTo(503);
    }
  }

  private static LinkStore filled(LinkStore store) {
    add(store, "winter", "2025-12-01", "blog");
    add(store, "spring", "2026-03-01", "shop");
    add(store, "trashed", "2026-06-01", "shop");
    add(store, "autumn", "2025-09-01", "shop");
    return store;
  }

  private static void add(LinkStore store, String code, String date, String tag) {
    AddOptions imported = AddOptions.from(ImportOrigin.at(Instant.parse(date + "T00:00:00Z")));
    assertThat(store.add(key(code), tagged("https://example.org/", tag), imported))
        .succeedsWithin(Duration.ofSeconds(10))
        .isInstanceOf(LinkStore.Saved.class);
  }

  private static List<String> codes(Reply page) {
    return page.list("links").stream().map(link -> String.valueOf(link.get("shortCode"))).toList();
  }
}
