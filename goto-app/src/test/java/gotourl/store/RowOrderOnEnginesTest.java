package gotourl.store;

import static gotourl.http.fixture.ApiClient.LINKS;
import static gotourl.http.fixture.ApiClient.ROWS;
import static org.assertj.core.api.Assertions.assertThat;

import gotourl.access.Scope;
import gotourl.http.fixture.ApiClient;
import gotourl.http.fixture.ApiClient.Reply;
import gotourl.http.fixture.EmbeddedTestStore;
import gotourl.http.fixture.TestServer;
import gotourl.http.fixture.TestServer.Setup;
import gotourl.link.LinkStore;
import gotourl.support.KnownSecrets;
import gotourl.support.MemoryStore;
import gotourl.support.Seed;
import gotourl.support.SharedTestStore;
import gotourl.transfer.ImportOrderContract;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Checks that rows which compete for external IDs take effect in order. */
class RowOrderOnEnginesTest {

  @Nested
  @Tag("slow")
  class EmbeddedImports extends ImportOrderContract {
    @AutoClose private final EmbeddedTestStore store = EmbeddedTestStore.open();

    @Override
    protected LinkStore store() {
      return store.served();
    }
  }

  @Nested
  @Tag("cluster")
  class CassandraImports extends ImportOrderContract {
    @AutoClose private final SharedTestStore store = SharedTestStore.open();

    @Override
    protected LinkStore store() {
      return store.served();
    }
  }

  @Nested
  @Tag("slow")
  class EmbeddedChanges extends Changes {
    @BeforeEach
    void selectEngine() {
      TestServer.storeIn(EmbeddedTestStore::open);
    }
  }

  @Nested
  @Tag("cluster")
  class CassandraChanges extends Changes {
    @BeforeEach
    void selectEngine() {
      TestServer.storeIn(SharedTestStore::open);
    }
  }

  abstract static class Changes {

    private static final String CHANGES = "/-/api/v1/changes";
    private static final List<String> DOMAINS = List.of("DEFAULT", "shop.example");

    /** Stands for the prefix that keeps the links and IDs of the two runs apart. */
    private static final String RUN = "@";

    private static final int CODES = 12;
    private static final int IDS = 3;

    @AfterEach
    void useMemory() {
      TestServer.storeIn(MemoryStore::new);
    }

    @Test
    void aBatchHasTheSameResultsAsItsRowsOneByOne() throws IOException {
      Random random = new Random(Seed.next("ChangeOrder"));
      KnownSecrets secrets = new KnownSecrets();
      try (TestServer server = new TestServer(Setup.USUAL, secrets)) {
        ApiClient admin = new ApiClient(server, secrets.of(Scope.ADMIN));
        Reply shop =
            admin.send(
                "POST",
                "/-/api/v1/domains",
                "{\"name\": \"shop.example\"}",
                "Content-Type: application/json");
        assertThat(shop.status()).isEqualTo(201);
        for (int round = Seed.rounds(12, 500); round > 0; round--) {
          compare(new Run(admin, "one" + round + "-"), new Run(admin, "all" + round + "-"), random);
        }
      }
    }

    private static void compare(Run oneByOne, Run batch, Random random) throws IOException {
      int[] domains = new int[CODES];
      StringBuilder links = new StringBuilder();
      for (int i = 0; i < CODES; i++) {
        domains[i] = i % 2;
        String id = i < 2 * IDS ? "'@id" + i / 2 + "'" : "null";
        links.append(row(i, domains[i], "'longUrl': 'https://example.org/', 'externalId': " + id));
      }
      for (Run run : List.of(oneByOne, batch)) {
        assertThat(run.send(LINKS, links.toString())).allMatch(it -> it.contains("\"status\":201"));
      }

      StringBuilder rows = new StringBuilder();
      List<String> expected = new ArrayList<>();
      for (int count = 0; count < 40; count++) {
        int i = random.nextInt(CODES);
        String change = change(random, domains[i] == i % 2, DOMAINS.get(1 - domains[i]));
        String row = row(i, domains[i], change);
        rows.append(row);
        expected.addAll(oneByOne.send(CHANGES, row));
        if (change.contains("newDomain") && expected.getLast().contains("\"status\":200")) {
          domains[i] = 1 - domains[i];
        }
      }

      assertThat(batch.send(CHANGES, rows.toString())).as("%s", rows).isEqualTo(expected);
      assertThat(batch.ids(domains)).as("%s", rows).isEqualTo(oneByOne.ids(domains));
    }

    private static String change(Random random, boolean mayMove, String otherDomain) {
      String claim = "'externalId': '@id" + random.nextInt(IDS) + "'";
      String move = mayMove ? "'newDomain': '" + otherDomain + "'" : "'note': 'stays'";
      return switch (random.nextInt(20)) {
        case 0 -> "'remove': 'release'";
        case 1 -> "'remove': 'purge'";
        case 2 -> "'remove': 'bin'";
        case 3, 4, 5 -> move;
        case 6 -> move + ", " + claim;
        case 7 -> move + ", 'externalId': null";
        case 8, 9, 10 -> "'externalId': null";
        default -> claim;
      };
    }

    private static String row(int code, int domain, String fields) {
      return "{'shortCode': '@%d', 'domain': '%s', %s}\n"
          .formatted(code, DOMAINS.get(domain), fields)
          .replace('\'', '"');
    }

    private record Run(ApiClient admin, String prefix) {

      /** Returns the results without their row numbers. */
      List<String> send(String path, String rows) throws IOException {
        Reply reply = admin.send("POST", path, rows.replace(RUN, prefix), "Content-Type: " + ROWS);
        assertThat(reply.status()).isEqualTo(200);
        String results = reply.response().body().replace(prefix, RUN);
        return results.replaceAll("\"row\":\\d+,", "").lines().toList();
      }

      List<String> ids(int[] domains) throws IOException {
        List<String> ids = new ArrayList<>();
        for (int i = 0; i < domains.length; i++) {
          Reply link = admin.get(LINKS + "/" + prefix + i + "?domain=" + DOMAINS.get(domains[i]));
          ids.add((link.status() + " " + link.json().get("externalId")).replace(prefix, RUN));
        }
        return ids;
      }
    }
  }
}
