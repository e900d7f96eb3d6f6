package gotourl.link;

import gotourl.concurrent.BatchRunner;
import gotourl.link.LinkStore.Page;
import gotourl.link.LinkStore.Replaced;
import gotourl.link.LinkStore.Stale;
import gotourl.link.LinkStore.Unlisted;
import gotourl.link.LinkStore.Unsaved;
import gotourl.link.domain.NamedDomain;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Saves the existing links of a domain again after it has become private or public, so that older
 * releases see them as {@link DomainRules#toSave} requires. This release does not depend on it.
 * Links that are up to date are skipped, so repeating an interrupted pass completes it.
 *
 * @param links an unrestricted service
 */
public record DomainWithholding(LinkService links) {
  /** The number of links per batch, small enough to leave room in the save queue. */
  private static final int BATCH_SIZE = 250;

  /** The limit on attempts per link. Only a write that began before the change causes a second. */
  private static final int MAX_ATTEMPTS = 8;

  /** The reason why a pass stopped early. */
  public record Failure(String message, Duration retryAfter) {}

  /**
   * Returns whether a change to a domain needs a pass. A change without effect to a private domain
   * does, because it may repeat an interrupted request.
   */
  public static boolean isNeeded(NamedDomain before, NamedDomain after) {
    return before.isPrivate() != after.isPrivate() || (after.isPrivate() && before.equals(after));
  }

  /** Updates all links of a domain, including those in the trash. Blocks. */
  public Optional<Failure> update(int domain) {
    LinkFilter filter = LinkFilter.of(new LinkFilter.OfDomain(domain));
    LinkWalk walk = links.walk(filter).withOtherCodes().pageSize(BATCH_SIZE);
    while (walk.hasNext()) {
      switch (walk.next()) {
        case Unlisted unlisted -> {
          return Optional.of(new Failure(unlisted.reason().message(), unlisted.retryAfter()));
        }
        case Page page -> {
          Optional<Failure> failure = update(page.links());
          if (failure.isPresent()) {
            return failure;
          }
        }
      }
    }
    return Optional.empty();
  }

  private Optional<Failure> update(List<Link> batch) {
    return BatchRunner.map(batch, this::update).stream()
        .flatMap(Optional::stream)
        .findFirst()
        .map(unsaved -> new Failure(unsaved.message(), unsaved.retryAfter()));
  }

  private Optional<Unsaved> update(Link listed) {
    Link link = listed;
    for (int attempt = 0; attempt < MAX_ATTEMPTS; attempt++) {
      var wanted = DomainRules.toSave(links.domains().current(), link.key(), link.content());
      if (wanted.settings().equals(link.settings())) {
        return Optional.empty();
      }
      Replaced outcome = links.changes().saveAgain(link);
      if (!(outcome instanceof Stale(Link now))) {
        return outcome instanceof Unsaved unsaved ? Optional.of(unsaved) : Optional.empty();
      }
      link = now;
    }
    return Optional.of(new Unsaved(Unsaved.Cause.CONFLICTS, Duration.ZERO));
  }
}
