package gotourl.outbound.check;

import gotourl.link.BrokenLinks;
import gotourl.link.Link;
import gotourl.link.LinkCheckStore;
import gotourl.link.LinkCheckStore.FailingLink;
import gotourl.outbound.Fingerprint;
import gotourl.outbound.SiteClient;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;

/**
 * This server's copy of the failing links. Any thread may use it as {@link BrokenLinks}. Only the
 * checker's thread calls the other methods, which may block.
 */
final class FailureTable implements BrokenLinks {

  /** The number of failed checks in a row after which a link is broken. */
  static final int FAILURES_UNTIL_BROKEN = 3;

  private final LinkCheckStore store;
  private volatile Map<Long, FailingLink> failures = Map.of();

  /** The failures that an edit has made obsolete, and that the store may still have. */
  private final Set<Long> obsolete = ConcurrentHashMap.newKeySet();

  FailureTable(LinkCheckStore store) {
    this.store = store;
  }

  @Override
  public boolean isEnabled() {
    return true;
  }

  @Override
  public Optional<Broken> of(Link link) {
    return find(link).filter(FailureTable::isBroken).map(FailingLink::details);
  }

  @Override
  public boolean contains(long number) {
    FailingLink failure = failures.get(number);
    return failure != null && isBroken(failure) && !obsolete.contains(number);
  }

  @Override
  public void edited(Link before, Link after) {
    if (failures.containsKey(before.number()) && find(after).isEmpty()) {
      obsolete.add(before.number());
    }
  }

  /** Returns the failure of a link, unless the link has changed so that it no longer applies. */
  Optional<FailingLink> find(Link link) {
    return Optional.ofNullable(failures.get(link.number()))
        .filter(failure ->
            !obsolete.contains(link.number())
                && link.settings().enabled()
                && SiteClient.mayRequest(link)
                && failure.targetHash() == Fingerprint.of(link.target()));
  }

  static boolean isBroken(FailingLink failure) {
    return failure.count() >= FAILURES_UNTIL_BROKEN;
  }

  Collection<FailingLink> all() {
    return failures.values();
  }

  /** Deletes the obsolete failures, and loads the changes that other servers have made. */
  void refresh() {
    deleteObsolete();
    failures =
        store.failures().stream()
            .collect(Collectors.toMap(FailingLink::number, failure -> failure));
  }

  void deleteObsolete() {
    Set<Long> numbers = Set.copyOf(obsolete);
    if (!numbers.isEmpty()) {
      update(List.of(), numbers);
      obsolete.removeAll(numbers);
    }
  }

  /** Saves the results of checks. A full table accepts no further links. */
  void update(List<FailingLink> failed, Set<Long> cleared) {
    Map<Long, FailingLink> next = new HashMap<>(failures);
    Set<Long> removed = new HashSet<>(cleared);
    removed.retainAll(next.keySet());
    next.keySet().removeAll(removed);
    List<FailingLink> changed = new ArrayList<>();
    for (FailingLink failure : failed) {
      if (next.size() < LinkCheckStore.MAX_FAILURES || next.containsKey(failure.number())) {
        next.put(failure.number(), failure);
        changed.add(failure);
      }
    }
    if (!changed.isEmpty() || !removed.isEmpty()) {
      store.update(changed, removed);
      failures = next;
    }
  }
}
