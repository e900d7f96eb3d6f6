package gotourl.click;

/**
 * The limits up to which a cluster reads the links' own clicks during a request.
 *
 * @param links the most links and aliases. Each one takes several queries.
 */
public record ReadLimits(int links) {

  public static final ReadLimits DEFAULT = new ReadLimits(ClickStore.MAX_CLUSTER_LINKS);

  /** Returns the most clicks that are read of a selection with more than {@link #links}. */
  public long clicks() {
    return 1_000L * links;
  }

  /** Returns the most links that are read although aggregates could answer. */
  public int cheapLinks() {
    return links / 10;
  }

  /** Returns the most clicks that are read although aggregates could answer. */
  public long cheapClicks() {
    return 5L * links;
  }
}
