package gotourl.store.cassandra.table;

import static org.assertj.core.api.Assertions.assertThat;

import gotourl.link.code.DomainKey;
import gotourl.link.code.LinkKey;
import gotourl.store.cassandra.table.VisitLeases.Lease;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class VisitLeasesTest {

  private static final LinkKey KEY = LinkKey.ofStored(DomainKey.ofDefault(false), "a");

  private final AtomicLong nanos = new AtomicLong();
  private final VisitLeases leases = new VisitLeases(100, nanos::get);

  @Test
  void aServerLeasesAShareOfTheRemainingVisitsAndNoneNearTheLimit() {
    assertThat(leases.ahead(1_000_000)).isEqualTo(99);
    assertThat(leases.ahead(80)).isEqualTo(10);
    assertThat(leases.ahead(7)).isZero();
    assertThat(new VisitLeases(1, nanos::get).ahead(1_000_000)).isZero();
  }

  @Test
  void eachVisitIsTakenOnce() {
    leases.add(KEY, 7, 2);
    assertThat(leases.left(7)).isEqualTo(2);
    assertThat(leases.tryTake(7)).isTrue();
    assertThat(leases.tryTake(8)).isFalse();
    assertThat(leases.tryTake(7)).isTrue();
    assertThat(leases.tryTake(7)).isFalse();
    assertThat(leases.left(7)).isZero();
  }

  @Test
  void unusedVisitsAreReturnedAfterTenSeconds() {
    leases.add(KEY, 7, 2);
    nanos.set(TimeUnit.SECONDS.toNanos(9));
    assertThat(leases.due(false)).isEmpty();
    nanos.set(TimeUnit.SECONDS.toNanos(10));
    assertThat(leases.due(false)).containsExactly(new Lease(KEY, 7, 2, 0));
    assertThat(leases.tryTake(7)).isFalse();
  }

  @Test
  void aServerReturnsAllLeasedVisitsAtShutdown() {
    leases.add(KEY, 7, 2);
    assertThat(leases.due(true)).hasSize(1);
    assertThat(leases.due(true)).isEmpty();
  }
}
