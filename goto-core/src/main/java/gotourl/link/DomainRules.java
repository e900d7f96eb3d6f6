package gotourl.link;

import static java.util.concurrent.CompletableFuture.completedFuture;

import gotourl.link.LinkStore.Page;
import gotourl.link.LinkStore.Unlisted;
import gotourl.link.code.DomainKey;
import gotourl.link.code.LinkKey;
import gotourl.link.domain.DomainList;
import gotourl.link.domain.DomainOption;
import gotourl.link.domain.NamedDomain;
import gotourl.link.url.BasePath;
import gotourl.link.url.BaseUrl;
import gotourl.link.url.LinkReference;
import gotourl.link.url.UrlPolicy;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** The rules for creating, changing and deleting domains, shared by all storage engines. */
public final class DomainRules {

  private static final int MAX_NUMBER = Integer.MAX_VALUE - 1;

  private DomainRules() {}

  /**
   * Decides whether a domain can be created. On {@code Saved}, the caller must store the domain.
   */
  public static Domains.CreateOutcome create(DomainList domains, NamedDomain domain) {
    Optional<NamedDomain> holder = domains.named(domain.name());
    if (holder.isPresent()) {
      return new Domains.Exists(holder.get());
    }
    // The list includes the default domain, which does not count towards the limit.
    boolean isFull = domains.all().size() > Domains.MAX_DOMAINS || domain.number() > MAX_NUMBER;
    if (isFull) {
      return new Domains.Full();
    }
    return hasRoom(domains, domain) ? new Domains.Saved(domain) : new Domains.NoRoom();
  }

  /** Applies a change to a domain. On {@code Saved}, the caller must store the changed domain. */
  public static Domains.Changed change(
      DomainList domains, int number, UnaryOperator<NamedDomain> change) {
    return domains
        .of(number)
        .map(change)
        .<Domains.Changed>map(
            domain -> hasRoom(domains, domain) ? new Domains.Saved(domain) : new Domains.NoRoom())
        .orElseGet(Domains.Missing::new);
  }

  private static boolean hasRoom(DomainList domains, NamedDomain changed) {
    Stream<NamedDomain> others =
        domains.all().stream().filter(domain -> domain.number() != changed.number());
    return Stream.concat(others, Stream.of(changed))
            .map(NamedDomain::options)
            .flatMap(options ->
                Stream.concat(
                    options.files().values().stream(),
                    options.text(DomainOption.BRAND_LOGO).stream()))
            .mapToLong(LinkMetadata::length)
            .sum()
        <= Domains.MAX_FILE_CHARS;
  }

  /**
   * Wraps a change, and sets {@code needsIndexing} if the existing codes must then be indexed
   * without their separators. A change without effect also sets it, so that repeating a request
   * completes an interrupted index.
   */
  public static UnaryOperator<NamedDomain> watchIndexing(
      UnaryOperator<NamedDomain> change, AtomicBoolean needsIndexing) {
    return before -> {
      NamedDomain after = change.apply(before);
      needsIndexing.set(
          after.options().ignoresSeparators()
              && (!before.options().ignoresSeparators() || before.equals(after)));
      return after;
    };
  }

  /** Returns whether the domain exists and is not the default domain. */
  public static boolean isRemovable(DomainList domains, int number) {
    return number != DomainKey.DEFAULT_NUMBER && domains.of(number).isPresent();
  }

  /** Searches a domain for links, and returns why it cannot be deleted, or empty if it can. */
  public static CompletionStage<Optional<Domains.Removed>> findObstacle(
      Function<ListRequest, PendingPage> list, int number) {
    LinkFilter ofDomain = LinkFilter.of(new LinkFilter.OfDomain(number));
    return findObstacle(list, new ListRequest(Cursor.start(ListRequest.Order.NEWEST), 1, ofDomain));
  }

  private static CompletionStage<Optional<Domains.Removed>> findObstacle(
      Function<ListRequest, PendingPage> list, ListRequest request) {
    return list.apply(request)
        .thenCompose(listed ->
            switch (listed) {
              case Page page when !page.links().isEmpty() ->
                  completedFuture(Optional.of(new Domains.InUse()));
              case Page page when page.next().isPresent() ->
                  findObstacle(list, request.from(page.next().get()));
              case Page _ -> completedFuture(Optional.empty());
              case Unlisted unlisted -> completedFuture(Optional.of(unlisted));
            });
  }

