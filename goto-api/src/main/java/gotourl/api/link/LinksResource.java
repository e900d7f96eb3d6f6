package gotourl.api.link;

import static gotourl.concurrent.Blocking.await;

import gotourl.api.endpoint.QueryPool;
import gotourl.api.endpoint.RoutedCall;
import gotourl.api.link.ResultMapper.PageExtras;
import gotourl.api.message.AccessDenied;
import gotourl.api.message.ApiException;
import gotourl.api.message.ApiResponse;
import gotourl.api.message.ContentTypes;
import gotourl.api.message.FieldError.FieldErrors;
import gotourl.api.message.JsonBody;
import gotourl.api.message.Problem;
import gotourl.api.message.StepCancellation;
import gotourl.api.message.StoreFailures;
import gotourl.link.AddOptions;
import gotourl.link.CreationStart;
import gotourl.link.IdempotencyKey;
import gotourl.link.Link;
import gotourl.link.LinkStore.Listed;
import gotourl.link.LinkStore.Page;
import gotourl.link.LinkStore.Recalled;
import gotourl.link.LinkStore.Total;
import gotourl.link.LinkStore.Unlisted;
import gotourl.link.ListRequest;
import gotourl.link.PendingPage;
import gotourl.link.Shortened;
import gotourl.link.TextFilter;
import gotourl.link.ranking.RankCursor;
import gotourl.link.ranking.Ranking;
import gotourl.link.service.IdempotentCreation;
import gotourl.link.service.LinkCount;
import gotourl.link.service.LinkService;
import gotourl.link.service.UrlGuard;
import gotourl.memory.Footprint;
import gotourl.memory.MemoryBudget;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Serves {@code links}: lists links page by page, and creates new ones. */
final class LinksResource {

  /**
   * The maximum number of result pages built concurrently; further requests wait. It is twice the
   * size of the store's search queue, so that queued searches cannot starve unfiltered listings.
   */
  private static final int MAX_PAGES = 32;

  /**
   * The maximum size of a result page that needs no memory reservation. Nearly all pages with the
   * default number of links are smaller than this.
   */
  private static final int SMALL_PAGE_BYTES = 128 << 10;

  private static final int SMALL_PAGE_LINKS = 128;

  private final Semaphore pages = new Semaphore(MAX_PAGES);
  private final MemoryBudget largePages =
      new MemoryBudget(Footprint.scaled(2 * ListRequest.MAX_BYTES));
  private final LinkCreation creation;
  private final IdempotentCreation retries;
  private final ResultMapper mapper;
  private final ListFilters filters;
  private final QueryPool queries;
  private final Ranking ranking;

  LinksResource(
      LinkCreation creation,
      IdempotentCreation retries,
      ResultMapper mapper,
      ListFilters filters,
      Ranking ranking,
      QueryPool queries) {
    this.creation = creation;
    this.retries = retries;
    this.mapper = mapper;
    this.filters = filters;
    this.queries = queries;
    this.ranking = ranking;
  }

  ApiResponse list(RoutedCall call) throws ApiException {
    ListQuery.Listing listing = ListQuery.read(call, filters.urls(), filters.jobs());
    Optional<Total> total =
        listing.wantsTotal() ? count(call, listing.request()) : Optional.empty();
    PageExtras extras = new PageExtras(listing.fields(), listing.days(), total);
    if (listing.request().filter().has(TextFilter.class)
        && total.equals(Optional.of(new Total(0, true)))) {
      // Looking for the page would search every link again.
      return mapper.of(new Page(List.of(), Optional.empty()), extras, call.access());
    }
    pages.acquireUninterruptibly();
    try {
      if (listing.ranked().isPresent()) {
        return rank(call, listing.request(), listing.ranked().get(), extras);
      }
      return smallPage(call, listing.request(), extras)
          .orElseGet(() -> largePage(call, listing.request(), extras));
    } finally {
      pages.release();
    }
  }

  private Optional<Total> count(RoutedCall call, ListRequest request) throws ApiException {
    return switch (new LinkCount(call.access().links(), StepCancellation.ofSearches(call))
        .of(request.filter())) {
      case Page page -> page.total();
      case Unlisted unlisted -> throw new ApiException(StoreFailures.of(unlisted));
    };
  }

  /** Returns the page of links, or empty if it is large enough to need a memory reservation. */
  private Optional<ApiResponse> smallPage(RoutedCall call, ListRequest request, PageExtras extras) {
    if (request.limit() > SMALL_PAGE_LINKS) {
      return Optional.empty();
    }
    Listed listed = search(call, request.withMaxBytes(SMALL_PAGE_BYTES));
    return listed instanceof Page page && page.hasReached(SMALL_PAGE_BYTES)
        ? Optional.empty()
        : Optional.of(mapper.of(listed, extras, call.access()));
  }

  private ApiResponse largePage(RoutedCall call, ListRequest request, PageExtras extras) {
    largePages.reserve(ListRequest.MAX_BYTES);
    try {
      return mapper.of(search(call, request), extras, call.access());
    } finally {
      largePages.release(ListRequest.MAX_BYTES);
    }
  }

  private Listed search(RoutedCall call, ListRequest request) {
    PendingPage pending = call.access().links().search(request);
    StepCancellation.ofSearches(call).accept(pending);
    return pending.join();
  }

  private ApiResponse rank(RoutedCall call, ListRequest request, RankCursor from, PageExtras extras)
      throws ApiException {
    LinkService accessible = call.access().links();
    Consumer<PendingPage> searches = StepCancellation.ofSearches(call);
    return queries.query(
        call,
        budget ->
            mapper.of(
                ranking.list(accessible, request.filter(), from, request.limit(), budget, searches),
                extras,
                call.access()));
  }

  ApiResponse create(RoutedCall call) throws ApiException {
    AddOptions options = CreationQuery.read(call);
    return options.idempotencyKey().isPresent()
        ? createIdempotently(call, options, options.idempotencyKey().get())
        : createNew(call, options);
  }

  private ApiResponse createNew(RoutedCall call, AddOptions options) throws ApiException {
    if (JsonBody.isArray(call.body())) {
      throw new ApiException(
          Problem.MALFORMED, "The body is an array instead of one link. " + BulkCreation.ADVICE);
    }
    FieldErrors faults = new FieldErrors();
    Map<String, @Nullable Object> body = ContentTypes.read(call, ContentTypes.JSON, faults);
    UrlGuard guard = call.access().guard(CreationQuery.isDryRun(call));
    LinkCreation.Validated request = creation.validate(body, faults, call.access(), options);
    Shortened shortened = await(creation.begin(request, call, call.access(), guard));
    creation.settle(shortened, call);
    return mapper.of(shortened, guard, call.access());
  }

  private ApiResponse createIdempotently(RoutedCall call, AddOptions options, IdempotencyKey retry)
      throws ApiException {
    CreationStart begun = retries.begin(retry);
    if (begun instanceof Recalled.Created(Link link) && call.access().hasLost(link)) {
      return AccessDenied.noSuchLink();
    }
    if (!(begun instanceof Recalled.Unknown)) {
      return mapper.of(begun, call.access());
    }
    try {
      return createNew(call, options);
    } finally {
      retries.end(retry);
    }
  }
}
