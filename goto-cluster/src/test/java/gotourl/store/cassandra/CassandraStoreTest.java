package gotourl.store.cassandra;

import gotourl.link.LinkStore;
import gotourl.link.LinkStore.Peek;
import gotourl.link.code.LinkKey;
import gotourl.support.CassandraKeyspaces;
import gotourl.support.Listings;
import gotourl.support.SearchingStoreContract;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;

@Tag("cluster")
class CassandraStoreTest extends SearchingStoreContract {

  @Override
  protected LinkStore create(boolean foldsCase) throws Exception {
    return TestStores.open(CassandraKeyspaces.empty(foldsCase));
  }

  @Override
  @AfterEach
  protected void close() {
    super.close();
    CassandraKeyspaces.release();
  }

  @Override
  protected int rounds(int usual) {
    return Math.max(20, usual / 20);
  }

  @Override
  protected Peek newest(LinkStore store, LinkKey key) {
    return Listings.page(store.history(key)).links().stream()
        .findFirst()
        .<Peek>map(Peek.Found::new)
        .orElse(Peek.Absent.ABSENT);
  }
}
