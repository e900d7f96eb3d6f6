package gotourl.link.service;

import static gotourl.concurrent.Blocking.await;

import gotourl.link.Link;
import gotourl.link.LinkFilter;
import gotourl.link.LinkStore;
import gotourl.link.LinkStore.Unlisted;
import gotourl.link.UnreachableException;
import gotourl.link.code.LinkKey;
import gotourl.link.domain.NamedDomain;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/**
 * Finds the links of the default domain whose short URL leads elsewhere, because the domain
 * {@linkplain DomainRules#atMainHost at the main host} has the same code.
 */
public final class HiddenDefaultLinks {

  private HiddenDefaultLinks() {}

  /**
   * Returns their codes, and stops after about {@code limit}. Blocks while it reads all links of
   * the domain.
   *
   * @throws UnreachableException if the store cannot list them now
   */
  public static List<String> find(
      LinkStore store, NamedDomain main, int limit, BooleanSupplier isStopped) {
    List<String> codes = new ArrayList<>();
    LinkFilter ofMain = LinkFilter.of(new LinkFilter.OfDomain(main.number()));
    Optional<Unlisted> failed =
        new LinkWalk(store::list, ofMain)
            .withOtherCodes()
            .newestFirst()
            .forEach(
                () -> codes.size() >= limit || isStopped.getAsBoolean(),
                link -> hiddenBy(store, main, link).forEach(codes::add));
    if (failed.isPresent()) {
      throw new UnreachableException(failed.get().reason().message(), failed.get().retryAfter());
    }
    return codes;
  }

  private static Stream<String> hiddenBy(LinkStore store, NamedDomain main, Link hiding) {
    if (!(LinkKey.parse(store.domain(), hiding.key().code())
        instanceof LinkKey.Valid(LinkKey key))) {
      return Stream.empty();
    }
    Stream<Link> spellings =
        main.domain().foldsCase() ? await(store.findSpellings(key)).stream() : Stream.empty();
    return Stream.concat(await(store.find(key)).stream(), spellings)
        .filter(link ->
            link.isCurrentCode() && !link.settings().trashed() && !link.isSuccessorOf(hiding))
        .map(link -> link.key().code())
        .filter(code -> LinkKey.parse(main.domain(), code).equals(new LinkKey.Valid(hiding.key())))
        .distinct();
  }
}
