package gotourl.store.clicks;

import gotourl.click.Click;
import gotourl.click.ClickRing;
import gotourl.click.ClickStore;
import gotourl.support.ClickRangeContract;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs the contract on clicks that are still in memory, and on those in monthly files. */
@ParameterizedClass
@ValueSource(booleans = {false, true})
class ClickRangeTest implements ClickRangeContract {

  private final boolean isMerged;
  private final List<Click> recorded = new ArrayList<>();
  private EmbeddedClicks store;

  ClickRangeTest(boolean isMerged) {
    this.isMerged = isMerged;
  }

  @BeforeEach
  void open(@TempDir Path directory) throws IOException {
    store =
        EmbeddedClicks.open(
            ClickDisks.in(directory),
            400,
            entry -> recorded.get((int) entry.millis()),
            InstantSource.fixed(Instant.parse("2026-12-23T12:00:00Z")));
  }

  @AfterEach
  void close() throws IOException {
    store.close();
  }

  @Override
  public ClickStore storeWith(List<Click> clicks) throws IOException {
    ClickRing ring = store.rings().newRing();
    for (Click click : clicks) {
      recorded.add(click);
      if (ring.begin(click.link(), click.target(), recorded.size() - 1L)) {
        ring.field("");
        ring.field("");
        ring.field("");
        ring.end(new byte[0]);
      }
    }
    store.intake().recordOnce();
    if (isMerged) {
      store.merge();
    }
    return store;
  }
}
