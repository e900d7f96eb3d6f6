package gotourl.store.clicks;

import gotourl.journal.Disk;
import java.nio.file.Path;

/** The directories that hold the click files and the click journal of a data directory. */
public record ClickDisks(ClickDirectories files, Disk journal) {

  public static final String DIRECTORY = "clicks";

  private static final String ORPHANS = "orphans";
  private static final String DELTAS = "new";
  private static final String JOURNAL = "journal";

  /**
   * Returns the click directories of a data directory that this process has locked. A missing
   * directory is created when its first file is written.
   */
  public static ClickDisks in(Path data) {
    return of(data, false);
  }

  /** Returns read-only click directories, which a running server may be using. */
  public static ClickDisks forReading(Path data) {
    return of(data, true);
  }

  private static ClickDisks of(Path data, boolean isReadOnly) {
    Path clicks = data.resolve(DIRECTORY);
    return new ClickDisks(
        new ClickDirectories(
            new ClickDisk(data, clicks, isReadOnly),
            new ClickDisk(data, clicks.resolve(ORPHANS), isReadOnly),
            new ClickDisk(data, clicks.resolve(DELTAS), isReadOnly)),
        new ClickDisk(data, clicks.resolve(JOURNAL), isReadOnly));
  }
}
