package gotourl.link.document;

import java.time.DayOfWeek;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;

/**
 * The first and last day of a period that moves with the calendar, such as last week.
 *
 * @param months the length of the current month or year if the period is its elapsed part, or else
 *     0
 */
public record RelativePeriod(LocalDate first, LocalDate last, int months) {

  public static final List<String> NAMES =
      List.of("today", "7d", "30d", "90d", "lastWeek", "month", "lastMonth", "year", "all");

  /** No short link is older. */
  private static final LocalDate FIRST_DAY = LocalDate.of(2000, 1, 1);

  private RelativePeriod(LocalDate first, LocalDate last) {
    this(first, last, 0);
  }

  /** Returns the period with this name, or empty if it is not one of {@link #NAMES}. */
  public static Optional<RelativePeriod> of(String name, LocalDate today) {
    LocalDate monday = today.with(DayOfWeek.MONDAY);
    LocalDate month = today.withDayOfMonth(1);
    return Optional.ofNullable(
        switch (name) {
          case "today" -> new RelativePeriod(today, today);
          case "7d" -> new RelativePeriod(today.minusDays(6), today);
          case "30d" -> new RelativePeriod(today.minusDays(29), today);
          case "90d" -> new RelativePeriod(today.minusDays(89), today);
          case "lastWeek" -> new RelativePeriod(monday.minusWeeks(1), monday.minusDays(1));
          case "month" -> new RelativePeriod(month, today, 1);
          case "lastMonth" -> new RelativePeriod(month.minusMonths(1), month.minusDays(1));
          case "year" -> new RelativePeriod(today.withDayOfYear(1), today, 12);
          case "all" -> new RelativePeriod(FIRST_DAY, today);
          default -> null;
        });
  }
}
