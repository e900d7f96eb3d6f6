package gotourl.link;

import gotourl.link.code.DomainKey;
import gotourl.link.code.LinkKey;
import gotourl.owner.Owner;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Says which existing link may be returned instead of a new one. It always has the requested
 * target, and may be archived.
 *
 * @param acceptsUnowned whether it may have no owner instead of the requested one
 * @param filter the links that the caller may be given
 * @param prefix what its code must start with
 */
public record ReuseRule(
    Equality equality, boolean acceptsUnowned, LinkFilter filter, String prefix) {

  public static final ReuseRule IDENTICAL =
      new ReuseRule(Equality.ALL_FIELDS, false, LinkFilter.ALL, "");

  /**
   * The fields that are compared besides the target and the owner. A cluster stores these names.
   */
  public enum Equality {
    /** All fields. A fetched title also matches a request without a title. */
    ALL_FIELDS,

    /** All settings, but not the title, note or tags. */
    SETTINGS,

    /** The settings that can turn a visitor away, and the tags if the request has any. */
    RESTRICTIONS;

    /** Returns the content with the default value in each field that is not compared. */
    public LinkContent compared(LinkContent content) {
      LinkSettings all = content.settings().withIsUndone(false);
      LinkMetadata owner = LinkMetadata.EMPTY.withOwner(content.metadata().owner());
      LinkMetadata metadata =
          switch (this) {
            case ALL_FIELDS -> content.metadata().withArchived(false);
            case SETTINGS -> owner;
            case RESTRICTIONS -> owner.withTags(content.metadata().tags());
          };
      LinkSettings settings = this == RESTRICTIONS ? restrictions(all) : all;
      return new LinkContent(content.target(), settings, metadata, LinkContent.NO_AUTHOR);
    }

    private static LinkSettings restrictions(LinkSettings all) {
      return LinkSettings.NONE
          .with()
          .enabled(all.enabled())
          .trashed(all.trashed())
          .validSince(all.validSince())
          .validUntil(all.validUntil())
          .maxVisits(all.maxVisits())
          .confirmsVisit(all.requiresConfirmation())
          .password(all.password())
          .isPrivate(all.isPrivate())
          .movedTo(all.movedTo())
          .build();
    }
  }

  /** Lets a link that was created before there were owners be reused too. */
  public ReuseRule orUnowned() {
    return new ReuseRule(equality, true, filter, prefix);
  }

  public ReuseRule within(LinkFilter links) {
    return new ReuseRule(equality, acceptsUnowned, filter.and(links), prefix);
  }

  /** Requires a prefix, in the spelling in which this domain stores codes. */
  public ReuseRule withPrefix(DomainKey domain, String given) {
    String stored =
        LinkKey.parse(domain, given + "0") instanceof LinkKey.Valid(LinkKey key)
            ? key.code().substring(0, key.code().length() - 1)
            : given;
    return new ReuseRule(equality, acceptsUnowned, filter, stored);
  }

  /** Returns the request with each owner that the link may have, best first. */
  public List<LinkContent> byOwner(LinkContent requested) {
    return acceptsUnowned && !requested.metadata().owner().isNone()
        ? List.of(requested, requested.withMetadata(requested.metadata().withOwner(Owner.NONE)))
        : List.of(requested);
  }

  /**
   * Returns the first candidate that matches. If that has a fetched title, the caller's own link
   * without a title comes first, because it is the exact match, and its short URL may be in use.
   * However, an imported link never displaces one of the caller's own.
   */
  public Optional<Link> choose(Stream<Link> candidates, LinkContent requested) {
    boolean lacksTitle = equality == Equality.ALL_FIELDS && requested.metadata().title().isEmpty();
    Iterator<Link> matching = candidates.filter(link -> matches(link, requested)).iterator();
    if (!matching.hasNext()) {
      return Optional.empty();
    }
    Link first = matching.next();
    boolean yields = lacksTitle && first.metadata().hasFetchedText();
    boolean isOwn = first.author() == requested.author();
    while (yields && matching.hasNext()) {
      Link next = matching.next();
      if (next.author() == requested.author()
          && next.metadata().title().isEmpty()
          && (!isOwn || next.metadata().baseline().isNone())) {
        return Optional.of(next);
      }
    }
    return Optional.of(first);
  }

  /** Returns whether a link of the requested domain may be returned. */
  public boolean matches(Link link, LinkContent requested) {
    LinkMetadata metadata = link.metadata();
    if (requested.metadata().title().isEmpty()) {
      metadata = metadata.withTitle(metadata.typedTitle());
    }
    if (equality == Equality.RESTRICTIONS && requested.metadata().tags().isEmpty()) {
      metadata = metadata.withTags(Tags.NONE);
    }
    if (metadata.aliases().size() > 1
        && Set.copyOf(metadata.aliases()).equals(Set.copyOf(requested.metadata().aliases()))) {
      metadata = metadata.withAliases(requested.metadata().aliases()); // Their order means nothing.
    }
    LinkContent found = equality.compared(link.content().withMetadata(metadata));
    return byOwner(equality.compared(requested)).stream().anyMatch(found::hasSameContentAs)
        && link.key().code().startsWith(prefix)
        && filter.passes(link);
  }
}
