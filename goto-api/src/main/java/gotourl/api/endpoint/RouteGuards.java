package gotourl.api.endpoint;

import gotourl.access.Scope;
import gotourl.api.endpoint.ApiRoute.Guard;
import gotourl.api.message.AccessDenied;

/** The {@link Guard}s of the routes that cannot be narrowed to the limits of every caller. */
public final class RouteGuards {

  private RouteGuards() {}

  public static <F> Guard<F> readsAllLinks() {
    return (_, call) -> {
      CallerLimits limits = call.access().limits();
      call.access().require(Scope.READ);
      limits.refuseTagsOrDomains();
      if (limits.seesOnlyOwnLinks()) {
        limits.refuseMember();
      }
    };
  }

  /** A caller who is limited to some links must not change what the users of other links see. */
  public static <F> Guard<F> changesAllLinks() {
    return (_, call) -> {
      call.access().limits().refuseMember();
      call.access().require(Scope.WRITE);
      call.access().limits().refuseTagsOrDomains();
    };
  }

  public static <F> Guard<F> changesLinksOfOthers() {
    return (_, call) -> call.access().limits().refuseMember();
  }

  /** Admits callers who can set an owner, except keys that are limited to domains or tags. */
  public static <F> Guard<F> listsOwners() {
    return (_, call) -> {
      if (!call.access().allows(Scope.CREATE) && !call.access().allows(Scope.WRITE)) {
        throw AccessDenied.forbidden(Scope.WRITE);
      }
      call.access().limits().refuseLimitedKey();
    };
  }

  /** Tags are shared by all domains, so they are hidden from a key that is limited to domains. */
  public static <F> Guard<F> listsTags() {
    return (_, call) -> {
      CallerLimits limits = call.access().limits();
      if (limits.hasDomains() && !limits.isLimitedUser()) {
        throw AccessDenied.notFound();
      }
    };
  }
}
