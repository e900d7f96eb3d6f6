package gotourl.api.link;

import gotourl.access.Credential;
import gotourl.api.endpoint.AccessScope;
import gotourl.api.endpoint.QueryPool;
import gotourl.api.endpoint.RoutedCall;
import gotourl.api.link.ResultMapper.PageExtras;
import gotourl.api.message.AccessDenied;
import gotourl.api.message.ApiException;
import gotourl.api.message.ApiRequest;
import gotourl.api.message.ApiResponse;
import gotourl.api.message.ContentTypes;
import gotourl.api.message.FieldError.FieldErrors;
import gotourl.api.message.StoreFailures;
import gotourl.link.AddOptions;
import gotourl.link.IdempotencyKey;
import gotourl.link.IdempotentCreation;
import gotourl.link.Link;
import gotourl.link.LinkService;
import gotourl.link.LinkStore.Listed;
import gotourl.link.LinkStore.Page;
import gotourl.link.LinkStore.Recalled;
import gotourl.link.LinkStore.Total;
import gotourl.link.LinkStore.Unlisted;
import gotourl.link.ListRequest;
import gotourl.link.PendingPage;
import gotourl.link.ShortUrls;
import gotourl.link.Shortener;
import gotourl.link.ranking.RankCursor;
import gotourl.link.ranking.Ranking;
import gotourl.memory.Footprint;
import gotourl.memory.MemoryBudget;
import gotourl.owner.OwnerDirectory;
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
  private final Shortener shortener;
  private final OwnerDirectory owners;
  private final LinkService links;
  private final LinkCreation creation;
  private final IdempotentCreation retries;
  private final ResultMapper mapper;
  private final ShortUrls urls;
  private final QueryPool queries;
  private final AccessScope access;
  private final Ranking ranking;

  LinksResource(
      Shortener shortener,
      LinkService links,
      LinkCreation creation,
      IdempotentCreation retries,
      ResultMapper mapper,
      ShortUrls urls,
      Ranking ranking,
      QueryPool queries,
      OwnerDirectory owners) {
    this.owners = owners;
    this.shortener = shortener;
    this.links = links;
    this.creation = creation;
    this.retries = retries;
    this.mapper = mapper;
    this.urls = urls;
    this.queries = queries;
    this.access = new AccessScope(links);
    this.ranking = ranking;
  }

  ApiResponse list(RoutedCall call) throws ApiException {
    Credential credential = call.credential();
    ListQuery.Listing listing =
        ListQuery.read(call, links, urls, new OwnerText(owners, credential.ownership()));
    Optional<Total> total =
        listing.wantsTotal() ? count(call, credential, listing.request()) : Optional.empty();
    PageExtras extras = new PageExtras(listing.days(), total);
    pages.acquireUninterruptibly();
    try {
      if (listing.ranked().isPresent()) {
        return rank(call, credential, listing.request(), listing.ranked().get(), extras);
      }
      return smallPage(call, credential, listing.request(), extras)
          .orElseGet(() -> largePage(call, credential, listing.request(), extras));
    } finally {
      pages.release();
    }
  }

  private Optional<Total> count(ApiRequest call, Credential credential, ListRequest request)
      throws ApiException {
    return switch (search(call, credential, ListRequest.count(request.filter()))) {
      case Page page -> page.total();
      case Unlisted unlisted -> throw new ApiException(StoreFailures.of(unlisted));
    };
  }

  /** Returns the page of links, or empty if it is large enough to need a memory reservation. */
  private Optional<ApiResponse> smallPage(
      ApiRequest call, Credential credential, ListRequest request, PageExtras extras) {
    if (request.limit() > SMALL_PAGE_LINKS) {
      return Optional.empty();
    }
    Listed listed = search(call, credential, request.withMaxBytes(SMALL_PAGE_BYTES));
    return listed instanceof Page page && page.hasReached(SMALL_PAGE_BYTES)
        ? Optional.empty()
        : Optional.of(mapper.of(listed, extras));
  }

  private ApiResponse largePage(
      ApiRequest call, Credential credential, ListRequest request, PageExtras extras) {
    largePages.reserve(ListRequest.MAX_BYTES);
    try {
      return mapper.of(search(call, credential, request), extras);
    } finally {
      largePages.release(ListRequest.MAX_BYTES);
    }
  }

  private Listed search(ApiRequest call, Credential credential, ListRequest request) {
    PendingPage pending = access.of(credential).list(request);
    AccessScope.endWith(call, pending);
    return pending.join();
  }

  private ApiResponse rank(
      ApiRequest call,
      Credential credential,
      ListRequest request,
      RankCursor from,
      PageExtras extras)
      throws ApiException {
    LinkService accessible = access.of(credential);
    Consumer<PendingPage> searches = AccessScope.endAllWith(call);
    return queries.query(
        call,
        budget ->
            mapper.of(
                ranking.list(accessible, request.filter(), from, request.limit(), budget, searches),
                extras));
  }

  ApiResponse create(RoutedCall call) throws ApiException {
    Credential credential = call.credential();
    AddOptions options = CreationQuery.read(call, credential, shortener);
    return options.idempotencyKey().isPresent()
        ? createIdempotently(call, credential, options, options.idempotencyKey().get())
        : createNew(call, credential, options);
  }

  private ApiResponse createNew(ApiRequest call, Credential credential, AddOptions options)
      throws ApiException {
    FieldErrors faults = new FieldErrors();
    Map<String, @Nullable Object> body = ContentTypes.read(call, ContentTypes.JSON, faults);
    Shortener.Shortened shortened =
        creation.begin(body, faults, credential, options).toCompletableFuture().join();
    creation.settle(shortened, credential);
    return mapper.of(shortened, ResultMapper.seesOtherLinks(credential));
  }

  private ApiResponse createIdempotently(
      ApiRequest call, Credential credential, AddOptions options, IdempotencyKey retry)
      throws ApiException {
    IdempotentCreation.Begun begun = retries.begin(retry).toCompletableFuture().join();
    if (begun instanceof Recalled.Created(Link link)
        && credential.ownership().seesOnlyOwnLinks()
        && access.of(credential).findUncached(link.key()).toCompletableFuture().join().isEmpty()) {
      return AccessDenied.noSuchLink(); // It has been given to someone else since.
    }
    if (!(begun instanceof Recalled.Unknown)) {
      return mapper.of(begun);
    }
    try {
      return createNew(call, credential, options);
    } finally {
      retries.end(retry);
    }
  }
}
