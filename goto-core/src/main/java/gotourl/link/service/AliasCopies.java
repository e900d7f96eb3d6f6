package gotourl.link.service;

import static gotourl.concurrent.Blocking.await;
import static gotourl.concurrent.Blocking.awaiting;

import gotourl.concurrent.BatchRunner;
import gotourl.link.CodeChangeRules;
import gotourl.link.Link;
import gotourl.link.LinkContent;
import gotourl.link.LinkMetadata;
import gotourl.link.LinkStore;
import gotourl.link.LinkStore.Stale;
import gotourl.link.LinkStore.Unsaved;
import gotourl.link.LinkWithCodes;
import gotourl.link.LinkWrites;
import gotourl.link.TagName;
import gotourl.link.Tags;
import gotourl.link.UnreachableException;
import gotourl.link.code.LinkKey;
import gotourl.owner.Owner;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;

/**
 * Keeps the owner, tags and archived flag of aliases and previous codes in step with their link.
 * Each has a copy of them, so that lists can filter by them. The copies are saved after the link
 * and can be out of date, so {@link LinkAccess} decides by the link itself.
 */
record AliasCopies(LinkStore store, LinkWrites writes) {

  private static final System.Logger LOG = System.getLogger(AliasCopies.class.getName());

  /** Updates the other codes if a saved change has changed a copied value. Logs failures. */
  void follow(Link before, Link link) {
    Tags earlier = before.metadata().tags();
    if (!before.owner().equals(link.owner())
        || !earlier.equals(link.metadata().tags())
        || before.metadata().archived() != link.metadata().archived()) {
      BatchRunner.forEach(link.otherKeys(), key -> follow(key, link, earlier));
    }
  }

  private void follow(LinkKey key, Link link, Tags earlier) {
    Optional<String> failure;
    try {
      failure = update(key, UnaryOperator.identity(), earlier, link.author()).map(Unsaved::message);
    } catch (RuntimeException e) { // The link is saved, so its change must not fail.
      failure = Optional.of(e.toString());
    }
    failure.ifPresent(why ->
        LOG.log(
            Level.WARNING, "cannot update an alias of link %d: %s".formatted(link.number(), why)));
  }

  /**
   * Points the link's other codes to it if an interrupted code change has left them pointing to its
   * old key. Returns the failure if there is one.
   */
  Optional<Unsaved> repoint(LinkKey old, Link link) {
    try {
      for (LinkKey key : link.otherKeys()) {
        Link code = await(store.findLatest(key)).orElse(null);
        if (code == null || code.successor().filter(old::equals).isEmpty()) {
          continue;
        }
        var outcome =
            await(
                writes.replace(key, code.version(), CodeChangeRules.pointingTo(link.key(), code)));
        if (outcome instanceof Unsaved unsaved) {
          return Optional.of(unsaved);
        }
        if (outcome instanceof Stale) {
          return Optional.of(new Unsaved(Unsaved.Cause.CONFLICTS, Duration.ZERO));
        }
      }
      return Optional.empty();
    } catch (UnreachableException e) {
      return Optional.of(Unsaved.unreachable(e));
    }
  }

  /**
   * Updates one alias or previous code, and returns the failure if there is one. It checks again
   * after saving, because the link may have changed in the meantime.
   *
   * @param ifUnattached computes the owner of a code that no link lists
   * @param earlier the link's tags before the change. Other tags of the alias are kept.
   */
  Optional<Unsaved> update(
      LinkKey key, UnaryOperator<Owner> ifUnattached, Tags earlier, int author) {
    for (int attempt = 0; attempt < LinkChangeService.MAX_ATTEMPTS; attempt++) {
      Link alias = await(store.findLatest(key)).orElse(null);
      if (alias == null || alias.isCurrentCode()) {
        break;
      }
      Link wanted =
          LinkWithCodes.listing(alias, awaiting(store::findLatest))
              .map(link -> following(link, alias, earlier))
              .orElseGet(() -> alias.withOwner(ifUnattached.apply(alias.owner())));
      if (wanted.metadata().equals(alias.metadata())) {
        break;
      }
      LinkContent content = wanted.content().withAuthor(author);
      if (await(writes.replace(key, alias.version(), content)) instanceof Unsaved unsaved) {
        return Optional.of(unsaved);
      }
    }
    return Optional.empty();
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
}
