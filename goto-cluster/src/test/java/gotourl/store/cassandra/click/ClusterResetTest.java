package gotourl.store.cassandra.click;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import org.junit.jupiter.api.Test;

class ClusterResetTest extends ClusterResetContract {

  private final MemoryBlocks blocks = new MemoryBlocks(ClusterServer.FULL_DAYS, () -> now);

  @Override
  BlockStore blocks() {
    return blocks;
  }

  @Override
  SumStore sums() {
    return blocks.sums();
  }

  @Override
  void cleanUp() {
    blocks.hideDeletions(false);
  }

  @Test
  void laterClicksRemainIfTheLogIsTooLongToShowTheReset() throws IOException {
    redirect(LINK, 1);
    var _ = reset(LINK);
    redirect(LINK, 2);
    blocks.hideDeletions(true);

    assertThat(visitors(LINK)).containsExactly(2);
  }

  @Test
  void anInterruptedResetCanBeRepeated() throws IOException {
    redirect(LINK, 1);
    flush();
    blocks.failAfter(0);
    assertThatThrownBy(() -> reset(LINK)).hasMessageContaining("the cluster is away");
    blocks.failAfter(Long.MAX_VALUE);

    assertThat(reset(LINK)).isOne();

    redirect(LINK, 2);
    assertThat(visitors(LINK)).containsExactly(2);
  }
}
