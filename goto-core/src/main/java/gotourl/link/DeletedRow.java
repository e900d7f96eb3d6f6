package gotourl.link;

import java.time.Instant;
import java.util.Optional;

/**
 * All that is kept of a link or alias from a file that a user has deleted.
 *
 * @param hash the hash of its domain and of the code that its row had
 * @param created the row's creation time in milliseconds since 1970, or {@link #NO_TIME}
 */
public record DeletedRow(long hash, long created) {

  /** The creation time of a row that states none. */
  public static final long NO_TIME = -1;

  /** Returns whether this is the same row, which only two clearly different times rule out. */
  public boolean matches(Optional<Instant> time) {
    return created == NO_TIME
        || time.map(at -> ImportOrigin.areSimilar(at, Instant.ofEpochMilli(created))).orElse(true);
  }
}