  /** Returns whether a link, or the domain that it is in, requires a signed-in visitor. */
  public static boolean isPrivate(DomainList domains, Link link) {
    return link.settings().isPrivate() || domains.isPrivate(link.key().domain());
  }

  /**
   * Returns the added domain that gets the requests for the host of the base URL. There is one only
   * after {@code -host} was changed to its name.
   */
  public static Optional<NamedDomain> atMainHost(DomainList domains, BaseUrl base) {
    return Optional.of(domains.forHost(base.host())).filter(domain -> !domain.isDefault());
  }

  /** Returns the key that hides this one of the default domain {@link #atMainHost}. */
  public static Optional<LinkKey> keyAtMainHost(DomainList domains, BaseUrl base, LinkKey key) {
    return atMainHost(domains, base)
        .filter(_ -> key.domain() == DomainKey.DEFAULT_NUMBER)
        .map(main ->
            LinkKey.parse(main.domain(), key.code()) instanceof LinkKey.Valid(LinkKey there)
                ? there
                : null);
  }

  private static boolean isAtMainHost(DomainList domains, int number, BaseUrl base) {
    return number != DomainKey.DEFAULT_NUMBER && domains.forHost(base.host()).number() == number;
  }

  /** Returns whether a domain serves links of the default domain besides its own. */
  public static boolean borrows(DomainList domains, int number, BaseUrl base) {
    return domains.servesDefaultLinks(number) || isAtMainHost(domains, number, base);
  }

  /**
   * Returns whether a domain serves this link of the default domain if it has none of its own. The
   * domain {@link #atMainHost} serves the private ones too, because their short URLs name it. A
   * link that predates the domain may point to one of its own codes there, which would loop.
   */
  public static boolean mayBorrow(DomainList domains, int number, BaseUrl base, Link link) {
    return ((domains.servesDefaultLinks(number) && !isPrivate(domains, link))
            || isAtMainHost(domains, number, base))
        && !pointsToOwnCode(link, domains.of(number).orElseThrow().name());
  }

  private static boolean pointsToOwnCode(Link link, String host) {
    String target = link.target();
    int start = target.indexOf("://") + 3;
    if (!target.startsWith(host, start)) {
      return false;
    }
    LinkReference reference = LinkReference.parse(target, BasePath.NONE);
    return reference.site().filter(site -> site.host().equals(host)).isPresent()
        && link.allKeys().anyMatch(key -> key.code().equalsIgnoreCase(reference.code()));
  }

  /**
   * Checks a target that the link has or once had. Unlike a new target, it may be another short
   * link of this server, because imports keep such chains and a domain can be added later.
   */
  public static UrlPolicy.Checked recheck(
      UrlPolicy policy, Domains domains, Link link, String target) {
    boolean isOtherLink =
        new ShortUrls(policy.base(), domains)
            .find(target)
            .filter(next -> link.allKeys().noneMatch(own -> covers(own, next)))
            .isPresent();
    return (isOtherLink ? policy.withOwnHosts(_ -> false) : policy).recheck(target);
  }

  /** Returns whether a request for the other key may reach the link that has this key. */
  private static boolean covers(LinkKey key, LinkKey other) {
    String prefix = key.code() + "/";
    return key.domain() == other.domain()
        && (other.code() + "/").regionMatches(true, 0, prefix, 0, prefix.length());
  }

  /**
   * Gives a new link the default {@code extraPath} of its domain, if it can take a path. The caller
   * must know that the request names none.
   *
   * @param codes the link's aliases, and its code or the prefix of a generated one
   */
  public static LinkContent withDefaultExtraPath(
      DomainList domains, DomainKey domain, LinkContent content, List<String> codes) {
    return domains
        .of(domain.number())
        .flatMap(named -> named.options().text(DomainOption.DEFAULT_EXTRA_PATH))
        .map(label -> content.settings().withExtraPath(LinkSettings.ExtraPath.of(label)))
        .filter(
            _ -> content.target().startsWith("https://") || content.target().startsWith("http://"))
        .filter(settings -> codes.stream().noneMatch(settings::isTooDeepForPaths))
        .map(content::withSettings)
        .orElse(content);
  }
}
