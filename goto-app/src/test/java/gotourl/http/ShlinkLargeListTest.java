package gotourl.http;

import static org.assertj.core.api.Assertions.assertThat;

import gotourl.http.fixture.TestServer;
import gotourl.http.fixture.TestShlink;
import gotourl.http.fixture.TestShlink.Client;
import gotourl.support.ClusterLikeStore;
import gotourl.support.MemoryStore;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the ways in which Shlink's API sorts and counts long lists and those of a cluster. */
class ShlinkLargeListTest {

  @AfterEach
  void resetStore() {
    TestServer.storeIn(MemoryStore::new);
  }

  @ParameterizedTest
  @ValueSource(strings = {"ASC", "DESC"})
  void aSortedWalkHasEachLinkOnceAndNoneThatWasAddedLater(String direction) throws IOException {
    List<String> ascending =
        IntStream.range(0, 5_200).mapToObj(i -> (char) ('a' + i % 26) + "-" + i).sorted().toList();
    List<String> sorted = direction.equals("ASC") ? ascending : ascending.reversed();
    List<String> shuffled = new ArrayList<>(sorted);
    Collections.shuffle(shuffled, new Random(1));
    try (TestShlink shlink = new TestShlink()) {
      shuffled.forEach(code -> shlink.accounts.server().link(code, "https://example.org/" + code));
      assertThat(shlink.admin.codes("itemsPerPage=-1&orderBy=shortCode-" + direction))
          .isEqualTo(sorted);

      String query = "itemsPerPage=2600&orderBy=shortCode-" + direction;
      List<String> walked = new ArrayList<>(shlink.admin.codes(query));
      shlink.admin.create("added");
      walked.addAll(shlink.admin.codes(query + "&page=2"));
      assertThat(walked).isEqualTo(sorted);
    }
  }

  @Test
  void aClusterCountsAndSortsLikeASingleServer() throws IOException {
    TestServer.storeIn(ClusterLikeStore::new);
    try (TestShlink shlink = new TestShlink()) {
      Client admin = shlink.admin;
      admin.create("visited", "'tags': ['x']");
      admin.create("plain", "'tags': ['x']");
      admin.create("expired", "'validUntil': '2020-01-01'");
      admin.create("disabled", "'validUntil': '2020-01-01'");
      shlink.edit("disabled", "{'enabled': false}");
      shlink.edit("visited", "{'aliases': ['alias']}");
      shlink.visit("visited", 2);

      String total = "shortUrls.pagination.totalItems";
      assertThat(admin.get("short-urls?excludePastValidUntil=true").at(total)).isEqualTo(2);
      assertThat(admin.get("short-urls?excludeMaxVisitsReached=true").at(total)).isEqualTo(4);
      assertThat(admin.get("short-urls?excludeTags%5B0%5D=x").at(total)).isEqualTo(2);
      assertThat(admin.codes("orderBy=visits-DESC"))
          .containsExactly("visited", "disabled", "expired", "plain");
      for (Client client : List.of(admin, shlink.key("'scopes': ['read'], 'tags': ['x']"))) {
        assertThat(client.get("tags/stats").column("tags.data", "shortUrlsCount"))
            .containsExactly("2");
      }
    }
  }
}
