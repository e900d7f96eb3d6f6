package gotourl.compat.shlink;

import gotourl.api.message.ApiException;
import gotourl.api.message.Problem;
import gotourl.api.message.StoreFailures;
import gotourl.click.ClickStore;
import gotourl.link.Cursor;
import gotourl.link.Link;
import gotourl.link.LinkFilter;
import gotourl.link.LinkState;
import gotourl.link.LinkState.LinkStates;
import gotourl.link.LinkStore;
import gotourl.link.ListRequest;
import gotourl.link.ListRequest.Order;
import gotourl.link.PendingPage;
import gotourl.link.TagName;
import gotourl.link.Tags;
import gotourl.link.TextFilter;
import gotourl.link.domain.NamedDomain;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * Selects accessible links, except for aliases and previous codes, which Shlink does not have.
 *
 * @param filter the conditions that the store evaluates
 * @param isKept the conditions that the store cannot evaluate
 * @param dropped covers all links that {@code isKept} rejects, so that they can be counted quickly
 */
record LinkSearch(LinkFilter filter, Predicate<Link> isKept, LinkFilter dropped) {
  /** The size of a batch of links in memory. */
  private static final int BATCH_BYTES = 192 << 10;

  /** How long a request may read links. It is enough for tens of millions on a single server. */
  private static final Duration TIME_LIMIT = Duration.ofSeconds(60);

  private static final List<String> MODES = List.of("any", "all");
  private static final Predicate<Link> IS_CURRENT_CODE = LinkFilter.PRIMARY_CODES::passes;

  /** The states that an alias or a previous code can have outside the trash. */
  private static final Set<LinkState> OTHER_CODE_STATES =
      Set.of(LinkState.MOVED, LinkState.DISABLED);

  /** Parses the filters of a request for short URLs. */
  static LinkSearch of(ShlinkCall call) throws ApiException {
    ShlinkQuery query = call.query();
    LinkStates states = call.services().links().states();
    Predicate<Link> isKept = IS_CURRENT_CODE;
    Set<LinkState> droppedStates = EnumSet.copyOf(OTHER_CODE_STATES);
    if (query.flag("excludePastValidUntil")) {
      isKept = isKept.and(link -> !link.settings().hasExpiredAt(states.at()));
      droppedStates.add(LinkState.EXPIRED);
    }
    if (query.flag("excludeMaxVisitsReached")) {
      isKept = isKept.and(link -> !states.isUsedUp(link));
      droppedStates.addAll(List.of(LinkState.EXPIRED, LinkState.USED_UP));
    }
    Optional<LinkFilter.Tagged> excluded = tagged(query, "excludeTags");
    if (excluded.isPresent()) {
      return new LinkSearch(
          filter(call), isKept.and(link -> !excluded.get().isMetBy(link)), LinkFilter.ALL);
    }
    return new LinkSearch(
        filter(call), isKept, LinkFilter.of(new LinkFilter.InState(droppedStates, states)));
  }

  private static LinkFilter filter(ShlinkCall call) throws ApiException {
    ShlinkQuery query = call.query();
    if (query.text("apiKeyName").isPresent()) {
      throw ShlinkProblem.invalid(
          "apiKeyName", "is not supported, because links do not keep the key that created them");
    }
    List<LinkFilter.Condition> conditions = new ArrayList<>();
    conditions.add(new LinkFilter.NotInTrash());
    Optional<String> term = query.text("searchTerm");
    if (term.isPresent()) {
      conditions.add(
          switch (TextFilter.parse(term.get())) {
            case TextFilter.Valid(TextFilter text) -> text.withShortUrls(call.services().urls());
            case TextFilter.Invalid(TextFilter.Fault fault) ->
                throw ShlinkProblem.invalid("searchTerm", "is not valid: " + fault.message());
          });
    }
    Optional<LinkFilter.Tagged> tagged = tagged(query, "tags");
    if (tagged.isEmpty() && query.hasArray("tags")) {
      throw ShlinkProblem.invalid("tags", "must not be empty");
    }
    tagged.ifPresent(conditions::add);
    DateRange created = DateRange.of(query);
    if (!created.equals(DateRange.ALL_TIME)) {
      conditions.add(new LinkFilter.CreatedBetween(created.from(), created.until()));
    }
    inDomain(call).ifPresent(conditions::add);
    return new LinkFilter(conditions);
  }

  /** Returns the condition for the {@code domain} parameter. An unknown domain has no links. */
  static Optional<LinkFilter.OfDomain> inDomain(ShlinkCall call) throws ApiException {
    Optional<String> name = call.query().text("domain");
    return name.isEmpty() ? Optional.empty() : Optional.of(in(call.findDomain(name.get())));
  }

  static LinkFilter.OfDomain in(Optional<NamedDomain> domain) {
    return new LinkFilter.OfDomain(domain.map(found -> Set.of(found.number())).orElse(Set.of()));
  }

