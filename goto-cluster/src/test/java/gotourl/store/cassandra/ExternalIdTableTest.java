package gotourl.store.cassandra;

import static gotourl.concurrent.Blocking.await;
import static gotourl.support.ExternalIdContract.withId;
import static gotourl.support.Keys.key;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.datastax.oss.driver.api.core.cql.SimpleStatement;
import gotourl.crypto.Sha256;
import gotourl.link.ExternalId;
import gotourl.link.Link;
import gotourl.link.LinkStore.Saved;
import gotourl.store.cassandra.session.CassandraSession;
import gotourl.store.cassandra.session.ClusterAddress;
import gotourl.store.cassandra.session.ClusterException;
import gotourl.store.cassandra.session.TestSessions;
import gotourl.store.cassandra.table.LinkKeyState;
import gotourl.store.cassandra.table.LinkPartition;
import gotourl.store.cassandra.table.TagList;
import gotourl.support.CassandraKeyspaces;
import gotourl.support.Eventually;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/** Tests external IDs across servers and after crashes. Each test has its own IDs and codes. */
@Tag("cluster")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ExternalIdTableTest {

  private final ClusterAddress address = CassandraKeyspaces.empty(false);
  private final CassandraSession session = TestSessions.open(address);
  private final LinkPartition links =
      new LinkPartition(session, Duration.ZERO, 0, () -> TagList.EMPTY);
  private final ExternalIdTable table = new ExternalIdTable(session, links);
  private final CassandraStore here = TestStores.open(address);
  private final CassandraStore there = TestStores.open(address);

  ExternalIdTableTest() throws ClusterException {}

  @AfterAll
  void close() {
    here.close();
    there.close();
    CassandraKeyspaces.release();
  }

  private Link add(String code, String id) {
    return ((Saved) await(here.add(key(code), withId(id)))).link();
  }

  private boolean hasRow(String id) {
    ByteBuffer hash = ByteBuffer.wrap(Sha256.of(id.getBytes(UTF_8)));
    String query = "SELECT claim FROM external_ids WHERE domain = 0 AND hash = ?";
    return session.run(SimpleStatement.newInstance(query, hash)).one() != null;
  }

  @Test
  void concurrentEditsOnTwoServersGiveAnIdToOneLink() {
    for (int round = 0; round < 5; round++) {
      Link one = add("one" + round, "");
      Link other = add("other" + round, "");

      var first = here.replace(one.key(), 1, withId("race" + round));
      var second = there.replace(other.key(), 1, withId("race" + round));

      assertThat(List.of(await(first), await(second)))
          .extracting(outcome -> outcome.getClass().getSimpleName())
          .containsExactlyInAnyOrder("Saved", "ExternalIdTaken");
    }
  }

  @Test
  void takesOverFromAStalledServerAndPreventsItsWrite() {
    Link late = new Link(1 << 20, 1, key("late"), withId("stalled"), Instant.EPOCH, Instant.EPOCH);
    UUID write = UUID.randomUUID();
    table.claim(new ExternalId(0, "stalled"), late, write, null);

    Link saved = add("prompt", "stalled");

    assertThat(links.add(LinkKeyState.UNUSED, late, 0, write)).isFalse();
    assertThat(table.find(new ExternalId(0, "stalled"))).contains(saved);
  }

  @Test
  void aLinkKeepsItsIdIfARenameCrashesAfterItsClaim() {
    Link link = add("old", "renamed");
    ExternalId id = new ExternalId(0, "renamed");

    table.claim(id, link.withKey(key("new")), UUID.randomUUID(), null);

    assertThat(table.find(id)).contains(link);
  }

  @Test
  void theRowIsDeletedWithItsLink() {
    Link link = add("erased", "erased");
    assertThat(hasRow("erased")).isTrue();

    await(there.purge(link.key()));

    Eventually.until("the row is deleted", () -> !hasRow("erased"));
  }

  @Test
  void aRestoredLinkGetsItsMissingRow() {
    Link link =
        new Link(1 << 21, 1, key("restored"), withId("restored"), Instant.EPOCH, Instant.EPOCH);
    assertThat(links.add(LinkKeyState.UNUSED, link, 0, UUID.randomUUID())).isTrue();

    table.restore(link);
    table.restore(link);

    assertThat(table.find(new ExternalId(0, "restored"))).contains(link);
  }
}
