package gotourl.transfer;

import gotourl.concurrent.Retry;
import gotourl.link.Link;
import gotourl.link.LinkContent;
import gotourl.link.LinkStore;
import gotourl.link.LinkStore.Replaced;
import gotourl.link.LinkStore.Unsaved;
import gotourl.transfer.model.RowReport.Outcome;
import gotourl.transfer.model.TransferException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Saves new versions of links in batches, and records them in the undo log. The saves of a batch
 * run concurrently, so that they share their syncs. Temporary failures are retried. Not
 * thread-safe.
 */
final class BatchSaver {

  interface Writer {
    /** Saves the content if the link still has this version. */
    CompletionStage<Replaced> replace(Link link, LinkContent content);
  }

  /** The job that uses this saver. */
  interface Stoppable {
    void throwIfCancelled();

    /** Returns the exception that ends the job for this reason. */
    TransferException stopped(String why);
  }

  private final class Saving {
    private final Link link;
    private final LinkContent content;
    private final Consumer<Replaced> whenSettled;
    private CompletableFuture<Replaced> outcome = new CompletableFuture<>();

    Saving(Link link, LinkContent content, Consumer<Replaced> whenSettled) {
      this.link = link;
      this.content = content;
      this.whenSettled = whenSettled;
    }

    void begin() {
      outcome = writer.replace(link, content).toCompletableFuture();
    }

    /** Saves the link again, unless the failed attempt succeeded after all or still might have. */
    void retry(Unsaved failed) {
      if (failed.write().isEmpty()) {
        begin();
      } else {
        outcome =
            failed.<Replaced>settle(LinkStore.Saved::new, still -> still).toCompletableFuture();
      }
    }
  }

  private final Writer writer;
  private final Retry retry;
  private final ChangeListener changes;
  private final Stoppable job;
  private final List<Saving> batch = new ArrayList<>();
  private int bytes;

  BatchSaver(Writer writer, Retry retry, ChangeListener changes, Stoppable job) {
    this.writer = writer;
    this.retry = retry;
    this.changes = changes;
    this.job = job;
  }

  /**
   * Adds a change to the batch, and saves the batch if it is full.
   *
   * @param whenSettled receives the final outcome, and must not add changes
   */
  void add(Link link, LinkContent content, Consumer<Replaced> whenSettled) {
    batch.add(new Saving(link, content, whenSettled));
    bytes += content.footprint() + link.footprint();
    if (bytes >= ImportPipeline.MAX_BYTES) {
      flush();
    }
  }

  /** Saves the batch. Throws {@link TransferException} if the store keeps failing. */
  void flush() {
    if (batch.isEmpty()) {
      return;
    }
    batch.forEach(each -> changes.announce(each.link.key(), each.content.target()));
    changes.flush();
    batch.forEach(Saving::begin);
    batch.forEach(this::settle);
    batch.clear();
    bytes = 0;
  }

  private void settle(Saving saving) {
    Replaced outcome =
        retry.repeat(
            saving.outcome.join(),
            _ -> {
              retryAll();
              return saving.outcome.join();
            },
            (last, _) -> delay(last));
    switch (outcome) {
      case LinkStore.Saved(Link link) -> changes.settled(Outcome.REPLACED, link);
      case Unsaved unsaved when isRetryable(unsaved) -> throw job.stopped(unsaved.message());
      default -> changes.settled(Outcome.TAKEN, null);
    }
    saving.whenSettled.accept(outcome);
  }

  private @Nullable Duration delay(Replaced outcome) {
    if (outcome instanceof Unsaved unsaved && isRetryable(unsaved)) {
      job.throwIfCancelled();
      return SaveRetry.delay(unsaved);
    }
    return null;
  }

  private void retryAll() {
    for (Saving each : batch) {
      if (each.outcome.join() instanceof Unsaved failed && isRetryable(failed)) {
        each.retry(failed);
      }
    }
  }

  private static boolean isRetryable(Unsaved unsaved) {
    return switch (unsaved.cause()) {
      case QUEUE_FULL, DISK, UNREACHABLE, UNCONFIRMED, CONFLICTS, SUPERSEDED, CLOSED -> true;
      case DAMAGE,
          NEWER_VERSION,
          RETRY_KEYS_FULL,
          DOMAIN,
          DOUBLE_REMOVAL,
          TOO_MANY_TAGS,
          TOO_MANY_DELETED_CODES,
          DOCUMENTS_FULL ->
          false;
    };
  }
}
