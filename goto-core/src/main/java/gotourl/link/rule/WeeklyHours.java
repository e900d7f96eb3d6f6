package gotourl.link.rule;

import static gotourl.link.rule.TimeWindow.WEEK;

import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.time.zone.ZoneOffsetTransition;
import java.util.BitSet;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * The times at which the clocks of a zone show a time in one of these windows.
 *
 * @param zone null if this JDK lacks the stored zone, in which case no time matches
 */
record WeeklyHours(String zoneName, @Nullable ZoneId zone, List<TimeWindow> windows) {

  /** The epoch began on a Thursday. */
  private static final int EPOCH_MINUTE = 3 * TimeWindow.DAY;

  boolean contains(Instant at) {
    if (zone == null) {
      return false;
    }
    int minute = secondOfWeek(at, zone) / 60;
    for (TimeWindow window : windows) {
      if (window.contains(minute)) {
        return true;
      }
    }
    return false;
  }

  /** Returns when {@link #contains} next changes, or {@link Instant#MAX} if it never does. */
  Instant nextChange(Instant now) {
    BitSet changed = new BitSet(WEEK);
    windows.forEach(window -> window.addTo(changed));
    if (contains(now)) {
      changed.flip(0, WEEK);
    }
    return zone == null || changed.isEmpty() ? Instant.MAX : firstOf(changed, now, zone);
  }

  /** Finds the first of these minutes of the week. It searches again wherever the clocks change. */
  private static Instant firstOf(BitSet minutes, Instant from, ZoneId zone) {
    int second = secondOfWeek(from, zone);
    int next = minutes.nextSetBit(second / 60);
    int wait = Math.max(0, (next < 0 ? WEEK + minutes.nextSetBit(0) : next) * 60 - second);
    Instant found = Instant.ofEpochSecond(from.getEpochSecond() + wait);
    ZoneOffsetTransition change = zone.getRules().nextTransition(from);
    return change == null || found.isBefore(change.getInstant())
        ? found
        : firstOf(minutes, change.getInstant(), zone);
  }

  private static int secondOfWeek(Instant at, ZoneId zone) {
    long local = at.getEpochSecond() + zone.getRules().getOffset(at).getTotalSeconds();
    return Math.floorMod(local + EPOCH_MINUTE * 60L, WEEK * 60);
  }

  String describe(Instant at) {
    return zone == null
        ? "this server does not know the time zone " + zoneName
        : "the local time is "
            + DateTimeFormatter.ofPattern("EEE HH:mm", Locale.US).format(at.atZone(zone));
  }
}
