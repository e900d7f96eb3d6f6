package gotourl.visitor;

import static org.assertj.core.api.Assertions.assertThat;

import gotourl.link.code.SipHash;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DailyVisitorsTest {

  private static final Instant NOON = Instant.parse("2026-12-23T12:00:00Z");
  private static final Instant MIDNIGHT = Instant.parse("2026-12-24T00:00:00Z");
  private static final String CHROME = UserAgents.CHROME_ANDROID;

  @TempDir private Path directory;

  private Instant now = NOON;

  @Test
  void aVisitorKeepsOneIdAllDayEvenAfterARestart() throws IOException {
    DailyVisitors visitors = open();
    int number = number(visitors, NOON, "192.0.2.7", CHROME);
    String salt = salt();
    now = MIDNIGHT.minusMillis(1);
    assertThat(number(visitors, now, "192.0.2.7", CHROME)).isEqualTo(number);
    assertThat(number(open(), now, "192.0.2.7", CHROME)).isEqualTo(number);
    assertThat(salt()).isEqualTo(salt).startsWith("2026-12-23\n");
  }

  @Test
  void differentVisitorsHaveDifferentIds() {
    DailyVisitors visitors = open();
    Set<Integer> numbers = new HashSet<>();
    for (String userAgent : new String[] {"", CHROME, UserAgents.SAFARI_IPHONE}) {
      for (String address :
          new String[] {"192.0.2.7", "192.0.2.8", "2001:db8:0:1::1", "2001:db8:0:2::1"}) {
        numbers.add(number(visitors, NOON, address, userAgent));
      }
    }
    assertThat(numbers).hasSize(12).doesNotContain(DailyVisitors.UNKNOWN);
  }

  @Test
  void anIpv6NetworkIsOneVisitor() {
    DailyVisitors visitors = open();
    assertThat(number(visitors, NOON, "2001:db8:0:1::1", CHROME))
        .isEqualTo(number(visitors, NOON, "2001:db8:0:1:ffff::2", CHROME));
  }

  @Test
  void theNextDayHasNewIdsAndTheOldSaltIsGone() throws IOException {
    DailyVisitors visitors = open();
    int number = number(visitors, NOON, "192.0.2.7", CHROME);
    String salt = salt();
    now = MIDNIGHT;
    assertThat(number(visitors, MIDNIGHT, "192.0.2.7", CHROME)).isNotEqualTo(number);
    assertThat(salt()).startsWith("2026-12-24\n").hasSameSizeAs(salt);
    assertThat(salt().substring(11)).isNotEqualTo(salt.substring(11));
    assertThat(directory.toFile().list()).containsExactly(DailyVisitors.FILE);
  }

  @Test
  void theSaltExpiresAtMidnightEvenWithoutVisitors() throws IOException {
    DailyVisitors visitors = open();
    now = MIDNIGHT;
    visitors.endDay();
    assertThat(salt()).startsWith("2026-12-24\n");
    String salt = salt();
    visitors.endDay();
    assertThat(salt()).isEqualTo(salt);
  }

  @Test
  void aStartOnAnotherDayOverwritesTheOldSalt() throws IOException {
    open();
    String salt = salt().substring(11);
    Path sameFile = directory.resolve("link");
    Files.createLink(sameFile, directory.resolve(DailyVisitors.FILE));
    now = NOON.plus(Duration.ofDays(3));
    open();
    assertThat(Files.readString(sameFile)).startsWith("2026-12-26\n").doesNotContain(salt);
  }

  @Test
  void aClickFromAnotherDayHasNoVisitorId() {
    DailyVisitors visitors = open();
    now = MIDNIGHT.plusMillis(2);
    int today = number(visitors, now, "192.0.2.7", CHROME);
    assertThat(number(visitors, MIDNIGHT.minusMillis(1), "192.0.2.7", CHROME)).isZero();
    assertThat(number(visitors, MIDNIGHT.plus(Duration.ofDays(1)), "192.0.2.7", CHROME)).isZero();
    assertThat(number(visitors, now, "192.0.2.7", CHROME)).isEqualTo(today).isNotZero();
  }

  @Test
  void aClockThatGoesBackADayGetsANewSalt() throws IOException {
    DailyVisitors visitors = open();
    now = NOON.minus(Duration.ofDays(365));
    assertThat(number(visitors, now, "192.0.2.7", CHROME)).isNotZero();
    assertThat(salt()).startsWith("2025-12-23\n");
  }

  @Test
  void thereIsNoVisitorIdWithoutAnIpAddress() {
    assertThat(open().number(NOON.toEpochMilli(), new byte[4], 2, 2, 7)).isZero();
  }

  @Test
  void aVisitorIdIsNeverZero() {
    DailyVisitors visitors = DailyVisitors.open(directory, () -> now, key -> visitor -> 1L << 32);
    assertThat(number(visitors, NOON, "192.0.2.7", CHROME)).isEqualTo(1);
  }

  @Test
  void onlyTheOwnerCanReadTheSalt() throws IOException {
    open();
    assertThat(Files.getPosixFilePermissions(directory.resolve(DailyVisitors.FILE)))
        .isEqualTo(PosixFilePermissions.fromString("rw-------"));
  }

  @Test
  void aDamagedFileIsReplaced() throws IOException {
    for (String text :
        new String[] {
          "",
          "2026-12-23\n",
          "2026-12-23\n" + "zz".repeat(16) + "\n",
          "2026-12-23\n" + " ".repeat(33),
          "2026-12-23\n" + "00".repeat(16) + "\nmore"
        }) {
      Files.writeString(directory.resolve(DailyVisitors.FILE), text);
      int number = number(open(), NOON, "192.0.2.7", CHROME);
      assertThat(salt()).as(text).matches("2026-12-23\n[0-9a-f]{32}\n");
      assertThat(number(open(), NOON, "192.0.2.7", CHROME)).as(text).isEqualTo(number);
    }
  }

  @Test
  void visitorsAreCountedWithoutAFileToo() throws IOException {
    Files.createDirectory(directory.resolve(DailyVisitors.FILE));
    DailyVisitors visitors = open();
    int number = number(visitors, NOON, "192.0.2.7", CHROME);
    assertThat(number(visitors, NOON, "192.0.2.7", CHROME)).isEqualTo(number).isNotZero();
    now = MIDNIGHT;
    assertThat(number(visitors, now, "192.0.2.7", CHROME)).isNotZero().isNotEqualTo(number);
  }

  private DailyVisitors open() {
    return DailyVisitors.open(directory, () -> now, key -> new SipHash(key)::hash);
  }

  private String salt() throws IOException {
    return Files.readString(directory.resolve(DailyVisitors.FILE));
  }

  private static int number(
      DailyVisitors visitors, Instant time, String address, String userAgent) {
    byte[] bytes = InetAddress.ofLiteral(address).getAddress();
    return visitors.number(
        time.toEpochMilli(), bytes, 0, bytes.length, DailyVisitors.userAgentHash(userAgent));
  }
}
