package gotourl.http.api.compat;

import gotourl.http.api.message.ApiRequest;
import org.jspecify.annotations.Nullable;

/** Cancels the current step of a request when its client stops waiting. */
final class StepCancellation {
  private final ApiRequest request;
  private volatile @Nullable Runnable current;
  private volatile boolean isGivenUp;

  StepCancellation(ApiRequest request) {
    this.request = request;
  }

  /** Replaces the previous step's action, which may run twice. Call it on the request's thread. */
  void set(Runnable cancel) {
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
