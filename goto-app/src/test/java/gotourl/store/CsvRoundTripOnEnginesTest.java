package gotourl.store;

import gotourl.http.fixture.EmbeddedTestStore;
import gotourl.link.LinkStore;
import gotourl.support.SharedTestStore;
import gotourl.transfer.CsvRoundTripContract;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;

class CsvRoundTripOnEnginesTest {

  @Nested
  class Embedded extends CsvRoundTripContract {
    @AutoClose private final EmbeddedTestStore store = EmbeddedTestStore.open();

    @Override
    protected LinkStore store() {
      return store.served();
    }
  }

  @Nested
  @Tag("cluster")
  class Cassandra extends CsvRoundTripContract {
    @AutoClose private final SharedTestStore store = SharedTestStore.open();

    @Override
    protected LinkStore store() {
      return store.served();
    }
  }
}
