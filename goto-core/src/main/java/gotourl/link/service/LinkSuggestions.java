package gotourl.link.service;

import gotourl.link.Cursor;
import gotourl.link.Link;
import gotourl.link.LinkFilter;
import gotourl.link.LinkState;
import gotourl.link.LinkStore.Page;
import gotourl.link.ListRequest;
import gotourl.link.ListRequest.Order;
import gotourl.link.PendingPage;
import gotourl.link.code.LinkKey;
import gotourl.link.domain.NamedDomain;
import gotourl.link.service.CodeSimilarity.Match;
import gotourl.link.service.LinkLookup.Found;
import gotourl.link.url.PathSuffix;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * Finds the active links whose codes resemble a path that a user has typed. Its methods block.
 *
 * <p>No index finds typos, so only the newest links are compared one by one. An older link is
 * compared only if its code starts like the path, which both engines can search for quickly.
 */
public final class LinkSuggestions {

  /** How many of the highest link numbers are compared. This covers a typical company's links. */
  private static final int NEWEST = 20_000;

  /** The number of leading characters that an older link must share with the path. */
  private static final int PREFIX_LENGTH = 2;

  /** The number of matches after which a search stops. A cluster reads each one separately. */
  private static final int MAX_CANDIDATES = 200;

  private static final int MAX_CANDIDATE_BYTES = 256 << 10;

  private static final int MAX_SUGGESTIONS = 6;

  /** How long a user waits for a search. It allows for one time slice of the embedded engine. */
  private static final Duration TIMEOUT = Duration.ofMillis(1_500);

  private final LinkService links;
  private final NamedDomain domain;

  /** Creates suggestions from the links in a domain to which the service has access. */
  public LinkSuggestions(LinkService links, NamedDomain domain) {
    this.links = links;
    this.domain = domain;
  }

  /** Returns the links that a text leads to, followed by similar ones. */
  public List<Found> complete(String text) {
    LinkLookup lookup = links.lookup();
    List<Found> matches = lookup.resolveActive(text, Optional.of(domain));
    Stream<Found> others =
        lookup.similarTo(text, domain).stream()
            .filter(each ->
                matches.stream().noneMatch(match -> match.link().number() == each.link().number()));
    return Stream.concat(matches.stream(), others).limit(MAX_SUGGESTIONS).toList();
  }

  /** Finds the link that has exactly this code, whether or not it is active. */
  public Optional<Link> find(String code) {
    return LinkKey.parse(domain.domain(), code) instanceof LinkKey.Valid(LinkKey key)
        ? links.findUncached(key)
        : Optional.empty();
  }

  /** Returns whether a link redirects, itself or as an alias. */
  public boolean isActive(Link link) {
    return active(link).isPresent();
  }

  /** Returns the best matches for a decoded path, best first. A search that fails adds none. */
  public List<Found> similarTo(List<String> segments) {
    if (segments.isEmpty()) {
      return List.of();
    }
    CodeSimilarity similarity = new CodeSimilarity(segments);
    Comparator<LinkKey> bestFirst =
        Comparator.<LinkKey, Match>comparing(key -> similarity.of(key.code()))
            .thenComparingInt(key -> key.code().length())
            .thenComparing(Comparator.naturalOrder());
    return candidates(segments, similarity).stream()
        .sorted(Comparator.comparing(Link::key, bestFirst))
        .flatMap(link -> active(link).map(now -> suggest(link.key(), now, segments)).stream())
        .distinct()
        .limit(MAX_SUGGESTIONS)
        .toList();
  }

  private List<Link> candidates(List<String> segments, CodeSimilarity similarity) {
    LinkFilter similar =
        LinkFilter.of(
            new LinkFilter.OfDomain(domain.number()),
            new LinkFilter.InState(Set.of(LinkState.ACTIVE, LinkState.MOVED), links.states()),
            new LinkFilter.WithCode(code -> similarity.of(code) != Match.NONE));
    long firstOfNewest = Math.max(0, links.nextNumber() - NEWEST);
    List<PendingPage> searches = new ArrayList<>();
    searches.add(search(new Cursor(Order.OLDEST, firstOfNewest), similar));
    String first = segments.getFirst();
    if (firstOfNewest > 0 && first.length() >= PREFIX_LENGTH) {
      LinkFilter prefix =
          LinkFilter.of(new LinkFilter.WithPrefix(first.substring(0, PREFIX_LENGTH)));
      searches.add(search(new Cursor(Order.NEWEST, firstOfNewest), prefix.and(similar)));
    }
    // A search that stops early must not lose the best match of all.
    List<Link> found = new ArrayList<>(find(String.join("/", segments)).stream().toList());
    for (PendingPage search : searches) {
      if (search.join() instanceof Page page) {
        found.addAll(page.links());
      }
    }
    return found;
  }

  private PendingPage search(Cursor from, LinkFilter filter) {
    PendingPage search =
        links.list(new ListRequest(from, MAX_CANDIDATES, filter).withMaxBytes(MAX_CANDIDATE_BYTES));
    // The engines stop a search whose page is complete.
    var _ =
        search.completeOnTimeout(
            new Page(List.of(), Optional.empty()), TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
    return search;
  }

  /** Returns the link, or the one that it is an alias of, if that is active. */
  private Optional<Link> active(Link link) {
    return Optional.of(links.current(link))
        .filter(current -> links.states().of(current) == LinkState.ACTIVE)
        .filter(current -> !links.blockedTargets(current).contains(current.target()));
  }

  private Found suggest(LinkKey key, Link link, List<String> typed) {
    List<String> code = List.of(key.code().split("/", -1));
    List<String> rest = typed.subList(Math.min(code.size(), typed.size()), typed.size());
    PathSuffix suffix = PathSuffix.of(rest);
    boolean takesRest = suffix != null && link.settings().takes(suffix);
    List<String> segments = takesRest ? Stream.concat(code.stream(), rest.stream()).toList() : code;
    return new Found(new TypedPath(domain, segments, ""), link);
  }
}
