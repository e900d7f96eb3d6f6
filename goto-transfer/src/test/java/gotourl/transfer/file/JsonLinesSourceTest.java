package gotourl.transfer.file;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import gotourl.support.Seed;
import gotourl.transfer.model.Row;
import gotourl.transfer.model.Row.RowPosition;
import gotourl.transfer.model.Source;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

class JsonLinesSourceTest {

  private static final long SEED = Seed.next("JsonLinesSourceTest");

  @Test
  void eachLineIsARow() throws IOException {
    assertThat(
            rows(
                "{\"Key\":\"a\",\"URL\":\"http://x/\"}\n{\"URL\":\"http://y/\",\"Key\":\"b\"}\r\n"))
        .containsExactly(read(1, "a", "http://x/"), read(2, "b", "http://y/"));
  }

  @Test
  void theLastLineNeedsNoNewline() throws IOException {
    assertThat(rows("\n\n {\"Key\":\"a\",\"URL\":\"u\"}")).containsExactly(read(3, "a", "u"));
  }

  @Test
  void objectsMayFollowOneAnotherOnALine() throws IOException {
    assertThat(
            rows(
                "{\"Key\":\"a\",\"URL\":\"u\"}{\"Key\":\"b\",\"URL\":\"v\"} {\"Key\":\"c\",\"URL\":\"w\"}"))
        .containsExactly(read(1, "a", "u"), read(1, "b", "v"), read(1, "c", "w"));
  }

  @Test
  void escapesAreDecodedAndBracesInStringsAreLiteral() throws IOException {
    assertThat(rows("{\"Key\":\"\\u00fc}\\\"{\\\\\",\"URL\":\"http://x/?a=1\\u0026b\\u003c\"}"))
        .containsExactly(read(1, "ü}\"{\\", "http://x/?a=1&b<"));
  }

  @Test
  void unknownMembersAreIgnored() throws IOException {
    assertThat(
            rows(
                "{\"x\":{\"Key\":\"no\",\"l\":[1,{}]},\"Key\":\"a\",\"n\":null,\"URL\":\"u\",\"z\":1e9}"))
        .containsExactly(read(1, "a", "u"));
  }

  @Test
  void missingMembersReadAsEmpty() throws IOException {
    assertThat(rows("{\"Key\":\"a\"}\n{\"URL\":\"u\"}\n{}"))
        .containsExactly(read(1, "a", ""), read(2, "", "u"), read(3, "", ""));
  }

  @Test
  void duplicateMembersAreRefused() throws IOException {
    assertThat(
            rows(
                "{\"Key\":\"a\",\"URL\":\"u\",\"Key\":\"b\"}\n{\"URL\":\"u\",\"URL\":\"u\",\"Key\":\"b\"}"))
        .containsExactly(unreadable(1, "Key appears twice"), unreadable(2, "URL appears twice"));
  }

  @Test
  void nonStringMembersAreRefused() throws IOException {
    assertThat(
            rows(
                "{\"Key\":7,\"URL\":\"u\"}{\"Key\":\"k\",\"URL\":[\"u\"]}{\"Key\":\"a\",\"URL\":\"u\"}"))
        .containsExactly(
            unreadable(1, "Key must be a string"),
            unreadable(1, "URL must be a string"),
            read(1, "a", "u"));
  }

  @Test
  void aBadLineAffectsNoOtherLine() throws IOException {
    List<Row> rows =
        rows(
            "{\"Key\":\"a\",\"URL\":\"u\"}\n"
                + "{\"Key\":\"b\",\"URL\":\"v\n" // truncated by a crash
                + "nonsense {\"Key\":\"x\",\"URL\":\"x\"}\n"
                + "{\"Key\":}{\"Key\":\"x\",\"URL\":\"x\"}\n"
                + "{\"Key\":\"c\",\"URL\":\"w\"}\n");

    assertThat(rows).hasSize(5);
    assertThat(rows.getFirst()).isEqualTo(read(1, "a", "u"));
    assertThat(rows.subList(1, 4))
        .allMatch(Row.Unreadable.class::isInstance)
        .extracting(row -> row.position().toString())
        .containsExactly("line 2", "line 3", "line 4");
    assertThat(rows.getLast()).isEqualTo(read(5, "c", "w"));
  }

  @Test
  void anOversizedLineIsRefusedAndSkipped() throws IOException {
    String tooLong =
        "{\"Key\":\"a\",\"URL\":\"" + "u".repeat(3 * JsonLinesSource.MAX_ROW_BYTES) + "\"}";

    assertThat(rows(tooLong + "\n{\"Key\":\"b\",\"URL\":\"v\"}"))
        .containsExactly(
            unreadable(1, "the JSON object is not closed on the same line or exceeds 64 KiB"),
            read(2, "b", "v"));
  }

  @Test
  void deepNestingIsRefused() throws IOException {
    assertThat(
            rows(
                "{\"x\":"
                    + "[".repeat(10_000)
                    + "]".repeat(10_000)
                    + ",\"Key\":\"a\",\"URL\":\"u\"}\n{}"))
        .hasSize(2)
        .first()
        .isInstanceOf(Row.Unreadable.class);
  }

  @Test
  void randomDamageNeverCausesAnExceptionOrAnEndlessLoop() throws IOException {
    Random random = new Random(SEED);
    byte[] whole =
        "{\"Key\":\"a\\u00fc\",\"URL\":\"http://x/\"}\n{\"Key\":\"b\",\"x\":[1,{}],\"URL\":\"v\"}\n"
            .getBytes(UTF_8);
    for (int round = 0; round < Seed.rounds(5_000, 20_000); round++) {
      byte[] damaged = whole.clone();
      for (int flips = 1 + random.nextInt(5); flips > 0; flips--) {
        damaged[random.nextInt(damaged.length)] = (byte) random.nextInt(256);
      }
      assertThat(rows(damaged).size()).as("round %d", round).isLessThan(damaged.length);
    }
  }

  private static Row read(long line, String code, String target) {
    return new Row.Read(new RowPosition(RowPosition.Unit.LINE, line), code, target);
  }

  private static Row unreadable(long line, String reason) {
    return new Row.Unreadable(new RowPosition(RowPosition.Unit.LINE, line), reason);
  }

  private static List<Row> rows(String text) throws IOException {
    return rows(text.getBytes(UTF_8));
  }

  private static List<Row> rows(byte[] file) throws IOException {
    Source source =
        new JsonLinesSource(
            new LookaheadBuffer(new ByteArrayInputStream(file), JsonLinesSource.LOOKAHEAD_BYTES));
    List<Row> rows = new ArrayList<>();
    for (Row row = source.next(); row != null; row = source.next()) {
      rows.add(row);
    }
    return rows;
  }
}
