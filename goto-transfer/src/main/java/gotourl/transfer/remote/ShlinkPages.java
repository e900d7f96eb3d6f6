package gotourl.transfer.remote;

import gotourl.transfer.model.InvalidRowException;
import gotourl.transfer.model.JsonMembers;
import java.io.IOException;
import java.time.Duration;
import java.time.OffsetDateTime;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import org.jspecify.annotations.Nullable;

/**
 * Reads the links of a Shlink server page by page, oldest first.
 *
 * <p>Page numbers are unreliable: pages shift when an earlier link is deleted, and links created in
 * the same second have no stable order. Each page is therefore requested by its inclusive start
 * time. The links in a full page's last second are left to the next page, which starts at that
 * second. Every link that exists for the whole import is returned exactly once.
 *
 * <p>{@link ShlinkTimeRange} reads a second that has more links than fit on a page.
 *
 * <p>Shlink stores local times. If its time zone has changed, some may fall into an hour that the
 * new zone skips for daylight saving time. Shlink reports those an hour later than it sorts them:
 * 03:30+02:00 comes before 03:10+02:00. If a page ends there, {@link ShlinkTimeRange} reads the
 * links around that hour.
 */
final class ShlinkPages {

  /** The number of links per page: about 100 KB, which is little work for the server. */
  static final int SIZE = 200;

  /** The daylight saving shift to assume if no earlier link reveals it. */
  private static final Duration LEAP_USUAL = Duration.ofHours(1);

  /** Daylight saving time shifts clocks by at most two hours. */
  private static final Duration MAX_LEAP = Duration.ofHours(2);

  private final RemoteApiClient api;
  private final Queue<JsonMembers> ready = new ArrayDeque<>();

  /** Start time of the next page; empty for the oldest link. */
  private Optional<OffsetDateTime> from = Optional.empty();

  /** Reads a time range that cannot be paged by creation time; null outside such a range. */
  private @Nullable ShlinkTimeRange range;

  private boolean ended;

  /**
   * The number of links returned so far. {@link #countBefore} is the same count without the links
   * that were created in the same second as the newest link.
   */
  private long count;

  private long countBefore;
  private OffsetDateTime newest = OffsetDateTime.MIN;

  ShlinkPages(RemoteApiClient api) {
    this.api = api;
  }

  /** Returns the next link; {@code null} at the end. */
  @Nullable JsonMembers next() throws IOException {
    try {
      while (ready.isEmpty() && !ended) {
        read();
      }
      JsonMembers link = ready.poll();
      if (link != null) {
        count(ShlinkPage.second(link));
      }
      return link;
    } catch (InvalidRowException fault) {
      throw api.invalidResponse(fault);
    }
  }

  private void count(OffsetDateTime second) {
    if (second.isAfter(newest)) {
      countBefore = count;
      newest = second;
    }
    count++;
  }

  /**
   * Returns how many links were missed, according to Shlink's own count. Call this method after
   * reading all links. Links created in the same second as the newest link are not counted, because
   * more may have been created in that second after it was read.
   */
  long missing() throws IOException {
    if (countBefore == 0) {
      return 0;
    }
    String until = "&endDate=" + ShlinkPage.encoded(newest.minusSeconds(1));
    try {
      long total = ShlinkPage.of(api.get(ShlinkPage.path("dateCreated-ASC", 1) + until)).total();
      return Math.max(0, total - countBefore);
    } catch (InvalidRowException fault) {
      throw api.invalidResponse(fault);
    }
  }

  private void read() throws IOException, InvalidRowException {
    if (range == null) {
      take(ShlinkPage.of(api.get(path())));
      return;
    }
    List<JsonMembers> some = range.next();
    ready.addAll(some);
    if (some.isEmpty()) {
      from = Optional.of(range.to().plusSeconds(1));
      range = null;
    }
  }

  private String path() {
    return ShlinkPage.path("dateCreated-ASC", 1)
        + from.map(time -> "&startDate=" + ShlinkPage.encoded(time)).orElse("");
  }

  private void take(ShlinkPage page) throws InvalidRowException {
    Optional<ClockShift> leap = leap(page.links());
    if (page.isLast()) {
      ready.addAll(page.links());
      ended = true;
      return;
    }
    OffsetDateTime last = ShlinkPage.second(page.links().getLast());
    boolean isInLeap = leap.isPresent() && last.isBefore(leap.get().end());
    OffsetDateTime next = isInLeap ? later(leap.get().begin(), from) : last;
    for (JsonMembers link : page.links()) {
      if (!ShlinkPage.second(link).isBefore(next)) {
        break;
      }
      ready.add(link);
    }
    from = Optional.of(next);
    if (isInLeap) {
      range = new ShlinkTimeRange(api, next, leap.get().end());
    } else if (ready.isEmpty()) {
      range = new ShlinkTimeRange(api, last, last);
    }
  }

  private static OffsetDateTime later(OffsetDateTime one, Optional<OffsetDateTime> other) {
    return other.filter(one::isBefore).orElse(one);
  }

  /** The range around an hour skipped for daylight saving, where links may be out of order. */
  private record ClockShift(OffsetDateTime begin, OffsetDateTime end) {

    static ClockShift around(OffsetDateTime first, Duration shift) {
      return new ClockShift(first.minus(shift), first.plus(shift));
    }

    static Optional<ClockShift> usual(OffsetDateTime first) {
      return Optional.of(around(first, LEAP_USUAL));
    }

    boolean has(OffsetDateTime second) {
      return !second.isBefore(begin) && !second.isAfter(end);
    }
  }

  /**
   * Finds the last daylight saving jump on a page, and checks that the links are otherwise sorted
   * by time. Unsorted pages could cause missed links or an endless loop.
   */
  private Optional<ClockShift> leap(List<JsonMembers> links) throws InvalidRowException {
    Optional<ClockShift> leap = Optional.empty();
    Optional<OffsetDateTime> before = from;
    for (JsonMembers link : links) {
      OffsetDateTime second = ShlinkPage.second(link);
      if (before.isPresent()) {
        Duration shift = shift(before.get(), second);
        if (shift.isPositive()) {
          leap = Optional.of(ClockShift.around(second, shift));
        }
        if (second.isBefore(before.get())) {
          leap = leap.filter(known -> known.has(second)).or(() -> ClockShift.usual(second));
          if (!leap.orElseThrow().has(before.get())) {
            throw new InvalidRowException("the links are not sorted by creation date");
          }
        }
      }
      before = Optional.of(second);
    }
    return leap;
  }

  private static Duration shift(OffsetDateTime before, OffsetDateTime after) {
    Duration shift =
        Duration.ofSeconds(
            after.getOffset().getTotalSeconds() - before.getOffset().getTotalSeconds());
    return shift.compareTo(MAX_LEAP) > 0 ? Duration.ZERO : shift;
  }
}
