package gotourl.store.embedded.table;

import gotourl.link.Link;
import gotourl.link.code.CodeGenerator;
import gotourl.link.code.GeneratedCodes;
import gotourl.link.code.LinkKey;
import gotourl.link.service.SeparatorRules;
import gotourl.store.embedded.index.LetterCase;
import gotourl.store.embedded.index.LetterCaseIndex;
import gotourl.store.embedded.index.LinkKeyIndex;
import gotourl.store.embedded.record.JournalRecord;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Finds a link when the requested code differs from the link's code only in letter case or emoji
 * variation selectors, such as {@code /Menu} for {@code menu}. Generated codes are excluded,
 * because case folding would make them 45 times easier to guess.
 *
 * <p>A lowercase code is found through the main index and takes no memory here. Any other code
 * takes up to 5 bytes, or up to 12.5 bytes if its {@link LetterCase} is unusual. Links that existed
 * at startup are indexed in the background. Until {@code SecondaryIndexBuilder} is complete, a miss
 * here means nothing.
 *
 * <p>On a domain that {@linkplain SeparatorRules ignores separators}, a code that has any takes up
 * to 12.5 bytes more, for an entry under its canonical key.
 */
public final class SimilarCodes {

  /** An entry to add or to remove, prepared on the caller's thread. */
  public record Entry(long hash, int letterCase) {}

  /**
   * The maximum number of codes compared, as in {@link ReuseIndex}. A user can create millions of
   * codes that differ only in case, and that must not slow down adds or lookups.
   */
  private static final int MAX_CANDIDATES = ReuseIndex.MAX_CANDIDATES;

  private final StoreTables tables;
  private final LinkTable links;
  private final LetterCaseIndex usual = new LetterCaseIndex();
  private final LinkKeyIndex unusual = new LinkKeyIndex();
  private final ReentrantLock writing = new ReentrantLock();

  /** Recognizes generated codes. It is cached, and replaced when the generator secret changes. */
  private volatile @Nullable Generated generated;

  private record Generated(JournalRecord.StoreIdentity identity, GeneratedCodes codes) {}

  SimilarCodes(StoreTables tables) {
    this.tables = tables;
    this.links = tables.links();
  }

  /**
   * Returns the index entry for a short code, or null if the code does not need an entry.
   * Thread-safe.
   */
  public @Nullable Entry entry(LinkKey key) {
    LinkKey similar = key.similar();
    return similar.equals(key) || isGenerated(key)
        ? null
        : new Entry(links.hashed(similar).hash(), LetterCase.of(key.code(), similar.code()));
  }

  @SuppressWarnings("ReferenceEquality") // A different identity record means a different secret.
  private boolean isGenerated(LinkKey key) {
    JournalRecord.StoreIdentity identity = tables.identity();
    Generated known = generated;
    if (known == null || known.identity != identity) {
      known =
          new Generated(
              identity,
              new GeneratedCodes(
                  new CodeGenerator(identity.secret(), identity.foldsCase()),
                  tables::claimed,
                  links::nextNumber));
      generated = known;
    }
    return known.codes.isGenerated(key.code());
  }

  /** Prefetches the memory that adding this entry will read. */
  public void touch(@Nullable Entry entry) {
    if (entry != null && entry.letterCase != LetterCase.NONE) {
      usual.touch(entry.hash);
    }
  }

  /** Adds a link's entry, unless it is null or already present. */
  public void add(@Nullable Entry entry, long number) {
    if (entry == null) {
      return;
    }
    writing.lock();
    try {
      if (entry.letterCase != LetterCase.NONE) {
        usual.add(entry.hash, entry.letterCase);
      } else {
        int[] seen = {0};
        long known =
            unusual.find(entry.hash, at -> at == position(number) || ++seen[0] == MAX_CANDIDATES);
        if (known == LinkKeyIndex.NONE) {
          unusual.add(entry.hash, position(number));
        }
      }
    } finally {
      writing.unlock();
    }
  }

  public void remove(@Nullable Entry entry, long number) {
    if (entry == null) {
      return;
    }
    writing.lock();
    try {
      if (entry.letterCase != LetterCase.NONE) {
        usual.remove(entry.hash, entry.letterCase);
      } else {
        boolean _ = unusual.remove(entry.hash, position(number));
      }
    } finally {
      writing.unlock();
    }
  }

  /** Indexes a code without its separators, if its domain ignores them. Thread-safe. */
  public void addSpelling(LinkKey key, long number) {
    add(spellingEntry(key), number);
  }

  /** Undoes {@link #addSpelling}. An entry that outlives its link is harmless. */
  public void removeSpelling(LinkKey key, long number) {
    remove(spellingEntry(key), number);
  }

  private @Nullable Entry spellingEntry(LinkKey key) {
    return ignoresSeparators(key) && SeparatorRules.hasSeparators(key) && !isGenerated(key)
        ? new Entry(links.hashed(SeparatorRules.canonical(key)).hash(), LetterCase.NONE)
        : null;
  }

  private boolean ignoresSeparators(LinkKey key) {
    return tables.auxiliary().domains().current().ignoresSeparators(key.domain());
  }

  /** Returns the link with a similar code, or null if there is none or that is ambiguous. */
  public @Nullable Link find(LinkKey requested) {
    return SeparatorRules.choose(
            requested, spellings(requested), key -> Optional.ofNullable(links.find(key)))
        .orElse(null);
  }

  /** Returns the links whose codes are similar to this one, by the rules of its domain. */
  public List<Link> spellings(LinkKey requested) {
    if (!ignoresSeparators(requested)) {
      LinkKey similar = requested.similar();
      return customLinks(candidates(similar), key -> key.similar().equals(similar));
    }
    LinkKey canonical = SeparatorRules.canonical(requested);
    Set<LinkKey> candidates = candidates(canonical);
    if (SeparatorRules.hasSeparators(requested)) {
      // These must be found even before the domain's codes have been indexed.
      candidates.addAll(candidates(requested.similar()));
    }
    return customLinks(candidates, key -> SeparatorRules.canonical(key).equals(canonical));
  }

  /** Returns this key and those that are indexed under it, or under another with the same hash. */
  private Set<LinkKey> candidates(LinkKey similar) {
    Set<LinkKey> candidates = new HashSet<>();
    candidates.add(similar);
    long hashed = links.hashed(similar).hash();
    usual.find(
        hashed,
        letterCase -> {
          if (candidates.size() < MAX_CANDIDATES) {
            candidates.add(similar.withCode(LetterCase.apply(letterCase, similar.code())));
          }
        });
    LinkKeyIndex.Candidate collecting =
        at -> {
          Link link = links.byNumber().link(at - LinkKeyIndex.MIN_POSITION);
          if (link != null) {
            candidates.add(link.key());
          }
          return false;
        };
    long _ = unusual.find(hashed, collecting);
    return candidates;
  }

  private List<Link> customLinks(Set<LinkKey> candidates, Predicate<LinkKey> matches) {
    List<Link> found = new ArrayList<>();
    for (LinkKey candidate : candidates) {
      Link link = matches.test(candidate) ? links.find(candidate) : null;
      if (link != null && !isGenerated(candidate)) {
        found.add(link);
      }
    }
    return found;
  }

  /** Offsets a link number for storage in a {@link LinkKeyIndex}, which cannot store 0. */
  private static long position(long number) {
    return number + LinkKeyIndex.MIN_POSITION;
  }
}
