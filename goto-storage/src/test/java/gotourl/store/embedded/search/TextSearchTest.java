package gotourl.store.embedded.search;

import static org.assertj.core.api.Assertions.assertThat;

import gotourl.support.Seed;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.nio.charset.StandardCharsets;
import java.util.Random;
import org.junit.jupiter.api.Test;

class TextSearchTest {

  /** The reference result comes from String.indexOf, with each byte read as one character. */
  @Test
  void matchesANaiveSearchAtEveryAlignmentAndBoundary() {
    Random random = new Random(Seed.next("TextSearchTest"));
    try (Arena arena = Arena.ofConfined()) {
      for (int round = 0; round < Seed.rounds(20_000, 2_000_000); round++) {
        byte[] bytes = randomBytes(random, random.nextInt(120));
        int from = random.nextInt(bytes.length + 1);
        int to = from + random.nextInt(bytes.length - from + 1);
        String text = text(random, bytes);
        MemorySegment segment = arena.allocate(bytes.length + 8L, 8).asSlice(random.nextInt(8));
        segment = segment.asSlice(0, bytes.length);
        MemorySegment.copy(bytes, 0, segment, ValueLayout.JAVA_BYTE, 0, bytes.length);
        String range = latin1(bytes).substring(from, to);
        int plain = range.indexOf(latin1(text.getBytes(StandardCharsets.UTF_8)));
        assertThat(TextSearch.of(text).find(segment, from, to))
            .as("%s in %s", text, range)
            .isEqualTo(plain < 0 ? TextSearch.NOT_FOUND : from + plain);
      }
    }
  }

  @Test
  void aTextIsFoundAtEachOffsetOfALongRangeAndNowhereElse() {
    String text = "needle/7";
    TextSearch search = TextSearch.of(text);
    byte[] bytes = new byte[300];
    MemorySegment segment = MemorySegment.ofArray(bytes);
    for (int at = 0; at + text.length() <= bytes.length; at++) {
      java.util.Arrays.fill(bytes, (byte) 'e');
      System.arraycopy(text.getBytes(StandardCharsets.UTF_8), 0, bytes, at, text.length());
      assertThat(search.find(segment, 0, bytes.length)).isEqualTo(at);
      assertThat(search.find(segment, at, at + text.length())).isEqualTo(at);
      assertThat(search.find(segment, at + 1, bytes.length)).isEqualTo(TextSearch.NOT_FOUND);
      assertThat(search.find(segment, 0, at + text.length() - 1)).isEqualTo(TextSearch.NOT_FOUND);
    }
  }

  /**
   * For speed, the search first looks for just two bytes of the text, and compares the rest only
   * where they match. After many false matches, it switches to two other bytes. The long input with
   * many near matches triggers that switch.
   */
  @Test
  void matchesANaiveSearchInALongRangeOfNearMatches() {
    Random random = new Random(Seed.next("TextSearchTest, long"));
    for (int round = 0; round < Seed.rounds(300, 30_000); round++) {
      StringBuilder letters = new StringBuilder();
      String[] near = {"x/abcdef", "x/abXdef", "y/abcdef", "x/abcdeg"};
      int frames = 300 + random.nextInt(300);
      for (int i = 0; i < frames; i++) {
        letters.append(near[random.nextInt(random.nextInt(20) == 0 ? 4 : 1 + random.nextInt(3))]);
        letters.append("-".repeat(random.nextInt(3)));
      }
      String text = near[random.nextInt(4)].substring(random.nextInt(3));
      String all = letters.toString();
      MemorySegment segment = MemorySegment.ofArray(all.getBytes(StandardCharsets.UTF_8));
      TextSearch search = TextSearch.of(text);
      int plain = -1;
      long found = -1;
      do {
        plain = all.indexOf(text, plain + 1);
        found = search.find(segment, found + 1, segment.byteSize());
        assertThat(found).isEqualTo(plain);
      } while (plain >= 0);
    }
  }

  /**
   * For speed, the search first looks for just two bytes of the text, and switches to two others
   * after many false matches. Here it switches to bytes near the end of the text, which makes it
   * look farther ahead. It must still not read past the end of the input.
   */
  @Test
  void switchingSearchBytesNeverReadsBeyondTheRange() {
    String text = "xq" + "a".repeat(40);
    String near = ("xq" + "a".repeat(38) + "b").repeat(60);
    MemorySegment segment = MemorySegment.ofArray(near.getBytes(StandardCharsets.UTF_8));
    TextSearch search = TextSearch.of(text);
    assertThat(search.find(segment, 0, segment.byteSize())).isEqualTo(TextSearch.NOT_FOUND);
  }

  @Test
  void neverReadsBeyondTheRange() {
    MemorySegment segment = MemorySegment.ofArray(new byte[100]);
    for (int length = 1; length < 100; length++) {
      TextSearch search = TextSearch.of("x".repeat(length));
      for (int from = 0; from <= 100; from++) {
        assertThat(search.find(segment, from, 100)).isEqualTo(TextSearch.NOT_FOUND);
      }
    }
  }

  /**
   * Returns random bytes. They are usually from a small alphabet, which causes many near matches.
   */
  private static byte[] randomBytes(Random random, int length) {
    byte[] bytes = new byte[length];
    random.nextBytes(bytes);
    if (random.nextInt(4) > 0) {
      for (int i = 0; i < length; i++) {
        bytes[i] = (byte) "aAbB@`".charAt(random.nextInt(6));
      }
    }
    return bytes;
  }

  private static String text(Random random, byte[] bytes) {
    StringBuilder text = new StringBuilder();
    int length = 1 + random.nextInt(random.nextBoolean() ? 4 : 40);
    int at = random.nextInt(bytes.length + 1);
    for (int i = 0; i < length; i++) {
      boolean copied = at + i < bytes.length && bytes[at + i] >= 0;
      text.append(copied ? (char) bytes[at + i] : "ab@`\u00e9".charAt(random.nextInt(5)));
    }
    return text.toString();
  }

  private static String latin1(byte[] bytes) {
    return new String(bytes, StandardCharsets.ISO_8859_1);
  }
}
