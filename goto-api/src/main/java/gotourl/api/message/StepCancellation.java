package gotourl.api.message;

import gotourl.link.PendingPage;
import java.lang.ref.WeakReference;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Cancels the current step of a request when its client stops waiting. */
public final class StepCancellation {
  private final ApiRequest request;
  private volatile @Nullable Runnable current;
  private volatile boolean isGivenUp;

  public StepCancellation(ApiRequest request) {
    this.request = request;
  }

  /** Returns a function that makes each search in turn end when the client stops waiting. */
  public static Consumer<PendingPage> ofSearches(ApiRequest request) {
    StepCancellation steps = new StepCancellation(request);
    // Register now, so that a search does not replace an action that the caller registers later.
    steps.set(() -> {});
    return search -> {
      WeakReference<PendingPage> running = new WeakReference<>(search);
      steps.set(() -> cancel(running));
    };
  }

  /** The reference is weak so that a request does not keep a search result alive. */
  private static void cancel(WeakReference<PendingPage> search) {
    PendingPage page = search.get();
    if (page != null) {
      boolean _ = page.cancel(true);
    }
  }

  /**
   * Replaces the previous step's action, which may run twice. The first call registers with the
   * request, and must be made on its thread.
   */
  public void set(Runnable cancel) {
    boolean isFirst = current == null;
    current = cancel;
    if (isFirst) {
      request.whenGivenUp(this::giveUp);
    } else if (isGivenUp) {
      cancel.run();
    }
  }

  private void giveUp() {
    isGivenUp = true;
    Runnable cancel = current;
    if (cancel != null) {
      cancel.run();
    }
  }
}
