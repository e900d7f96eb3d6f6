package gotourl.link;

import static java.util.concurrent.CompletableFuture.completedFuture;

import gotourl.owner.OwnerRules;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/**
 * The links that one caller may see and change.
 *
 * @param filter the links that the caller has access to. All others are treated as missing.
 */
record LinkAccess(LinkStore store, LinkWrites writes, LinkFilter filter, OwnerRules owners) {

  boolean canRead(Link link) {
    return filter.passes(link);
  }

  boolean mayChange(Link link) {
    return canRead(link) && owners.mayChange(link.owner());
  }

  AliasOwners aliasOwners() {
    return new AliasOwners(store, writes);
  }

  CompletionStage<Optional<Link>> visible(Optional<Link> found) {
    return found.isEmpty()
        ? completedFuture(found)
        : withCurrentOwner(found.get()).thenApply(link -> Optional.of(link).filter(this::canRead));
  }

  CompletionStage<Link> withCurrentOwner(Link link) {
    return owners.isLimited() ? aliasOwners().withCurrentOwner(link) : completedFuture(link);
  }

  /**
   * Returns the link if the caller has access to change it. An alias or previous code keeps its
   * tags when its link is retagged, so the caller needs access to both.
   */
  CompletionStage<Optional<Link>> changeable(Optional<Link> found) {
    return visible(found)
        .thenCompose(visible -> {
          Link link = visible.orElse(null);
          return link == null || filter.isEmpty() || link.successor().isEmpty()
              ? completedFuture(visible)
              : store
                  .findLatest(link.successor().get())
                  .thenApply(current ->
                      current.filter(each -> each.isSuccessorOf(link) && !canRead(each)).isPresent()
                          ? Optional.empty()
                          : visible);
        });
  }
}
