package gotourl.crypto;

import static org.assertj.core.api.Assertions.assertThat;

import gotourl.support.CpuTime;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class PemBlockTest {
  private static final byte[] CONTENT = {1, 2, 3};
  private static final String BLOCK = PemBlock.encode("A", CONTENT);

  @Test
  void skipsUnfinishedBlocksInLinearTime() {
    CpuTime time = CpuTime.start();
    assertThat(PemBlock.decode("-----BEGIN B-----\n".repeat(2_000) + BLOCK, "A")).contains(CONTENT);
    assertThat(time.elapsed()).isLessThan(Duration.ofMillis(500));
  }

  @Test
  void anUnfinishedBlockBeforeOneWithTheSameLabelIsDamaged() {
    assertThat(PemBlock.decode("-----BEGIN A-----\nAAAA\n" + BLOCK, "A")).isEmpty();
  }
}
