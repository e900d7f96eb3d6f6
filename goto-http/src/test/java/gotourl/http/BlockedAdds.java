package gotourl.http;

import gotourl.link.AddOptions;
import gotourl.link.LinkContent;
import gotourl.link.code.LinkKey;
import gotourl.support.ForwardingStore;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.LinkedBlockingQueue;

/** Holds every add of a server back until the test lets it go. */
public final class BlockedAdds {

  private final LinkedBlockingQueue<Runnable> adds = new LinkedBlockingQueue<>();

  public TestServer.Setup setup() {
    return TestServer.Setup.USUAL.around(store ->
        new ForwardingStore(store) {
          @Override
          public CompletionStage<Added> add(LinkKey key, LinkContent draft, AddOptions manner) {
            CompletableFuture<Added> held = new CompletableFuture<>();
            adds.add(
                () -> held.complete(super.add(key, draft, manner).toCompletableFuture().join()));
            return held;
          }
        });
  }

  /** Waits for the next add; running it lets it go. */
  public Runnable take() throws InterruptedException {
    return adds.take();
  }

  void letOneGo() throws InterruptedException {
    take().run();
  }
}
