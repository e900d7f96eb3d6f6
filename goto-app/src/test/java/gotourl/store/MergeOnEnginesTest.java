package gotourl.store;

import gotourl.http.fixture.EmbeddedTestStore;
import gotourl.link.LinkStore;
import gotourl.support.SharedTestStore;
import gotourl.transfer.MergeContract;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;

class MergeOnEnginesTest {

  @Nested
  class Embedded extends MergeContract {
    @AutoClose private final EmbeddedTestStore store = EmbeddedTestStore.open();

    @Override
    protected LinkStore store() {
      return store.served();
    }
  }

  @Nested
  @Tag("cluster")
  class Cassandra extends MergeContract {
    @AutoClose private final SharedTestStore store = SharedTestStore.open();

    @Override
    protected LinkStore store() {
      return store.served();
    }
  }
}
