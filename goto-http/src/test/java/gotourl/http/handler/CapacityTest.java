package gotourl.http.handler;

import static org.assertj.core.api.Assertions.assertThat;

import gotourl.api.message.Privilege;
import org.junit.jupiter.api.Test;

class CapacityTest {

  private final Capacity capacity = new Capacity(5, 2);

  private final Capacity.Part shared = capacity.tryTake(4).orElseThrow();
  private final Capacity.Part forWriters = capacity.tryTake(2).orElseThrow();
  private final Capacity.Part forAdmins = capacity.tryTake(2).orElseThrow();

  @Test
  void laterRequestsUseTheReservesWithoutAffectingEarlierOnes() {
    assertThat(shared.keepFor(Privilege.READER)).isTrue();
    assertThat(forWriters.keepFor(Privilege.WRITER)).isTrue();
    assertThat(forWriters.keepFor(Privilege.ADMIN)).isTrue();
    assertThat(forAdmins.keepFor(Privilege.ADMIN)).isTrue();
    assertThat(capacity.tryTake(2)).isEmpty();
  }

  @Test
  void aRefusedCallerFreesTheReserveAtOnceAndOnlyOnce() {
    assertThat(forAdmins.keepFor(Privilege.WRITER)).isFalse();
    assertThat(capacity.tryTake(2)).isPresent();
    forAdmins.release();
    assertThat(capacity.tryTake(2)).isEmpty();

    assertThat(forWriters.keepFor(Privilege.READER)).isFalse();
  }
}
