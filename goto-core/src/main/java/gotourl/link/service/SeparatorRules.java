package gotourl.link.service;

import static java.util.concurrent.CompletableFuture.completedFuture;

import gotourl.link.Link;
import gotourl.link.LinkContent;
import gotourl.link.LinkSettings;
import gotourl.link.LinkStore;
import gotourl.link.LinkStore.Added;
import gotourl.link.LinkStore.Taken;
import gotourl.link.LinkStore.Unsaved;
import gotourl.link.code.LinkKey;
import gotourl.link.domain.DomainList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * The rules of a domain that ignores separators (hyphens and underscores) in codes, shared by all
 * storage engines. The <em>spellings</em> of a code are the custom codes that differ from it at
 * most in separators and in what {@link LinkKey#similar} ignores.
 *
 * <p>A new spelling of an existing code is refused, because it would take visitors away from that
 * link. The check is not atomic with the write, and a domain can have older duplicates. An exact
 * code always wins, so every link keeps its own short URL even then.
 */
public final class SeparatorRules {

  private SeparatorRules() {}

  /** Returns the key that all spellings of this one have in common. */
  public static LinkKey canonical(LinkKey key) {
    return withoutSeparators(key.similar());
  }

  /** Returns a key that is the same for all codes that may conflict with this one. */
  public static LinkKey conflictKey(LinkKey key, DomainList domains) {
    return domains.ignoresSeparators(key.domain()) ? canonical(key) : key;
  }

  /** Returns whether a similar lookup for one key can find the other. */
  public static boolean areSimilar(DomainList domains, LinkKey one, LinkKey other) {
    return domains.ignoresSeparators(one.domain())
        ? canonical(one).equals(canonical(other))
        : one.similar().equals(other.similar());
  }

  public static boolean hasSeparators(LinkKey key) {
    return key.code().indexOf('-') >= 0 || key.code().indexOf('_') >= 0;
  }

  private static LinkKey withoutSeparators(LinkKey key) {
    return hasSeparators(key) ? key.withCode(key.code().replace("-", "").replace("_", "")) : key;
  }

  /**
   * Returns the link that a request means, or empty if there is none or the request is ambiguous.
   * Codes with the same separators come first, as they match on every domain. Codes in the same
   * case come next. Links in the trash count only if there are no others, and undone ones come
   * last.
   *
   * @param find reads the link of an alias
   */
  public static Optional<Link> choose(
      LinkKey requested, List<Link> spellings, Function<LinkKey, Optional<Link>> find) {
    List<Link> kept = avoiding(spellings, LinkSettings::isUndone, find);
    return choose(requested, avoiding(kept, LinkSettings::trashed, find));
  }

  /** Leaves out the codes that are in a state or whose links are, unless no others are left. */
  private static List<Link> avoiding(
      List<Link> codes, Predicate<LinkSettings> state, Function<LinkKey, Optional<Link>> find) {
    if (codes.size() < 2) {
      return codes;
    }
    List<Link> others =
        codes.stream()
            .filter(code ->
                !state.test(code.settings())
                    && code.successor().flatMap(find).map(Link::settings).filter(state).isEmpty())
            .toList();
    return others.isEmpty() ? codes : others;
  }

  private static Optional<Link> choose(LinkKey requested, List<Link> spellings) {
    List<Link> closest = matching(spellings, key -> key.similar().equals(requested.similar()));
    if (closest.isEmpty()) {
      closest =
          matching(spellings, key -> withoutSeparators(key).equals(withoutSeparators(requested)));
    }
    if (closest.isEmpty()) {
      closest = spellings;
    }
    return closest.stream().map(SeparatorRules::currentKey).distinct().count() == 1
        ? closest.stream().min(Comparator.comparingInt(SeparatorRules::rank))
        : Optional.empty();
  }

  private static List<Link> matching(List<Link> links, Predicate<LinkKey> test) {
    return links.stream().filter(link -> test.test(link.key())).toList();
  }

  private static LinkKey currentKey(Link link) {
    return link.successor().orElse(link.key());
  }

  /** Orders the codes of one link: the current one, aliases, and those that no longer redirect. */
  private static int rank(Link link) {
    return link.isCurrentCode() ? 0 : link.isActiveAlias() ? 1 : 2;
  }

  /** Runs {@code add}, unless an unrelated link has another spelling of the key. */
  public static CompletionStage<Added> add(
      LinkStore store, LinkKey key, LinkContent content, Supplier<CompletionStage<Added>> add) {
    if (!ignoresSeparators(store, key)) {
      return add.get();
    }
    return holder(store, key, content)
        .thenApply(holder -> holder.<Added>map(Taken::new))
        .exceptionally(failure -> Optional.of(Unsaved.unreachable(failure)))
        .thenCompose(refusal -> refusal.isPresent() ? completedFuture(refusal.get()) : add.get());
  }

  /** Finds the link that prevents a new link from having this key by having another spelling. */
  public static CompletionStage<Optional<Link>> holder(
      LinkStore store, LinkKey key, LinkContent content) {
    // An alias may be another spelling of the code that it redirects to.
    return holder(store, key, content.settings().movedTo().map(key::resolve).orElse(key));
  }

  /** Finds a link other than {@code owner} that has another spelling of the key. */
  static CompletionStage<Optional<Link>> holder(LinkStore store, LinkKey key, LinkKey owner) {
    if (!ignoresSeparators(store, key)) {
      return completedFuture(Optional.empty());
    }
    return store
        .findSpellings(key)
        .thenApply(spellings ->
            // If the key itself exists, the store decides, and recognizes a repeated request.
            matching(spellings, key::equals).isEmpty()
                ? matching(spellings, other -> !other.similar().equals(key.similar())).stream()
                    .filter(link -> !currentKey(link).equals(owner))
                    .min(Comparator.comparing(link -> link.key().code()))
                : Optional.empty());
  }

  private static boolean ignoresSeparators(LinkStore store, LinkKey key) {
    return store.domains().current().ignoresSeparators(key.domain());
  }
}
