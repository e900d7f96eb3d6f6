package gotourl.link.service;

import gotourl.link.DomainMoveRules;
import gotourl.link.DomainRules;
import gotourl.link.Link;
import gotourl.link.LinkSettings;
import gotourl.link.LinkStore;
import gotourl.link.LinkStore.Peek;
import gotourl.link.StillIndexingException;
import gotourl.link.UnreachableException;
import gotourl.link.code.DomainKey;
import gotourl.link.code.GeneratedCodes;
import gotourl.link.code.LinkKey;
import gotourl.link.domain.DomainList;
import gotourl.link.url.BaseUrl;
import gotourl.link.url.PathSuffix;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Finds the link for a request path. It tries these codes in order, and the first match wins:
 *
 * <ol>
 *   <li>The exact code.
 *   <li>The code without surrounding punctuation ({@link CodeSpellings}).
 *   <li>A code that differs only in case or emoji selectors ({@link LinkStore#peekSimilar}), or in
 *       hyphens and underscores if the domain ignores them.
 *   <li>The code without appended parameters, a fragment or other text, and then a similar one.
 *   <li>The longest prefix of whole segments whose link takes the rest of the path.
 *   <li>A code that is similar to the first segment, if its link takes the rest.
 *   <li>The code of step 4 without surrounding punctuation.
 * </ol>
 *
 * <p>A link in the trash keeps its code, unless an undo has put it there. It then counts as
 * missing, so that every path resolves as it did before the import.
 *
 * <p>If the domain serves the default domain's links, their exact code is tried right after step 1,
 * and their other steps follow step 7. Such a <i>borrowed</i> link is skipped unless {@link
 * DomainRules#mayBorrow} allows it.
 *
 * <p>Local and remote lookups share this list, so add any new step to {@link #candidates} only.
 */
public final class CodeResolver {

  private static final String PREVIEW_SUFFIX = "+";

  /** The limit on lookups for a path with more segments than there can be prefixes. */
  private static final int MAX_LOOKUPS = 8;

  /** The result of looking up a path in memory, which is either final or {@link Pending}. */
  public sealed interface Resolution {}

  /** The final result of a lookup. */
  public sealed interface Result extends Resolution {}

  /** The link that the path refers to, and whether the path requests the link's preview page. */
  public record Match(Link link, boolean isPreview, PathSuffix suffix) implements Result {
    public Match(Link link, boolean isPreview) {
      this(link, isPreview, PathSuffix.NONE);
    }
  }

  public enum Miss implements Result {
    /** The path is a valid code, but no link has it. */
    UNKNOWN_CODE,
    /**
     * The path is a valid code only after stray characters are removed, and no link has that code.
     */
    UNKNOWN_CORRECTION,
    /** The path is not a valid code, even after stray characters are removed. */
    NOT_A_CODE
  }

  /** A lookup that needs the remote store. Pass it to {@link #fetch}. */
  public record Pending(DomainKey domain, List<Candidate> remaining, Miss otherwise)
      implements Resolution {}

  /** A code to try. If {@code isSimilar} is true, case and emoji selectors are ignored. */
  record Candidate(LinkKey key, boolean isPreview, boolean isSimilar, PathSuffix suffix) {

    Candidate similar() {
      return new Candidate(key, isPreview, true, suffix);
    }

    /** Returns whether the link that has this code ends the search. */
    boolean isMetBy(Link link) {
      return suffix.isEmpty() || (!link.settings().trashed() && link.settings().takes(suffix));
    }
  }

  /** Finds the link that has a candidate's code, resolving aliases. */
  interface Lookup extends Function<Candidate, CompletionStage<Optional<Link>>> {}

  private final LinkStore store;
  private final Supplier<DomainList> domains;
  private final BaseUrl base;

  /** Creates a resolver for the server that has this base URL. */
  public CodeResolver(LinkStore store, BaseUrl base) {
    this(store, store.domains()::current, base);
  }

  CodeResolver(LinkStore store, Supplier<DomainList> domains, BaseUrl base) {
    this.store = store;
    this.domains = domains;
    this.base = base;
  }

  /** Resolves a decoded path that had no encoded slashes. */
  public Resolution resolve(DomainKey domain, String path) {
    return resolve(domain, path, () -> split(path));
  }

  /**
   * Resolves a decoded path from memory. Never blocks.
   *
   * @param segments supplies the path's decoded segments, which may contain slashes
   */
  public Resolution resolve(DomainKey domain, String path, Supplier<List<String>> segments) {
    // An exact match is the usual case, so check for it before building the list of candidates.
    LinkKey exact = parse(domain, path);
    Peek peeked = exact == null ? Peek.Absent.ABSENT : peek(exact);
    if (peeked instanceof Peek.Found(Link link)) {
      return new Match(link, isPreview(path));
    }
    Pending all = plan(domain, path, exact, segments);
    List<Candidate> candidates = all.remaining;
    for (boolean isFirst = true; !candidates.isEmpty(); isFirst = false) {
      Candidate candidate = candidates.getFirst();
      Peek result = isFirst && exact != null ? peeked : peek(candidate);
      if (result instanceof Peek.Found(Link link) && endsSearch(domain, candidate, link)) {
        return match(domain, candidate, link);
      }
      if (result == Peek.Elsewhere.ELSEWHERE) {
        return new Pending(domain, candidates, all.otherwise);
      }
      candidates = rest(candidates, result instanceof Peek.Found);
    }
    return all.otherwise;
  }

  /** Resolves a path among the links that {@code lookup} finds, instead of the stored ones. */
  CompletionStage<Result> resolveWith(Lookup lookup, DomainKey domain, String path) {
    return fetch(plan(domain, path, parse(domain, path), () -> split(path)), lookup);
  }

  /** Returns all lookups for a path, in order. */
  private Pending plan(
      DomainKey domain, String path, @Nullable LinkKey exact, Supplier<List<String>> segments) {
    List<Candidate> candidates = candidates(domain, path, exact, segments);
    if (candidates.isEmpty()) {
      return new Pending(domain, candidates, Miss.NOT_A_CODE);
    }
    if (DomainRules.borrows(domains.get(), domain.number(), base)) {
      candidates = withBorrowed(candidates, exact != null, path, segments);
    }
    return new Pending(
        domain, candidates, exact == null ? Miss.UNKNOWN_CORRECTION : Miss.UNKNOWN_CODE);
  }

  private Match match(DomainKey domain, Candidate candidate, Link link) {
    Link seen = DomainMoveRules.asSeenFrom(domains.get(), domain.number(), link);
    return new Match(seen, candidate.isPreview, candidate.suffix);
  }

  /** Adds the candidates of the default domain to a domain's own. */
  private List<Candidate> withBorrowed(
      List<Candidate> own, boolean hasExact, String path, Supplier<List<String>> segments) {
    LinkKey exact = parse(store.domain(), path);
    List<Candidate> all = new ArrayList<>(own);
    all.addAll(candidates(store.domain(), path, exact, segments));
    // A code that the default domain had to fold is no better than the domain's own lenient match.
    if (hasExact && exact != null && path.startsWith(exact.code())) {
      all.add(1, all.remove(own.size()));
    }
    return all;
  }

  private boolean endsSearch(DomainKey domain, Candidate candidate, Link link) {
    return candidate.isMetBy(link)
        && (candidate.key.domain() == domain.number()
            || DomainRules.mayBorrow(domains.get(), domain.number(), base, link));
  }

  /**
   * Returns the candidates after the first. If that has a link which does not take the path, the
   * link still hides the default domain's link with the same prefix.
   */
  private static List<Candidate> rest(List<Candidate> candidates, boolean firstHasLink) {
    Candidate first = candidates.getFirst();
    List<Candidate> rest = candidates.subList(1, candidates.size());
    return firstHasLink && !first.suffix.isEmpty()
        ? rest.stream()
            .filter(other ->
                other.key.domain() == first.key.domain()
                    || !other.key.code().equalsIgnoreCase(first.key.code()))
            .toList()
        : rest;
  }

  /** Returns the result of a lookup, and fetches it first if it is pending. */
  public CompletionStage<Result> complete(Resolution resolution) {
    return switch (resolution) {
      case Result result -> CompletableFuture.completedFuture(result);
      case Pending pending -> fetch(pending);
    };
  }

  /**
   * Completes a lookup. The stage fails if the remote store is unreachable. If the store is still
   * indexing, it fails only instead of a miss, so that forwarded paths keep working meanwhile.
   */
  public CompletionStage<Result> fetch(Pending pending) {
    AtomicBoolean hasSkipped = new AtomicBoolean();
    Function<Throwable, CompletionStage<Optional<Link>>> skip =
        failure -> {
          if (!(UnreachableException.in(failure).orElse(null) instanceof StillIndexingException)) {
            return CompletableFuture.failedFuture(failure);
          }
          hasSkipped.set(true);
          return CompletableFuture.completedFuture(Optional.empty());
        };
    return fetch(
            pending, each -> each.isSimilar ? find(each).exceptionallyCompose(skip) : find(each))
        .thenApply(result -> {
          if (hasSkipped.get() && !(result instanceof Match)) {
            throw new StillIndexingException();
          }
          return result;
        });
  }

  private CompletionStage<Result> fetch(Pending pending, Lookup lookup) {
    List<Candidate> remaining = pending.remaining;
    if (remaining.isEmpty()) {
      return CompletableFuture.completedFuture(pending.otherwise);
    }
    Candidate first = remaining.getFirst();
    return lookup
        .apply(first)
        .thenApply(link -> link.filter(found -> !found.settings().isUndone()))
        .thenCompose(link ->
            link.filter(found -> endsSearch(pending.domain, first, found)).isPresent()
                ? CompletableFuture.completedFuture(match(pending.domain, first, link.get()))
                : fetch(
                    new Pending(
                        pending.domain, rest(remaining, link.isPresent()), pending.otherwise),
                    lookup));
  }

  /** Returns whether some link could match the path. Does not read the store. */
  public static boolean couldMatch(DomainKey domain, String path, Supplier<List<String>> segments) {
    return !candidates(domain, path, parse(domain, path), segments).isEmpty();
  }

  private static List<String> split(String path) {
    return List.of(path.split("/", -1));
  }

  public static boolean isPreview(String path) {
    return path.endsWith(PREVIEW_SUFFIX);
  }

  private static List<Candidate> candidates(
      DomainKey domain, String path, @Nullable LinkKey exact, Supplier<List<String>> segments) {
    List<Candidate> candidates = new ArrayList<>();
    if (exact != null) {
      candidates.add(new Candidate(exact, isPreview(path), false, PathSuffix.NONE));
    }
    addSpellings(domain, CodeSpellings.of(path), 0, candidates);
    String bare = CodeSpellings.beforeOtherText(path);
    if (bare != null) {
      addSpellings(domain, List.of(bare), candidates.size(), candidates);
    }
    List<String> all = path.indexOf('/') < 0 ? List.of(path) : segments.get();
    boolean isDeep = all.size() > LinkSettings.MAX_PREFIX_SEGMENTS;
    if (isDeep && candidates.size() > 3) {
      // Keeps the first spelling and both lookups of the last one, to leave room for the prefixes.
      candidates.subList(1, candidates.size() - 2).clear();
    }
    addPrefixes(domain, all, candidates);
    if (bare != null) {
      // This comes last, so that a link that forwards paths receives all of "tags/#java".
      addSpellings(domain, CodeSpellings.of(bare), candidates.size(), candidates);
    }
    return isDeep ? candidates.subList(0, Math.min(candidates.size(), MAX_LOOKUPS)) : candidates;
  }

  /**
   * Adds the valid spellings, and a similar lookup for the last candidate from {@code first} on.
   */
  private static void addSpellings(
      DomainKey domain, List<String> spellings, int first, List<Candidate> candidates) {
    for (String spelling : spellings) {
      LinkKey key = parse(domain, spelling);
      Candidate candidate =
          key == null ? null : new Candidate(key, isPreview(spelling), false, PathSuffix.NONE);
      if (candidate != null && !candidates.contains(candidate)) {
        candidates.add(candidate);
      }
    }
    if (candidates.size() > first) {
      candidates.add(candidates.getLast().similar());
    }
  }

  private static void addPrefixes(
      DomainKey domain, List<String> segments, List<Candidate> candidates) {
    for (int depth = Math.min(segments.size() - 1, LinkSettings.MAX_PREFIX_SEGMENTS);
        depth > 0;
        depth--) {
      String code = depth == 1 ? segments.getFirst() : String.join("/", segments.subList(0, depth));
      PathSuffix suffix = PathSuffix.of(segments.subList(depth, segments.size()));
      if (suffix != null && LinkKey.parse(domain, code) instanceof LinkKey.Valid(LinkKey key)) {
        candidates.add(new Candidate(key, false, false, suffix));
        if (depth == 1) {
          candidates.add(candidates.getLast().similar());
        }
      }
    }
  }

  /**
   * Returns whether a code is also found in another case, unless that is ambiguous. Punctuation at
   * its ends prevents that, because step 3 tries the code without it.
   */
  public static boolean correctsCaseOf(String code, GeneratedCodes generated) {
    return CodeSpellings.of(code).isEmpty() && !generated.isGenerated(code);
  }

  /** Returns whether a path has a prefix, but is short enough to resolve on the fast path. */
  public static boolean isShallow(String path) {
    int slashes = 0;
    for (int at = path.indexOf('/'); at >= 0; at = path.indexOf('/', at + 1)) {
      slashes++;
    }
    return slashes > 0 && slashes <= LinkSettings.MAX_PREFIX_SEGMENTS;
  }

  private static @Nullable LinkKey parse(DomainKey domain, String path) {
    String code = isPreview(path) ? path.substring(0, path.length() - 1) : path;
    return LinkKey.parse(domain, code) instanceof LinkKey.Valid(LinkKey key) ? key : null;
  }

  private Peek peek(Candidate candidate) {
    if (!candidate.isSimilar) {
      return peek(candidate.key);
    }
    Peek similar = store.peekSimilar(candidate.key);
    return similar instanceof Peek.Found(Link link) ? peek(link.key()) : similar;
  }

  private Peek peek(LinkKey key) {
    Peek peeked = store.peekCurrent(key);
    return peeked instanceof Peek.Found(Link link) && link.settings().isUndone()
        ? Peek.Absent.ABSENT
        : peeked;
  }

  private CompletionStage<Optional<Link>> find(Candidate candidate) {
    if (!candidate.isSimilar) {
      return store.lookUp(candidate.key);
    }
    return store
        .findSimilar(candidate.key)
        .thenCompose(similar ->
            similar.isPresent()
                ? store.lookUp(similar.get().key())
                : CompletableFuture.completedFuture(similar));
  }
}
