package gotourl.api.endpoint;

import static org.assertj.core.api.Assertions.assertThat;

import gotourl.api.endpoint.QueryMemory.Reservation;
import gotourl.api.message.Privilege;
import org.junit.jupiter.api.Test;

class QueryMemoryTest {

  private static final int MIB = 1 << 20;

  @Test
  void theDefaultHeapGivesRunningQueries16MibOnAnyNumberOfCores() {
    for (int cores : new int[] {1, 2, 8, 256}) {
      QueryMemory memory = new QueryMemory(128 * MIB, cores);
      assertThat(memory.queries()).isEqualTo(2);
      assertThat(memory.queryBytes()).isEqualTo(8 * MIB);
    }
  }

  @Test
  void aLargerHeapRunsMoreQueriesOnUpToHalfOfTheCores() {
    assertThat(new QueryMemory(512 * MIB, 64).queries()).isEqualTo(8);
    QueryMemory fewCores = new QueryMemory(512 * MIB, 8);
    assertThat(fewCores.queries()).isEqualTo(4);
    assertThat(fewCores.queryBytes()).isEqualTo(16 * MIB);
  }

  @Test
  void selectionsShare16MibUntilTheyAreClosed() {
    QueryMemory memory = new QueryMemory(128 * MIB, 2);
    try (Reservation second = memory.reservation(Privilege.READER)) {
      try (Reservation first = memory.reservation(Privilege.READER)) {
        assertThat(first.tryAdd(13 * MIB)).isTrue();
        assertThat(second.tryAdd(3 * MIB)).isTrue();
        assertThat(second.tryAdd(1)).isFalse();
        assertThat(second.isTooLarge()).isFalse();
      }
      assertThat(second.tryAdd(13 * MIB)).isTrue();
      assertThat(second.tryAdd(1)).isFalse();
      assertThat(second.isTooLarge()).isTrue();
    }
  }

  @Test
  void aReaderLeavesMemoryForWritersAndAdmins() {
    QueryMemory memory = new QueryMemory(128 * MIB, 2);
    Reservation reader = memory.reservation(Privilege.READER);
    assertThat(reader.tryAdd(16 * MIB)).isTrue();
    assertThat(reader.tryAdd(1)).isFalse();
    assertThat(reader.isTooLarge()).isTrue();
    assertThat(memory.reservation(Privilege.WRITER).tryAdd(2 * MIB)).isFalse();
    assertThat(memory.reservation(Privilege.ADMIN).tryAdd(2 * MIB)).isTrue();
  }
}
