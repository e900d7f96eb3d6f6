package gotourl.click;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import gotourl.click.RecordedClick.OptionalField;
import gotourl.support.Seed;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.Random;
import org.junit.jupiter.api.Test;

class ClickRingTest {

  private static final byte[] ADDRESS = {(byte) 192, 0, 2, 7};

  private final ClickRing ring = ClickRings.withGroups().newRing();
  private final RecordedClick click = new RecordedClick();

  @Test
  void recordedClicksAreReadBack() {
    assertThat(ring.begin(-72, 32, 1_234_567_890_123L)).isTrue();
    ring.field("<https://a.example/\u00ff>".getBytes(ISO_8859_1), 1, 20);
    ring.field("agent\u00ff");
    ring.field("");
    assertThat(ring.read(click)).as("before its end").isFalse();
    ring.end(ADDRESS);
    assertThat(ring.read(click)).isTrue();
    assertThat(click.link()).isEqualTo(-72);
    assertThat(click.target()).isEqualTo(32);
    assertThat(click.millis()).isEqualTo(1_234_567_890_123L);
    assertThat(click.referrer().text()).isEqualTo("https://a.example/\u00ff");
    assertThat(click.userAgent().text()).isEqualTo("agent\u00ff");
    assertThat(click.languages().isEmpty()).isTrue();
    assertThat(click.address().text().getBytes(ISO_8859_1)).isEqualTo(ADDRESS);
    ring.release();
    assertThat(ring.read(click)).isFalse();
  }

  @Test
  void longFieldsAreTruncated() {
    byte[] bytes = new byte[100_000];
    Arrays.fill(bytes, (byte) 'x');
    assertThat(ring.begin(1, 0, 0)).isTrue();
    ring.field(bytes, 1, bytes.length);
    ring.field("y".repeat(ClickRing.MAX_FIELD_BYTES + 1));
    ring.field("z");
    ring.end(new byte[0]);
    assertThat(ring.read(click)).isTrue();
    assertThat(click.referrer().text()).isEqualTo("x".repeat(ClickRing.MAX_FIELD_BYTES));
    assertThat(click.userAgent().text()).isEqualTo("y".repeat(ClickRing.MAX_FIELD_BYTES));
    assertThat(click.languages().text()).isEqualTo("z");
    assertThat(click.address().isEmpty()).isTrue();
  }

  @Test
  void optionalFieldsBelongToOneEntry() {
    assertThat(ring.begin(1, 0, 0)).isTrue();
    ring.field("");
    ring.field("");
    ring.field("");
    ring.optional(OptionalField.TARGET_QUERY, "/?a=b#c", 2, 5);
    ring.flag(OptionalField.QR);
    ring.optional(OptionalField.MOBILE, "<?1>".getBytes(ISO_8859_1), 1, 3);
    ring.optional(OptionalField.PATH, "");
    ring.end(ADDRESS);
    assertThat(put(2, 10)).isTrue();

    assertThat(ring.read(click)).isTrue();
    assertThat(OptionalField.values())
        .filteredOn(click::has)
        .containsExactly(OptionalField.MOBILE, OptionalField.TARGET_QUERY, OptionalField.QR);
    assertThat(click.get(OptionalField.TARGET_QUERY).text()).isEqualTo("a=b");
    assertThat(click.get(OptionalField.MOBILE).text()).isEqualTo("?1");
    assertThat(click.address().text().getBytes(ISO_8859_1)).isEqualTo(ADDRESS);
    ring.release();
    take(10);
    assertThat(OptionalField.values())
        .allMatch(field -> !click.has(field) && click.get(field).isEmpty());
  }

  @Test
  void groupsAreRecordedCompletelyOrNotAtAll() {
    assertThat(recordedGroups(0, "")).isEqualTo("0");
    assertThat(recordedGroups(70_000, "3 17")).isEqualTo("70000 3 17");
    String mostTags = (Integer.MAX_VALUE + " ").repeat(50).strip();
    assertThat(recordedGroups(1, mostTags)).isEqualTo("1 " + mostTags);
    assertThat(recordedGroups(1, "12 ".repeat(1_000))).isEmpty();
  }

  private String recordedGroups(int domain, String tags) {
    assertThat(ring.begin(1, 0, 0)).isTrue();
    ring.field("");
    ring.field("");
    ring.field("");
    ring.groups(domain, tags);
    ring.end(ADDRESS);
    assertThat(ring.read(click)).isTrue();
    assertThat(click.address().text().getBytes(ISO_8859_1)).isEqualTo(ADDRESS);
    String groups = click.groups();
    ring.release();
    return groups;
  }

