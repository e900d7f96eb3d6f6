package gotourl.link;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * The history that an imported link keeps.
 *
 * @param number the link number on the source server, or {@link #NO_NUMBER}. It is kept only if it
 *     is higher than every link number used on this server.
 * @param created when version 1 was saved, or empty to use the current time
 * @param changed when this version was saved, or empty to use the creation time
 * @param visits how many of its {@link LinkSettings#maxVisits} are used up
 * @param previousCodes its previous codes, as spelled by the source
 */
public record ImportOrigin(
    long number,
    int version,
    Optional<Instant> created,
    Optional<Instant> changed,
    int visits,
    List<String> previousCodes) {

  /** The value of {@link #number} for a link without one. */
  public static final long NO_NUMBER = -1;

  /**
   * The highest link number that an import preserves. The limit is thousands of times the number of
   * links that one server can hold, and it leaves plenty of higher numbers for later links.
   */
  public static final long MAX_NUMBER = 1L << 36;

  private static final long DAY = Duration.ofDays(1).toSeconds();
  private static final long QUARTER_HOUR = Duration.ofMinutes(15).toSeconds();

  /** The origin of a link that is not imported. */
  public static final ImportOrigin LOCAL =
      new ImportOrigin(NO_NUMBER, 1, Optional.empty(), Optional.empty(), 0);

  public ImportOrigin(
      long number, int version, Optional<Instant> created, Optional<Instant> changed, int visits) {
    this(number, version, created, changed, visits, List.of());
  }

  public ImportOrigin {
    previousCodes = List.copyOf(previousCodes);
    if (number < NO_NUMBER || number > MAX_NUMBER) {
      throw new IllegalArgumentException("invalid link number: " + number);
    }
    if (version < 1 || visits < 0) {
      throw new IllegalArgumentException(
          "invalid version " + version + " or visit count " + visits);
    }
    if (!isTime(created) || !isTime(changed)) {
      throw new IllegalArgumentException("timestamp out of range: " + created + ", " + changed);
    }
    if (changed.isPresent() && (created.isEmpty() || changed.get().isBefore(created.get()))) {
      throw new IllegalArgumentException(
          "the modification time " + changed + " is before the creation time");
    }
  }

  private static boolean isTime(Optional<Instant> time) {
    return time.map(LinkSettings::isTime).orElse(true);
  }

  /**
   * Returns whether two creation times may be the same. This allows for a timestamp that has lost
   * its seconds, its time of day or its time zone.
   */
  public static boolean areSimilar(Instant first, Instant second) {
    long one = first.getEpochSecond();
    long other = second.getEpochSecond();
    long difference = Math.abs(one - other);
    boolean isExplained = one % 60 == 0 || other % 60 == 0 || difference % QUARTER_HOUR == 0;
    return difference < (isExplained ? DAY : QUARTER_HOUR);
  }

  public static ImportOrigin at(Instant created) {
    return LOCAL.withCreated(created);
  }

  public ImportOrigin withCreated(Instant time) {
    return new ImportOrigin(number, version, Optional.of(time), changed, visits, previousCodes);
  }

  public ImportOrigin withPreviousCodes(List<String> codes) {
    return new ImportOrigin(number, version, created, changed, visits, codes);
  }

  public ImportOrigin withVisits(int count) {
    return new ImportOrigin(number, version, created, changed, count, previousCodes);
  }
}
