package gotourl.store.cassandra.table;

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
 * @param isCounted whether the link is counted in its {@linkplain LinkCategory categories}
 */
public record LinkKeyState(
    @Nullable Link link, @Nullable UUID claim, @Nullable UUID head, int visits, boolean isCounted) {

  public static final LinkKeyState UNUSED = new LinkKeyState(null, null, null, 0);

  public LinkKeyState(@Nullable Link link, @Nullable UUID claim, @Nullable UUID head, int visits) {
    this(link, claim, head, visits, false);
  }

  public LinkKeyState withCounted(boolean counted) {
    return new LinkKeyState(link, claim, head, visits, counted);
  }

  public Optional<Link> found() {
    return Optional.ofNullable(link);
  }
}
