package gotourl.transfer;

import gotourl.concurrent.BatchRunner;
import gotourl.concurrent.Blocking;
import gotourl.concurrent.Retry;
import gotourl.link.Link;
import gotourl.link.LinkContent;
import gotourl.link.LinkStore;
import gotourl.link.LinkStore.Replaced;
import gotourl.link.LinkStore.Unsaved;
import gotourl.transfer.model.RowReport.Outcome;
import gotourl.transfer.model.TransferException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Saves the edits of a replacement or an undo through a {@link BatchRunner}, and records them in
 * the undo log. No edit is saved before its batch is complete. Not thread-safe.
 */
final class BatchSaver {

  interface Writer {
    /** Saves the content if the link still has this version. */
    Replaced replace(Link link, LinkContent content);
  }

  /** The job that uses this saver. */
  interface Stoppable {
    void throwIfCancelled();

    /** Returns the exception that ends the job for this reason. */
    TransferException stopped(String why);
  }

  private final class Saving implements BatchRunner.Row<Replaced> {
    private final Link link;
    private final LinkContent content;
    private final Consumer<Replaced> whenSettled;

    Saving(Link link, LinkContent content, Consumer<Replaced> whenSettled) {
      this.link = link;
      this.content = content;
      this.whenSettled = whenSettled;
    }

    @Override
    public void announce() {
      changes.announce(link.key(), content.target());
    }

    @Override
    public CompletionStage<Replaced> start() {
      return Blocking.start(() -> writer.replace(link, content));
    }

    @Override
    public @Nullable Duration retryDelay(Replaced outcome) {
      if (outcome instanceof Unsaved unsaved && !unsaved.cause().isRefusal()) {
        job.throwIfCancelled();
        return SaveRetry.delay(unsaved);
      }
      return null;
    }

    /** Saves the link again, unless the failed attempt succeeded after all or still might have. */
    @Override
    public CompletionStage<Replaced> retry(Replaced outcome) {
      return outcome instanceof Unsaved failed && failed.write().isPresent()
          ? failed.settle(LinkStore.Saved::new, still -> still)
          : start();
    }

    @Override
    public void finish(Replaced outcome) {
      switch (outcome) {
        case LinkStore.Saved(Link saved) -> changes.settled(Outcome.REPLACED, saved);
        case Unsaved unsaved when !unsaved.cause().isRefusal() ->
            throw job.stopped(unsaved.message());
        default -> changes.settled(Outcome.TAKEN, null);
      }
      whenSettled.accept(outcome);
    }
  }

  private final Writer writer;
  private final ChangeListener changes;
  private final Stoppable job;
  private final BatchRunner batch;

  BatchSaver(Writer writer, Retry retry, ChangeListener changes, Stoppable job) {
    this.writer = writer;
    this.changes = changes;
    this.job = job;
    this.batch =
        new BatchRunner(ImportPipeline.MAX_EDITS, ImportPipeline.MAX_BYTES)
            .retrying(retry)
            .inGroups(Integer.MAX_VALUE, changes::flush);
  }

  /**
   * Adds a change to the batch, and saves the batch first if it is full.
   *
   * @param whenSettled receives the final outcome, and must not add changes
   */
  void add(Link link, LinkContent content, Consumer<Replaced> whenSettled) {
    int bytes = content.footprint() + link.footprint();
    if (!batch.hasRoom(bytes)) {
      flush();
    }
    batch.add(List.of(), bytes, new Saving(link, content, whenSettled));
  }

  /** Saves the batch. Throws {@link TransferException} if the store keeps failing. */
  void flush() {
    batch.finishAll();
  }
}
