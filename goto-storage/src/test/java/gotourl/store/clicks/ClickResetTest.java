package gotourl.store.clicks;

import gotourl.click.Click;
import gotourl.click.ClickRing;
import gotourl.click.ClickStore;
import gotourl.support.ClickResetContract;
import java.io.IOException;
import java.nio.file.Path;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

class ClickResetTest extends ClickResetContract {

  private final List<Click> recorded = new ArrayList<>();
  private EmbeddedClicks store;
  private ClickRing ring;

  @BeforeEach
  void open(@TempDir Path directory) throws IOException {
    store =
        EmbeddedClicks.open(
            ClickDisks.in(directory), 400, entry -> recorded.get((int) entry.millis()), () -> now);
    ring = store.rings().newRing();
  }

  @AfterEach
  void close() throws IOException {
    store.close();
  }

  @Override
  protected ClickStore store() {
    return store;
  }

  @Override
  protected void redirect(long link, int visitor) {
    recorded.add(Click.at(link, now.truncatedTo(ChronoUnit.SECONDS)).visitor(visitor).build());
    if (ring.begin(link, 0, recorded.size() - 1L)) {
      ring.field("");
      ring.field("");
      ring.field("");
      ring.end(new byte[0]);
    }
  }

  @Override
  protected void flush() {
    store.intake().recordRemaining();
  }
}
