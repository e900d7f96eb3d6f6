package gotourl.store.embedded;

import gotourl.journal.Batch;
import gotourl.journal.Save;
import gotourl.journal.Save.Refusal;
import gotourl.journal.SaveLoop;
import java.util.concurrent.CompletableFuture;

/** A task that runs on the save loop while the submitting thread waits. */
abstract class SaveLoopTask extends Save {

  private final CompletableFuture<Boolean> done = new CompletableFuture<>();

  SaveLoopTask() {
    super(0);
  }

  /** Runs the task. Returns false if the save loop rejected the task or a disk operation failed. */
  final boolean run(SaveLoop loop) {
    loop.submit(this);
    while (!loop.hasThread() && !done.isDone()) {
      loop.saveOnce();
    }
    return done.join();
  }

  @Override
  protected void decide(Batch batch) {}

  @Override
  protected void publish() {}

  @Override
  protected final void acknowledge() {
    done.complete(true);
  }

  @Override
  protected final void refuse(Refusal refusal) {
    done.complete(false);
  }

  @Override
  protected final void fail(RuntimeException defect) {
    done.completeExceptionally(defect);
  }

  /** Makes all earlier writes durable, even under a relaxed sync policy. */
  static final class SyncTask extends SaveLoopTask {

    @Override
    protected void decide(Batch batch) {
      batch.mustSync();
    }
  }
}
