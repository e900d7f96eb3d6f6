package gotourl.store.cassandra.click;

import gotourl.click.Click;
import gotourl.store.cassandra.click.BlockStore.Block;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/** Reads as many of a link's clicks as a request can afford, which takes a few seconds at most. */
final class OldestClicks {

  private static final int MAX_BLOCKS = 2_000;
  private static final int MAX_BYTES = 4 << 20;

  private OldestClicks() {}

  /** Passes on the clicks of each block, and returns false if it has stopped early. */
  static boolean tryReadAll(
      Iterable<Block> blocks, Consumer<List<Click>> action, BooleanSupplier isEnough) {
    int count = 0;
    long bytes = 0;
    for (Block block : blocks) {
      action.accept(LinkBlock.clicks(block));
      count++;
      bytes += block.bytes();
      if (isEnough.getAsBoolean() || count > MAX_BLOCKS || bytes > MAX_BYTES) {
        return false;
      }
    }
    return true;
  }
}
