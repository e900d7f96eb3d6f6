package gotourl.server;

import gotourl.concurrent.CriticalThread;
import gotourl.console.CommandException;
import gotourl.io.FileStamp;
import gotourl.io.ReloadStatus;
import gotourl.link.url.HostListReader;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.charset.CharacterCodingException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/**
 * A text file that is reloaded whenever it changes. If the new content is invalid, the previous
 * content stays active, and {@link #reloads} has the reason.
 *
 * <p>{@link #poll} runs periodically. It loads a changed file only after two consecutive checks
 * find it unchanged, because an editor may still be writing it.
 *
 * <p>Change notifications are not used, because they miss network file systems and mounted files.
 */
final class WatchedFile implements AutoCloseable {

  private static final Logger LOG = System.getLogger(WatchedFile.class.getName());

  /**
   * The polling interval. The manual promises that changes take effect within a second, and two
   * polls plus loading the file must fit into that time.
   */
  private static final Duration POLL_INTERVAL = Duration.ofMillis(250);

  /** The maximum number of warnings, so that a repeated mistake does not flood the log. */
  private static final int MAX_WARNINGS = HostListReader.MAX_REPORTED;

  private final Path file;
  private final long maxBytes;
  private final Content content;
  private final ReloadStatus reloads = new ReloadStatus(LOG);
  private Optional<FileStamp> tried;
  private Optional<FileStamp> seen;
  private volatile boolean closed;
  private @Nullable Thread thread;

  interface Content {

    /**
     * Applies the content and returns a summary for the log.
     *
     * @throws InvalidLineException if the content is invalid, in which case nothing has changed
     */
    String load(InputStream in) throws IOException, InvalidLineException;
  }

  /** An error in a line of the file. Line numbers start at 1. */
  static final class InvalidLineException extends Exception {

    InvalidLineException(int line, String reason) {
      super("line " + line + ": " + reason);
    }
  }

  private WatchedFile(Path file, long maxBytes, Content content, Optional<FileStamp> stamp) {
    this.file = file;
    this.maxBytes = maxBytes;
    this.content = content;
    this.tried = stamp;
    this.seen = stamp;
  }

  /** Loads the file at startup, and fails if it is invalid or larger than {@code maxBytes}. */
  static WatchedFile open(Path file, long maxBytes, Content content) throws CommandException {
    WatchedFile opened = new WatchedFile(file, maxBytes, content, FileStamp.of(file));
    LOG.log(Level.INFO, "{0} (loaded from {1})", opened.load(), file);
    return opened;
  }

  void watch(String name) {
    // Use a platform thread rather than a virtual thread, because parsing a long list takes a few
    // hundred milliseconds of CPU time.
    Thread watching = new Thread(this::run, name);
    watching.setDaemon(true);
    thread = watching;
    CriticalThread.mark(watching).start();
  }

  private void run() {
    while (!closed) {
      poll();
      LockSupport.parkNanos(this, POLL_INTERVAL.toNanos());
    }
  }

  /** Reloads the file if it has changed and has stayed the same since the previous poll. */
  synchronized void poll() {
    Optional<FileStamp> found = FileStamp.of(file);
    boolean isStable = found.equals(seen);
    seen = found;
    if (isStable && !found.equals(tried)) {
      reload();
    }
  }

  synchronized void reload() {
    tried = FileStamp.of(file);
    try {
      reloads.succeeded("loaded the new list: " + load());
    } catch (CommandException mistake) {
      reloads.failed("keeping the previous list: " + mistake.getMessage());
    }
  }

  ReloadStatus reloads() {
    return reloads;
  }

  /**
   * Logs the first warnings about a file's lines. {@code total} includes any that are not given.
   */
  static void warn(Path file, List<String> warnings, int total) {
    warnings.stream()
        .limit(MAX_WARNINGS)
        .forEach(each -> LOG.log(Level.WARNING, file + ", " + each));
    if (total > MAX_WARNINGS) {
      LOG.log(Level.WARNING, file + " has " + (total - MAX_WARNINGS) + " more warnings");
    }
  }

  private String load() throws CommandException {
    try {
      if (Files.size(file) > maxBytes) {
        throw new CommandException(file + " is larger than " + maxBytes + " bytes");
      }
      try (InputStream in = new BufferedInputStream(Files.newInputStream(file))) {
        return content.load(in);
      }
    } catch (InvalidLineException e) {
      throw new CommandException(file + ", " + e.getMessage(), e);
    } catch (NoSuchFileException e) {
      throw new CommandException(file + " does not exist", e);
    } catch (AccessDeniedException e) {
      throw new CommandException(file + " cannot be read: permission denied", e);
    } catch (CharacterCodingException e) {
      throw new CommandException(file + " is not UTF-8 text", e);
    } catch (IOException e) {
      throw new CommandException(file + " cannot be read: " + e.getMessage(), e);
    }
  }

  @Override
  public void close() {
    closed = true;
    LockSupport.unpark(thread);
  }
}
