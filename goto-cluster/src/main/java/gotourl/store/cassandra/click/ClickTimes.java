package gotourl.store.cassandra.click;

import gotourl.click.Click;
import gotourl.click.Periods;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.temporal.ChronoField;
import java.util.BitSet;

/** Converts between the time units of the click tables. Days and months are in UTC. */
final class ClickTimes {

  static final long QUARTERS_PER_DAY = Duration.ofDays(1).toSeconds() / Click.QUARTER_HOUR;

  /** The greatest difference between the clocks of two servers that the click tables tolerate. */
  static final Duration MAX_SKEW = Duration.ofMinutes(1);

  private ClickTimes() {}

  static long quarter(Instant time) {
    return Math.floorDiv(time.getEpochSecond(), Click.QUARTER_HOUR);
  }

  static Instant start(long quarter) {
    return Instant.ofEpochSecond(quarter * Click.QUARTER_HOUR);
  }

  static long day(long quarter) {
    return Math.floorDiv(quarter, QUARTERS_PER_DAY);
  }

  static long day(Instant time) {
    return day(quarter(time));
  }

  static long firstQuarter(long day) {
    return day * QUARTERS_PER_DAY;
  }

  /** Returns the epoch days that some periods touch, up to the given one. */
  static BitSet days(Periods periods, long last) {
    long seconds = Duration.ofDays(1).toSeconds();
    int limit = Math.toIntExact(last + 1);
    BitSet days = new BitSet();
    days.set(
        Math.clamp(Math.floorDiv(periods.from(), seconds), 0, limit),
        Math.clamp(Math.ceilDiv(periods.until(), seconds), 0, limit));
    return days;
  }

  /** Returns the proleptic month number of an epoch day. */
  static int month(long day) {
    return Math.toIntExact(LocalDate.ofEpochDay(day).getLong(ChronoField.PROLEPTIC_MONTH));
  }

  static int month(Instant time) {
    return month(day(time));
  }

  static long firstDay(int month) {
    return LocalDate.EPOCH.with(ChronoField.PROLEPTIC_MONTH, month).toEpochDay();
  }

  /** Returns a time as a write timestamp. */
  static long micros(Instant time) {
    return Math.addExact(
        Math.multiplyExact(time.getEpochSecond(), 1_000_000L), time.getNano() / 1_000);
  }
}
