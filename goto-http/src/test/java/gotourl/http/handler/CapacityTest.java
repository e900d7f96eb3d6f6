package gotourl.http.handler;

import static org.assertj.core.api.Assertions.assertThat;

import gotourl.api.message.Privilege;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class CapacityTest {

  private final Capacity capacity = new Capacity(5, 2);

  private static List<Privilege> callers(Capacity.Part part) {
    return Stream.of(Privilege.values()).filter(part::isOpenTo).toList();
  }

  @Test
  void laterRequestsUseTheReservesWithoutAffectingEarlierOnes() {
    Capacity.Part first = capacity.tryTake(4).orElseThrow();
    Capacity.Part second = capacity.tryTake(2).orElseThrow();
    Capacity.Part third = capacity.tryTake(2).orElseThrow();

    assertThat(capacity.tryTake(2)).isEmpty();
    assertThat(callers(first)).containsExactly(Privilege.values());
    assertThat(callers(second)).containsExactly(Privilege.WRITER, Privilege.ADMIN);
    assertThat(callers(third)).containsExactly(Privilege.ADMIN);

    third.release();
    assertThat(callers(capacity.tryTake(2).orElseThrow())).containsExactly(Privilege.ADMIN);
  }
}
