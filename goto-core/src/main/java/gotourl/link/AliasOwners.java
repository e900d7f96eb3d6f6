package gotourl.link;

import static java.util.concurrent.CompletableFuture.completedFuture;

import gotourl.link.LinkStore.Missing;
import gotourl.link.LinkStore.Unsaved;
import gotourl.link.code.LinkKey;
import gotourl.owner.Owner;
import java.lang.System.Logger.Level;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.UnaryOperator;

/**
 * Keeps the owner of aliases and previous codes in step with their link. Each has a copy of the
 * owner, so that lists can filter by it. The copies are saved after the link and can be out of date
 * after a crash, so decisions about a single code use {@link #withCurrentOwner}. Never blocks.
 */
public record AliasOwners(LinkStore store, LinkWrites writes) {

  private static final System.Logger LOG = System.getLogger(AliasOwners.class.getName());

  /** Returns an alias or previous code with its link's owner, and any other link unchanged. */
  CompletionStage<Link> withCurrentOwner(Link link) {
    return currentOwner(link).thenApply(owner -> owner.map(link::withOwner).orElse(link));
  }

  private CompletionStage<Optional<Owner>> currentOwner(Link alias) {
    return alias.successor().isEmpty()
        ? completedFuture(Optional.empty())
        : store
            .findLatest(alias.successor().get())
            .thenApply(found -> found.filter(link -> link.isSuccessorOf(alias)).map(Link::owner));
  }

  /** Updates the other codes if a saved change has given the link another owner. Logs failures. */
  public CompletionStage<Void> follow(Link before, Link link) {
    if (before.owner().equals(link.owner())) {
      return completedFuture(null);
    }
    return CompletableFuture.allOf(
        link.metadata().otherCodes().stream()
            .map(code ->
                update(link.key().withCode(code), UnaryOperator.identity(), link.author(), 1)
                    .handle((unsaved, failure) -> {
                      if (failure != null || unsaved.isPresent()) {
                        LOG.log(
                            Level.WARNING,
                            "cannot update the owner of an alias of link %d: %s"
                                .formatted(
                                    link.number(),
                                    failure != null ? failure : unsaved.get().message()));
                      }
                      return unsaved;
                    })
                    .toCompletableFuture())
            .toArray(CompletableFuture<?>[]::new));
  }

  /**
   * Updates one alias or previous code, and returns the failure if there is one. It checks again
   * after saving, because the link may have changed hands in the meantime.
   *
   * @param ifUnattached computes the owner of a code that no link lists
   */
  CompletionStage<Optional<Unsaved>> update(
      LinkKey key, UnaryOperator<Owner> ifUnattached, int author, int attempt) {
    return store
        .findLatest(key)
        .thenCompose(found -> {
          Link alias = found.filter(link -> link.successor().isPresent()).orElse(null);
          if (alias == null || attempt > LinkChangeService.MAX_ATTEMPTS) {
            return completedFuture(Optional.empty());
          }
          return currentOwner(alias)
              .thenApply(owner ->
                  alias.withOwner(owner.orElseGet(() -> ifUnattached.apply(alias.owner()))))
              .thenCompose(wanted ->
                  wanted.owner().equals(alias.owner())
                      ? completedFuture(Optional.empty())
                      : save(wanted, ifUnattached, author, attempt));
        });
  }

  private CompletionStage<Optional<Unsaved>> save(
      Link alias, UnaryOperator<Owner> ifUnattached, int author, int attempt) {
    return writes
        .replace(alias.key(), alias.version(), alias.content().withAuthor(author))
        .thenCompose(outcome ->
            switch (outcome) {
              case Unsaved unsaved -> completedFuture(Optional.of(unsaved));
              case Missing _ -> completedFuture(Optional.empty());
              default -> update(alias.key(), ifUnattached, author, attempt + 1);
            });
  }
}
