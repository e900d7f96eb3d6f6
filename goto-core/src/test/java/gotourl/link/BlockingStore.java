package gotourl.link;

import gotourl.link.code.LinkKey;
import gotourl.support.ForwardingStore;
import gotourl.support.MemoryStore;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * An in-memory store that can simulate cache misses, delay adding links, and delay claims. A claim
 * reserves a range of numbers for generated codes. The store records the ranges that are claimed
 * and released.
 */
public final class BlockingStore extends ForwardingStore {

  private final MemoryStore memory;
  private final Queue<Runnable> held = new ArrayDeque<>();
  private final Queue<Runnable> heldAdds = new ArrayDeque<>();
  private boolean holding;
  private boolean holdingAdds;
  private boolean elsewhere;
  private boolean broken;
  public final List<Range> claims = new ArrayList<>();
  public final List<Range> releases = new ArrayList<>();

  public BlockingStore() {
    this(new MemoryStore());
  }

  private BlockingStore(MemoryStore memory) {
    super(memory);
    this.memory = memory;
  }

  public MemoryStore memory() {
    return memory;
  }

  /** Delays all later claims until {@link #resumeClaims} is called. */
  public synchronized void hold() {
    holding = true;
  }

  public void resumeClaims() {
    List<Runnable> now;
    synchronized (this) {
      holding = false;
      now = List.copyOf(held);
      held.clear();
    }
    now.forEach(Runnable::run);
  }

  /** Delays all later adds until {@link #resumeAdds} is called. */
  public synchronized void holdAdds() {
    holdingAdds = true;
  }

  public void resumeAdds() {
    List<Runnable> now;
    synchronized (this) {
      holdingAdds = false;
      now = List.copyOf(heldAdds);
      heldAdds.clear();
    }
    now.forEach(Runnable::run);
  }

  public synchronized int heldClaims() {
    return held.size();
  }

  public synchronized void hideIndex() {
    elsewhere = true;
  }

  public synchronized void breakClaims() {
    broken = true;
  }

  @Override
  public CompletionStage<Claimed> claim(int sequence, long floor, int count) {
    CompletableFuture<Claimed> stage = new CompletableFuture<>();
    Runnable answer =
        () -> {
          Claimed claimed = memory.claim(sequence, floor, count).toCompletableFuture().resultNow();
          if (claimed instanceof Range range) {
            claims.add(range);
          }
          stage.complete(claimed);
        };
    synchronized (this) {
      if (broken) {
        return CompletableFuture.failedFuture(new IllegalStateException("broken on purpose"));
      }
      if (holding) {
        held.add(answer);
        return stage;
      }
    }
    answer.run();
    return stage;
  }

  @Override
  public CompletionStage<Claimed> release(int sequence, long next, long claimedEnd) {
    releases.add(new Range(next, claimedEnd));
    return memory.release(sequence, next, claimedEnd);
  }

  @Override
  public synchronized Peek peek(LinkKey key) {
    return elsewhere ? Peek.Elsewhere.ELSEWHERE : memory.peek(key);
  }

  @Override
  public CompletionStage<Added> add(LinkKey key, LinkContent draft, AddOptions options) {
    CompletableFuture<Added> stage = new CompletableFuture<>();
    synchronized (this) {
      if (holdingAdds) {
        heldAdds.add(
            () -> stage.complete(memory.add(key, draft, options).toCompletableFuture().join()));
        return stage;
      }
    }
    return memory.add(key, draft, options);
  }
}
