package gotourl.io;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.Optional;

/**
 * Logs the result of reloading a file, and keeps a failure for the health check until a reload
 * succeeds. Thread-safe.
 */
public final class ReloadStatus {

  private final Logger log;
  private volatile Optional<String> failure = Optional.empty();

  public ReloadStatus(Logger log) {
    this.log = log;
  }

  public void succeeded(String message) {
    failure = Optional.empty();
    log.log(Level.INFO, message);
  }

  public void failed(String message) {
    failure = Optional.of(message);
    log.log(Level.WARNING, message);
  }

  public Optional<String> failure() {
    return failure;
  }
}
