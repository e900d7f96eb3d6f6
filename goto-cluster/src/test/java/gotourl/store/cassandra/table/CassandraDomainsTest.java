package gotourl.store.cassandra.table;

import static org.assertj.core.api.Assertions.assertThat;

import com.datastax.oss.driver.api.core.cql.SimpleStatement;
import com.datastax.oss.driver.api.core.uuid.Uuids;
import gotourl.link.Domains;
import gotourl.link.LinkStore;
import gotourl.link.LinkStore.Unsaved;
import gotourl.link.PendingPage;
import gotourl.link.domain.Fallbacks;
import gotourl.link.domain.NamedDomain;
import gotourl.store.cassandra.TestKeyspace;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests domains during an unfinished deletion or upgrade. */
@Tag("cluster")
class CassandraDomainsTest {

  private static TestKeyspace keyspace;

  @BeforeAll
  static void connect() throws Exception {
    keyspace = new TestKeyspace();
  }

  @AfterAll
  static void disconnect() {
    keyspace.close();
  }

  private static CassandraDomains open() {
    CassandraDomains domains = new CassandraDomains(keyspace.session, keyspace.calls, () -> false);
    domains.refresh();
    domains.searchBy(_ -> PendingPage.of(new LinkStore.Page(List.of(), Optional.empty())));
    return domains;
  }

  private static <T> T join(CompletionStage<T> stage) {
    return stage.toCompletableFuture().join();
  }

  private static int domainClosedBefore(String name, Duration age) {
    NamedDomain made = ((Domains.Saved) join(open().create(name, false, Fallbacks.NONE))).domain();
    keyspace.session.run(
        SimpleStatement.newInstance(
            "UPDATE domains SET closed = ? WHERE scope = 0 AND id = ?",
            Uuids.startOf(Instant.now().minus(age).toEpochMilli()),
            made.number()));
    return made.number();
  }

  @Test
  void aDomainReopensIfTheServerDeletingItHasFailed() {
    int number = domainClosedBefore("old.example", Duration.ofMinutes(2));
    CassandraDomains domains = open();
    assertThat(domains.acceptsLinks(number)).isTrue();
    assertThat(join(domains.remove(number))).isInstanceOf(Domains.Gone.class);
    assertThat(open().current().of(number)).isEmpty();
  }

  @Test
  void aDomainAcceptsNoLinksWhileItIsBeingDeleted() {
    int number = domainClosedBefore("new.example", Duration.ofSeconds(5));
    CassandraDomains domains = open();
    assertThat(domains.acceptsLinks(number)).isFalse();
    assertThat(join(domains.remove(number)))
        .isInstanceOfSatisfying(
            Unsaved.class,
            refusal -> assertThat(refusal.cause()).isEqualTo(Unsaved.Cause.DOUBLE_REMOVAL));
  }
}