  private static Optional<LinkFilter.Tagged> tagged(ShlinkQuery query, String name)
      throws ApiException {
    boolean needsAll = query.oneOf(name + "Mode", MODES).equals(Optional.of("all"));
    Set<TagName> tags = new HashSet<>();
    for (String text : query.list(name)) {
      switch (TagName.parse(text)) {
        case TagName.Valid(TagName tag) -> tags.add(tag);
        case TagName.Invalid(TagName.Fault fault) ->
            throw ShlinkProblem.invalid(name, fault.message());
      }
    }
    if (tags.size() > Tags.MAX_COUNT) {
      throw ShlinkProblem.invalid(name, "must have at most " + Tags.MAX_COUNT + " items");
    }
    return tags.isEmpty() ? Optional.empty() : Optional.of(new LinkFilter.Tagged(tags, needsAll));
  }

  /** Returns searches that together find every link with visits exactly once. */
  static List<LinkSearch> visited(ShlinkCall call) throws ApiException {
    if (call.isCluster()) {
      return List.of(outsideTrash(LinkFilter.ALL));
    }
    ClickStore clicks = call.services().clicks().clicks();
    LinkFilter earlier = LinkFilter.of(new LinkFilter.WithEarlierVisits());
    LinkFilter clicked =
        LinkFilter.of(new LinkFilter.WithNumber(number -> clicks.count(number).total() > 0));
    return List.of(
        outsideTrash(earlier),
        outsideTrash(clicked, IS_CURRENT_CODE.and(link -> !earlier.passes(link))));
  }

  /** Returns the search for the aliases and previous codes that all other searches leave out. */
  static LinkSearch otherCodes() {
    return outsideTrash(LinkFilter.OTHER_CODES, _ -> true);
  }

  static LinkSearch outsideTrash(LinkFilter filter) {
    return outsideTrash(filter, IS_CURRENT_CODE);
  }

  private static LinkSearch outsideTrash(LinkFilter filter, Predicate<Link> isKept) {
    return new LinkSearch(
        filter.and(LinkFilter.of(new LinkFilter.NotInTrash())), isKept, LinkFilter.ALL);
  }

  LinkSearch keepingOnly(Predicate<Link> test) {
    return new LinkSearch(filter, isKept.and(test), LinkFilter.ALL);
  }

  boolean matches(Link link) {
    return filter.passes(link) && isKept.test(link);
  }

  /** Returns at most {@code limit} links. Only the last page lacks a next cursor. */
  LinkStore.Page page(ShlinkCall call, Cursor from, int limit) throws ApiException {
    LinkStore.Page page =
        list(
            call,
            new ListRequest(from, Math.min(limit, ListRequest.MAX_LIMIT), filter)
                .withMaxBytes(BATCH_BYTES));
    return new LinkStore.Page(page.links().stream().filter(isKept).toList(), page.next());
  }

  /** Reads all matching links. */
  void forEachBatch(ShlinkCall call, Consumer<List<Link>> batches) throws ApiException {
    long start = System.nanoTime();
    Optional<Cursor> next = Optional.of(Cursor.start(Order.NEWEST));
    while (next.isPresent()) {
      if (System.nanoTime() - start > TIME_LIMIT.toNanos()) {
        throw new ApiException(
            Problem.BUSY, "Reading all matching links took too long. Use a narrower filter.");
      }
      LinkStore.Page page = page(call, next.get(), ListRequest.MAX_LIMIT);
      batches.accept(page.links());
      next = page.next();
    }
  }

  /** Counts the links exactly, because clients rely on the number of pages. */
  long count(ShlinkCall call) throws ApiException {
    if (!dropped.isEmpty()) {
      OptionalLong stored = storedCount(call, filter);
      LinkFilter doubtful = filter.and(dropped);
      if (stored.isPresent() && !call.services().links().countsHiddenAliases()) {
        return Math.max(
            0,
            stored.getAsLong()
                - new LinkSearch(doubtful, isKept.negate(), LinkFilter.ALL).count(call));
      }
      // The store also counts aliases that are hidden from the caller, and that no page shows.
      OptionalLong ofDoubtful = stored.isPresent() ? storedCount(call, doubtful) : stored;
      if (ofDoubtful.isPresent()) {
        return Math.max(0, stored.getAsLong() - ofDoubtful.getAsLong())
            + new LinkSearch(doubtful, isKept, LinkFilter.ALL).count(call);
      }
    }
    AtomicLong count = new AtomicLong();
    forEachBatch(call, links -> count.addAndGet(links.size()));
    return count.get();
  }

  private static OptionalLong storedCount(ShlinkCall call, LinkFilter filter) throws ApiException {
    return list(call, ListRequest.count(filter)).total().stream()
        .filter(LinkStore.Total::isExact)
        .mapToLong(LinkStore.Total::links)
        .findAny();
  }

  private static LinkStore.Page list(ShlinkCall call, ListRequest request) throws ApiException {
    PendingPage pending = call.services().links().list(request);
    call.watch(pending);
    call.pause();
    return StoreFailures.orThrow(pending.join());
  }
}
