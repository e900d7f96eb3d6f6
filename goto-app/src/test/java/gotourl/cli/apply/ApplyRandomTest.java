package gotourl.cli.apply;

import gotourl.cli.CliTestServer;
import gotourl.config.Setting;
import gotourl.support.CassandraKeyspaces;
import gotourl.support.Seed;
import java.net.http.HttpClient;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Plays one {@link RandomHistory} for each of several consecutive seeds. {@code -Dgotourl.seed}
 * sets the first seed, and {@code -Dgotourl.rounds} sets the number of seeds.
 */
class ApplyRandomTest {
  private static final int MAX_FAILURES = 10;

  @TempDir Path dir;

  @Test
  @Tag("slow")
  void embeddedStoreLosesNoEditAndExposesNoLink() throws Exception {
    try (CliTestServer server = new CliTestServer(dir)) {
      playSeeds(server, Seed.rounds(6, 1_000));
    }
  }

  @Test
  @Tag("cluster")
  void cassandraLosesNoEditAndExposesNoLink() throws Exception {
    String store = CassandraKeyspaces.empty(false).toString();
    try (CliTestServer server =
        new CliTestServer(dir, Map.of(Setting.HTTP, "127.0.0.1:0", Setting.STORE, store))) {
      playSeeds(server, Seed.rounds(3, 100));
    } finally {
      CassandraKeyspaces.release();
    }
  }

  private void playSeeds(CliTestServer server, int count) throws Exception {
    server.createDomain(RandomFile.DOMAIN);
    String key = server.run("secrets", "new", "ci", "-scopes=read,create,write").out().getFirst();
    String other = server.run("secrets", "new", "ann", "-scopes=admin").out().getFirst();
    long first = Seed.next("ApplyRandomTest");
    List<String> failures = new ArrayList<>();
    try (FaultyProxy proxy = new FaultyProxy(server.url());
        HttpClient client = HttpClient.newHttpClient()) {
      for (int i = 0; i < count && failures.size() < MAX_FAILURES; i++) {
        ObservedLinks links = new ObservedLinks(client, server.url(), other, "t" + i);
        RandomHistory history =
            new RandomHistory(first + i, links, proxy, key, dir.resolve("links.json"));
        try {
          history.play();
        } catch (AssertionError | RuntimeException e) {
          failures.add(
              "%s%nRepeat with -Dgotourl.seed=%d -Dgotourl.rounds=1. The steps were:%n%s"
                  .formatted(e, first + i, history));
        }
      }
    }
    if (!failures.isEmpty()) {
      throw new AssertionError(String.join("\n\n", failures));
    }
  }
}