  @Test
  void theLargestEntryFitsAtTheVeryEndOfTheRing() {
    int emptyEntryBytes = ClickRing.HEAD_BYTES + 4 * Short.BYTES + 1 + ADDRESS.length;
    for (int i = 0; i < (ClickRing.BYTES - 1) / emptyEntryBytes; i++) {
      assertThat(put(i, 0)).isTrue();
      assertThat(ring.read(click)).isTrue();
      ring.release();
    }
    String tooLong = "x".repeat(100_000);
    assertThat(ring.begin(1, 0, 0)).isTrue();
    ring.field(tooLong);
    ring.field(tooLong);
    ring.field(tooLong);
    for (OptionalField field : OptionalField.values()) {
      ring.optional(field, tooLong);
    }
    ring.end(new byte[16]);
    assertThat(ring.read(click)).isTrue();
    assertThat(OptionalField.values())
        .allMatch(field -> click.get(field).text().equals("x".repeat(field.maxBytes)));
    assertThat(click.address().length()).isEqualTo(16);
  }

  /** Entries have random lengths up to the maximum, so the ring wraps at many different offsets. */
  @Test
  void wrapsAroundAtAnyEntryBoundary() {
    Random random = new Random(Seed.next("ClickRingTest.itWrapsAround"));
    Queue<Integer> waiting = new ArrayDeque<>();
    Map<Long, Integer> counted = new HashMap<>();
    long bytes = 0;
    for (int i = 0; bytes < 50L * ClickRing.BYTES; i++) {
      int length = random.nextInt(random.nextBoolean() ? 100 : ClickRing.MAX_FIELD_BYTES + 1);
      bytes += 3L * length;
      if (put(i, length)) {
        waiting.add(length);
      } else {
        counted.merge((long) i, 1, Integer::sum);
      }
      // Take out more clicks in some phases and fewer in others, so that the ring buffer is tested
      // both when it is nearly full and when it is nearly empty.
      boolean isDraining = (bytes / ClickRing.BYTES) % 4 > 1;
      for (int n = random.nextInt(isDraining ? 4 : 2); n > 0 && !waiting.isEmpty(); n--) {
        take(waiting.remove());
      }
    }
    while (!waiting.isEmpty()) {
      take(waiting.remove());
    }
    assertThat(ring.read(click)).isFalse();
    assertThat(counted).isNotEmpty();
    Map<Long, Integer> handed = new HashMap<>();
    for (LinkCounts counts = ring.takeCounts(); counts != null; counts = ring.takeCounts()) {
      counts.forEach((link, clicks) -> handed.merge(link, clicks, Integer::sum));
      ring.handOver();
    }
    assertThat(handed).isEqualTo(counted);
  }

  /** Adds a click whose fields are derived from its link, so that mixed-up clicks are detected. */
  private boolean put(int link, int length) {
    if (!ring.begin(link, link & 0xffff, ~link)) {
      return false;
    }
    String text = text(link, length);
    ring.field(text);
    ring.field(text.getBytes(ISO_8859_1), 0, length);
    ring.field(text);
    ring.end(ADDRESS);
    return true;
  }

  private static String text(long link, int length) {
    return String.valueOf((char) (' ' + link % 90)).repeat(length);
  }

  private void take(int length) {
    assertThat(ring.read(click)).isTrue();
    assertThat(click.target()).isEqualTo((int) (click.link() & 0xffff));
    assertThat(click.millis()).isEqualTo(~click.link());
    String text = text(click.link(), length);
    assertThat(click.referrer().text()).isEqualTo(text);
    assertThat(click.userAgent().text()).isEqualTo(text);
    assertThat(click.languages().text()).isEqualTo(text);
    assertThat(click.address().text().getBytes(ISO_8859_1)).isEqualTo(ADDRESS);
    ring.release();
  }

  @Test
  void clicksAreOnlyCountedWhileTheRingIsFullAndRecordingThenResumes() {
    int kept = 0;
    while (put(kept, 1_000)) {
      kept++;
    }
    assertThat(kept).isGreaterThan(ClickRing.BYTES / 4_000);
    assertThat(put(7, 1_000)).isFalse();
    assertThat(put(7, 1_000)).isFalse();
    LinkCounts first = Objects.requireNonNull(ring.takeCounts());
    assertThat(content(first)).as("handed over at once").isEqualTo(Map.of((long) kept, 1));
    assertThat(ring.takeCounts()).as("the loop has not called").isNull();
    for (int i = 0; i < kept; i++) {
      take(1_000);
    }
    assertThat(put(8, 10)).isTrue();
    take(10);
    LinkCounts second = Objects.requireNonNull(ring.takeCounts());
    assertThat(content(second)).isEqualTo(Map.of(7L, 2));
    ring.handOver();
    assertThat(ring.takeCounts()).isNull();
  }

  private static Map<Long, Integer> content(LinkCounts counts) {
    Map<Long, Integer> all = new HashMap<>();
    counts.forEach(all::put);
    return all;
  }
}
