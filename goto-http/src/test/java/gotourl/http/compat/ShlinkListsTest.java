package gotourl.http.compat;

import static org.assertj.core.api.Assertions.assertThat;

import gotourl.click.Click;
import gotourl.http.fixture.TestShlink;
import gotourl.http.fixture.TestShlink.Client;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the lists of short URLs and visits in Shlink's API. */
class ShlinkListsTest {
  private final TestShlink shlink = new TestShlink();
  private final Client admin = shlink.admin;

  ShlinkListsTest() throws IOException {}

  @AfterEach
  void close() {
    shlink.close();
  }

  @Test
  void everyOrderWorksInBothDirectionsAndAcrossPages() throws IOException {
    admin.create("b", "'title': 'Z'");
    admin.create("c", "'title': 'x'");
    admin.create("a", "'title': 'y'");
    shlink.visit("a", 1);
    shlink.visit("b", 2);
    Click bot = Click.at(shlink.stored("c").number(), Instant.EPOCH).isBot(true).build();
    shlink.record(bot, bot, bot);
    Map<String, String> ascending =
        Map.of(
            "dateCreated",
            "bca",
            "shortCode",
            "abc",
            "longUrl",
            "abc",
            "title",
            "cab",
            "visits",
            "abc",
            "nonBotVisits",
            "cab");

    for (var order : ascending.entrySet()) {
      List<String> expected = List.of(order.getValue().split("", 3));
      assertThat(walk(order.getKey() + "-ASC")).as(order.getKey()).isEqualTo(expected);
      assertThat(walk(order.getKey() + "-DESC")).as(order.getKey()).isEqualTo(expected.reversed());
    }
  }

  private List<String> walk(String order) throws IOException {
    List<String> codes = new ArrayList<>();
    for (int page = 1; page <= 3; page++) {
      codes.addAll(admin.codes("itemsPerPage=2&orderBy=" + order + "&page=" + page));
    }
    return codes;
  }

  @Test
  void theTotalLeavesOutAliasesPreviousCodesAndExcludedLinks() throws IOException {
    admin.create("old", "'tags': ['x']");
    admin.create("expired", "'validUntil': '2020-01-01'");
    admin.create("disabled", "'validUntil': '2020-01-01'");
    shlink.edit("disabled", "{'enabled': false}");
    admin.create("deleted");
    admin.delete("short-urls/deleted").assertStatus(204);
    shlink.edit("old", "{'shortCode': 'new', 'redirectOldCode': false}");
    shlink.edit("new", "{'aliases': ['alias']}");

    for (var expected :
        Map.of(
                "",
                List.of("disabled", "expired", "new"),
                "excludeMaxVisitsReached=true",
                List.of("disabled", "expired", "new"),
                "excludePastValidUntil=true",
                List.of("new"),
                "excludeTags%5B0%5D=x",
                List.of("disabled", "expired"),
                "domain=unknown.example",
                List.<String>of())
            .entrySet()) {
      var page = admin.get("short-urls?" + expected.getKey());
      assertThat(page.column("shortUrls.data", "shortCode")).isEqualTo(expected.getValue());
      assertThat(page.at("shortUrls.pagination.totalItems")).isEqualTo(expected.getValue().size());
    }
    assertThat(admin.get("tags/stats").column("tags.data", "shortUrlsCount")).containsExactly("1");
    admin.get("short-urls/alias").assertProblem(404, "short-url-not-found");
  }

  @Test
  void laterPagesContinueTheWalkWhileAReloadShowsChanges() throws IOException {
    for (String code : List.of("a", "b", "c")) {
      admin.create(code);
    }
    assertThat(admin.codes("itemsPerPage=1")).containsExactly("c");
    admin.create("d");

    assertThat(admin.codes("itemsPerPage=1&page=3")).containsExactly("a");
    assertThat(admin.codes("itemsPerPage=1&page=2")).containsExactly("b");
    assertThat(admin.codes("itemsPerPage=1&page=2")).containsExactly("c");
    admin.create("e");
    assertThat(admin.get("short-urls?itemsPerPage=1").at("shortUrls.pagination.totalItems"))
        .isEqualTo(5);
  }

