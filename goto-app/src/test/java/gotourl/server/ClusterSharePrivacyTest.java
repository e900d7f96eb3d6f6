package gotourl.server;

import static org.assertj.core.api.Assertions.assertThat;

import gotourl.click.ClickStore;
import gotourl.server.AssembledServer.Reply;
import gotourl.support.Seed;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests that no share names a private link, or a source or campaign that only private links had.
 * The random tests run one sequence of {@link ShareSteps} for each of several consecutive seeds.
 * {@code -Dgotourl.seed} sets the first seed, and {@code -Dgotourl.rounds} their number.
 */
@Tag("cluster")
@Tag("long")
class ClusterSharePrivacyTest {
  private static final int TINY_LIMIT = 20;

  /**
   * The number of steps in each part of a sequence. A part starts with nothing private, so a short
   * one ends with few private links, and a mistake cannot hide behind the others. All parts stay
   * well below the 256 sources and campaigns that an aggregate keeps of a day.
   */
  private static final List<Integer> PARTS = List.of(0, 35, 5, 35);

  @TempDir private Path directory;

  @Test
  void randomChangesRevealNothingPrivateWithTinyLimits() throws Exception {
    runSeeds(Seed.next("ClusterSharePrivacyTest with tiny limits"), TINY_LIMIT);
  }

  @Test
  void randomChangesRevealNothingPrivateWithTheDefaultLimits() throws Exception {
    runSeeds(Seed.next("ClusterSharePrivacyTest"), ClickStore.MAX_CLUSTER_LINKS);
  }

  /** A search of the 50 newest links that have left the tag would miss the clicked one. */
  @Test
  void aSourceIsHiddenWhenManyLinksLeaveTheTagAndBecomePrivate() throws Exception {
    int leaving = 51;
    try (ShareCluster cluster = new ShareCluster(directory, TINY_LIMIT)) {
      for (int i = 0; i < leaving; i++) {
        cluster.first.create("old" + i, ",'tags':['big']");
      }
      addBusyLinks(cluster, TINY_LIMIT + 1);
      cluster.importRows(
          cluster.first,
          "{'shortCode':'old0','time':'%s','utmSource':'secret','utmCampaign':'secret'}\n"
              .formatted(cluster.clickTimes().getFirst()));
      String token = cluster.share("{'tag':'big'}");
      assertThat(cluster.read(cluster.first, token).text()).contains("secret");

      for (int i = 0; i < leaving; i++) {
        cluster.send("PATCH", "links/old" + i, "{'private':true,'tags':[]}");
      }

      Reply reply = cluster.read(cluster.first, token);
      assertThat(reply.text()).doesNotContain("secret").contains(ShareModel.CAMPAIGN);
      assertThat(reply.json()).containsEntry("estimate", "aggregates");
    }
  }

  @Test
  void aSourceOfAPreviousCodeIsHiddenWhenItsCachedLinkBecomesPrivate() throws Exception {
    try (ShareCluster cluster = new ShareCluster(directory, TINY_LIMIT)) {
      addBusyLinks(cluster, TINY_LIMIT + 1);
      cluster.first.create("draft", ",'tags':['big']");
      String token = cluster.share("{'tag':'big'}");
      assertThat(cluster.first.get("/draft?utm_source=secret").status()).isEqualTo(302);
      cluster.send("PATCH", "links/draft", "{'shortCode':'plans'}");
      cluster.awaitUploads();
      assertThat(cluster.read(cluster.stale, token).text()).contains("secret");

      cluster.send("PATCH", "links/plans", "{'private':true}");

      for (AssembledServer server : cluster.servers()) {
        assertThat(cluster.read(server, token).text())
            .as(cluster.name(server))
            .startsWith("HTTP/1.1 200")
            .doesNotContain("secret", "plans", "draft");
      }
    }
  }

  @ParameterizedTest
  @CsvSource({"purge, true", "release, true", "purge, false"})
  void aSourceStaysHiddenWhenTheLastPrivateLinkIsDeleted(String how, boolean isPrivate)
      throws Exception {
    try (ShareCluster cluster = new ShareCluster(directory, TINY_LIMIT)) {
      addBusyLinks(cluster, TINY_LIMIT + 1);
      cluster.first.create("deal", ",'tags':['big']");
      String token = cluster.share("{'tag':'big'}");
      assertThat(cluster.first.get("/deal?utm_source=secret").status()).isEqualTo(302);
      cluster.awaitUploads();

      cluster.send("PATCH", "links/deal", "{'private':" + isPrivate + "}");
      cluster.send("DELETE", "links/deal?" + how + "=true", "");

      assertThat(cluster.read(cluster.stale, token).text())
          .contains(isPrivate ? "valuesHidden" : "secret")
          .doesNotContain(isPrivate ? "secret" : "valuesHidden");
    }
  }

  private void runSeeds(long first, int reportLinks) throws Exception {
    for (int i = 0; i < Seed.rounds(1, 10); i++) {
      long seed = first + i;
      List<String> log = new ArrayList<>();
      try (ShareCluster cluster = new ShareCluster(directory.resolve("run" + i), reportLinks)) {
        addBusyLinks(cluster, reportLinks + 1);
        run(cluster, new Random(seed), log);
      } catch (AssertionError failure) {
        throw new AssertionError(
            "%s%nRepeat with -Dgotourl.seed=%d -Dgotourl.rounds=1. The steps were:%n%s"
                .formatted(failure.getMessage(), seed, String.join("\n", log)),
            failure);
      }
    }
  }

  /**
   * Adds public links that never change. They make some shares too large for exact reports, and
   * have enough clicks on each day to push other links out of the aggregates' top links.
   */
  private static void addBusyLinks(ShareCluster cluster, int count) throws IOException {
    cluster.importNumbered(count, "{'shortCode':'b#','longUrl':'https://a.test/','tags':['big']}");
    List<String> rows = new ArrayList<>();
    for (Instant time : cluster.clickTimes()) {
      for (int i = 0; i < 4; i++) {
        rows.add(
            "{'shortCode':'b#','time':'%s','utmCampaign':'%s'}"
                .formatted(time.minusSeconds(i), ShareModel.CAMPAIGN));
      }
    }
    cluster.importNumbered(
        Math.min(count, ClickStore.MAX_CLUSTER_VALUES + 1), String.join("\n", rows));
  }

  private static void run(ShareCluster cluster, Random random, List<String> log)
      throws IOException {
    ShareModel model = new ShareModel();
    ShareChecks checks = new ShareChecks(cluster, model, log::add);
    ShareClicks clicks = new ShareClicks(cluster, model, random, log::add);
    ShareSteps steps = new ShareSteps(cluster, model, clicks, checks, random, log::add);
    steps.prepare();
    checks.createShares();
    for (int length : PARTS) {
      steps.publishAll();
      steps.hideCachedLink();
      for (int step = 0; step < length; step++) {
        steps.step();
        checks.checkOne(random);
      }
      cluster.awaitUploads();
      checks.checkAll();
    }
    steps.publishAll();
    checks.checkAll();
    checks.finish();
    assertThat(clicks.staleRedirects()).as("stale redirects of private links").isPositive();
  }
}
