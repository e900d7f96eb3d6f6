package gotourl.link.service;

import gotourl.link.Link;
import gotourl.link.LinkSettings;
import gotourl.link.ShortUrls;
import gotourl.link.domain.NamedDomain;
import gotourl.link.url.LinkReference;
import gotourl.link.url.PathSuffix;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Follows a link's targets through the other links of this server, to find a redirect loop. Such
 * targets come from imports, or are older than their domain. Every rule is followed, and so are
 * disabled or expired links, because they can become active without another check.
 */
final class RedirectLoops {

  /** The number of redirects after which browsers give up. A longer chain counts as a loop. */
  private static final int MAX_HOPS = 20;

  /** The limit on lookups, because a chain can branch at every rule. */
  private static final int MAX_LOOKUPS = 500;

  private final PlannedWrite write;
  private final ShortUrls urls;
  private final boolean isSaved;
  private int lookups;

  /** Creates one search, among the links as they are now or once the write {@code isSaved}. */
  RedirectLoops(PlannedWrite write, ShortUrls urls, boolean isSaved) {
    this.write = write;
    this.urls = urls;
    this.isSaved = isSaved;
  }

  /** Returns a target of the link that leads into a loop. */
  Optional<String> find(Link link) {
    return Takeover.SUFFIXES.stream()
        .filter(link.settings()::takes)
        .flatMap(suffix -> targets(link, suffix))
        .distinct()
        .filter(target -> loops(target, 0))
        .findFirst();
  }

  private boolean loops(String target, int hops) {
    LinkReference url = LinkReference.parse(target, urls.base().path());
    Optional<NamedDomain> domain = urls.domainOfTarget(url);
    if (domain.isEmpty() || ++lookups > MAX_LOOKUPS) {
      return false;
    }
    return hops == MAX_HOPS
        || write.resolve(domain.get().domain(), url.code(), isSaved).stream()
            .flatMap(match -> targets(match.link(), match.suffix()))
            .anyMatch(next -> loops(next, hops + 1));
  }

  /** Returns all URLs to which a request with this path after the code can be redirected. */
  private static Stream<String> targets(Link link, PathSuffix suffix) {
    LinkSettings settings = link.settings();
    if (settings.trashed() || !link.isCurrentCode()) {
      return Stream.empty();
    }
    return Stream.concat(
        IntStream.rangeClosed(0, settings.rules().rules().size())
            .mapToObj(rule -> link.targetFor(rule, suffix))
            .filter(Objects::nonNull),
        settings.expiredUrl().stream());
  }
}
