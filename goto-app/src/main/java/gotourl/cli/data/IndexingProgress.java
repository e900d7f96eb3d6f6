package gotourl.cli.data;

import gotourl.console.Terminal;
import java.time.Duration;
import java.util.function.LongConsumer;

/** Reports on standard error how many links a pass over a cluster has indexed. */
final class IndexingProgress implements LongConsumer {

  private static final Duration INTERVAL = Duration.ofSeconds(10);

  private final Terminal terminal;
  private long reportedAt = System.nanoTime();

  IndexingProgress(Terminal terminal) {
    this.terminal = terminal;
  }

  @Override
  public void accept(long links) {
    if (System.nanoTime() - reportedAt >= INTERVAL.toNanos()) {
      reportedAt = System.nanoTime();
      terminal.printError("indexed " + links + " links");
    }
  }
}