  @Test
  void aLongListIsCompleteWhetherItIsStreamedOrPaged() throws IOException {
    List<String> newestFirst = new ArrayList<>();
    for (int i = 0; i < 1_300; i++) {
      shlink.accounts.server().link("c" + i, "https://example.org/" + i);
      newestFirst.addFirst("c" + i);
    }

    var all = admin.get("short-urls?itemsPerPage=-1");

    assertThat(all.response().one("Content-Length")).isEmpty();
    assertThat(all.response().one("Access-Control-Allow-Origin")).isEqualTo("*");
    assertThat(all.column("shortUrls.data", "shortCode")).isEqualTo(newestFirst);
    assertThat(all.at("shortUrls.pagination.itemsInCurrentPage")).isEqualTo(1_300);
    for (int page : List.of(1, 13, 2, 11, 12, 10)) {
      assertThat(admin.codes("itemsPerPage=100&page=" + page))
          .isEqualTo(newestFirst.subList((page - 1) * 100, page * 100));
    }
  }

  @Test
  void aRangeOfVisitsIncludesBothOfItsSeconds() throws IOException {
    admin.create("a");
    shlink.visit("a", 200);

    var page =
        admin.get(
            "short-urls/a/visits?startDate=2026-01-01T01:00:30+01:00&endDate=2026-01-01T00:02:01Z&itemsPerPage=90&page=2");

    assertThat(page.column("visits.data", "date"))
        .containsExactly("2026-01-01T00:00:31+00:00", "2026-01-01T00:00:30+00:00");
    assertThat(page.at("visits.pagination.totalItems")).isEqualTo(92);
    assertThat(
            admin
                .get("short-urls/a/visits?startDate=2027-01-01&endDate=2026-01-01")
                .at("visits.data"))
        .isEqualTo(List.of());
  }

  @Test
  void aLongWalkThroughVisitsEqualsTheWholeList() throws IOException {
    admin.create("a");
    admin.create("b");
    Random random = new Random(1);
    for (int i = 0; i < 100; i++) {
      long link = shlink.stored(random.nextBoolean() ? "a" : "b").number();
      shlink.record(
          Click.at(link, Instant.ofEpochSecond(random.nextInt(4)))
              .isBot(random.nextBoolean())
              .referrer("site" + i + ".example")
              .country("DE")
              .region("Bavaria")
              .city("Munich")
              .browser("safari")
              .system("ios")
              .device("tablet")
              .build());
    }
    String path = "visits/non-orphan?startDate=1970-01-01T00:00:01Z";
    List<?> whole = (List<?>) Objects.requireNonNull(admin.get(path).at("visits.data"));

    List<Object> walked = new ArrayList<>();
    for (int page = 1; page <= Math.ceilDiv(whole.size(), 3); page++) {
      walked.addAll(
          (List<?>)
              Objects.requireNonNull(
                  admin.get(path + "&itemsPerPage=3&page=" + page).at("visits.data")));
    }

    assertThat(walked).hasSizeBetween(60, 90).isEqualTo(whole);
  }

  @Test
  void theVisitsOfPreviousCodesCountOnceForTheLinkAndItsTags() throws IOException {
    admin.create("old", "'tags': ['x']");
    shlink.visit("old", 2);
    shlink.edit("old", "{'shortCode': 'new'}");
    shlink.visit("new", 1);

    for (String path : List.of("short-urls/new", "tags/x", "domains/DEFAULT")) {
      assertThat(admin.get(path + "/visits").column("visits.data", "visitedUrl"))
          .containsExactlyInAnyOrder(
              "http://goto.example/old", "http://goto.example/old", "http://goto.example/new");
    }
    assertThat(admin.get("tags/stats").response().body()).contains("\"total\":3");
  }

  @ParameterizedTest
  @CsvSource({
    "short-urls?page=x, page",
    "short-urls?tagsMode=some, tagsMode",
    "short-urls?tags[]=, tags",
    "short-urls?apiKeyName=app, apiKeyName",
    "short-urls?startDate=yesterday, startDate",
    "tags?orderBy=visits-ASC, orderBy",
    "visits/orphan?type=other, type"
  })
  void anInvalidParameterIsNamed(String path, String parameter) throws IOException {
    admin.get(path).assertInvalid(parameter);
  }
}
