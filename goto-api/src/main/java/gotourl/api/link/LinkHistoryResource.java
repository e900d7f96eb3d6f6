package gotourl.api.link;

import gotourl.access.Credential;
import gotourl.api.endpoint.AccessScope;
import gotourl.api.endpoint.RoutedCall;
import gotourl.api.message.AccessDenied;
import gotourl.api.message.ApiException;
import gotourl.api.message.ApiResponse;
import gotourl.api.message.PositiveInteger;
import gotourl.api.message.Problem;
import gotourl.link.LinkChangeService;
import gotourl.link.LinkService;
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
  private final LinkService links;
  private final ResultMapper mapper;
  private final AccessScope access;

  LinkHistoryResource(LinkService links, ResultMapper mapper) {
    this.links = links;
    this.mapper = mapper;
    this.access = new AccessScope(links);
  }

  ApiResponse list(RoutedCall call) throws ApiException {
    LinkKey key = access.key(call.credential(), call.link());
    if (call.credential().ownership().seesOnlyOwnLinks()) {
      var _ = access.link(call.credential(), call.link()); // An alias may have an outdated owner.
    }
    if (!histories.tryReserve(LinkStore.MAX_VERSIONS_BYTES, WAIT)) {
      return Problem.busy();
    }
    try {
      PendingPage pending = links.history(key);
      AccessScope.endWith(call, pending);
      return mapper.history(pending.join(), access.of(call.credential())::canAccess);
    } finally {
      histories.release(LinkStore.MAX_VERSIONS_BYTES);
    }
  }

  ApiResponse restore(RoutedCall call) throws ApiException {
    Credential credential = call.credential();
    LinkKey key = access.key(credential, call.link());
    OptionalInt number = PositiveInteger.parse(call.variable("version"));
    if (number.isEmpty()) {
      throw AccessDenied.notFound();
    }
    LinkChangeService.Edited restored =
        access
            .of(credential)
            .changes()
            .restore(key, EntityTags.ifMatch(call), number.getAsInt(), credential.number())
            .toCompletableFuture()
            .join();
    return mapper.of(restored, credential);
  }
}
