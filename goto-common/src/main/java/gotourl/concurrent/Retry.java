package gotourl.concurrent;

import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * Repeats an operation that fails temporarily, with a pause between attempts. It gives up when no
 * attempts are left, or when a pause is interrupted. In that case, it restores the interrupt flag.
 */
public record Retry(int maxAttempts, Pause pause) {

  public interface Call<T, X extends Exception> {
    T call() throws X;
  }

  /** A further attempt that depends on the outcome of the previous one. */
  public interface Repetition<T, X extends Exception> {
    T after(T previous) throws X;
  }

  /** Decides which failures are temporary. */
  public interface Delay<T> {

    /** Returns the pause after this many attempts, or null if the outcome is final. */
    @Nullable Duration after(T outcome, int attempts);
  }

  /** Returns the first final outcome, or the last outcome after giving up. */
  public <T, X extends Exception> T run(Call<T, X> call, Delay<T> delay) throws X {
    return repeat(call.call(), _ -> call.call(), delay);
  }

  /** Works like {@link #run}, for an operation whose first attempt has already been made. */
  public <T, X extends Exception> T repeat(T first, Repetition<T, X> next, Delay<T> delay)
      throws X {
    T outcome = first;
    for (int attempts = 1; tryPause(attempts, delay.after(outcome, attempts)); attempts++) {
      outcome = next.after(outcome);
    }
    return outcome;
  }

  /** Returns the first result. Throws the first final exception, or the last after giving up. */
  public <T, X extends Exception> T call(Call<T, X> call, Delay<RuntimeException> delay) throws X {
    for (int attempts = 1; ; attempts++) {
      try {
        return call.call();
      } catch (RuntimeException e) {
        if (!tryPause(attempts, delay.after(e, attempts))) {
          throw e;
        }
      }
    }
  }

  private boolean tryPause(int attempts, @Nullable Duration time) {
    if (time == null || attempts >= maxAttempts) {
      return false;
    }
    try {
      pause.of(time);
      return true;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return false;
    }
  }

  /** Sleeps, for example before a retry. Tests replace it to avoid waiting. */
  public interface Pause {
    void of(Duration time) throws InterruptedException;
  }
}
