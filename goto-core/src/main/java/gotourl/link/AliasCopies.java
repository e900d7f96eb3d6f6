package gotourl.link;

import static java.util.concurrent.CompletableFuture.completedFuture;

import gotourl.link.LinkStore.Missing;
import gotourl.link.LinkStore.Stale;
import gotourl.link.LinkStore.Unsaved;
import gotourl.link.code.LinkKey;
import gotourl.owner.Owner;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.UnaryOperator;

/**
 * Keeps the owner, tags and archived flag of aliases and previous codes in step with their link.
 * Each has a copy of them, so that lists can filter by them. The copies are saved after the link
 * and can be out of date, so {@link LinkAccess} decides by the link itself. Never blocks.
 */
record AliasCopies(LinkStore store, LinkWrites writes) {

  private static final System.Logger LOG = System.getLogger(AliasCopies.class.getName());

  /** Finds the link that lists this alias or previous code. It is empty for any other argument. */
  CompletionStage<Optional<Link>> linkOf(Link alias) {
    return alias.successor().isEmpty()
        ? completedFuture(Optional.empty())
        : store
            .findLatest(alias.successor().get())
            .thenApply(found -> found.filter(link -> link.isSuccessorOf(alias)));
  }

  /** Updates the other codes if a saved change has changed a copied value. Logs failures. */
  CompletionStage<Void> follow(Link before, Link link) {
    Tags earlier = before.metadata().tags();
    if (before.owner().equals(link.owner())
        && earlier.equals(link.metadata().tags())
        && before.metadata().archived() == link.metadata().archived()) {
      return completedFuture(null);
    }
    return CompletableFuture.allOf(
        link.otherKeys().stream()
            .map(key ->
                update(key, UnaryOperator.identity(), earlier, link.author(), 1)
                    .handle((unsaved, failure) -> {
                      if (failure != null || unsaved.isPresent()) {
                        LOG.log(
                            Level.WARNING,
                            "cannot update an alias of link %d: %s"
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
   * Points the link's other codes to it if an interrupted code change has left them pointing to its
   * old key. Returns the failure if there is one.
   */
  CompletionStage<Optional<Unsaved>> repoint(LinkKey old, Link link) {
    CompletionStage<Optional<Unsaved>> failure = completedFuture(Optional.empty());
    for (LinkKey key : link.otherKeys()) {
      failure =
          failure.thenCompose(earlier ->
              earlier.isPresent() ? completedFuture(earlier) : repoint(key, old, link.key()));
    }
    return failure.exceptionally(cause -> Optional.of(Unsaved.unreachable(cause)));
  }

  private CompletionStage<Optional<Unsaved>> repoint(LinkKey key, LinkKey old, LinkKey to) {
    return store
        .findLatest(key)
        .thenCompose(found -> {
          if (found.flatMap(Link::successor).filter(old::equals).isEmpty()) {
            return completedFuture(Optional.empty());
          }
          return writes
              .replace(key, found.get().version(), CodeChangeRules.pointingTo(to, found.get()))
              .thenApply(outcome ->
                  switch (outcome) {
                    case Unsaved unsaved -> Optional.of(unsaved);
                    case Stale _ ->
                        Optional.of(new Unsaved(Unsaved.Cause.CONFLICTS, Duration.ZERO));
                    default -> Optional.empty();
                  });
        });
  }

  /**
   * Updates one alias or previous code, and returns the failure if there is one. It checks again
   * after saving, because the link may have changed in the meantime.
   *
   * @param ifUnattached computes the owner of a code that no link lists
   * @param earlier the link's tags before the change. Other tags of the alias are kept.
   */
  CompletionStage<Optional<Unsaved>> update(
      LinkKey key, UnaryOperator<Owner> ifUnattached, Tags earlier, int author, int attempt) {
    return store
        .findLatest(key)
        .thenCompose(found -> {
          Link alias = found.filter(link -> link.successor().isPresent()).orElse(null);
          if (alias == null || attempt > LinkChangeService.MAX_ATTEMPTS) {
            return completedFuture(Optional.empty());
          }
          return linkOf(alias)
              .thenApply(owning ->
                  owning
                      .map(link -> following(link, alias, earlier))
                      .orElseGet(() -> alias.withOwner(ifUnattached.apply(alias.owner()))))
              .thenCompose(wanted ->
                  wanted.metadata().equals(alias.metadata())
                      ? completedFuture(Optional.empty())
                      : save(wanted, ifUnattached, earlier, author, attempt));
        });
  }

  private static Link following(Link link, Link alias, Tags earlier) {
    Tags current = link.metadata().tags();
    Set<TagName> tags = new HashSet<>(alias.metadata().tags().names());
    earlier.names().forEach(tags::remove);
    tags.addAll(current.names());
    LinkMetadata metadata = alias.metadata().withArchived(link.metadata().archived());
    return alias
        .withContent(alias.content().withMetadata(metadata))
        .withOwner(link.owner())
        .withTags(tags.size() > Tags.MAX_COUNT ? current : Tags.of(tags));
  }

  private CompletionStage<Optional<Unsaved>> save(
      Link alias, UnaryOperator<Owner> ifUnattached, Tags earlier, int author, int attempt) {
    return writes
        .replace(alias.key(), alias.version(), alias.content().withAuthor(author))
        .thenCompose(outcome ->
            switch (outcome) {
              case Unsaved unsaved -> completedFuture(Optional.of(unsaved));
              case Missing _ -> completedFuture(Optional.empty());
              default -> update(alias.key(), ifUnattached, earlier, author, attempt + 1);
            });
  }
}
