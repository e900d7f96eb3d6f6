package gotourl.link.service;

import gotourl.link.Cursor;
import gotourl.link.Link;
import gotourl.link.LinkFilter;
import gotourl.link.LinkStore.Listed;
import gotourl.link.LinkStore.Page;
import gotourl.link.LinkStore.Unlisted;
import gotourl.link.ListRequest;
import gotourl.link.PendingPage;
import gotourl.link.SearchRow;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Reads the links that pass a filter, page by page. By default it starts with the oldest link, and
 * skips the records of aliases and previous codes. Reading blocks. Not thread-safe.
 */
public final class LinkWalk {

  private final Function<ListRequest, PendingPage> list;
  private final LinkFilter filter;
  private LinkFilter codes = LinkFilter.PRIMARY_CODES;
  private int pageSize = ListRequest.MAX_LIMIT;
  private int pageBytes = ListRequest.MAX_BYTES;
  private Consumer<PendingPage> searches = _ -> {};
  private Optional<SearchRow.Visitor> rows = Optional.empty();
  private Consumer<Link> decoded = _ -> {};
  private Consumer<List<Link>> preparation = _ -> {};
  private int pages;
  private Optional<Cursor> position = Optional.of(Cursor.start(ListRequest.Order.OLDEST));

  public LinkWalk(Function<ListRequest, PendingPage> list, LinkFilter filter) {
    this.list = list;
    this.filter = filter;
  }

  /** Includes the records of aliases and previous codes. */
  public LinkWalk withOtherCodes() {
    codes = LinkFilter.ALL;
    return this;
  }

  public LinkWalk from(Cursor cursor) {
    position = Optional.of(cursor);
    return this;
  }

  public LinkWalk newestFirst() {
    return from(Cursor.start(ListRequest.Order.NEWEST));
  }

  public LinkWalk pageSize(int links) {
    pageSize = links;
    return this;
  }

  public LinkWalk pageBytes(int bytes) {
    pageBytes = bytes;
    return this;
  }

  /** Passes each search to a consumer as it starts, so that the caller can cancel it. */
  public LinkWalk watchedBy(Consumer<PendingPage> consumer) {
    searches = consumer;
    return this;
  }

  /** Passes the decoded links of each page to a consumer before the visitor gets their rows. */
  public LinkWalk preparedBy(Consumer<List<Link>> consumer) {
    preparation = consumer;
    return this;
  }

  /** See {@link LinkService#walk(LinkFilter, SearchRow.Visitor)}. */
  LinkWalk visiting(SearchRow.Visitor visitor, Function<Link, SearchRow> toRow) {
    rows = Optional.of(visitor);
    decoded = link -> visitor.visit(toRow.apply(link));
    return this;
  }

  private PendingPage start() {
    return list.apply(
        new ListRequest(
            position.orElseThrow(), pageSize, filter.and(codes), pageBytes, false, rows));
  }

  public boolean hasNext() {
    return position.isPresent();
  }

  /** Returns the start of the next page, or empty after the last one. */
  public Optional<Cursor> position() {
    return position;
  }

  /** Returns the number of pages that have been read. */
  public int pages() {
    return pages;
  }

  /** Reads the next page, which may be empty. A failure leaves the position unchanged. */
  public Listed next() {
    PendingPage pending = start();
    searches.accept(pending);
    Listed listed = pending.join();
    if (listed instanceof Page page) {
      pages++;
      position = page.next();
      preparation.accept(page.links());
      page.links().forEach(decoded);
    }
    return listed;
  }

  /** Passes all remaining rows to the walk's visitor, and returns the failure if there is one. */
  public Optional<Unlisted> finish() {
    return forEach(_ -> {});
  }

  /** Reads all remaining links, and returns the failure if there is one. */
  public Optional<Unlisted> forEach(Consumer<Link> action) {
    return forEach(() -> false, action);
  }

  /** Works like {@link #forEach(Consumer)}, but starts no further page after the time limit. */
  public Optional<Unlisted> forEach(Duration timeLimit, Consumer<Link> action) {
    long begin = System.nanoTime();
    return forEach(() -> System.nanoTime() - begin > timeLimit.toNanos(), action);
  }

  /** Works like {@link #forEach(Consumer)}, but checks {@code isOver} before each page. */
  public Optional<Unlisted> forEach(BooleanSupplier isOver, Consumer<Link> action) {
    while (hasNext() && !isOver.getAsBoolean()) {
      switch (next()) {
        case Unlisted why -> {
          return Optional.of(why);
        }
        case Page page -> page.links().forEach(action);
      }
    }
    return Optional.empty();
  }
}
