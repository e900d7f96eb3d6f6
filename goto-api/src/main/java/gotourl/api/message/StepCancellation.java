package gotourl.api.message;

import org.jspecify.annotations.Nullable;

/** Cancels the current step of a request when its client stops waiting. */
public final class StepCancellation {
  private final ApiRequest request;
  private volatile @Nullable Runnable current;
  private volatile boolean isGivenUp;

  public StepCancellation(ApiRequest request) {
    this.request = request;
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
