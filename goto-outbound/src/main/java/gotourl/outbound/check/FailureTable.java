package gotourl.outbound.check;

import gotourl.link.BrokenLinks;
import gotourl.link.Link;
import gotourl.link.LinkCheckStore;
import gotourl.link.LinkCheckStore.FailingLink;
import gotourl.link.LinkState.LinkStates;
import gotourl.link.url.HostSet;
import gotourl.outbound.Fingerprint;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * This server's copy of the failing links. Any thread may use it. Its synchronized methods may
 * block.
 */
final class FailureTable implements BrokenLinks {

  /** The number of failed checks in a row after which a link is broken. */
  static final int FAILURES_UNTIL_BROKEN = 3;

  private final LinkCheckStore store;
  private final Supplier<LinkStates> states;
  private final Predicate<Link> mayRequest;
  private volatile Map<Long, FailingLink> failures = Map.of();

  /** The failures that an edit has made obsolete, and that the store may still have. */
  private final Set<Long> obsolete = ConcurrentHashMap.newKeySet();

  /** The failures of links that a new code has given a new number, which the store still lacks. */
  private final Queue<FailingLink> renumbered = new ConcurrentLinkedQueue<>();

  private volatile HostSet exemptHosts = HostSet.NONE;

  FailureTable(LinkCheckStore store, Supplier<LinkStates> states, Predicate<Link> mayRequest) {
    this.mayRequest = mayRequest;
    this.states = states;
    this.store = store;
  }

  @Override
  public boolean isEnabled() {
    return true;
  }

  @Override
  public Optional<Broken> of(Link link) {
    return find(link).filter(FailureTable::isMarked).map(FailingLink::details);
  }

  @Override
  public Optional<Broken> dismissed(Link link) {
    return find(link).filter(FailingLink::isDismissed).map(FailingLink::details);
  }

  @Override
  public synchronized boolean setDismissed(Link link, boolean isDismissed) {
    if (of(link).or(() -> dismissed(link)).isEmpty()) {
      refresh(); // The user may have seen the mark on another server.
    }
    FailingLink failure =
        find(link).filter(each -> isBroken(each) || each.isDismissed()).orElse(null);
    if (failure == null) {
      return false;
    }
    String dismissal = isDismissed ? failure.signature() : "";
    store.saveDismissal(link.number(), dismissal);
    Map<Long, FailingLink> next = new HashMap<>(failures);
    next.put(link.number(), failure.withDismissal(dismissal));
    failures = next;
    return true;
  }

  @Override
  public boolean contains(long number) {
    FailingLink failure = failures.get(number);
    return failure != null && isMarked(failure) && !obsolete.contains(number);
  }

  @Override
  public void edited(Link before, Link after) {
    if (failures.containsKey(before.number()) && find(after).isEmpty()) {
      find(before)
          .filter(failure -> appliesTo(after, failure))
          .map(old ->
              new FailingLink(
                  after.number(), old.targetHash(), old.count(), old.details(), old.dismissal()))
          .ifPresent(renumbered::add);
      obsolete.add(before.number());
    }
  }

  /** Returns the failure of a link, unless the link has changed so that it no longer applies. */
  Optional<FailingLink> find(Link link) {
    return Optional.ofNullable(failures.get(link.number()))
        .filter(failure -> !obsolete.contains(link.number()) && appliesTo(link, failure));
  }

  private boolean appliesTo(Link stored, FailingLink failure) {
    Link link = states.get().withExpiredUrlAsTarget(stored);
    return link.settings().enabled()
        && mayRequest.test(link)
        && !exemptHosts.covers(link.target())
        && failure.targetHash() == Fingerprint.of(link.target());
  }

  HostSet exemptHosts() {
    return exemptHosts;
  }

  void exempt(HostSet hosts) {
    exemptHosts = hosts;
  }

  static boolean isMarked(FailingLink failure) {
    return isBroken(failure) && !failure.isDismissed();
  }

  static boolean isBroken(FailingLink failure) {
    return failure.count() >= FAILURES_UNTIL_BROKEN;
  }

  Collection<FailingLink> all() {
    return failures.values();
  }

  /** Saves the effects of edits, and loads the changes that other servers have made. */
  synchronized void refresh() {
    saveEdits();
    failures =
        store.failures().stream()
            .collect(Collectors.toMap(FailingLink::number, failure -> failure));
  }

  synchronized void saveEdits() {
    Set<Long> numbers = Set.copyOf(obsolete);
    if (!numbers.isEmpty()) {
      update(List.of(), numbers);
      obsolete.removeAll(numbers);
    }
    for (FailingLink failure; (failure = renumbered.peek()) != null; renumbered.remove()) {
      store.update(List.of(failure), Set.of());
      store.saveDismissal(failure.number(), failure.dismissal());
    }
  }

  /** Saves the results of checks. A full table accepts no further links. */
  synchronized void update(List<FailingLink> failed, Set<Long> cleared) {
    Map<Long, FailingLink> next = new HashMap<>(failures);
    Set<Long> removed = new HashSet<>(cleared);
    removed.retainAll(next.keySet());
    next.keySet().removeAll(removed);
    List<FailingLink> changed = new ArrayList<>();
    for (FailingLink failure : failed) {
      if (next.size() < LinkCheckStore.MAX_FAILURES || next.containsKey(failure.number())) {
        // A user may have dismissed the mark since the check.
        FailingLink old = next.get(failure.number());
        next.put(failure.number(), failure.withDismissal(old == null ? "" : old.dismissal()));
        changed.add(failure);
      }
    }
    if (!changed.isEmpty() || !removed.isEmpty()) {
      store.update(changed, removed);
      failures = next;
    }
  }
}
