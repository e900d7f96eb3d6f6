package gotourl.store.clicks;

import gotourl.click.Click;
import gotourl.click.ClickFilter;
import gotourl.click.ClickStore;
import java.io.IOException;
import java.lang.System.Logger.Level;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.Map;

/** Keeps the clicks that a server has counted since its start when a restore replaces its files. */
public final class ClickCarryOver {

  /** Limits {@link #earlier} to about 3 MB. */
  private static final int MAX_EARLIER = 50_000;

  public interface Restore {
    void run() throws IOException;
  }

  private final Path data;
  private final ClickFilter latest;

  /**
   * The number of clicks by hash code that match {@link #latest} but predate the start. Times are
   * stored in whole minutes, and the clock may have been set back.
   */
  private final Map<Integer, Integer> earlier = new HashMap<>();

  /** Marks the start. Call it before the server counts clicks. */
  public ClickCarryOver(Path data, Instant now) {
    this.data = data;
    this.latest = ClickFilter.ALL.between(now.truncatedTo(ChronoUnit.MINUTES), Instant.MAX);
    try (EmbeddedClicks clicks = EmbeddedClicks.openForReading(data)) {
      forEachLatest(
          clicks,
          click -> {
            if (earlier.size() < MAX_EARLIER) {
              earlier.merge(click.hashCode(), 1, Integer::sum);
            }
          });
    } catch (IOException e) { // Damaged clicks must not prevent a start.
      System.getLogger(ClickCarryOver.class.getName())
          .log(Level.WARNING, "cannot read the latest clicks: " + e.getMessage());
    }
  }

  /**
   * Runs a restore of the locked directory, and then durably adds the clicks. Call it only once.
   */
  public void keepAcross(Restore restore) throws IOException {
    // A store maps or loads all its files, so it stays readable after they have been replaced.
    try (EmbeddedClicks before = EmbeddedClicks.openForReading(data)) {
      restore.run();
      try (EmbeddedClicks restored = openForImport();
          ClickStore.Import added = restored.beginImport()) {
        forEachLatest(
            before,
            click -> {
              if (earlier.getOrDefault(click.hashCode(), 0) > 0) {
                earlier.merge(click.hashCode(), -1, Integer::sum);
              } else {
                added.add(click);
              }
            });
      }
    }
  }

  /** Opens a store whose clock stands still, which leaves merging and expiry to the server. */
  private EmbeddedClicks openForImport() throws IOException {
    EmbeddedClicks clicks =
        EmbeddedClicks.open(
            ClickDisks.in(data),
            Integer.MAX_VALUE,
            click -> Click.withoutDetails(click.link(), Instant.ofEpochMilli(click.millis())),
            InstantSource.fixed(latest.from()));
    clicks.start(() -> {});
    return clicks;
  }

  private void forEachLatest(EmbeddedClicks clicks, ClickStore.Sink sink) throws IOException {
    clicks.forEach(latest, sink);
    clicks.forEach(latest.on(ClickFilter.Links.Orphans.ORPHANS), sink);
  }
}
