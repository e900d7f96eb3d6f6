package gotourl.compat.yourls;

import gotourl.access.Scope;
import gotourl.api.Api;
import gotourl.api.message.ApiException;
import gotourl.api.message.ApiRequest;
import gotourl.api.message.ApiResponse;
import gotourl.api.message.Privilege;
import gotourl.api.message.Problem;
import gotourl.api.message.StreamingApiRequest;
import gotourl.click.QueryBudget;
import gotourl.compat.NativeClient;
import gotourl.compat.yourls.RankedListing.Score;
import gotourl.compat.yourls.YourlsRequest.Format;
import gotourl.link.Cursor;
import gotourl.link.LinkFilter;
import gotourl.link.ranking.ExpiringCache;
import gotourl.memory.Footprint;
import gotourl.memory.MemoryBudget;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

/** Runs {@code stats} and {@code db-stats}. Thread-safe. */
final class StatsActions {
  static final String NO_SIMPLE_FORMAT = "Statistics are available only as xml, json or jsonp.";

  /** A response with more links than this is streamed if the request allows it. */
  private static final int MAX_UNSTREAMED_LINKS = 250;

  /** The maximum number of concurrent streamed responses, each of which holds a batch of links. */
  private static final int MAX_STREAMS = 8;

  /** The size limit of a response that is built in memory. It fits about 15,000 typical links. */
  private static final int MAX_BUFFERED_BYTES = 4 << 20;

  /** The memory reserved for each link of such a response, which fits the longest target. */
  private static final int BYTES_PER_LINK = 16 << 10;

  /** Counting fewer links than this is cheap, so those totals are never out of date. */
  private static final int MIN_CACHED_LINKS = 1_000;

  private static final Duration TOTALS_TTL = Duration.ofSeconds(10);
  private static final Duration CURSOR_TTL = Duration.ofMinutes(1);

  /** The number of totals and of cursors that are cached, which is one or two per active client. */
  private static final int MAX_CACHED = 256;

  /** The number of rankings that are cached for their later pages. Each takes up to 400 kB. */
  private static final int MAX_RANKINGS = 4;

  private record Ranking(LinkFilter restrictions, Score score) {}

  private final ExpiringCache<Ranking, RankedListing.Window> rankings;
  private final Semaphore streams = new Semaphore(MAX_STREAMS + Privilege.READER.reserve(1));
  private final MemoryBudget buffers = new MemoryBudget(Footprint.scaled(2 * MAX_BUFFERED_BYTES));
  private final ExpiringCache<LinkFilter, YourlsTotals> totals;
  private final ExpiringCache<NewestListing.Offset, Cursor> cursors;
  private final LongSupplier nanos;

  /** Creates the actions. {@code nanos} is a monotonic clock. */
  StatsActions(LongSupplier nanos) {
    this.nanos = nanos;
    this.totals = new ExpiringCache<>(MAX_CACHED, TOTALS_TTL, nanos);
    this.rankings = new ExpiringCache<>(MAX_RANKINGS, CURSOR_TTL, nanos);
    this.cursors = new ExpiringCache<>(MAX_CACHED, CURSOR_TTL, nanos);
  }

  /** Returns whether a request may have too many links for a response in memory. */
  static boolean isLong(YourlsRequest request) {
    return request.action().equals(YourlsRequest.STATS) && limit(request) > MAX_UNSTREAMED_LINKS;
  }

  private static long limit(YourlsRequest request) {
    return request.format() == Format.SIMPLE ? 0 : request.integer("limit");
  }

  ApiResponse dbStats(YourlsRequest request, NativeClient client) throws ApiException {
    YourlsFields fields = summary("db-stats", totals(request, client));
    return YourlsWriter.response(request, 200, fields, NO_SIMPLE_FORMAT);
  }

  ApiResponse stats(YourlsRequest request, NativeClient client) throws ApiException, IOException {
    YourlsTotals all = totals(request, client);
    long limit = limit(request);
    if (limit <= 0) {
      return YourlsWriter.response(request, 200, summary("stats", all), NO_SIMPLE_FORMAT);
    }
    YourlsListing listing = listing(request, client, all);
    int reserved = (int) Math.min(limit, MAX_BUFFERED_BYTES / BYTES_PER_LINK) * BYTES_PER_LINK;
    buffers.reserve(reserved);
    try {
      ByteArrayOutputStream body = new ByteArrayOutputStream();
      write(
          request, listing.next(limit), listing, all, body, () -> body.size() > MAX_BUFFERED_BYTES);
      return YourlsWriter.response(request, 200, body.toByteArray());
    } finally {
      buffers.release(reserved);
    }
  }

