package gotourl.store.cassandra;

import gotourl.link.Link;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * A snapshot of the Cassandra partition for one short code.
 *
 * @param link the latest version, or {@code null} if the code is unused
 * @param claim the ID of the write that created this version
 * @param head the value that the next compare-and-set must expect, or {@code null}
 * @param visits the number of counted visits
 */
record LinkKeyState(@Nullable Link link, @Nullable UUID claim, @Nullable UUID head, int visits) {

  static final LinkKeyState UNUSED = new LinkKeyState(null, null, null, 0);

  Optional<Link> found() {
    return Optional.ofNullable(link);
  }
}
