package gotourl.store.clicks;

import gotourl.click.Click;
import gotourl.click.ClickStore.Import;
import gotourl.concurrent.Retry;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.LockSupport;

/** Stores the clicks that another server has recorded, without delaying live clicks. */
final class ClickImport implements Import {

  /** The clicks per import batch. Batches are small so that they do not delay live clicks. */
  private static final int BATCH = 1_000;

  /** The delay between retries while clicks are being flushed, which takes less than a second. */
  private static final Duration PAUSE = Duration.ofMillis(10);

  /** The retry limit. It allows at least a minute, which outlasts several failed file writes. */
  private static final Retry RETRY =
      new Retry(6_000, time -> LockSupport.parkNanos(time.toNanos()));

  /** Makes the imported clicks durable, given their number. */
  interface End {
    void finish(long clicks) throws IOException;
  }

  private final ClickIntake intake;
  private final End end;
  private final List<Click> batch = new ArrayList<>();

  private long count;

  ClickImport(ClickIntake intake, End end) {
    this.intake = intake;
    this.end = end;
  }

  @Override
  public void add(Click click) throws IOException {
    batch.add(click);
    count++;
    if (batch.size() == BATCH) {
      flush();
    }
  }

  private void flush() throws IOException {
    if (!batch.isEmpty()
        && !RETRY.run(() -> intake.addAll(batch), (isAdded, _) -> isAdded ? null : PAUSE)) {
      throw new IOException("cannot import more clicks because the click files cannot be written");
    }
    batch.clear();
  }

  @Override
  public void close() throws IOException {
    flush();
    end.finish(count);
  }
}
