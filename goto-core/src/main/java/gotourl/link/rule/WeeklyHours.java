package gotourl.link.rule;

import static gotourl.link.rule.TimeWindow.WEEK;

import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.time.zone.ZoneOffsetTransition;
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
      if (window.minutesLeft(minute) > 0) {
        return true;
      }
    }
    return false;
  }

  /** Returns when {@link #contains} next changes, or {@link Instant#MAX} if it never does. */
  Instant nextChange(Instant now) {
    if (zone == null) {
      return Instant.MAX;
    }
    boolean isInside = contains(now);
    int second = secondOfWeek(now, zone);
    int wait = isInside ? minutesLeft(second / 60) : minutesToNextStart(second / 60);
    if (wait >= WEEK) {
      return Instant.MAX;
    }
    Instant found = Instant.ofEpochSecond(now.getEpochSecond() - second % 60 + wait * 60L);
    ZoneOffsetTransition clockChange = zone.getRules().nextTransition(now);
    if (clockChange == null || found.isBefore(clockChange.getInstant())) {
      return found;
    }
    Instant changed = clockChange.getInstant();
    return contains(changed) == isInside ? nextChange(changed) : changed;
  }

  /** Follows windows that touch or overlap, until there is a gap or a week has passed. */
  private int minutesLeft(int minute) {
    int left = 0;
    int before;
    do {
      before = left;
      for (TimeWindow window : windows) {
        left += window.minutesLeft(minute + left);
      }
    } while (left > before && left < WEEK);
    return left;
  }

  private int minutesToNextStart(int minute) {
    int wait = WEEK;
    for (TimeWindow window : windows) {
      wait = Math.min(wait, window.minutesToNextStart(minute));
    }
    return wait;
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
