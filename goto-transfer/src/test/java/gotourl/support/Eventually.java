package gotourl.support;

import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.function.Predicate;

/** Waits for the result of background work. */
public final class Eventually {

  private static final Duration PAUSE = Duration.ofMillis(50);
  private static final int MAX_ATTEMPTS = 1_200;

  private Eventually() {}

  /** Repeats a call until its result passes a test, and fails after about a minute. */
  public static <T> T await(Callable<T> call, Predicate<T> wanted) throws Exception {
    for (int attempt = 1; ; attempt++) {
      T result = call.call();
      if (wanted.test(result)) {
        return result;
      }
      if (attempt == MAX_ATTEMPTS) {
        throw new AssertionError("the expected result never came; the last one was " + result);
      }
      Thread.sleep(PAUSE);
    }
  }
}
