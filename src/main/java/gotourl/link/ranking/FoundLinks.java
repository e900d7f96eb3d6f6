package gotourl.link.ranking;

import gotourl.link.Link;
import gotourl.link.ListRequest;
import java.util.ArrayList;
import java.util.List;

/** Collects a page of links, up to a count and a size limit. */
public final class FoundLinks {

  public final List<Link> links = new ArrayList<>();
  private final int limit;
  private int bytes;

  public FoundLinks(int limit) {
    this.limit = limit;
  }

  public void add(Link link) {
    links.add(link);
    bytes += link.footprint();
  }

  /** Returns the number of links that the page still has room for. */
  public int remaining() {
    return bytes >= ListRequest.MAX_BYTES ? 0 : limit - links.size();
  }

  public boolean isFull() {
    return remaining() == 0;
  }
}
