package gotourl.store.cassandra.click;

import static org.assertj.core.api.Assertions.assertThat;

import gotourl.store.cassandra.CassandraClickTables;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.LocalDate;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("cluster")
class CassandraClicksTest extends BlockStoreContract {

  private final CassandraClickTables tables = new CassandraClickTables();

  @Override
  protected BlockStore blocks(int fullDays, InstantSource clock) {
    return tables.clicks(fullDays, clock).blocks();
  }

  @Override
  protected SumStore sums(int fullDays, InstantSource clock) {
    return tables.clicks(fullDays, clock).sums();
  }

  @Override
  protected void pass(Duration time) {
    try {
      Thread.sleep(time);
    } catch (InterruptedException e) {
      throw new AssertionError(e);
    }
  }

  @AfterEach
  void disconnect() {
    tables.close();
  }

  @Test
  void allServersUseTheSameDailySalt() {
    LocalDate today = LocalDate.of(2026, 12, 23);
    Instant[] now = {Instant.parse("2026-12-23T23:55:00Z")};
    CassandraSalts one = tables.clicks(1, () -> now[0]).salts();
    CassandraSalts other = tables.clicks(1, () -> now[0]).salts();
    assertThat(one.of(today)).isNull();
    one.refresh();
    other.refresh();
    assertThat(one.of(today)).hasSize(16).isEqualTo(other.of(today));
    assertThat(one.of(today.plusDays(1)))
        .as("fetched shortly before midnight")
        .hasSize(16)
        .isEqualTo(other.of(today.plusDays(1)))
        .isNotEqualTo(one.of(today));
    now[0] = now[0].plus(Duration.ofMinutes(10));
    one.refresh();
    assertThat(one.of(today)).as("the day is over").isNull();
    assertThat(one.of(today.plusDays(1))).isEqualTo(other.of(today.plusDays(1)));
  }
}
