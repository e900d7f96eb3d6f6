package gotourl.transfer.dryrun;

import static java.util.concurrent.CompletableFuture.completedFuture;

import gotourl.link.DomainRules;
import gotourl.link.Domains;
import gotourl.link.code.DomainKey;
import gotourl.link.domain.DomainList;
import gotourl.link.domain.DomainOptions;
import gotourl.link.domain.Fallbacks;
import gotourl.link.domain.NamedDomain;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;
import java.util.function.UnaryOperator;

/** The real store's domains, with the changes that an {@link OverlayStore} has made. */
final class OverlayDomains implements Domains {

  /** The numbers of added domains start here, which no real store reaches. */
  private static final int FIRST_ADDED = 1 << 30;

  private volatile DomainList current;

  OverlayDomains(DomainList real) {
    current = real;
  }

  static boolean isAdded(int number) {
    return number >= FIRST_ADDED;
  }

  @Override
  public DomainList current() {
    return current;
  }

  @Override
  public synchronized CompletionStage<CreateOutcome> create(
      String name, boolean foldsCase, Fallbacks fallbacks, DomainOptions options) {
    DomainKey key = new DomainKey(FIRST_ADDED + current.all().size(), foldsCase);
    return store(DomainRules.create(current, new NamedDomain(key, name, fallbacks, options)));
  }

  @Override
  public synchronized CompletionStage<Changed> update(
      int number, UnaryOperator<NamedDomain> change) {
    return store(DomainRules.change(current, number, change));
  }

  private <O> CompletionStage<O> store(O outcome) {
    if (outcome instanceof Saved(NamedDomain saved)) {
      NavigableMap<Integer, NamedDomain> all = new TreeMap<>();
      current.all().forEach(domain -> all.put(domain.number(), domain));
      all.put(saved.number(), saved);
      current = new DomainList(all.pollFirstEntry().getValue(), all.values());
    }
    return completedFuture(outcome);
  }

  @Override
  public CompletionStage<Removed> remove(int number) {
    throw OverlayStore.unsupported();
  }
}
