package gotourl.store.cassandra.click;

import java.time.Duration;
import java.time.InstantSource;

class MemoryBlocksTest extends BlockStoreContract {

  @Override
  protected BlockStore blocks(int fullDays, InstantSource clock) {
    return new MemoryBlocks(fullDays, clock);
  }

  @Override
  protected SumStore sums(int fullDays, InstantSource clock) {
    return new MemoryBlocks(fullDays, clock).sums();
  }

  @Override
  protected void pass(Duration time) {}
}
