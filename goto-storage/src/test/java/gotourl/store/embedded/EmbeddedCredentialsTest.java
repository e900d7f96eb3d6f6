package gotourl.store.embedded;

import gotourl.access.CredentialStore;
import gotourl.journal.SyncPolicy;
import gotourl.store.embedded.search.SimStore;
import gotourl.support.CredentialStoreContract;
import gotourl.support.SimDisk;
import java.util.concurrent.CompletionStage;

class EmbeddedCredentialsTest extends CredentialStoreContract {

  private static final int SEGMENT_BYTES = 1 << 13;

  private final SimDisk disk = new SimDisk(1);

  @SuppressWarnings("NullAway.Init") // Set by create(), which runs before each test.
  private EmbeddedStore store;

  @Override
  protected CredentialStore create() throws Exception {
    store = SimStore.open(disk, SyncPolicy.ALWAYS, SEGMENT_BYTES, () -> now, false);
    return store.credentials();
  }

  @Override
  protected CredentialStore reopen() throws Exception {
    store.close();
    return create();
  }

  @Override
  protected <T> T join(CompletionStage<T> stage) {
    while (store.saveOnce()) {
      // Each call saves one batch of queued writes. Repeat until none are left.
    }
    return super.join(stage);
  }
}
