package gotourl.api.link;

import gotourl.api.endpoint.RoutedCall;
import gotourl.api.message.ApiException;
import gotourl.api.message.ContentTypes;
import gotourl.api.message.StreamingApiRequest;
import gotourl.link.AddOptions;
import gotourl.link.Link;
import gotourl.link.LinkStore.Existing;
import gotourl.link.LinkStore.Saved;
import gotourl.link.ShortUrls;
import gotourl.link.Shortener.Shortened;
import gotourl.link.UrlGuard;
import gotourl.link.code.LinkKey;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;

/** Creates many links in one {@link BulkCall}. Each row holds the JSON fields of one new link. */
final class BulkCreation {

  private final LinkCreation creation;
  private final ResultMapper mapper;
  private final ShortUrls urls;

  BulkCreation(LinkCreation creation, ResultMapper mapper, ShortUrls urls) {
    this.creation = creation;
    this.mapper = mapper;
    this.urls = urls;
  }

  void run(RoutedCall call, StreamingApiRequest stream) throws ApiException, IOException {
    AddOptions options = CreationQuery.readForRows(call);
    boolean isDryRun = CreationQuery.isDryRun(call);
    // Rows are saved concurrently, so a row waits for the earlier ones that want one of its codes.
    Map<LinkKey, CompletableFuture<?>> inProgress = new HashMap<>();
    BulkCall.run(
        stream,
        List.of(ContentTypes.NDJSON),
        (row, faults) -> {
          LinkCreation.Validated request = creation.validate(row, faults, call.access(), options);
          List<LinkKey> keys = creation.conflictKeys(request);
          keys.stream()
              .map(inProgress::get)
              .filter(Objects::nonNull)
              .forEach(CompletableFuture::join);
          UrlGuard guard = call.access().guard(isDryRun);
          CompletableFuture<BulkCall.PendingRow> result =
              BulkCall.settled(creation.begin(request, call, guard), Saved::new, unsaved -> unsaved)
                  .thenApply(shortened -> settle(shortened, guard, call))
                  .toCompletableFuture();
          keys.forEach(key -> inProgress.put(key, result));
          return (number, results) -> {
            result.join().writeResult(number, results);
            keys.forEach(key -> inProgress.remove(key, result));
          };
        });
  }

  private BulkCall.PendingRow settle(Shortened shortened, UrlGuard guard, RoutedCall call) {
    creation.settle(shortened, call);
    return switch (shortened) {
      case Saved(Link link) -> BulkCall.PendingRow.link(201, link.key(), urls, guard.warnings());
      case Existing(Link link) when guard.isDryRun() ->
          BulkCall.PendingRow.done(204, link.key(), guard.warnings());
      case Existing(Link link) -> BulkCall.PendingRow.link(200, link.key(), urls, List.of());
      default -> BulkCall.PendingRow.problem(mapper.of(shortened, call.access()));
    };
  }
}
