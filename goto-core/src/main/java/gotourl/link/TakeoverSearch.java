package gotourl.link;

import gotourl.link.code.DomainKey;
import gotourl.link.code.LinkKey;
import gotourl.link.domain.NamedDomain;
import gotourl.link.url.BaseUrl;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Finds the URLs that a code takes over, on its own domain and on those that serve its links. Its
 * methods block.
 *
 * @param visible the links that the caller may read
 */
record TakeoverSearch(LinkStore store, BaseUrl base, LinkFilter visible) {

  /** The limit on other domains that are checked for a warning. A refusal checks all of them. */
  private static final int MAX_WARNED_DOMAINS = 16;

  /**
   * The limit on hidden links with longer codes that are checked. The first nearly always decides.
   */
  private static final int MAX_LONGER_CODES = 16;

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
                || longerCodes(write, key).stream()
                    .anyMatch(
                        code -> Takeover.ofLongerCode(write, code, domain, isHidden).isPresent()));
  }

  private static Predicate<Takeover> losing(Predicate<Link> links) {
    return takeover -> links.test(takeover.visit().link());
  }

  private Stream<NamedDomain> serving(PlannedWrite write, LinkKey key) {
    Stream<NamedDomain> borrowers =
        key.domain() == DomainKey.DEFAULT_NUMBER
            ? write.domains().all().stream()
                .filter(each -> DomainRules.borrows(write.domains(), each.number(), base))
            : Stream.empty();
    return Stream.concat(write.domains().of(key.domain()).stream(), borrowers);
  }

  /** Returns the hidden codes of the default domain below a code of a domain that serves them. */
  private List<String> longerCodes(PlannedWrite write, LinkKey key) {
    if (!write.after().settings().takesPaths()
        || !DomainRules.borrows(write.domains(), key.domain(), base)) {
      return List.of();
    }
    LinkFilter below =
        LinkFilter.of(
            new LinkFilter.OfDomain(DomainKey.DEFAULT_NUMBER),
            new LinkFilter.WithPrefix(key.code() + "/"),
            new Hidden(visible));
    List<String> codes = new ArrayList<>();
    Optional<LinkStore.Unlisted> failed =
        new LinkWalk(store::list, below)
            .withOtherCodes()
            .pageSize(MAX_LONGER_CODES)
            .forEach(() -> codes.size() >= MAX_LONGER_CODES, link -> codes.add(link.key().code()));
    if (failed.isPresent()) {
      throw new UnreachableException(failed.get().reason().message(), failed.get().retryAfter());
    }
    return codes;
  }
}
