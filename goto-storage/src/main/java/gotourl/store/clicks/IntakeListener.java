package gotourl.store.clicks;

import gotourl.click.Orphan;
import gotourl.store.clicks.column.ClickTotals;
import gotourl.store.clicks.column.RecentClicks;

/** Makes the clicks of a {@link ClickIntake} visible to queries and adds them to the totals. */
final class IntakeListener implements ClickIntake.Listener {
  private static final int BUFFERED_CLICKS = 256;

  private final ClickFiles files;
  private final ClickTotals totals;
  private final Runnable wakeFlusher;
  private final long[] links = new long[BUFFERED_CLICKS];
  private final boolean[] areBots = new boolean[BUFFERED_CLICKS];
  private int size;

  IntakeListener(ClickFiles files, ClickTotals totals, Runnable wakeFlusher) {
    this.wakeFlusher = wakeFlusher;
    this.files = files;
    this.totals = totals;
  }

  @Override
  public void blockStarted(RecentClicks clicks) {
    files.add(clicks);
    wakeFlusher.run();
  }

  @Override
  public void clicked(long link, boolean isBot) {
    if (!Orphan.isOrphan(link)) {
      links[size] = link;
      areBots[size++] = isBot;
      if (size == BUFFERED_CLICKS) {
        flush();
      }
    }
  }

  @Override
  public void flush() {
    totals.addEach(links, areBots, size);
    size = 0;
  }
}
