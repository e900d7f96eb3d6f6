package gotourl.api.click;

import static gotourl.json.JsonType.COUNT;

import gotourl.access.Credential;
import gotourl.access.Scope;
import gotourl.api.click.ClickQuery.Selection;
import gotourl.api.click.ClickQuery.StatisticsOptions;
import gotourl.api.click.ClickQuery.VisitorDay;
import gotourl.api.endpoint.AccessScope;
import gotourl.api.endpoint.AccessScope.LinkName;
import gotourl.api.endpoint.QueryMemory.Reservation;
import gotourl.api.endpoint.QueryPool;
import gotourl.api.endpoint.RoutedCall;
import gotourl.api.message.AccessDenied;
import gotourl.api.message.ApiException;
import gotourl.api.message.ApiRequest;
import gotourl.api.message.ApiResponse;
import gotourl.api.message.FieldError;
import gotourl.api.message.FieldError.FieldErrors;
import gotourl.api.message.StoreFailures;
import gotourl.api.message.StreamingApiRequest;
import gotourl.click.ClickFilter;
import gotourl.click.ClickFilter.Links;
import gotourl.click.ClickStore;
import gotourl.click.LinkNumbers;
import gotourl.click.QueryBudget;
import gotourl.json.JsonObject;
import gotourl.link.Link;
import gotourl.link.LinkService;
import gotourl.link.LinkStore.Unsaved;
import gotourl.link.ShortUrls;
import gotourl.link.UnreachableException;
import gotourl.link.ranking.LinkClicks;
import gotourl.link.ranking.TagClicks;
import java.io.IOException;
import java.io.OutputStream;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Serves {@code stats}, {@code stats/live} and {@code clicks} for the links that a credential can
 * access.
 */
final class ClicksResource {

  private static final Duration RETRY_AFTER = Duration.ofSeconds(10);

  private final LinkService links;
  private final ClickStore clicks;
  private final LinkLabels labels;
  private final ClickScope scope;
  private final QueryPool queries;

  ClicksResource(LinkService links, LinkClicks totals, ShortUrls urls, QueryPool queries) {
    this.links = links;
    this.clicks = totals.clicks();
    this.labels = new LinkLabels(totals, urls);
    this.scope = new ClickScope(links, totals);
    this.queries = queries;
  }

  private ClickQuery read(RoutedCall call, FieldErrors faults) throws ApiException {
    return ClickQuery.read(call, call.declared(ClickParameter.class), links.states().at(), faults);
  }

  private Selection choice(ClickQuery query, Credential credential, FieldErrors faults) {
    Selection choice = query.choice();
    scope.check(credential, choice, faults);
    return choice;
  }

  ApiResponse statistics(RoutedCall call) throws ApiException {
    FieldErrors faults = new FieldErrors();
    ClickQuery query = read(call, faults);
    Selection choice = choice(query, call.credential(), faults);
    StatisticsOptions options = query.statisticsOptions();
    ClickFilter filter = query.filter();
    faults.throwIfAny();
    try (Reservation memory = queries.reservation()) {
      ClickFilter chosen = filter.on(scope.links(call, call.credential(), choice, memory));
      return statistics(
          call, call.credential(), chosen, options, result -> result.json(labels, null));
    }
  }

  /** Runs the validated query of a share. */
  ApiResponse sharedStatistics(
      ApiRequest call,
      Credential reader,
      Selection choice,
      Predicate<Link> isShareable,
      ClickFilter filter,
      StatisticsOptions options,
      StatisticsResponse.Subject subject)
      throws ApiException {
    try (Reservation memory = queries.reservation()) {
      Links chosen =
          choice.tag().isPresent()
              ? scope.tagged(call, choice.tag().get(), isShareable, memory)
              : scope.links(call, reader, choice, memory);
      return statistics(
          call,
          reader,
          filter.on(chosen),
          options,
          result -> result.json(labels.hidingInaccessible(), subject));
    }
  }

  private ApiResponse statistics(
      ApiRequest call,
      Credential credential,
      ClickFilter chosen,
      StatisticsOptions options,
      Function<StatisticsResponse, byte[]> toJson)
      throws ApiException {
    TagClicks tags = scope.tags(credential);
    byte[] json =
        queries.query(
            call,
            budget ->
                toJson.apply(StatisticsResponse.compute(clicks, tags, chosen, options, budget)));
    return ApiResponse.json(200, json).uncached();
  }

  /** Returns a page of clicks, or the headers of a file for a HEAD request. */
  ApiResponse list(RoutedCall call) throws ApiException {
    Optional<ClickFile> file = ClickFile.accepted(call.header("Accept"));
    if (file.isEmpty()) {
      return page(call);
    }
    try (Reservation memory = queries.reservation()) {
      var _ = filter(call, call.credential(), memory);
    }
    return file.get().head();
  }

  private ApiResponse page(RoutedCall call) throws ApiException {
    FieldErrors faults = new FieldErrors();
    ClickQuery query = read(call, faults);
    Selection choice = choice(query, call.credential(), faults);
    ClickFilter filter = query.listFilter();
    var cursor = query.cursor();
    int limit = query.limit();
    faults.throwIfAny();
    try (Reservation memory = queries.reservation()) {
      ClickFilter chosen = filter.on(scope.links(call, call.credential(), choice, memory));
      byte[] json =
          queries.query(
              call,
              budget ->
                  ClickPage.json(clicks.newest(chosen, cursor, limit + 1, budget), limit, labels));
      return ApiResponse.json(200, json).uncached();
    }
  }

