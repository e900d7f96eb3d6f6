package gotourl.transfer.dryrun;

import static java.util.concurrent.CompletableFuture.completedFuture;

import gotourl.link.DocumentStore;
import gotourl.link.DomainRules;
import gotourl.link.Domains;
import gotourl.link.TagName;
import gotourl.link.TagStore;
import gotourl.link.code.DomainKey;
import gotourl.link.domain.DomainList;
import gotourl.link.domain.DomainOptions;
import gotourl.link.domain.Fallbacks;
import gotourl.link.domain.NamedDomain;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.UnaryOperator;

/**
 * The domains, tags and documents of an {@link OverlayStore}. Every store keeps these in the heap,
 * within the same limits. Thread-safe.
 */
final class OverlayTables {

  private OverlayTables() {}

  static final class OfDomains implements Domains {

    /** The numbers of added domains start here, which no real store reaches. */
    private static final int FIRST_ADDED = 1 << 30;

    private volatile DomainList current;

    OfDomains(DomainList real) {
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
      throw OverlayStore.notInImports();
    }
  }

  static final class OfTags implements TagStore {
    private final TagStore real;
    private final Set<TagName> added = new HashSet<>();

    OfTags(TagStore real) {
      this.real = real;
    }

    /** Creates the tags that are missing, unless there is no room for all of them. */
    synchronized boolean tryCreate(List<TagName> names) {
      List<TagName> missing = names.stream().filter(name -> !exists(name)).toList();
      return missing.isEmpty() || (size() + missing.size() <= MAX_TAGS && added.addAll(missing));
    }

    @Override
    public CompletionStage<CreateOutcome> create(TagName name) {
      return completedFuture(
          tryCreate(List.of(name)) ? new Known(new Tag(name, 0)) : new LimitReached());
    }

    @Override
    public synchronized int size() {
      return real.size() + added.size();
    }

    @Override
    public synchronized boolean exists(TagName name) {
      return added.contains(name) || real.exists(name);
    }

    @Override
    public List<Tag> all() {
      throw OverlayStore.notInImports();
    }

    @Override
    public CompletionStage<Renamed> rename(TagName from, TagName to) {
      throw OverlayStore.notInImports();
    }

    @Override
    public CompletionStage<Deleted> delete(TagName name) {
      throw OverlayStore.notInImports();
    }
  }

  static final class OfDocuments implements DocumentStore {
    private final NavigableMap<String, String> all;

    OfDocuments(DocumentStore real) {
      all = new ConcurrentSkipListMap<>(real.all());
    }

    @Override
    public NavigableMap<String, String> all() {
      return Collections.unmodifiableNavigableMap(all);
    }

    @Override
    public synchronized CompletionStage<Outcome> put(String name, String body) {
      DocumentStore.requireValid(name, body);
      if (!DocumentStore.hasRoom(all, name, body)) {
        return completedFuture(new NoRoom());
      }
      all.put(name, body);
      return completedFuture(new Done());
    }

    @Override
    public CompletionStage<Outcome> delete(String name) {
      all.remove(name);
      return completedFuture(new Done());
    }
  }
}
