package gotourl.store.embedded;

import java.time.Duration;

/**
 * The retention policy for earlier versions of links.
 *
 * @param age how long earlier versions and tombstones are kept after the link's last change
 * @param versions the maximum number of earlier versions to keep, or 0 to disable the history
 */
public record Retention(Duration age, int versions) {

  /** Keeps enough history to review and undo the changes of the last three months. */
  public static final Retention DEFAULT = new Retention(Duration.ofDays(90), 20);

  /** Expires nothing. It is for commands, which do not know the server's settings. */
  public static final Retention FOREVER =
      new Retention(Duration.ofMillis(Long.MAX_VALUE), Integer.MAX_VALUE);

  /** Returns whether to keep a superseded link version, given the newest version and its time. */
  boolean keeps(int version, int newestVersion, long newestChangedMillis, long nowMillis) {
    return newestVersion - version <= versions && isRecent(newestChangedMillis, nowMillis);
  }

  /** Returns whether the tombstone of a link deleted at this time is still kept. */
  boolean keepsTombstone(long removedMillis, long nowMillis) {
    return versions > 0 && isRecent(removedMillis, nowMillis);
  }

  private boolean isRecent(long changedMillis, long nowMillis) {
    // The trusted time can be before the change, and an age of zero must still keep nothing.
    return Math.max(0, nowMillis - changedMillis) < age.toMillis();
  }
}
