package gotourl.aging;

import static org.assertj.core.api.Assertions.assertThat;

import gotourl.aging.Markers.Rule;
import gotourl.support.Seed;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.MonthDay;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Ages one server by three years. {@code -Dgotourl.days=40} runs a shorter simulation. */
@Tag("long")
@Tag("process")
@EnabledOnOs(OS.LINUX)
class ThreeYearsTest {
  private static final int DAYS = Integer.getInteger("gotourl.days", 1_096);
  private static final ZoneId ZONE = ZoneId.of("Europe/Berlin");

  /** The first 40 days have a leap day and a change to daylight saving time. */
  private static final LocalDate START = LocalDate.of(2032, 2, 20);

  private static final int QUARTER = 91;

  // One process runs for the two years from day 178 to day 915, because restarts hide leaks.
  private static final Set<Integer> KILLS = Set.of(9, 37, 101, 178, 915, 1_012, 1_080);
  private static final Set<Integer> RESTARTS = Set.of(22, 140, 960, 1_050);

  private final Random random = new Random(Seed.next("ThreeYearsTest"));
  private final Ledger ledger = new Ledger();
  private final Receiver receiver = new Receiver();
  private final Installation installation;
  private final SimulatedServer server;
  private final Workload workload;
  private final LedgerChecks checks;
  private final RetentionChecks retention;
  private final ResourceSeries resources;

  ThreeYearsTest(@TempDir Path home) throws Exception {
    Markers markers = new Markers();
    installation = Installation.create(home);
    server = new SimulatedServer(installation, noon(START));
    workload = new Workload(server, receiver, ledger, markers, random);
    checks = new LedgerChecks(server, receiver, ledger);
    retention = new RetentionChecks(installation, markers);
    resources = new ResourceSeries(installation);
  }

  @Test
  @Timeout(value = 22, unit = TimeUnit.MINUTES)
  void countsStayRightOldDataIsErasedAndResourcesLevelOff() throws Exception {
    try (receiver;
        server) {
      resources.addStart(server.start(Duration.ZERO));
      workload.setUp();
      for (int day = 1; day <= DAYS; day++) {
        try {
          simulate(day, START.plusDays(day));
        } catch (AssertionError | IOException e) {
          throw new AssertionError("on day " + day + " at " + server.now() + ": " + e, e);
        }
      }
      restoreFromReplica();
      checkEverything(START.plusDays(DAYS));
    }
    System.out.println("Markers that were found and later erased: " + retention.erased());
    resources.check();
    if (DAYS >= QUARTER) {
      assertThat(retention.erased()).containsOnlyKeys(Rule.values());
    }
  }

  private void simulate(int day, LocalDate date) throws Exception {
    boolean isReceiverDown = day % 50 == 20;
    receiver.setDown(isReceiverDown);
    clickAtNight(date);

    server.advanceTo(noon(date));
    ledger.cleanUp(date.minusDays(1));
    server.tick();
    if (day % 7 == 0) {
      workload.importLinks(10);
    }
    workload.change();
    if (day % 97 == 60) {
      workload.purge(); // Purges are rare, because they erase expired history too.
    }
    workload.click();

    if (!isReceiverDown) {
      checks.checkEvents();
    }
    checks.checkHours(date.minusDays(1), ZONE);
    checks.checkVisitors(date.minusDays(1));
    if (day % 10 == 0) {
      retention.check(date);
    }
    if (day % QUARTER == 0) {
      checkEverything(date);
      resources.add(day, server.measure(), ledger.clicks(Instant.MIN, Instant.MAX).size());
    }

    if (KILLS.contains(day)) {
      server.kill(random);
      resources.addStart(server.start(Duration.ofMinutes(1)));
    } else if (RESTARTS.contains(day)) {
      server.stop();
      assertThat(installation.data().resolve("checkpoint")).exists();
      resources.addStart(server.start(Duration.ofHours(3)));
    }
  }

  /** Clicks on both sides of midnight, and in each of the hours around a change of the offset. */
  private void clickAtNight(LocalDate date) throws IOException {
    Instant midnight = date.atStartOfDay(ZONE).toInstant();
    server.advanceTo(midnight.minusSeconds(2));
    workload.click();
    for (int hour = 0; hour <= (isUnusual(date) ? 4 : 0); hour++) {
      server.advanceTo(midnight.plus(Duration.ofHours(hour)));
      workload.click();
    }
  }

  /** Checks all links and days, including those whose clicks have lost their details. */
  private void checkEverything(LocalDate today) throws IOException {
    checks.checkLinks();
    checks.checkDays(START, today, ZONE);
    for (LocalDate date : START.datesUntil(today).filter(ThreeYearsTest::isUnusual).toList()) {
      checks.checkHours(date, ZONE);
    }
  }

  /** Loses the server and its disk, once the replica has had a minute for the last clicks. */
  private void restoreFromReplica() throws Exception {
    for (int second = 0; second < 60; second++) {
      server.tick();
    }
    server.close();
    Files.move(installation.data(), installation.home().resolve("lost"));
    var _ = server.start(Duration.ofMinutes(1));
  }

  /** Returns whether this is a leap day, or a day with 23 or 25 hours. */
  private static boolean isUnusual(LocalDate date) {
    ZonedDateTime start = date.atStartOfDay(ZONE);
    return MonthDay.from(date).equals(MonthDay.of(2, 29))
        || !start.getOffset().equals(start.plusDays(1).getOffset());
  }

  private static Instant noon(LocalDate date) {
    return date.atTime(LocalTime.NOON).toInstant(ZoneOffset.UTC);
  }
}
