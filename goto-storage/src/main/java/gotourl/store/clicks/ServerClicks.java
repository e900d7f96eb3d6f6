package gotourl.store.clicks;

import gotourl.click.Click;
import gotourl.click.ClickRings;
import gotourl.click.ClickStore;
import gotourl.metrics.Metrics;
import java.util.List;
import java.util.function.Consumer;

/** A click store that also records the clicks of this server. */
public interface ServerClicks extends ClickStore, AutoCloseable {

  ClickRings rings();

  /** Passes new visits to an observer in batches. It must be quick, and gets no imported clicks. */
  void observe(Consumer<List<Click>> observer);

  /**
   * Returns the number of clicks held only in memory because the disk is unwritable. Thread-safe.
   */
  long unsaved();

  void measure(Metrics metrics);

  /** Makes all recorded clicks durable. The event loops must have stopped. */
  @Override
  void close();
}
