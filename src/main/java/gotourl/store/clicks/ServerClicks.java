package gotourl.store.clicks;

import gotourl.click.Click;
import gotourl.click.ClickRings;
import gotourl.click.ClickStore;
import gotourl.metrics.Metrics;
import java.util.function.Consumer;

/** A click store that also records the clicks of this server. */
public sealed interface ServerClicks extends ClickStore, AutoCloseable
    permits EmbeddedClicks, ClusterClicks {

  ClickRings rings();

  /** Passes each new visit to an observer, which must be quick. Imported clicks are left out. */
  void observe(Consumer<Click> observer);

  /**
   * Returns the number of clicks held only in memory because the disk is unwritable. Thread-safe.
   */
  long unsaved();

  void measure(Metrics metrics);

  /** Makes all recorded clicks durable. The event loops must have stopped. */
  @Override
  void close();
}
