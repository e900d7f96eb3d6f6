package gotourl.store.cassandra.access;

import static org.assertj.core.api.Assertions.assertThat;

import com.datastax.oss.driver.api.core.cql.Row;
import com.datastax.oss.driver.api.core.cql.SimpleStatement;
import gotourl.audit.AuditIds;
import gotourl.audit.AuditLog;
import gotourl.audit.AuditLog.SignInMethod;
import gotourl.audit.AuditStore;
import gotourl.store.cassandra.TestKeyspace;
import gotourl.support.AuditStoreContract;
import java.io.IOException;
import java.time.Duration;
import java.util.Objects;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("cluster")
class CassandraAuditEventsTest extends AuditStoreContract {

  private static TestKeyspace keyspace;

  @BeforeAll
  static void connect() throws Exception {
    keyspace = new TestKeyspace();
  }

  @AfterAll
  static void disconnect() {
    keyspace.close();
  }

  @BeforeEach
  void clear() throws IOException {
    open().trim(AuditIds.MAX);
  }

  @Override
  protected AuditStore open() {
    return new CassandraAuditEvents(keyspace.session, Duration.ofDays(365));
  }

  private Row one(String query) {
    return Objects.requireNonNull(keyspace.session.run(SimpleStatement.newInstance(query)).one());
  }

  @Test
  void anEventExpiresByItsOwnTimeEvenWithoutACleanup() {
    now = today.minus(Duration.ofDays(360));
    record(log(open()), 0);
    int day = AuditIds.day(AuditIds.at(now));
    long ttl = one("SELECT TTL(event) FROM audit_events WHERE day = " + day).getInt(0);
    assertThat(Duration.ofSeconds(ttl)).isBetween(Duration.ofDays(3), Duration.ofDays(5));
  }

  @Test
  void theSizeLimitDeletesTheOldestDaysAndIgnoresFailedSignIns() throws IOException {
    AuditLog log = log(open());
    for (int age = 2; age >= 0; age--) {
      now = today.minus(Duration.ofDays(age));
      record(log, age);
    }
    log.signInFailed(null, SignInMethod.KEY, "");
    log.cleanUp(now);
    assertThat(one("SELECT events FROM audit_days WHERE scope = 0 LIMIT 1").getInt(0)).isOne();

    int yesterday = AuditIds.day(AuditIds.at(today)) - 1;
    keyspace.session.run(
        SimpleStatement.newInstance(
            "UPDATE audit_days SET events = 1999999 WHERE scope = 0 AND day = " + yesterday));
    log.cleanUp(now);
    assertThat(indexes(events(open()))).containsExactly(0, 1);
  }
}
