package gotourl.support;

import gotourl.link.LinkStore;
import gotourl.link.ranking.LinkClicks;
import gotourl.link.ranking.Ranking;
import org.jspecify.annotations.Nullable;

/** The store of a test's server, which the test can make refuse. */
public interface TestStore extends LinkStore {

  /** From now on nothing is saved; {@code null}: everything is again. */
  void refuseWith(@Nullable Unsaved unsaved);

  /** What the server asks. */
  default LinkStore served() {
    return this;
  }

  /** Whether the server is to answer as one of a cluster does. */
  default boolean isShared() {
    return false;
  }

  default Ranking ranking(LinkClicks totals) {
    return Ranking.exact(totals);
  }

  /** What {@link #reuse()} says from now on. */
  void reuse(Reuse other);
}
