package gotourl.link.service;

import static gotourl.concurrent.Blocking.awaiting;

import gotourl.link.Link;
import gotourl.link.LinkFilter;
import gotourl.link.LinkStore;
import gotourl.link.LinkStore.Page;
import gotourl.link.LinkWithCodes;
import gotourl.link.LinkWrites;
import gotourl.link.code.LinkKey;
import gotourl.owner.OwnerRules;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * The links that one caller may see and change. This is the one place where an alias or previous
 * code is resolved to its link, whose current owner and tags decide.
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

  LinkWriter writer() {
    return new LinkWriter(store, writes);
  }

  /**
   * Returns the link if the caller has access to it. An alias or previous code is returned with its
   * link's owner, and with its link's tags if its own do not pass the filter.
   */
  Optional<Link> visible(Link record) {
    Optional<Link> link =
        dependsOnLink(record)
            ? LinkWithCodes.listing(record, awaiting(store::findLatest))
            : Optional.empty();
    return link.isEmpty()
        ? Optional.of(record).filter(this::canRead)
        : link.filter(each -> canRead(each) && mayKnow(record)).map(each -> asCodeOf(each, record));
  }

  /** Returns false if only domains limit the caller, and the record is in its link's domain. */
  private boolean dependsOnLink(Link record) {
    return owners.isLimited()
        || (!filter.isEmpty()
            && record
                .successor()
                .filter(link -> link.domain() != record.key().domain())
                .isPresent())
        || !filter.conditions().stream().allMatch(LinkFilter.OfDomain.class::isInstance);
  }

  /**
   * A previous code can be in another domain than its link, and the caller needs access to both.
   */
  boolean mayKnow(Link alias) {
    return filter.conditions().stream().allMatch(condition -> condition.canBeMetBy(alias.key()));
  }

  private Link asCodeOf(Link link, Link alias) {
    Link owned = alias.withOwner(link.owner());
    return canRead(owned) ? owned : owned.withTags(link.metadata().tags());
  }

  /** See {@link CodeHolder#shown}. A link that the caller may not see contributes nothing. */
  Link shown(Link record, Function<LinkKey, Optional<Link>> find) {
    return CodeHolder.of(record, key -> find.apply(key).filter(this::canRead))
        .shown(store.domains().current());
  }

  /** Removes the aliases and previous codes of hidden links from a page that passed the filter. */
  Page visible(Page page) {
    return page.retain(this::visible);
  }

  /** Returns the versions of a link, newest first, or none if the link is hidden. */
  Page visibleHistory(Page versions) {
    return versions.links().stream().findFirst().flatMap(this::visible).isPresent()
        ? versions
        : new Page(List.of(), Optional.empty());
  }
}
