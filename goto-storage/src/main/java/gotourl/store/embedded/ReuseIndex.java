package gotourl.store.embedded;

import gotourl.link.Link;
import gotourl.link.LinkContent;
import gotourl.link.code.SipHash;
import gotourl.owner.Owner;
import gotourl.store.embedded.index.LinkKeyIndex;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.LongFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * An index from the hash of a target and owner to the link numbers that have them, so that an add
 * can reuse an identical link. It is a {@link LinkKeyIndex} that stores link numbers instead of
 * positions, at 10 to 12.5 bytes per link. Each candidate is verified, so outdated entries are
 * harmless.
 *
 * <p>It is filled in the background after the store opens, and finds nothing until then. The save
 * loop and the background task write to it under a lock, and only the save loop reads it without.
 */
final class ReuseIndex {

  /**
   * The maximum number of links with the same target to compare. If a target has more links than
   * this, they usually differ in their settings, and comparing thousands of links would delay other
   * saves.
   */
  static final int MAX_CANDIDATES = 16;

  private final LinkKeyIndex index = new LinkKeyIndex();
  private final SipHash hash;
  private final LongFunction<@Nullable Link> links;
  private final ReentrantLock writing = new ReentrantLock();
  private volatile boolean isBuilt;

  /** The links of the current batch, by domain and content. Only the save loop uses it. */
  private final Map<Content, Link> unsaved = new HashMap<>();

  private record Content(int domain, LinkContent content) {}

  /** Creates an empty index, given a secret hash seed and a function that finds links by number. */
  ReuseIndex(byte[] seed, LongFunction<@Nullable Link> links) {
    this.hash = new SipHash(seed);
    this.links = links;
  }

  /** Returns whether the index has been fully built. Thread-safe. */
  boolean isComplete() {
    return isBuilt;
  }

  void complete() {
    isBuilt = true;
  }

  /** Returns the off-heap size of the index. Thread-safe. */
  long bytes() {
    return index.bytes();
  }

  void add(LinkContent content, long number) {
    writing.lock();
    try {
      long hashed = hash(content);
      int[] seen = {0};
      long known =
          index.find(
              hashed, position -> position == position(number) || ++seen[0] == MAX_CANDIDATES);
      if (known == LinkKeyIndex.NONE) {
        index.add(hashed, position(number));
      }
    } finally {
      writing.unlock();
    }
  }

  void remove(LinkContent content, long number) {
    writing.lock();
    try {
      boolean _ = index.remove(hash(content), position(number));
    } finally {
      writing.unlock();
    }
  }

  /** Adds a link from the current batch that is not saved yet. Only the save loop may call this. */
  void addUnsaved(LinkContent requested, Link link) {
    unsaved.putIfAbsent(content(link.key().domain(), requested), link);
  }

  void clearUnsaved() {
    unsaved.clear();
  }

  private static Content content(int domain, LinkContent content) {
    return new Content(
        domain, content.withoutAuthor().withMetadata(content.metadata().withArchived(false)));
  }

  /**
   * Returns a link in this domain that has the given content, ignoring the author. Returns null if
   * there is no such link. Only the save loop may call this method.
   */
  @Nullable Link find(int domain, LinkContent content) {
    Link decided = unsaved.get(content(domain, content));
    if (decided != null) {
      return decided;
    }
    Link[] found = {null};
    long position =
        index.find(
            hash(content),
            candidate -> {
              Link link = links.apply(number(candidate));
              boolean fits =
                  link != null
                      && link.key().domain() == domain
                      && link.content().isReusableFor(content);
              if (fits) {
                found[0] = link;
              }
              return fits;
            });
    return position == LinkKeyIndex.NONE ? null : found[0];
  }

  /** Returns the links in this domain with the content's target and owner. Thread-safe. */
  List<Link> candidates(int domain, LinkContent content) {
    SortedSet<Long> numbers = new TreeSet<>();
    writing.lock();
    try {
      long _ =
          index.find(
              hash(content),
              position -> numbers.add(number(position)) && numbers.size() == MAX_CANDIDATES);
    } finally {
      writing.unlock();
    }
    return numbers.stream()
        .flatMap(number -> Stream.ofNullable(links.apply(number)))
        .filter(link -> link.key().domain() == domain && link.target().equals(content.target()))
        .filter(link -> link.owner().equals(content.metadata().owner()))
        .toList();
  }

  /** Includes the owner, so that any number of users can each reuse their link to one target. */
  private long hash(LinkContent content) {
    Owner owner = content.metadata().owner();
    String text = owner.isNone() ? content.target() : content.target() + ' ' + owner.text();
    return hash.hash(text.getBytes(StandardCharsets.UTF_8));
  }

  /** Returns whether two versions of a link have the same index entry. */
  static boolean isSameEntry(Link one, Link other) {
    return one.target().equals(other.target())
        && one.metadata().owner().equals(other.metadata().owner());
  }

  /** Offsets a link number for storage in a {@link LinkKeyIndex}, which cannot store 0. */
  private static long position(long number) {
    return number + LinkKeyIndex.MIN_POSITION;
  }

  private static long number(long position) {
    return position - LinkKeyIndex.MIN_POSITION;
  }
}
