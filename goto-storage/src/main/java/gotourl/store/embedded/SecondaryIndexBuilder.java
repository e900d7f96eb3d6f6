package gotourl.store.embedded;

import static java.util.concurrent.CompletableFuture.completedFuture;

import gotourl.link.Link;
import gotourl.link.StillIndexingException;
import gotourl.store.embedded.table.NumberedLinks;
import gotourl.store.embedded.table.ReuseIndex;
import gotourl.store.embedded.table.SimilarCodes;
import gotourl.store.embedded.table.StoreTables;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.function.BooleanSupplier;
import java.util.function.LongConsumer;

/**
 * Fills {@link SimilarCodes} and the {@link ReuseIndex} in the background with the links that
 * existed when the store was opened. Maintenance does this at a low priority, until a request needs
 * the index. A separate thread then finishes it without pauses. It repeats the link that
 * maintenance is working on instead of waiting for it, which can take long on a busy machine.
 */
final class SecondaryIndexBuilder implements Maintenance.Task {

  /**
   * The number of links to index per maintenance round. A round then takes under a second, and
   * indexing 100 million links takes a few minutes.
   */
  private static final int TURN_LINKS = 250_000;

  /** The size of a store that is indexed on the caller's thread, in about a millisecond. */
  private static final int FEW_LINKS = 1_000;

  /** How long visitors wait for the index, in total. It is enough for a few million links. */
  private static final Duration VISITORS_WAIT = Duration.ofSeconds(2);

  private final long end;
  private final LongConsumer indexLink;
  private final Runnable onComplete;

  /** The threads that read links share this lock, and {@link #close} takes it exclusively. */
  private final ReadWriteLock access = new ReentrantReadWriteLock();

  private final AtomicLong next = new AtomicLong();
  private volatile boolean isClosed;
  private volatile Rush rush = new Rush(completedFuture(null), completedFuture(null));

  /** The work of the separate thread, and a stage that also completes after VISITORS_WAIT. */
  private record Rush(CompletableFuture<Void> done, CompletableFuture<Void> doneOrLate) {}

  /** Indexes the links with numbers below {@code end}. Both callbacks must be idempotent. */
  SecondaryIndexBuilder(long end, LongConsumer indexLink, Runnable onComplete) {
    this.end = end;
    this.indexLink = indexLink;
    this.onComplete = onComplete;
  }

  static SecondaryIndexBuilder of(StoreTables tables) {
    NumberedLinks links = tables.links().byNumber();
    SimilarCodes similar = tables.similar();
    ReuseIndex reuse = tables.secondary().reuse();
    return new SecondaryIndexBuilder(
        tables.links().nextNumber(),
        number -> {
          Link link = links.link(number);
          if (link != null) {
            similar.add(similar.entry(link.key()), number);
            similar.addSpelling(link.key(), number);
            if (reuse != null) {
              reuse.add(link.key(), link.content(), number);
            }
          }
        },
        reuse == null ? () -> {} : reuse::complete);
  }

  boolean isComplete() {
    return next.get() == end;
  }

  /** Returns a stage that completes when all links are indexed. */
  CompletionStage<Void> whenComplete() {
    return isComplete() ? completedFuture(null) : rush().done;
  }

  /** Works like {@link #whenComplete}, but also completes once visitors have waited too long. */
  CompletionStage<Void> whenCompleteOrLate() {
    return isComplete() ? completedFuture(null) : rush().doneOrLate;
  }

  private synchronized Rush rush() {
    if (rush.done.isDone()) {
      CompletableFuture<Void> done =
          CompletableFuture.runAsync(
              this::finish,
              end <= FEW_LINKS ? Runnable::run : task -> new Thread(task, "goto-index").start());
      rush =
          new Rush(
              done,
              done.copy().completeOnTimeout(null, VISITORS_WAIT.toMillis(), TimeUnit.MILLISECONDS));
    }
    return rush;
  }

  private void finish() {
    indexWhile(() -> true);
    if (!isComplete()) {
      throw new StillIndexingException();
    }
  }

  @Override
  public void perform() {
    long turnEnd = next.get() + TURN_LINKS;
    indexWhile(() -> next.get() < turnEnd && rush.done.isDone());
  }

  private void indexWhile(BooleanSupplier condition) {
    access.readLock().lock();
    try {
      for (long number = next.get(); number < end; number = next.get()) {
        if (isClosed || !condition.getAsBoolean()) {
          return;
        }
        indexLink.accept(number);
        next.compareAndSet(number, number + 1);
      }
      onComplete.run();
    } finally {
      access.readLock().unlock();
    }
  }

  /** Stops indexing, and waits until no thread reads the links for it. */
  @SuppressWarnings("LockNotBeforeTry") // Nothing runs under the lock.
  void close() {
    isClosed = true;
    access.writeLock().lock();
    access.writeLock().unlock();
  }
}
