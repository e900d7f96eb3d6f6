package gotourl.store.cassandra.migration;

import static org.assertj.core.api.Assertions.assertThat;

import gotourl.click.Click;
import gotourl.click.Click.Campaign;
import gotourl.click.ClickFilter;
import gotourl.click.FirstClick;
import gotourl.click.LinkNumbers;
import gotourl.support.MemoryClicks;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class ClickTransferTest {

  private static final Instant TIME = Instant.parse("2026-01-01T10:00:00Z");

  private final MemoryClicks source = new MemoryClicks();
  private final MemoryClicks target = new MemoryClicks();

  private long copy() throws IOException {
    try (ClickTransfer transfer =
        new ClickTransfer(source, target, target.beginImport(), link -> link + 10)) {
      transfer.copy(LinkNumbers.of(1), Instant.MIN);
      return transfer.added();
    }
  }

  private static Click expired(long link) {
    return Click.at(link, TIME).storedRule("00c0ffee").first(FirstClick.TODAY).build();
  }

  private static Click scan(long link) {
    return Click.at(link, TIME.plusSeconds(5))
        .isQr(true)
        .campaign(new Campaign("a", "", ""))
        .build();
  }

  @Test
  void copiesEachClickOnceWithItsPropertiesAndNewLinkNumber() throws IOException {
    source.add(expired(1));
    assertThat(copy()).isEqualTo(1);
    source.add(scan(1));
    assertThat(copy()).isEqualTo(1);
    assertThat(copy()).isZero();

    List<Click> copied = new ArrayList<>();
    target.forEach(ClickFilter.ALL, copied::add);
    assertThat(copied).containsExactly(expired(11), scan(11));
  }
}
