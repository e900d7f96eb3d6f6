package gotourl.support;

import gotourl.link.AddOptions;
import gotourl.link.LinkContent;
import gotourl.link.LinkStore;
import gotourl.link.code.LinkKey;
import gotourl.store.cassandra.TestStores;
import gotourl.store.cassandra.session.ClusterException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.opentest4j.TestAbortedException;

/**
 * The store of a test's server on a cluster. What the test itself saves is saved when the call
 * returns, as in memory.
 */
public final class SharedTestStore extends ForwardingStore implements TestStore {

  private final Served served;

  private SharedTestStore(Served served) {
    super(served);
    this.served = served;
  }

  public static SharedTestStore open() {
    try {
      return new SharedTestStore(new Served(TestStores.open(CassandraKeyspaces.empty(false))));
    } catch (ClusterException e) {
      throw new AssertionError(e);
    }
  }

  @Override
  public LinkStore served() {
    return served;
  }

  @Override
  public void refuseWith(@Nullable Unsaved unsaved) {
    served.refusing = unsaved;
  }

  @Override
  public void reuse(Reuse other) {
    throw new TestAbortedException("the index of a cluster cannot be turned off");
  }

  private static <O> CompletionStage<O> awaited(CompletionStage<O> stage) {
    return CompletableFuture.completedFuture(stage.toCompletableFuture().join());
  }

  @Override
  public CompletionStage<Added> add(LinkKey key, LinkContent draft, AddOptions manner) {
    return awaited(super.add(key, draft, manner));
  }

  @Override
  public CompletionStage<Replaced> replace(LinkKey key, int version, LinkContent draft) {
    return awaited(super.replace(key, version, draft));
  }

  @Override
  public CompletionStage<Removed> remove(LinkKey key, int version) {
    return awaited(super.remove(key, version));
  }

  @Override
  public void close() {
    super.close();
    CassandraKeyspaces.release();
  }

  /** What the server itself asks. */
  private static final class Served extends ForwardingStore {

    private volatile @Nullable Unsaved refusing;

    Served(LinkStore store) {
      super(store);
    }

    private <O> CompletionStage<O> unlessRefusing(
        Supplier<CompletionStage<O>> save, Function<Unsaved, O> refusal) {
      Unsaved now = refusing;
      return now == null ? save.get() : CompletableFuture.completedFuture(refusal.apply(now));
    }

    @Override
    public CompletionStage<Added> add(LinkKey key, LinkContent draft, AddOptions manner) {
      return unlessRefusing(() -> super.add(key, draft, manner), unsaved -> unsaved);
    }

    @Override
    public CompletionStage<Replaced> replace(LinkKey key, int version, LinkContent draft) {
      return unlessRefusing(() -> super.replace(key, version, draft), unsaved -> unsaved);
    }

    @Override
    public CompletionStage<Moved> move(
        LinkKey key, int version, LinkKey to, LinkContent draft, boolean redirectsOldCode) {
      return unlessRefusing(
          () -> super.move(key, version, to, draft, redirectsOldCode), unsaved -> unsaved);
    }

    @Override
    public CompletionStage<Removed> remove(LinkKey key, int version) {
      return unlessRefusing(() -> super.remove(key, version), unsaved -> unsaved);
    }

    @Override
    public CompletionStage<Removed> purge(LinkKey key, int version) {
      return unlessRefusing(() -> super.purge(key, version), unsaved -> unsaved);
    }

    @Override
    public CompletionStage<Charged> countVisit(LinkKey key, long number) {
      return unlessRefusing(() -> super.countVisit(key, number), unsaved -> unsaved);
    }

    @Override
    public CompletionStage<Claimed> claim(int sequence, long floor, int count) {
      return unlessRefusing(() -> super.claim(sequence, floor, count), unsaved -> unsaved);
    }
  }
}
