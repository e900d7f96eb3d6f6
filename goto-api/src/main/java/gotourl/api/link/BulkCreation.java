package gotourl.api.link;

import static java.util.concurrent.CompletableFuture.completedFuture;

import gotourl.api.endpoint.CallerAccess;
import gotourl.api.endpoint.RoutedCall;
import gotourl.api.link.BulkCall.RowResult;
import gotourl.api.message.ApiException;
import gotourl.api.message.ContentTypes;
import gotourl.api.message.StreamingApiRequest;
import gotourl.concurrent.BatchRunner;
import gotourl.link.AddOptions;
import gotourl.link.Link;
import gotourl.link.LinkStore.Existing;
import gotourl.link.LinkStore.Saved;
import gotourl.link.LinkStore.Unsaved;
import gotourl.link.ShortUrls;
import gotourl.link.Shortened;
import gotourl.link.service.UrlGuard;
import gotourl.transfer.dryrun.OverlayStore;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Supplier;

/** Creates many links in one {@link BulkCall}. Each row holds the JSON fields of one new link. */
final class BulkCreation {

  /** The limit for an array, whose client waits for all results and holds them in memory. */
  static final int MAX_LINKS = 1_000;

  static final String ADVICE =
      "To create up to 1,000 links at once, send them as a JSON array to POST bulk-links.";

  private final LinkCreation creation;
  private final ResultMapper mapper;
  private final ShortUrls urls;
  private final Supplier<OverlayStore> overlays;

  BulkCreation(
      LinkCreation creation, ResultMapper mapper, ShortUrls urls, Supplier<OverlayStore> overlays) {
    this.overlays = overlays;
    this.creation = creation;
    this.mapper = mapper;
    this.urls = urls;
  }

  void runLines(RoutedCall call, StreamingApiRequest stream) throws ApiException, IOException {
    try (BulkTarget target = new BulkTarget(call, overlays)) {
      BulkCall.run(stream, List.of(ContentTypes.NDJSON), rows(call, target));
    }
  }

  void runArray(RoutedCall call, StreamingApiRequest stream) throws ApiException, IOException {
    try (BulkTarget target = new BulkTarget(call, overlays)) {
      BulkCall.runArray(stream, MAX_LINKS, rows(call, target));
    }
  }

  private BulkCall.RowOperation rows(RoutedCall call, BulkTarget target) throws ApiException {
    AddOptions options = CreationQuery.readForRows(call);
    return (row, faults, _) -> {
      LinkCreation.Validated request = creation.validate(row, faults, target.access(), options);
      Supplier<UrlGuard> guards = target.nextRow();
      return new BulkCall.Work(
          new BatchRunner.Keys(creation.conflictKeys(request)),
          BulkCall.MAX_PENDING,
          0,
          () -> {
            UrlGuard guard = guards.get();
            return start(
                request,
                call,
                target.access(),
                guard,
                outcome ->
                    target.isDryRun()
                        ? planned(request, call, target, outcome, guard)
                        : created(outcome, guard));
          });
    };
  }

  /** A row has no idempotency key, so this tries to settle a write whose outcome is unknown. */
  CompletionStage<RowResult> start(
      LinkCreation.Validated request,
      RoutedCall call,
      CallerAccess access,
      UrlGuard guard,
      Function<Shortened, RowResult> success) {
    try {
      return creation
          .begin(request, call, access, guard)
          .thenCompose(outcome ->
              outcome instanceof Unsaved unsaved
                  ? unsaved.<Shortened>settle(Saved::new, still -> still)
                  : completedFuture(outcome))
          .thenApply(outcome -> {
            creation.settle(outcome, call);
            return outcome instanceof Saved || outcome instanceof Existing
                ? success.apply(outcome)
                : RowResult.problem(mapper.of(outcome, call.access())).unlessQueueFull(outcome);
          });
    } catch (ApiException refused) {
      return completedFuture(RowResult.problem(refused.response()));
    }
  }

  private RowResult created(Shortened outcome, UrlGuard guard) {
    return outcome instanceof Existing(Link link)
        ? RowResult.link(200, link.key(), urls, List.of())
        : RowResult.link(201, ((Saved) outcome).link().key(), urls, mapper.warnings(guard));
  }

  /** Returns the result of a dry run, which uses up no quota and names no generated code. */
  private RowResult planned(
      LinkCreation.Validated request,
      RoutedCall call,
      BulkTarget target,
      Shortened outcome,
      UrlGuard guard) {
    Link link = outcome instanceof Existing(Link existing) ? existing : ((Saved) outcome).link();
    if (outcome instanceof Saved) {
      creation.settle(new Existing(link), call);
    }
    boolean isStored = outcome instanceof Existing && !guard.hasDraft() && !target.hasCreated(link);
    return isStored
        ? created(outcome, guard)
        : RowResult.done(
            200,
            request.input().code == null ? link.key().withCode("") : link.key(),
            mapper.warnings(guard));
  }
}
