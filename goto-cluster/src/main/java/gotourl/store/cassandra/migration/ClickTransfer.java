package gotourl.store.cassandra.migration;

import gotourl.click.Click;
import gotourl.click.ClickFilter;
import gotourl.click.ClickStore;
import gotourl.click.ClickStore.Import;
import gotourl.click.LinkNumbers;
import gotourl.transfer.ClickMatcher;
import java.io.IOException;
import java.time.Instant;
import java.util.function.LongUnaryOperator;

/** Copies clicks to another store, skipping those that it already has. */
public final class ClickTransfer implements AutoCloseable {

  private final ClickStore source;
  private final ClickStore target;

  /** Maps a click's link number in the source store to the link number in the target store. */
  private final LongUnaryOperator numbers;

  private final Import saving;
  private long added;

  /** Creates a transfer that saves through an import of the target, and closes it. */
  public ClickTransfer(
      ClickStore source, ClickStore target, Import saving, LongUnaryOperator numbers) {
    this.source = source;
    this.target = target;
    this.numbers = numbers;
    this.saving = saving;
  }

  public long added() {
    return added;
  }

  /**
   * Copies the clicks that the links have received since the given time, which must be the start of
   * a 15-minute interval.
   */
  public void copy(LinkNumbers links, Instant since) throws IOException {
    try (ClickMatcher matcher = new ClickMatcher(target, this::save, () -> {})) {
      ClusterRetry.run(() -> matcher.expect(LinkNumbers.of(links.stream().map(numbers).toArray())));
      source.forEach(
          ClickFilter.of(links).between(since, Instant.MAX),
          click ->
              matcher.add(
                  click.toBuilder().link(numbers.applyAsLong(click.link())).build(), false));
      ClusterRetry.run(matcher::finishBatch);
    }
  }

  private void save(Click click) throws IOException {
    saving.add(click);
    added++;
  }

  /** Waits until all clicks are durable. */
  @Override
  public void close() throws IOException {
    saving.close();
  }
}
