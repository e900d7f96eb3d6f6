package gotourl.api.link;

import gotourl.api.endpoint.CallerAccess;
import gotourl.api.endpoint.RoutedCall;
import gotourl.api.message.AccessDenied;
import gotourl.api.message.ApiException;
import gotourl.api.message.ApiResponse;
import gotourl.api.message.PositiveInteger;
import gotourl.api.message.Problem;
import gotourl.api.message.StepCancellation;
import gotourl.link.Edited;
import gotourl.link.Link;
import gotourl.link.LinkStore;
import gotourl.link.PendingPage;
import gotourl.link.Restriction;
import gotourl.link.code.LinkKey;
import gotourl.link.service.UrlGuard;
import gotourl.memory.Footprint;
import gotourl.memory.MemoryBudget;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;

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
      return mapper.history(pending.join(), call.access());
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
    Optional<Link> before = access.links().findUncached(key);
    UrlGuard guard = access.guard(false);
    Edited restored =
        access
            .links()
            .changes(guard)
            .restore(key, EntityTags.ifMatch(call), number.getAsInt(), access.author());
    ApiResponse response = mapper.of(restored, guard, access);
    return before.isPresent() && restored instanceof LinkStore.Saved(Link after) && access.mayRead()
        ? warnIfMorePublic(response, before.get(), after)
        : response;
  }

  private static ApiResponse warnIfMorePublic(ApiResponse response, Link before, Link after) {
    Set<Restriction> lost = Restriction.lost(before.settings(), after.settings(), after.changed());
    lost.remove(Restriction.TRASH); // That is what restoring a deleted link means.
    return lost.isEmpty()
        ? response
        : response.withWarning(
            "more-public",
            "The link is now more public, because these restrictions were removed or changed: "
                + Restriction.describe(lost));
  }
}