  /** Runs {@code stats} for a request that {@link #isLong}. */
  void stream(YourlsRequest request, NativeClient client, StreamingApiRequest http)
      throws ApiException, IOException {
    YourlsTotals all = totals(request, client);
    YourlsListing listing = listing(request, client, all);
    if (!streams.tryAcquire()) {
      throw new ApiException(Api.busy());
    }
    try {
      if (streams.availablePermits() < http.privilege().reserve(1)) {
        throw new ApiException(Api.busy());
      }
      // Most errors occur in the first batch, while they can still have a status of their own.
      List<YourlsLink> first = listing.next(limit(request));
      try (OutputStream body =
          http.begin(ApiResponse.streamed(200, request.format().contentType()))) {
        write(request, first, listing, all, body, () -> false);
      }
    } finally {
      streams.release();
    }
  }

  private static void write(
      YourlsRequest request,
      List<YourlsLink> first,
      YourlsListing rest,
      YourlsTotals all,
      OutputStream body,
      BooleanSupplier isFull)
      throws ApiException, IOException {
    YourlsWriter writer = new YourlsWriter(request, body);
    if (!first.isEmpty()) {
      long limit = limit(request);
      long count = 0;
      writer.beginObject("links");
      for (List<YourlsLink> batch = first;
          !batch.isEmpty();
          batch = count < limit ? rest.next(limit - count) : List.of()) {
        for (YourlsLink link : batch) {
          writer.add("link_" + ++count, link.asStatistics());
          writer.drain();
          if (isFull.getAsBoolean()) {
            throw new ApiException(
                Problem.MALFORMED,
                "Only %d of the links fit into this response. Lower the limit, or use GET with a limit above %d."
                    .formatted(count - 1, MAX_UNSTREAMED_LINKS));
          }
        }
      }
      writer.endObject("links");
    }
    writer.finish(summary("stats", all));
  }

  private YourlsListing listing(YourlsRequest request, NativeClient client, YourlsTotals all)
      throws ApiException {
    CountedLinks source = new CountedLinks(client.services());
    ApiRequest http = request.http();
    long start = request.integer("start");
    if (start < 0) {
      throw new ApiException(
          Problem.MALFORMED, "The start must not be negative, but is " + start + ".");
    }
    return switch (request.get("filter")) {
      case "last" -> new NewestListing(http, source, cursors, start);
      case "bottom" -> ranked(http, source, Score.BOTTOM, start, all);
      case "rand", "random" ->
          new RankedListing(http, source, Score.random(), start, RankedListing.WINDOW);
      default ->
          all.isExact()
              ? ranked(http, source, Score.TOP, start, all)
              : new ClusterTopListing(client, start);
    };
  }

  /** The first page and the pages of a short list are always current. */
  private YourlsListing ranked(
      ApiRequest http, CountedLinks source, Score score, long start, YourlsTotals all) {
    RankedListing listing = new RankedListing(http, source, score, start, RankedListing.WINDOW);
    Ranking key = new Ranking(source.services().links().restrictions(), score);
    return start == 0 || all.links() < MIN_CACHED_LINKS
        ? listing
        : listing.continuing(rankings.get(key), window -> rankings.put(key, window));
  }

  /**
   * Returns the totals of the links that the client can read. A key without the read scope gets
   * zeros instead of an error, because clients test their settings with these actions.
   */
  private YourlsTotals totals(YourlsRequest request, NativeClient client) throws ApiException {
    if (!client.credential().allows(Scope.READ) || request.format() == Format.SIMPLE) {
      return YourlsTotals.NONE;
    }
    Api.Services services = client.services();
    LinkFilter restrictions = services.links().restrictions();
    Optional<YourlsTotals> cached = totals.get(restrictions);
    return cached.isPresent()
        ? cached.get()
        : new CountedLinks(services).query(request.http(), budget -> count(services, budget));
  }

  private YourlsTotals count(Api.Services services, QueryBudget budget) throws ApiException {
    LinkFilter restrictions = services.links().restrictions();
    // Another request may have counted the links while this one was queued.
    Optional<YourlsTotals> cached = totals.get(restrictions);
    if (cached.isPresent()) {
      return cached.get();
    }
    YourlsTotals counted = YourlsTotals.count(new CountedLinks(services), budget, nanos);
    if (counted.links() >= MIN_CACHED_LINKS) {
      totals.put(restrictions, counted);
    }
    return counted;
  }

  private static YourlsFields summary(String name, YourlsTotals all) {
    return new YourlsFields()
        .add(name, all.asFields())
        .add("statusCode", "200")
        .add("message", "success");
  }
}
