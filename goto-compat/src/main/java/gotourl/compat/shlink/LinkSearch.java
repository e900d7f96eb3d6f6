package gotourl.compat.shlink;

import gotourl.api.message.ApiException;
import gotourl.api.message.Problem;
import gotourl.api.message.StoreFailures;
import gotourl.compat.ListedLinks;
import gotourl.link.Cursor;
import gotourl.link.LinkFilter;
import gotourl.link.LinkFilter.AtLimit;
import gotourl.link.LinkFilter.Not;
import gotourl.link.LinkState;
import gotourl.link.LinkState.LinkStates;
import gotourl.link.LinkStore;
import gotourl.link.ListRequest;
import gotourl.link.PendingPage;
import gotourl.link.SearchRow;
import gotourl.link.TagName;
import gotourl.link.Tags;
import gotourl.link.TextFilter;
import gotourl.link.domain.NamedDomain;
import gotourl.link.service.LinkWalk;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Selects, counts and reads a caller's links. Its methods block.
 *
 * @param excluded the limits at which a selected link is left out
 */
record LinkSearch(LinkFilter selection, Optional<AtLimit> excluded) {

  /** The size of a batch of links in memory. */
  private static final int BATCH_BYTES = 192 << 10;

  /** How long a request may read links. It is enough for tens of millions on a single server. */
  private static final Duration TIME_LIMIT = Duration.ofSeconds(60);

  private static final List<String> MODES = List.of("any", "all");

  /** Parses the filters of a request for short URLs. */
  static LinkSearch of(ShlinkCall call) throws ApiException {
    ShlinkQuery query = call.query();
    LinkStates now = call.services().links().states();
    Set<LinkState> limits = EnumSet.noneOf(LinkState.class);
    if (query.flag("excludePastValidUntil")) {
      limits.add(LinkState.EXPIRED);
    }
    if (query.flag("excludeMaxVisitsReached")) {
      limits.add(LinkState.USED_UP);
    }
    LinkFilter withoutTags =
        tagged(query, "excludeTags")
            .map(tags -> LinkFilter.of(new Not(tags)))
            .orElse(LinkFilter.ALL);
    return new LinkSearch(
        ListedLinks.FILTER.and(requested(call)).and(withoutTags),
        limits.isEmpty() ? Optional.empty() : Optional.of(new AtLimit(limits, now)));
  }

  private static LinkFilter requested(ShlinkCall call) throws ApiException {
    ShlinkQuery query = call.query();
    if (query.text("apiKeyName").isPresent()) {
      throw ShlinkProblem.invalid(
          "apiKeyName", "is not supported, because links do not keep the key that created them");
    }
    List<LinkFilter.Condition> conditions = new ArrayList<>();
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

  LinkFilter filter() {
    return excluded.map(each -> selection.and(LinkFilter.of(new Not(each)))).orElse(selection);
  }

  /** Returns at most {@code limit} links. Only the last page lacks a next cursor. */
  LinkStore.Page page(ShlinkCall call, Cursor from, int limit) throws ApiException {
    return list(
        call,
        new ListRequest(from, Math.min(limit, ListRequest.MAX_LIMIT), filter())
            .withMaxBytes(BATCH_BYTES));
  }

  /** Runs a walk to its end. Unlike its visitor, {@code afterPage} may block. */
  static void finish(ShlinkCall call, LinkWalk walk, Runnable afterPage) throws ApiException {
    long start = System.nanoTime();
    walk.pageBytes(BATCH_BYTES).watchedBy(call::watch);
    while (walk.hasNext()) {
      if (System.nanoTime() - start > TIME_LIMIT.toNanos()) {
        throw new ApiException(
            Problem.BUSY, "Reading all matching links took too long. Use a narrower filter.");
      }
      call.pause();
      var _ = StoreFailures.orThrow(walk.next());
      afterPage.run();
    }
  }

  /** Counts the links exactly, because clients rely on the number of pages. */
  long count(ShlinkCall call) throws ApiException {
    OptionalLong stored = call.isCluster() ? countInCluster(call) : storedCount(call, filter());
    return stored.isPresent() ? stored.getAsLong() : countByWalk(call, filter());
  }

  /**
   * Counts without reading all links, if possible. A cluster has no counters for exclusions, but it
   * finds the links at a limit by their state.
   */
  private OptionalLong countInCluster(ShlinkCall call) throws ApiException {
    OptionalLong all =
        selection.has(Not.class) ? OptionalLong.empty() : storedCount(call, selection);
    if (all.isEmpty() || excluded.isEmpty()) {
      return all;
    }
    AtLimit atLimit = excluded.get();
    Set<LinkState> states = EnumSet.of(LinkState.DISABLED, LinkState.EXPIRED);
    states.addAll(atLimit.limits());
    LinkFilter leftOut = LinkFilter.of(new LinkFilter.InState(states, atLimit.now()), atLimit);
    return OptionalLong.of(
        Math.max(0, all.getAsLong() - countByWalk(call, selection.and(leftOut))));
  }

  private static long countByWalk(ShlinkCall call, LinkFilter filter) throws ApiException {
    AtomicLong count = new AtomicLong();
    SearchRow.Visitor counter =
        _ -> {
          count.incrementAndGet();
          return true;
        };
    finish(call, call.links().walk(filter, counter).newestFirst(), () -> {});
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
