package gotourl.link.service;

import gotourl.link.DomainRules;
import gotourl.link.Link;
import gotourl.link.LinkFilter;
import gotourl.link.LinkState;
import gotourl.link.LinkStore;
import gotourl.link.UnreachableException;
import gotourl.link.code.DomainKey;
import gotourl.link.code.LinkKey;
import gotourl.link.domain.DomainList;
import gotourl.link.domain.NamedDomain;
import gotourl.link.url.BaseUrl;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Finds the URLs that a code takes over, on its own domain and on those that serve its links. Its
 * methods block.
 *
 * @param visible the links that the caller may read or has saved
 */
record TakeoverSearch(LinkStore store, BaseUrl base, LinkFilter visible) {

  /** The limit on other domains that are checked for a warning. A refusal checks all of them. */
  private static final int MAX_WARNED_DOMAINS = 16;

  /**
   * The limit on hidden links with longer codes that are checked. The first nearly always decides.
   */
  private static final int MAX_LONGER_CODES = 16;

  /** Keeps the rows of a bulk request from filling the store's search queue. */
  private static final Semaphore SEARCHES = new Semaphore(2, true);

  private record Hidden(LinkFilter visible) implements LinkFilter.Condition {
    @Override
    public boolean isMetBy(Link link) {
      return !link.settings().trashed() && !visible.passes(link);
    }
  }

  /** Finds a URL that now redirects by one of the links that {@code counts} selects. */
  Optional<Takeover> ofActiveLink(PlannedWrite write, LinkKey key, Predicate<Link> counts) {
    Predicate<Link> isActive = new LinkState.LinkStates(Instant.now(), store::visits)::redirects;
    return serving(write, key)
        .filter(domain -> visible.canPass(LinkKey.ofStored(domain.domain(), key.code())))
        .limit(1 + MAX_WARNED_DOMAINS)
        .flatMap(domain ->
            Takeover.find(write, key.code(), domain, losing(counts.and(isActive))).stream())
        .findFirst();
  }

  /**
   * Returns whether the code takes a URL from a link that the caller cannot see. Any link outside
   * the trash counts, because one that is scheduled or disabled would later find its URL taken.
   */
  boolean takesFromHiddenLink(PlannedWrite write, LinkKey key) {

    Predicate<Takeover> isHidden = losing(new Hidden(visible)::isMetBy);
    return serving(write, key)
        .anyMatch(domain ->
            Takeover.find(write, key.code(), domain, isHidden).isPresent()
                || borrowedCodes(write, key)
                    .anyMatch(code ->
                        Takeover.ofBorrowedCode(write, code, domain, isHidden).isPresent()));
  }

  /**
   * Returns the codes of the default domain that a code may hide, although no lookup of it finds
   * them.
   */
  private Stream<String> borrowedCodes(PlannedWrite write, LinkKey key) {
    if (!DomainRules.borrows(write.domains(), key.domain(), base)) {
      return Stream.empty();
    }
    String bare =
        write.domains().ignoresSeparators(key.domain())
            ? SeparatorRules.canonical(key).code()
            : key.code();
    List<String> longer = write.after().settings().takesPaths() ? longerCodes(key) : List.of();
    return Stream.of(List.of(bare), store.generatedCodes().inAnyCase(bare), longer)
        .flatMap(List::stream);
  }

  /** Returns whether any domain serves the links of the default domain. Does not block. */
  boolean hasBorrowers() {
    return borrowers(store.domains().current()).findAny().isPresent();
  }

  private Stream<NamedDomain> borrowers(DomainList domains) {
    return domains.all().stream().filter(each -> DomainRules.borrows(domains, each.number(), base));
  }

  private static Predicate<Takeover> losing(Predicate<Link> links) {
    return takeover -> links.test(takeover.visit().link());
  }

  private Stream<NamedDomain> serving(PlannedWrite write, LinkKey key) {
    Stream<NamedDomain> borrowers =
        key.domain() == DomainKey.DEFAULT_NUMBER ? borrowers(write.domains()) : Stream.empty();
    return Stream.concat(write.domains().of(key.domain()).stream(), borrowers);
  }

  /** Returns the hidden codes of the default domain that are below this one. */
  private List<String> longerCodes(LinkKey key) {
    LinkFilter below =
        LinkFilter.of(
            new LinkFilter.OfDomain(DomainKey.DEFAULT_NUMBER),
            new LinkFilter.WithPrefix(key.code() + "/"),
            new Hidden(visible));
    List<String> codes = new ArrayList<>();
    SEARCHES.acquireUninterruptibly();
    try {
      Optional<LinkStore.Unlisted> failed =
          new LinkWalk(store::list, below)
              .withOtherCodes()
              .pageSize(MAX_LONGER_CODES)
              .forEach(
                  () -> codes.size() >= MAX_LONGER_CODES, link -> codes.add(link.key().code()));
      if (failed.isPresent()) {
        throw new UnreachableException(failed.get().reason().message(), failed.get().retryAfter());
      }
    } finally {
      SEARCHES.release();
    }
    return codes;
  }
}
