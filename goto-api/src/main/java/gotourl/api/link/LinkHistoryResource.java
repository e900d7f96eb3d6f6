package gotourl.api.link;

import gotourl.api.endpoint.CallerAccess;
import gotourl.api.endpoint.RoutedCall;
import gotourl.api.message.AccessDenied;
import gotourl.api.message.ApiException;
import gotourl.api.message.ApiResponse;
import gotourl.api.message.PositiveInteger;
import gotourl.api.message.Problem;
import gotourl.api.message.StepCancellation;
import gotourl.link.LinkChangeService;
import gotourl.link.LinkStore;
import gotourl.link.PendingPage;
import gotourl.link.code.LinkKey;
import gotourl.memory.Footprint;
import gotourl.memory.MemoryBudget;
import java.time.Duration;
import java.util.OptionalInt;

/** Serves {@code links/{code}/history}: lists the versions of a link and restores one. */
final class LinkHistoryResource {

  /** How long a request waits for free memory. Searches in the store use the same timeout. */
  private static final Duration WAIT = Duration.ofSeconds(5);

  private final MemoryBudget histories =
      new MemoryBudget(Footprint.scaled(LinkStore.MAX_VERSIONS_BYTES));
  private final ResultMapper mapper;

  LinkHistoryResource(ResultMapper mapper) {
    this.mapper = mapper;
  }

  ApiResponse list(RoutedCall call) throws ApiException {
    LinkKey key = call.access().key(call.link());
    if (!histories.tryReserve(LinkStore.MAX_VERSIONS_BYTES, WAIT)) {
      return Problem.busy();
    }
    try {
      PendingPage pending = call.access().links().history(key);
      StepCancellation.ofSearches(call).accept(pending);
      return mapper.history(pending.join());
    } finally {
      histories.release(LinkStore.MAX_VERSIONS_BYTES);
    }
  }

  ApiResponse restore(RoutedCall call) throws ApiException {
    CallerAccess access = call.access();
    LinkKey key = access.key(call.link());
    OptionalInt number = PositiveInteger.parse(call.variable("version"));
    if (number.isEmpty()) {
      throw AccessDenied.notFound();
    }
    LinkChangeService.Edited restored =
        access
            .links()
            .changes()
            .restore(key, EntityTags.ifMatch(call), number.getAsInt(), access.author())
            .toCompletableFuture()
            .join();
    return mapper.of(restored, access);
  }
}
