package gotourl.store.cassandra.table;

import static org.assertj.core.api.Assertions.assertThat;

import gotourl.link.LinkStore;
import gotourl.link.code.CodeGenerator;
import gotourl.link.code.CodeGenerator.Generator;
import gotourl.store.cassandra.Schema;
import gotourl.store.cassandra.session.CassandraSession;
import gotourl.store.cassandra.session.ClusterAddress;
import gotourl.store.cassandra.session.TestSessions;
import gotourl.support.CassandraKeyspaces;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Tests that a cluster skips ahead in its sequence of generated short codes whenever another store
 * could generate the same codes, for example after the keyspace was restored from a backup.
 */
@Tag("cluster")
class CassandraSequencesTest {

  private static final int SEQUENCE = 7;
  private static final long CAPACITY = new CodeGenerator(new byte[16], false).capacity(SEQUENCE);

  @SuppressWarnings("NullAway.Init") // Set by connect().
  private ClusterAddress address;

  @SuppressWarnings("NullAway.Init")
  private CassandraSession session;

  @SuppressWarnings("NullAway.Init")
  private CassandraSequences sequences;

  @BeforeEach
  void connect() throws Exception {
    address = CassandraKeyspaces.empty(false);
    session = TestSessions.open(address);
    sequences = new CassandraSequences(session);
  }

  @AfterEach
  void disconnect() {
    session.close();
    CassandraKeyspaces.release();
  }

  private static long first(CassandraSequences sequences) {
    return sequences.claim(SEQUENCE, 0, 10).first();
  }

  @Test
  void aRestoredKeyspaceSkipsToAnUnusedRangeOfCodes() throws Exception {
    assertThat(first(sequences)).isZero();
    CassandraSequences running = new CassandraSequences(session);
    Schema.markRestored(address);
    Schema.markRestored(address);
    long next = first(running);
    assertThat(next).isBetween(CAPACITY / 16, CAPACITY);
    assertThat(first(sequences)).as("only once").isEqualTo(next + 10);
    assertThat(running.claim(LinkStore.NUMBERS, 0, 1).first()).as("links go on").isZero();
    assertThat(sequences.release(SEQUENCE, next + 15, next + 20).first()).isEqualTo(next + 15);
  }

  @Test
  void theSequenceSkipsAheadWhileAnotherStoreMayGenerateTheSameCodes() {
    Generator other = generator(100);
    sequences.adopt(other, true);
    assertThat(sequences.next(SEQUENCE)).isEqualTo(100);
    long next = first(sequences);
    assertThat(next).isGreaterThan(CAPACITY / 16);
    sequences.adopt(generator(120), true);
    assertThat(first(sequences)).isEqualTo(next + 10);
  }

  @Test
  void theSequenceOfARetiredStoreIsContinued() {
    sequences.adopt(generator(100), false);
    sequences.adopt(generator(120), false);
    assertThat(first(sequences)).isEqualTo(120);
  }

  private static Generator generator(long next) {
    Long[] all = new Long[LinkStore.NUMBERS];
    Arrays.fill(all, 0L);
    all[SEQUENCE] = next;
    return new Generator(new byte[CodeGenerator.SECRET_BYTES], List.of(all));
  }
}
