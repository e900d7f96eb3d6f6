package gotourl.concurrent;

import java.time.Duration;

/** Sleeps, for example before a retry. Tests replace it to avoid waiting. */
public interface Pause {
  void of(Duration time) throws InterruptedException;
}
