package gotourl.store.embedded.table;

import gotourl.link.code.LinkKey;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.LongPredicate;
import java.util.function.Predicate;

/**
 * The links whose frames were all lost to damage. Their count is estimated from gaps in the link
 * numbers, and their content is guessed from the damaged bytes. Their codes stay reserved while the
 * damage exists. Recovery writes this data, and any thread may then read it.
 */
public final class LostLinks {

  /**
   * The apparent content of a damaged frame.
   *
   * @param isCertain whether only a single bit was wrong
   */
  record Suspect(long number, LinkKey key, long hash, String target, boolean isCertain) {

    /** Returns whether the guess looks like a real link. Damaged bytes may contain anything. */
    boolean isPlausible() {
      return !key.code().isEmpty()
          && key.code().codePoints().allMatch(c -> c > ' ' && c != REPLACEMENT)
          && target.indexOf(':') > 0
          && target.chars().allMatch(c -> c > ' ' && c < DELETE);
    }
  }

  private static final int REPLACEMENT = 0xFFFD;

  private static final int DELETE = 0x7F;

  /** A damaged range: the link numbers that it may cover, and how many links could fit in it. */
  private record Gap(long from, long to, long maxLinks) {}

  /**
   * The maximum number of suspects and of gaps to keep, which limits memory use to a few megabytes.
   * Lost links beyond this limit are not reported.
   */
  private static final int MAX_KEPT = 10_000;

  /** The smallest ADD frame: checksum, length, kind, time, number, code length, code and target. */
  private static final int MIN_ADD_BYTES = 4 + 1 + 1 + 1 + 1 + 1 + 1 + 8;

  /**
   * The links guessed from damaged frames, by link number. A later frame replaces an earlier one.
   */
  private final NavigableMap<Long, Suspect> suspects = new TreeMap<>();

  private final List<Gap> gaps = new ArrayList<>();
  private long lastAdded = -1;

  /** The number of damaged bytes since the last readable ADD frame. */
  private long damagedBytes;

  private volatile Map<Long, Suspect> byHash = Map.of();
  private volatile long count;

  /** Records an intact frame that adds a link. Link numbers must be passed in ascending order. */
  void added(long number) {
    if (damagedBytes > 0 && number > lastAdded && gaps.size() < MAX_KEPT) {
      gaps.add(new Gap(lastAdded + 1, number, Math.max(1, damagedBytes / MIN_ADD_BYTES)));
    }
    damagedBytes = 0;
    lastAdded = number;
  }

  void damaged(long bytes) {
    damagedBytes += bytes;
  }

  /** Records a best guess at a link that appears only in a damaged range of the journal. */
  void suspect(Suspect suspect) {
    if (suspects.size() < MAX_KEPT && suspect.isPlausible()) {
      suspects.put(suspect.number(), suspect);
    }
  }

  /**
   * Returns the lost links whose content could be guessed. Call it after reading the whole journal.
   *
   * @param isUnknown tests whether a link number has no readable frame
   * @param isHeld tests whether another link now has the lost link's short code
   */
  List<Suspect> finish(LongPredicate isUnknown, Predicate<Suspect> isHeld) {
    suspects.keySet().removeIf(number -> !isUnknown.test(number));
    Map<Long, Suspect> reserved = new HashMap<>();
    for (Suspect each : suspects.values()) {
      if (!isHeld.test(each)) {
        reserved.put(each.hash(), each);
      }
    }
    byHash = Map.copyOf(reserved);
    long lost = suspects.size();
    for (Gap gap : gaps) {
      long missing = 0;
      for (long number = gap.from(); number < gap.to() && missing < gap.maxLinks(); number++) {
        missing += isUnknown.test(number) ? 1 : 0;
      }
      lost += Math.max(0, missing - suspects.subMap(gap.from(), gap.to()).size());
    }
    count = lost;
    return List.copyOf(suspects.values());
  }

  public long count() {
    return count;
  }

  /**
   * Returns whether this lost link's content is known for certain and no other link has its code.
   */
  public boolean isKnown(long number) {
    Suspect suspect = suspects.get(number);
    return suspect != null && suspect.isCertain() && suspect.equals(byHash.get(suspect.hash()));
  }

  /** Returns whether a lost link appears to have a short code with this hash. */
  boolean has(long hash) {
    return !byHash.isEmpty() && byHash.containsKey(hash);
  }

  /** Returns whether the lost link with this hash had this target. If so, it may be recreated. */
  public boolean hadTarget(long hash, String target) {
    Suspect suspect = byHash.get(hash);
    return suspect != null && suspect.target().equals(target);
  }
}