  /** Returns the filter for a download, which is not paginated. */
  private ClickFilter filter(ApiRequest call, Credential credential, Reservation memory)
      throws ApiException {
    FieldErrors faults = new FieldErrors();
    ClickQuery query = ClickQuery.read(call, ClickParameter.OF_FILE, links.states().at(), faults);
    Selection choice = choice(query, credential, faults);
    ClickFilter filter = query.listFilter();
    faults.throwIfAny();
    ClickFilter chosen = filter.on(scope.links(call, credential, choice, memory));
    clicks.checkExport(chosen);
    return chosen;
  }

  void writeFile(RoutedCall call, StreamingApiRequest stream) throws ApiException, IOException {
    ClickFile file = ClickFile.accepted(call.header("Accept")).orElseThrow();
    try (Reservation memory = queries.reservation()) {
      ClickFilter filter = filter(call, call.credential(), memory);
      if (file == ClickFile.PARQUET) {
        queries.download(call, budget -> writeParquet(stream, filter, budget));
        return;
      }
      try (OutputStream out = stream.begin(file.head())) {
        file.write(clicks, filter, labels, out, QueryBudget.DEFAULT);
      }
    }
  }

  /**
   * Streams the clicks as a Parquet file. This runs under a query budget, because Parquet needs
   * much more memory than the text formats.
   */
  private void writeParquet(StreamingApiRequest call, ClickFilter filter, QueryBudget budget)
      throws IOException {
    clicks.checkParquet(filter);
    try (OutputStream out = call.begin(ClickFile.PARQUET.head())) {
      ClickFile.PARQUET.write(clicks, filter, labels, out, budget);
    }
  }

  ApiResponse delete(RoutedCall call) throws ApiException {
    Credential credential = call.credential();
    FieldErrors faults = new FieldErrors();
    ClickQuery query = read(call, faults);
    Selection choice = choice(query, credential, faults);
    Optional<VisitorDay> visitor = query.visitorDay();
    boolean isOfLinks = choice.code().isPresent() || choice.orphans();
    if (isOfLinks == visitor.isPresent() && faults.isEmpty()) {
      faults.add(
          FieldError.shape(
              ClickParameter.CODE.label(),
              "is required unless you specify orphans=true, or both visitor and day; use "
                  + "only one of these three options"));
    }
    faults.throwIfAny();
    if (visitor.isPresent() && !AccessScope.isUnlimited(credential)) {
      throw AccessDenied.limited();
    }
    if (choice.code().isPresent()) {
      requireOwner(credential, new LinkName(choice.code().get(), choice.domain()));
    } else {
      AccessDenied.requireAllOwners(credential);
    }
    long deleted;
    try (Reservation memory = queries.reservation()) {
      List<ClickFilter> filters =
          visitor.isPresent()
              ? List.of(
                  visitor.get().filter(Links.All.ALL), visitor.get().filter(Links.Orphans.ORPHANS))
              : List.of(ClickFilter.of(scope.links(call, credential, choice, memory)));
      deleted = queries.run(call, () -> purge(filters));
    }
    return credential.allows(Scope.READ)
        ? ApiResponse.json(200, Json.DELETED, deleted)
        : ApiResponse.empty(204).uncached();
  }

  private void requireOwner(Credential credential, LinkName link) throws ApiException {
    AccessScope access = new AccessScope(links);
    access.requireWrite(credential, access.key(credential, link));
  }

  private long purge(List<ClickFilter> filters) throws ApiException {
    long deleted = 0;
    try {
      for (ClickFilter filter : filters) {
        deleted += clicks.purge(filter);
      }
    } catch (IOException e) {
      throw new ApiException(
          StoreFailures.notSaved("the disk is not accepting writes right now", RETRY_AFTER));
    } catch (UnreachableException e) {
      throw new ApiException(
          StoreFailures.outcomeUnknown(
              Unsaved.Cause.UNCONFIRMED.message(),
              "Delete the clicks again to make sure.",
              e.retryAfter()));
    }
    return deleted;
  }

  ApiResponse liveHead(RoutedCall call) throws ApiException {
    try (Reservation memory = queries.reservation()) {
      var _ = live(call, call.credential(), memory);
    }
    return LiveClicks.head();
  }

  /** Sends events until the client disconnects or the stream ends. */
  void follow(RoutedCall call, StreamingApiRequest stream) throws ApiException, IOException {
    try (Reservation memory = queries.reservation()) {
      LiveClicks live = live(call, call.credential(), memory);
      try (OutputStream out = stream.begin(LiveClicks.head())) {
        live.run(stream, out);
      }
    }
  }

  private LiveClicks live(RoutedCall call, Credential credential, Reservation memory)
      throws ApiException {
    FieldErrors faults = new FieldErrors();
    ClickQuery query = read(call, faults);
    Selection choice = choice(query, credential, faults);
    faults.throwIfAny();
    Links chosen = scope.allLinks(call, credential, choice, memory);
    // Run a count first, so that an unsupported query fails before the response begins.
    var _ = clicks.count(chosen);
    if (credential.ownership().seesOnlyOwnLinks() && chosen instanceof LinkNumbers own) {
      return new LiveClicks(
          new AccessibleTotals(clicks, new AccessScope(links).of(credential), own), own.size());
    }
    return new LiveClicks(
        () -> clicks.count(chosen), chosen instanceof LinkNumbers numbers ? numbers.size() : 1);
  }

  static final class Json {
    static final JsonObject<Number> DELETED =
        JsonObject.of("deleted", COUNT.describe("The number of deleted clicks."))
            .named("DeletedClicks");

    private Json() {}
  }
}
