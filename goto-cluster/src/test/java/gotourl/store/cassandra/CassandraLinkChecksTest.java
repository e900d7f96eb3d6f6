package gotourl.store.cassandra;

import static org.assertj.core.api.Assertions.assertThat;

import gotourl.link.BrokenLinks.Reason;
import gotourl.link.LinkCheckStore;
import gotourl.support.LinkCheckStoreContract;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("cluster")
class CassandraLinkChecksTest extends LinkCheckStoreContract {

  private static TestKeyspace keyspace;

  private long nanos;

  @BeforeAll
  static void connect() throws Exception {
    keyspace = new TestKeyspace();
  }

  @AfterAll
  static void disconnect() {
    keyspace.close();
  }

  @BeforeEach
  void clear() {
    keyspace.clear("link_checks");
  }

  @Override
  protected LinkCheckStore open() {
    return new CassandraLinkChecks(keyspace.session, () -> nanos);
  }

  @Test
  void oneServerLeadsAndAllSeeTheResults() {
    try (LinkCheckStore follower = open()) {
      try (LinkCheckStore leader = open()) {
        for (int i = 0; i < 3; i++) {
          assertThat(leader.tryLead()).isTrue();
          assertThat(follower.tryLead()).isFalse();
          nanos += Duration.ofMinutes(10).toNanos();
        }
        leader.update(List.of(failure(7, 3, Reason.DNS)), Set.of());
        assertThat(follower.failures()).containsExactly(failure(7, 3, Reason.DNS));
      }
      assertThat(follower.tryLead()).isTrue();
    }
  }
}
