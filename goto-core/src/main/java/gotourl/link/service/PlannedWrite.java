package gotourl.link.service;

import static gotourl.concurrent.Blocking.await;
import static gotourl.concurrent.Blocking.awaiting;
import static java.util.concurrent.CompletableFuture.completedFuture;

import gotourl.link.Link;
import gotourl.link.LinkStore;
import gotourl.link.code.DomainKey;
import gotourl.link.code.LinkKey;
import gotourl.link.domain.DomainList;
import gotourl.link.service.CodeResolver.Match;
import gotourl.link.url.BaseUrl;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * A write of one link that has not been saved yet. It lets {@link CodeResolver} resolve a path both
 * among the stored links and as if the write had been saved. Each code is read from the store only
 * once. Not thread-safe.
 */
final class PlannedWrite {

  private final LinkStore store;
  private final DomainList domains;
  private final CodeResolver resolver;
  private final Optional<Link> before;
  private final Link after;
  private final List<LinkKey> gained;
  private final boolean awaitsIndex;
  private final Map<LinkKey, Optional<Link>> links = new HashMap<>();
  private final Map<LinkKey, List<Link>> spellings = new HashMap<>();
  private boolean hasFoundLinks;
  private boolean hasSkippedSpellings;

  /**
   * @param before the stored link, or empty for a new one
   * @param gained the codes that start to redirect to the link
   * @param awaitsIndex whether to wait for the index of spellings, which takes minutes after the
   *     start of a large store
   */
  PlannedWrite(
      LinkStore store,
      DomainList domains,
      BaseUrl base,
      Optional<Link> before,
      Link after,
      List<LinkKey> gained,
      boolean awaitsIndex) {
    this.store = store;
    this.domains = domains;
    this.resolver = new CodeResolver(store, () -> domains, base);
    this.before = before;
    this.after = after;
    this.gained = gained;
    this.awaitsIndex = awaitsIndex;
    // A job may save the link while the check is still running.
    before.ifPresent(link -> links.put(link.key(), before));
  }

  DomainList domains() {
    return domains;
  }

  Link after() {
    return after;
  }

  /** Returns whether a stored record is the written link or one of its codes. */
  boolean isOwn(Link link) {
    return before.filter(old -> old.key().equals(link.key()) || old.mayTakeOver(link)).isPresent();
  }

  /** Returns whether any lookup so far has found a stored link. */
  boolean hasFoundLinks() {
    return hasFoundLinks;
  }

  boolean hasSkippedSpellings() {
    return hasSkippedSpellings;
  }

  /** Finds the link that a request reaches now, or once the write {@code isSaved}. */
  Optional<Match> resolve(DomainKey domain, String path, boolean isSaved) {
    CodeResolver.Lookup lookup =
        candidate ->
            completedFuture(
                candidate.isSimilar()
                    ? similar(candidate.key(), isSaved)
                    : find(candidate.key(), isSaved));
    return await(resolver.resolveWith(lookup, domain, path)) instanceof Match match
        ? Optional.of(match)
        : Optional.empty();
  }

  Optional<Link> find(LinkKey key, boolean isSaved) {
    if (isSaved && gained.contains(key)) {
      return Optional.of(after);
    }
    Optional<Link> found = links.computeIfAbsent(key, awaiting(store::lookUp));
    hasFoundLinks |= found.isPresent();
    return found.map(link -> isSaved && link.isCurrentCode() && isOwn(link) ? after : link);
  }

  private Optional<Link> similar(LinkKey key, boolean isSaved) {
    Stream<LinkKey> stored =
        spellings.computeIfAbsent(key, this::findSpellings).stream().map(Link::key);
    Stream<LinkKey> planned =
        gained.stream().filter(each -> isSaved && SeparatorRules.areSimilar(domains, each, key));
    Map<LinkKey, Link> reached = new HashMap<>();
    List<Link> records = new ArrayList<>();
    for (LinkKey code : Stream.concat(stored, planned).distinct().toList()) {
      Link link = find(code, isSaved).orElse(null);
      if (link != null) {
        reached.put(code, link);
        reached.put(link.key(), link);
        records.add(link.key().equals(code) ? link : alias(code, link));
      }
    }
    Function<LinkKey, Optional<Link>> find = code -> Optional.ofNullable(reached.get(code));
    return SeparatorRules.choose(key, records, find).map(Link::key).flatMap(find);
  }

  private List<Link> findSpellings(LinkKey key) {
    boolean isIndexed = awaitsIndex || await(store.hasIndexedSpellings());
    hasSkippedSpellings |= !isIndexed;
    return isIndexed ? await(store.findSpellings(key)) : List.of();
  }

  private static Link alias(LinkKey code, Link link) {
    return link.withKey(code)
        .withContent(link.content().movedTo(code.referenceTo(link.key()), true));
  }
}
