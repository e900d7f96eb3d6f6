package gotourl.store.embedded.table;

import gotourl.link.Link;
import gotourl.link.LinkContent;
import gotourl.link.ReuseRule;
import gotourl.link.code.LinkKey;
import gotourl.link.code.SipHash;
import gotourl.store.embedded.index.LinkKeyIndex;
import gotourl.store.embedded.record.TagTable;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.LongFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * An index from the hash of a target and owner to the link numbers that have them, so that an add
 * can reuse a link. It is a {@link LinkKeyIndex} that stores link numbers instead of positions, at
 * 10 to 12.5 bytes per link. Each candidate is verified, so outdated entries are harmless.
 *
 * <p>If a target has many links, each further one is stored under the first hash with room in each
 * of its {@linkplain ReuseKeys chains}. A lookup thus compares few links, and still finds one that
 * differs from thousands of others only in a tag.
 *
 * <p>It is filled in the background after the store opens, and can miss any link until then.
 */
public final class ReuseIndex {

  /** The most links under the hash of one target. Comparing thousands would delay other saves. */
  static final int MAX_CANDIDATES = 16;

  /** The most links under one hash of a chain. More than one allows for collisions. */
  private static final int MAX_PER_STEP = 4;

  private final LinkKeyIndex index = new LinkKeyIndex();
  private final ReuseKeys keys;
  private final LongFunction<@Nullable Link> links;
  private final ReentrantLock lock = new ReentrantLock();
  private volatile boolean isBuilt;

  /** The links of the current batch, by domain and compared fields. Only the save loop uses it. */
  private final Map<Content, List<Unsaved>> unsaved = new HashMap<>();

  /** The links of the batch that enter {@link #unsaved} only once a request asks for reuse. */
  private final List<Unsaved> unhashed = new ArrayList<>();

  private record Content(int domain, LinkContent compared) {}

  /** A new link and its request, whose tags have names before they are in any table. */
  private record Unsaved(Link link, LinkContent requested, ReuseRule.Equality equality) {}

  /** Creates an empty index, given a secret hash seed and a function that finds links by number. */
  ReuseIndex(byte[] seed, TagTable tags, LongFunction<@Nullable Link> links) {
    this.keys = new ReuseKeys(new SipHash(seed), tags);
    this.links = links;
  }

  /** Returns whether the index has been fully built. Thread-safe. */
  public boolean isComplete() {
    return isBuilt;
  }

  public void complete() {
    isBuilt = true;
  }

  /** Returns the off-heap size of the index. Thread-safe. */
  long bytes() {
    return index.bytes();
  }

  public void add(LinkKey key, LinkContent content, long number) {
    lock.lock();
    try {
      long target = keys.ofTarget(content);
      if (!tryAdd(target, MAX_CANDIDATES, number)) {
        for (long[] chain : keys.ofLink(target, key, content)) {
          for (long hash : chain) {
            if (tryAdd(hash, MAX_PER_STEP, number)) {
              break;
            }
          }
        }
      }
    } finally {
      lock.unlock();
    }
  }

  /** Returns false if the hash has no room for the link. */
  private boolean tryAdd(long hash, int limit, long number) {
    int[] seen = {0};
    long found = index.find(hash, position -> position == position(number) || ++seen[0] == limit);
    if (found == LinkKeyIndex.NONE) {
      index.add(hash, position(number));
    }
    return seen[0] < limit;
  }

  /** Records a change. A new link has a null {@code from}, and a deleted link a null {@code to}. */
  void change(@Nullable Link from, @Nullable Link to) {
    lock.lock();
    try {
      if (from != null) {
        remove(from);
      }
      if (to != null) {
        add(to.key(), to.content(), to.number());
      }
    } finally {
      lock.unlock();
    }
  }

  private void remove(Link link) {
    long target = keys.ofTarget(link.content());
    if (!index.remove(target, position(link.number()))) {
      for (long[] chain : keys.ofLink(target, link.key(), link.content())) {
        for (long hash : chain) {
          boolean _ = index.remove(hash, position(link.number()));
        }
      }
    }
  }

  /** Adds a link from the current batch that is not saved yet. Only the save loop may call this. */
  public void addUnsaved(Link link, LinkContent requested, ReuseRule rule) {
    unhashed.add(new Unsaved(link, requested, rule.equality()));
  }

  public void clearUnsaved() {
    unsaved.clear();
    unhashed.clear();
  }

  /** Finds a link of the current batch. Only the save loop may call this. */
  public Optional<Link> findUnsaved(int domain, LinkContent requested, ReuseRule rule) {
    for (Unsaved each : unhashed) {
      Content content =
          new Content(each.link.key().domain(), each.equality.compared(each.requested));
      unsaved.computeIfAbsent(content, _ -> new ArrayList<>(1)).add(each);
    }
    unhashed.clear();
    return rule.byOwner(rule.equality().compared(requested)).stream()
        .flatMap(each -> unsaved.getOrDefault(new Content(domain, each), List.of()).stream())
        .filter(each -> rule.matches(each.link.withContent(each.requested), requested))
        .map(Unsaved::link)
        .findFirst();
  }

  /** Finds a saved link, trying the best owner and the oldest link first. Thread-safe. */
  public Optional<Link> find(int domain, LinkContent requested, ReuseRule rule) {
    List<Long> numbers = new ArrayList<>();
    for (LinkContent content : rule.byOwner(requested)) {
      long target = keys.ofTarget(content);
      numbers.addAll(candidates(target, keys.ofRequest(target, domain, content, rule)));
    }
    return rule.choose(
        numbers.stream()
            .flatMap(number -> Stream.ofNullable(links.apply(number)))
            .filter(link -> link.key().domain() == domain),
        requested);
  }

  private SortedSet<Long> candidates(long target, long[] chain) {
    SortedSet<Long> numbers = new TreeSet<>();
    LinkKeyIndex.Candidate collect =
        position -> {
          numbers.add(number(position));
          return false;
        };
    lock.lock();
    try {
      long _ = index.find(target, collect);
      for (long hash : chain) {
        long _ = index.find(hash, collect);
      }
    } finally {
      lock.unlock();
    }
    return numbers;
  }

  /** Offsets a link number for storage in a {@link LinkKeyIndex}, which cannot store 0. */
  private static long position(long number) {
    return number + LinkKeyIndex.MIN_POSITION;
  }

  private static long number(long position) {
    return position - LinkKeyIndex.MIN_POSITION;
  }
}
