package gotourl.link.service;

import static gotourl.concurrent.Blocking.await;
import static gotourl.concurrent.Blocking.awaiting;

import gotourl.link.CodeKind;
import gotourl.link.Link;
import gotourl.link.LinkContent;
import gotourl.link.LinkStore;
import gotourl.link.LinkStore.Listed;
import gotourl.link.LinkStore.Page;
import gotourl.link.LinkWithCodes;
import gotourl.link.PendingPage;
import gotourl.link.UnreachableException;
import gotourl.link.code.LinkKey;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;

/**
 * Joins the versions of one link, each of which is stored under the code that the link had at the
 * time. An instance serves one request.
 */
final class LinkHistory {

  private final LinkAccess access;
  private final LinkStore store;
  private final NavigableMap<Integer, Link> versions = new TreeMap<>(Comparator.reverseOrder());

  LinkHistory(LinkAccess access) {
    this.access = access;
    this.store = access.store();
  }

  /** Returns a page with this version of the link, or an empty page if it is no longer stored. */
  Listed find(Link link, int version) {
    try {
      Listed own = await(store.earlier(Map.of(link.key(), version)));
      if (!link.isCurrentCode()
          || !(own instanceof Page page)
          || page.links().stream().anyMatch(Link::isCurrentCode)) {
        return own;
      }
      Listed all = list(link);
      return all instanceof Page joined ? only(version, joined) : all;
    } catch (UnreachableException e) {
      return LinkStore.Unlisted.unreachable(e);
    }
  }

  /** Returns the link's versions, newest first. */
  Listed list(Link link) {
    try {
      return await(store.history(link).derive(this::joinToShow));
    } catch (UnreachableException e) {
      return LinkStore.Unlisted.unreachable(e);
    }
  }

  private static Page only(int version, Page all) {
    return new Page(
        all.links().stream().filter(each -> each.version() == version).toList(), Optional.empty());
  }

  /**
   * Adds the versions under the link's previous codes to those under its current code.
   *
   * @param result stops the searches when it is canceled
   */
  Listed join(Page own, PendingPage result) {
    if (own.links().isEmpty() || !own.links().getFirst().isCurrentCode()) {
      return own;
    }
    Link link = own.links().getFirst();
    add(link, own);
    for (var next : searches(LinkWithCodes.of(link, awaiting(store::findLatest)))) {
      if (versions.size() == link.version() || result.isDone()) {
        break;
      }
      PendingPage search = next.get();
      result.alsoCancel(search);
      Listed listed = await(search);
      if (!(listed instanceof Page page)) {
        return listed;
      }
      add(link, page);
    }
    return new Page(List.copyOf(versions.values()), Optional.empty());
  }

  /** Works like {@link #join}, but a version from a deleted domain gets the link's current code. */
  Listed joinToShow(Page own, PendingPage result) {
    Listed joined = join(own, result);
    if (!(joined instanceof Page page)) {
      return joined;
    }
    List<Link> shown =
        page.links().stream().map(each -> toShow(each, own.links().getFirst().key())).toList();
    return new Page(shown, page.next());
  }

  private Link toShow(Link version, LinkKey current) {
    if (version.key().equals(current)
        || store.domains().current().of(version.key().domain()).isPresent()) {
      return version;
    }
    LinkContent content =
        version.content().withMetadata(version.metadata().withOtherCodes(List.of(), List.of()));
    return new Link(
        version.number(),
        version.version(),
        current,
        content,
        version.created(),
        version.changed());
  }

  private List<Supplier<PendingPage>> searches(LinkWithCodes all) {
    List<Supplier<PendingPage>> searches = new ArrayList<>();
    for (Link code : all.otherCodes().reversed()) {
      if (all.kindOf(code.key()).orElseThrow() == CodeKind.PREVIOUS) {
        searches.add(() -> store.history(code));
      }
    }
    for (long number : all.link().lineage().deletedCodes().reversed()) {
      searches.add(() -> store.deletedHistory(number));
    }
    return searches;
  }

  /**
   * Adds the versions in which a record held the link, unless the caller has no access to its
   * domain. Keeps the newest that fit on a page.
   */
  private void add(Link link, Page page) {
    for (Link version : page.links()) {
      if (version.isCurrentCode()
          && version.version() <= link.version()
          && access.mayKnow(version)) {
        // Releases up to 0.4.0 could give a link the same version number under two codes.
        versions.merge(
            version.version(),
            asVersionOf(link, version),
            (known, other) ->
                other.changed().isAfter(known.changed()) && known.version() < link.version()
                    ? other
                    : known);
      }
    }
    long bytes = versions.values().stream().mapToLong(Link::footprint).sum();
    while (bytes - versions.lastEntry().getValue().footprint() >= LinkStore.MAX_VERSIONS_BYTES) {
      bytes -= versions.pollLastEntry().getValue().footprint();
    }
  }

  /** A version keeps its code, but gets the number of its link. */
  private static Link asVersionOf(Link link, Link version) {
    return version.number() == link.number()
        ? version
        : new Link(
            link.number(),
            version.version(),
            version.key(),
            version.content(),
            link.created(),
            version.changed());
  }
}
