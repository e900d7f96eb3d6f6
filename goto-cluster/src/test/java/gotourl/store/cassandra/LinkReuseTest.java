package gotourl.store.cassandra;

import static gotourl.support.Keys.key;
import static org.assertj.core.api.Assertions.assertThat;

import com.datastax.oss.driver.api.core.cql.Row;
import com.datastax.oss.driver.api.core.cql.SimpleStatement;
import gotourl.link.AddOptions;
import gotourl.link.Link;
import gotourl.link.LinkContent;
import gotourl.link.LinkSettings;
import gotourl.link.LinkStore.Added;
import gotourl.link.LinkStore.Existing;
import gotourl.link.LinkStore.Saved;
import gotourl.link.ReuseRule;
import gotourl.store.cassandra.list.LinkDirectory;
import gotourl.store.cassandra.list.LinkHints;
import gotourl.store.cassandra.session.CassandraSession;
import gotourl.store.cassandra.session.ClusterAddress;
import gotourl.store.cassandra.session.ClusterException;
import gotourl.store.cassandra.session.TestSessions;
import gotourl.store.cassandra.table.CassandraSequences;
import gotourl.store.cassandra.table.LinkKeyState;
import gotourl.store.cassandra.table.LinkPartition;
import gotourl.store.cassandra.table.TagList;
import gotourl.support.CassandraKeyspaces;
import gotourl.support.Eventually;
import gotourl.support.TagCounts;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/** Tests the reuse of identical links across servers. Each test has its own targets and codes. */
@Tag("cluster")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class LinkReuseTest {

  private static final AddOptions REUSE = new AddOptions(Optional.empty(), true);

  private final ClusterAddress address = CassandraKeyspaces.empty(false);
  private final CassandraSession session = TestSessions.open(address);
  private final ReuseTable table = new ReuseTable(session, () -> 0);
  private final CassandraStore here = TestStores.open(address);
  private final CassandraStore there = TestStores.open(address);

  private int codes;

  LinkReuseTest() throws ClusterException {}

  @AfterAll
  void close() {
    here.close();
    there.close();
    CassandraKeyspaces.release();
  }

  private static <T> T join(CompletionStage<T> stage) {
    return stage.toCompletableFuture().join();
  }

  private Link add(LinkContent content) {
    return ((Saved) join(here.add(key("k" + codes++), content))).link();
  }

  private Link replace(Link link, LinkContent content) {
    return ((Saved) join(here.replace(link.key(), link.version(), content))).link();
  }

  private Added reuse(LinkContent content) {
    return join(there.add(key("k" + codes++), content, REUSE));
  }

  @Test
  @Tag("three-nodes")
  void identicalRequestsOnSeveralServersCreateOneLink() {
    for (int round = 0; round < 5; round++) {
      LinkContent content = LinkContent.to("http://race/" + round);
      List<CompletionStage<Added>> adds = new ArrayList<>();
      for (CassandraStore server : List.of(here, there, here, there)) {
        adds.add(server.add(key("k" + codes++), content, REUSE));
      }
      assertThat(adds.stream().map(add -> join(add).getClass().getSimpleName()))
          .containsExactlyInAnyOrder("Saved", "Existing", "Existing", "Existing");
    }
  }

  @Test
  void findsAnIdenticalLinkAfterOthersWereDeletedOrTrashed() {
    LinkContent content = LinkContent.to("http://several/");
    Link trashed = add(content);
    Link kept = add(content);
    Link deleted = add(content);
    trashed = replace(trashed, content.withSettings(LinkSettings.NONE.withTrashed(true)));
    join(here.purge(deleted.key()));
    assertThat(reuse(content)).isEqualTo(new Existing(kept));

    join(here.remove(kept.key(), 1));
    Link restored = replace(trashed, content);
    assertThat(reuse(content)).isEqualTo(new Existing(restored));
  }

  @Test
  void aRepeatedRequestFindsItsLinkAmongManyThatDifferOnlyInTags() {
    for (int i = 0; i < 20; i++) {
      add(TagCounts.tagged("http://campaigns/", "campaign-" + i));
    }
    LinkContent content = TagCounts.tagged("http://campaigns/", "latest");
    Link created = ((Saved) reuse(content)).link();

    assertThat(reuse(content)).isEqualTo(new Existing(created));
  }

  @Test
  void theAnswerToARequestIsDeletedWithItsLinkOnly() {
    LinkContent content = LinkContent.to("http://answered/");
    long request = ReuseAnswers.hash(0, content, ReuseRule.IDENTICAL);
    Link edited = replace(((Saved) reuse(content)).link(), LinkContent.to("http://edited/"));
    Link current = ((Saved) reuse(content)).link();

    table.erase(ReuseTable.hash(edited), edited.number());
    assertThat(table.answers().find(request)).contains(current.number());

    join(here.remove(current.key(), 1));
    Eventually.until("the answer is deleted", () -> table.answers().find(request).isEmpty());
  }

  @Test
  void comparesTagsByTheirCurrentNames() {
    Link tagged = add(TagCounts.tagged("http://tags/", "new"));
    assertThat(reuse(LinkContent.to("http://tags/"))).isInstanceOf(Saved.class);
    assertThat(reuse(TagCounts.tagged("http://tags/", "new"))).isEqualTo(new Existing(tagged));

    Link untagged = add(TagCounts.tagged("http://untagged/", "old"));
    join(here.tags().delete(TagCounts.name("old")));
    join(there.tags().create(TagCounts.name("makes-the-server-refresh")));
    assertThat(reuse(LinkContent.to("http://untagged/"))).isEqualTo(new Existing(untagged));
  }

  @Test
  void takesOverFromAStalledServerAndPreventsItsWrite() {
    LinkContent content = LinkContent.to("http://stalled/");
    UUID hash = ReuseTable.hash(0, content);
    UUID claim = UUID.randomUUID();
    session.run(
        SimpleStatement.newInstance(
            "INSERT INTO retries (high, low, domain, code, claim) VALUES (?, ?, 0, 'late', ?)"
                + " IF NOT EXISTS",
            hash.getMostSignificantBits(),
            hash.getLeastSignificantBits(),
            claim));

    assertThat(reuse(content)).isInstanceOf(Saved.class);

    Link late = new Link(1 << 20, 1, key("late"), content, Instant.EPOCH, Instant.EPOCH);
    LinkPartition links = new LinkPartition(session, Duration.ZERO, 0, () -> TagList.EMPTY);
    assertThat(links.add(LinkKeyState.UNUSED, late, 0, claim)).isFalse();
  }

  @Test
  void findsALinkOfAnOlderServerOnceItIsReindexed() throws Exception {
    LinkContent content = LinkContent.to("http://older/");
    Link link = new Link(1 << 21, 1, key("older"), content, Instant.EPOCH, Instant.EPOCH);
    LinkPartition links = new LinkPartition(session, Duration.ZERO, 0, () -> TagList.EMPTY);
    LinkHints hints = new LinkHints(session, InstantSource.system());
    CassandraSession.await(
        new LinkDirectory(session, new CassandraSequences(session), hints).insertAsync(link));
    assertThat(links.add(LinkKeyState.UNUSED, link, 0, UUID.randomUUID())).isTrue();
    assertThat(table.candidates(ReuseTable.hash(link))).isEmpty();

    table.reindex(link).forEach(CassandraSession::await);
    table.reindex(link).forEach(CassandraSession::await);

    assertThat(reuse(content)).isEqualTo(new Existing(link));
  }

  @Test
  void identicalLinksSpreadOverPartitionsAndReplaceEachOther() {
    LinkContent content = LinkContent.to("http://popular/");
    for (int i = 0; i < 32; i++) {
      long number = i % 16L + (i < 16 ? 4_096 : 0);
      Link link = new Link(number, 1, key("p"), content, Instant.EPOCH, Instant.EPOCH);
      CassandraSession.await(table.insertAsync(link));
    }
    UUID hash = ReuseTable.hash(0, content);
    List<Row> rows =
        session.run(SimpleStatement.newInstance("SELECT * FROM reusable_links")).all().stream()
            .filter(row -> hash.equals(row.getUuid("hash")))
            .toList();
    assertThat(rows).extracting(row -> row.getByte("shard")).hasSize(16).doesNotHaveDuplicates();
    assertThat(rows).allMatch(row -> row.getLong("number") >= 4_096);
  }
}
