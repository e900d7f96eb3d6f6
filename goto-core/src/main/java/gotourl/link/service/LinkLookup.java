package gotourl.link.service;

import static gotourl.concurrent.Blocking.await;

import gotourl.link.Link;
import gotourl.link.LinkFilter;
import gotourl.link.ShortUrls;
import gotourl.link.TextFilter;
import gotourl.link.UnreachableException;
import gotourl.link.code.LinkKey;
import gotourl.link.domain.NamedDomain;
import gotourl.link.service.CodeResolver.Match;
import gotourl.link.service.CodeResolver.Miss;
import gotourl.link.service.CodeResolver.Resolution;
import gotourl.link.service.CodeResolver.Result;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Resolves a search text as a redirect would, among the links that one caller may see. Every search
 * uses it, so that whatever works in the address bar is also found. Its methods block.
 */
public final class LinkLookup {

  /** The limit on paths that one search resolves in a cluster's database, at a few queries each. */
  private static final int MAX_FETCHES = 32;

  private static final Pattern SEVERAL_WORDS = Pattern.compile("(?U)[^/\\s]+\\s+\\S");

  /** A link, in any state, and the request that leads to it. */
  public record Found(TypedPath request, Link link) {

    /** Returns the link's title, or its target if it has no title. */
    public String description() {
      return link.metadata().title().isEmpty() ? link.target() : link.metadata().title();
    }
  }

  private final LinkService links;
  private final CodeResolver resolver;
  private final ShortUrls urls;

  LinkLookup(LinkService links, CodeResolver resolver, ShortUrls urls) {
    this.links = links;
    this.resolver = resolver;
    this.urls = urls;
  }

  /**
   * Returns a filter that also matches the links that its text leads to, as a URL.
   *
   * @param completesUrls whether a text that leads nowhere matches the short URLs that begin with
   *     it. This suits people, but a script that searches for one URL must not get other links.
   */
  public TextFilter extend(TextFilter text, Optional<NamedDomain> domain, boolean completesUrls) {
    // The address bar does not read a space as a slash, and each word of a search must match.
    if (SEVERAL_WORDS.matcher(text.given()).lookingAt()) {
      return text;
    }
    List<Link> found = resolve(text.given(), domain).stream().map(Found::link).toList();
    TextFilter withCodes = text.withOtherCodes(links.restrictions());
    // A list that has a row for each code already shows the alias that matches.
    List<Link> listed =
        found.stream().filter(link -> text.isMetBy(link) || !withCodes.isMetBy(link)).toList();
    return text.withResolved(
        listed,
        completesUrls && found.isEmpty()
            ? asUrlStart(text)
                .map(path -> new TextFilter.UrlStart(path.domain().number(), path.path()))
            : Optional.empty());
  }

  /**
   * Reads the text as the beginning of short URLs. A host with {@code www.} is usually the website
   * that links point to.
   */
  private Optional<TypedPath> asUrlStart(TextFilter text) {
    String address = text.given().toLowerCase(Locale.ROOT).replaceFirst("^https?://", "");
    return asUrl(text.given())
        .filter(path ->
            !address.startsWith("www.") || urls.baseOf(path.domain()).host().startsWith("www."));
  }

  /**
   * Returns the links that a text leads to, the default domain's first.
   *
   * @param domain the domain of a text that has no host, or empty to try all domains
   */
  public List<Found> resolve(String text, Optional<NamedDomain> domain) {
    List<NamedDomain> domains = domain.map(List::of).orElse(links.domains().current().all());
    Stream<TypedPath> paths =
        domains.stream()
            .filter(this::isVisible)
            .flatMap(
                each -> Stream.of(TypedPath.ofWords(each, text), TypedPath.ofEncoded(each, text)));
    Map<Long, Found> found = new LinkedHashMap<>();
    matches(Stream.concat(asUrl(text).stream(), paths).distinct().toList())
        .forEach((path, match) -> {
          boolean isWords = path.equals(TypedPath.ofWords(path.domain(), text));
          TypedPath request = isWords ? TypedPath.ofWords(path.domain(), text, match) : path;
          found.putIfAbsent(match.link().number(), new Found(request, match.link()));
        });
    return List.copyOf(found.values());
  }

  /** Returns the code that a text suggests, if it is valid and is known to lead to no link. */
  public Optional<TypedPath> freeCode(String text, NamedDomain domain) {
    TypedPath path =
        asUrl(text)
            .orElseGet(() -> TypedPath.ofWords(domain, text.strip().replaceAll("(?U)\\s+", "-")));
    return isVisible(path.domain())
            && LinkKey.parse(path.domain().domain(), path.path()) instanceof LinkKey.Valid
            && isFree(path)
        ? Optional.of(path)
        : Optional.empty();
  }

  private boolean isFree(TypedPath path) {
    Resolution first = resolver.resolve(path.domain().domain(), path.path(), path::segments);
    return outcome(resolver.complete(first))
        .filter(result -> !(result instanceof Match match && links.canAccess(match.link())))
        .isPresent();
  }

  /** Waits for a lookup. A search does not fail just because the store cannot answer one. */
  private static Optional<Result> outcome(CompletionStage<Result> lookup) {
    try {
      return Optional.of(await(lookup));
    } catch (UnreachableException unanswered) {
      return Optional.empty();
    }
  }

  /** Returns the active links that a text leads to. */
  public List<Found> resolveActive(String text, Optional<NamedDomain> domain) {
    return resolve(text, domain).stream()
        .filter(found -> new LinkSuggestions(links, found.request.domain()).isActive(found.link))
        .toList();
  }

  /** Returns the active links whose codes resemble a text, best first. */
  public List<Found> similarTo(String text, NamedDomain domain) {
    TypedPath path = asUrl(text).orElseGet(() -> TypedPath.ofWords(domain, text));
    return new LinkSuggestions(links, path.domain()).similarTo(path.segments());
  }

  private Optional<TypedPath> asUrl(String text) {
    return TypedPath.ofUrl(urls, text).filter(path -> isVisible(path.domain()));
  }

  private boolean isVisible(NamedDomain domain) {
    return links.restrictions().conditions().stream()
        .allMatch(each ->
            !(each instanceof LinkFilter.OfDomain limit)
                || limit.domains().contains(domain.number()));
  }

  /** Resolves paths concurrently. */
  private Map<TypedPath, Match> matches(List<TypedPath> paths) {
    List<Map.Entry<TypedPath, CompletionStage<Result>>> started = new ArrayList<>();
    int fetches = 0;
    for (TypedPath path : paths.stream().filter(TypedPath::isSafe).toList()) {
      Resolution first = resolver.resolve(path.domain().domain(), path.path(), path::segments);
      if (first instanceof Result || fetches++ < MAX_FETCHES) {
        started.add(Map.entry(path, resolver.complete(first)));
      }
    }
    Map<TypedPath, Match> matches = new LinkedHashMap<>();
    for (var each : started) {
      if (outcome(each.getValue()).orElse(Miss.UNKNOWN_CODE) instanceof Match match
          && links.canAccess(match.link())) {
        matches.put(each.getKey(), match);
      }
    }
    return matches;
  }
}
