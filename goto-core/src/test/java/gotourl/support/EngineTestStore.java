package gotourl.support;

import gotourl.link.AddOptions;
import gotourl.link.DeletedRow;
import gotourl.link.LinkContent;
import gotourl.link.LinkStore;
import gotourl.link.code.CodeBatch;
import gotourl.link.code.LinkKey;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.opentest4j.TestAbortedException;

/**
 * Lets a test server run on a real storage engine. When the test writes to this object directly,
 * for example to set up links, the write is complete when the call returns, as in {@link
 * MemoryStore}. Writes by the server stay asynchronous.
 */
public abstract class EngineTestStore extends ForwardingStore implements TestStore {

  private final Served served;

  protected EngineTestStore(LinkStore engine) {
    this(new Served(engine));
  }

  private EngineTestStore(Served served) {
    super(served);
    this.served = served;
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
    throw new TestAbortedException("the state of a real engine's reuse index cannot be set");
  }

  private static <O> CompletionStage<O> awaited(CompletionStage<O> stage) {
    return CompletableFuture.completedFuture(stage.toCompletableFuture().join());
  }

  @Override
  public CompletionStage<Added> add(LinkKey key, LinkContent content, AddOptions options) {
    return awaited(super.add(key, content, options));
  }

  @Override
  public CompletionStage<Replaced> replace(LinkKey key, int version, LinkContent content) {
    return awaited(super.replace(key, version, content));
  }

  @Override
  public CompletionStage<Removed> remove(LinkKey key, int version, List<DeletedRow> rows) {
    return awaited(super.remove(key, version, rows));
  }

  /**
   * The store that the server uses. It forwards calls to the engine, unless the test has made
   * writes fail.
   */
  private static final class Served extends ForwardingStore {

    private final LinkStore engine;
    private volatile @Nullable Unsaved refusing;

    Served(LinkStore engine) {
      super(engine);
      this.engine = engine;
    }

    // ForwardingStore does not forward the next four methods. Without these overrides, the default
    // methods of LinkStore would run instead of the engine's implementations.

    @Override
    public Peek peekToRedirect(LinkKey key) {
      return engine.peekToRedirect(key);
    }

    @Override
    public void prefetch(CodeBatch codes) {
      engine.prefetch(codes);
    }

    @Override
    public CompletionStage<Boolean> hasIndexedSpellings() {
      return engine.hasIndexedSpellings();
    }

    @Override
    public Optional<Unsaved> unreadableReason(LinkKey key) {
      return engine.unreadableReason(key);
    }

    private <O> CompletionStage<O> unlessRefusing(
        Supplier<CompletionStage<O>> save, Function<Unsaved, O> refusal) {
      Unsaved now = refusing;
      return now == null ? save.get() : CompletableFuture.completedFuture(refusal.apply(now));
    }

    @Override
    public CompletionStage<Added> add(LinkKey key, LinkContent content, AddOptions options) {
      return unlessRefusing(() -> super.add(key, content, options), unsaved -> unsaved);
    }

    @Override
    public CompletionStage<Replaced> replace(LinkKey key, int version, LinkContent content) {
      return unlessRefusing(() -> super.replace(key, version, content), unsaved -> unsaved);
    }

    @Override
    public CompletionStage<Moved> move(
        LinkKey key, int version, LinkKey to, LinkContent content, boolean redirectsOldCode) {
      return unlessRefusing(
          () -> super.move(key, version, to, content, redirectsOldCode), unsaved -> unsaved);
    }

    @Override
    public CompletionStage<Removed> remove(LinkKey key, int version, List<DeletedRow> rows) {
      return unlessRefusing(() -> super.remove(key, version, rows), unsaved -> unsaved);
    }

    @Override
    public CompletionStage<Removed> purge(LinkKey key, int version) {
      return unlessRefusing(() -> super.purge(key, version), unsaved -> unsaved);
    }

    @Override
    public CompletionStage<Charged> countVisits(LinkKey key, long number, int count) {
      return unlessRefusing(() -> super.countVisits(key, number, count), unsaved -> unsaved);
    }

    @Override
    public CompletionStage<Claimed> claim(int sequence, long floor, int count) {
      return unlessRefusing(() -> super.claim(sequence, floor, count), unsaved -> unsaved);
    }
  }
}
