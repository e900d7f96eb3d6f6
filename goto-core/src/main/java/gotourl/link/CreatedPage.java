package gotourl.link;

import gotourl.link.LinkStore.Page;
import gotourl.link.ListRequest.Order;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeSet;

/**
 * Collects one page in {@link Order#CREATED} from links that arrive in any order. It never holds
 * more than a page of links. Not thread-safe.
 */
public final class CreatedPage {

  private static final Comparator<Link> ORDER =
      Comparator.comparing(Link::created).thenComparingLong(Link::number).reversed();

  private static final Cursor END = new Cursor(Order.CREATED, 0, Long.MIN_VALUE);

  private final ListRequest request;
  private final NavigableSet<Link> links = new TreeSet<>(ORDER);
  private long bytes;
  private Cursor end = END;

  public CreatedPage(ListRequest request) {
    this.request = request;
  }

  /**
   * Returns the position of the first link that is known not to fit. Later links can be skipped.
   */
  public Cursor end() {
    return end;
  }

  /** Returns whether a link with this creation time and number may belong on the page. */
  public boolean covers(long createdMillis, long number) {
    return request.from().precedes(createdMillis, number) && !end.precedes(createdMillis, number);
  }

  /** Adds the link if it passes the filter and belongs on the page, which may displace others. */
  public void offer(Link link) {
    if (!covers(link.created().toEpochMilli(), link.number()) || !request.filter().passes(link)) {
      return;
    }
    bytes += links.add(link) ? link.footprint() : 0;
    while (links.size() > request.limit()
        || (links.size() > 1 && bytes - links.last().footprint() >= request.maxBytes())) {
      Link displaced = links.removeLast();
      bytes -= displaced.footprint();
      end = Cursor.after(Order.CREATED, displaced);
    }
  }

  /** Returns the page. Every link that it {@link #covers} must have been offered. */
  public Page page() {
    return new Page(
        List.copyOf(links),
        end.equals(END)
            ? Optional.empty()
            : Optional.of(Cursor.after(Order.CREATED, links.last())));
  }
}
