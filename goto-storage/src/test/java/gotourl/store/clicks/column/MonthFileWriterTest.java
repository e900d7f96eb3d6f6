package gotourl.store.clicks.column;

import static org.assertj.core.api.Assertions.assertThat;

import gotourl.click.Click;
import gotourl.click.ClickFilter.Audience;
import gotourl.parquet.ParquetFile;
import gotourl.parquet.ParquetWriter;
import gotourl.store.clicks.column.ClickBlock.Batch;
import gotourl.store.clicks.merge.ClickSorter;
import gotourl.store.clicks.merge.MergeInput;
import gotourl.store.clicks.merge.MonthFileWriter;
import gotourl.support.Seed;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.lang.foreign.MemorySegment;
import java.nio.channels.Channels;
import java.time.Instant;
import java.time.YearMonth;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.function.IntToLongFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Compares merged files with a model that sorts a list of clicks. */
class MonthFileWriterTest {

  private static final MonthFileId FILE_ID = new MonthFileId(YearMonth.of(2026, 3), false);
  private static final int DAY_SECONDS = 24 * 60 * 60;

  private record Visit(long link, Instant day, int visitor, boolean isBot) {}

  private final Random random = new Random(Seed.next("MonthFileWriterTest"));
  private final List<MergeInput> inputs = new ArrayList<>();

  /** The input clicks that the merge must keep. */
  private final List<Click> kept = new ArrayList<>();

  @ParameterizedTest
  @CsvSource({"1, 70000, 3, 0", "3, 30000, 100000, 0", "37, 2500, 500, 0.01"})
  @Tag("long")
  void largeBlocksAreMergedLikeSmallOnes(int blocks, int rows, int links, double dropRate)
      throws IOException {
    mergingTwiceKeepsTheOrderAndFindsTheFirstClicks(blocks, rows, links, dropRate);
  }

  @ParameterizedTest
  @CsvSource({"37, 100, 500, 0.01", "5, 300, 20, 0.5"})
  void mergingTwiceKeepsTheOrderAndFindsTheFirstClicks(
      int blocks, int rows, int links, double dropRate) throws IOException {
    for (int block = 0; block < blocks; block++) {
      addDelta(rows, links, dropRate, random.nextInt(3));
    }
    StoredClicks month = mergeAndCheck(index -> index);

    inputs.clear();
    kept.clear();
    add(month, true, dropRate / 100);
    addDelta(100, links, 0, 2);
    // If a visitor has two clicks in the same second, either may be marked as the first click. For
    // a day without new clicks, the second merge keeps the marks from the first merge, although the
    // clicks are now in a different order. So this check compares only the time and the visitor.
    var _ =
        mergeAndCheck(
            index -> kept.get(index).time().getEpochSecond() << 16 | kept.get(index).visitor());
  }

  private void addDelta(int rows, int links, double dropRate, int day) throws IOException {
    RecentClicks block = new RecentClicks(0);
    int seconds = random.nextBoolean() ? 100 : 2 * DAY_SECONDS;
    for (int row = 0; row < rows; row++) {
      long second = FILE_ID.start() + (long) day * DAY_SECONDS + random.nextInt(seconds);
      block.add(
          Click.at(random.nextInt(links), Instant.ofEpochSecond(second))
              .visitor(random.nextInt(20_000))
              .isBot(random.nextInt(10) == 0)
              .isQr(random.nextBoolean())
              .target(random.nextInt(day + 1))
              .referrer(random.nextInt(400) + ".example")
              .city(random.nextInt(20_000) == 0 ? "Bern" : "")
              .build());
    }
    add(ClickSorter.sortOnce(block.view()).values().iterator().next(), false, dropRate);
  }

  private void add(ClickBlock block, boolean isMarked, double dropRate) {
    BitSet dropped = new BitSet();
    List<Click> clicks = read(block);
    for (int row = 0; row < clicks.size(); row++) {
      if (random.nextDouble() < dropRate) {
        dropped.set(row);
      } else {
        kept.add(clicks.get(row));
      }
    }
    inputs.add(new MergeInput(block, isMarked, dropped, MergeInput.rows(inputs)));
  }

  private static List<Click> read(ClickBlock block) {
    ClickReader reader = new ClickReader(block, new Batch());
    ClickBlock.LinkCursor links = block.links();
    return IntStream.range(0, block.rows())
        .mapToObj(row -> reader.click(row, links.at(row)))
        .toList();
  }

  /**
   * Merges the inputs, and checks the rows and which of them are marked as a visitor's first click.
   * A marked click matches an expected click if {@code identity} maps their indexes in {@code kept}
   * to the same value.
   */
  private StoredClicks mergeAndCheck(IntToLongFunction identity) throws IOException {
    StoredClicks month = merge();
    assertThat(read(month)).isEqualTo(rowsInOrder().mapToObj(kept::get).toList());
    int[] indexes = rowsInOrder().toArray();
    for (ClickColumn column : List.of(ClickColumn.FIRST_TODAY, ClickColumn.FIRST_ON_LINK)) {
      for (Audience audience : List.of(Audience.ALL, Audience.PEOPLE)) {
        int[] marks = marks(month, column, audience);
        IntStream marked = IntStream.range(0, marks.length).filter(row -> marks[row] == 1);
        assertThat(marked.map(row -> indexes[row]).mapToLong(identity).sorted().toArray())
            .as("%s of %s", column, audience)
            .isEqualTo(
                firstClicks(column, audience).stream().mapToLong(identity).sorted().toArray());
      }
    }
    return month;
  }

  private StoredClicks merge() throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    ParquetWriter writer = new ParquetWriter(Channels.newChannel(bytes)::write, ClickColumn.SCHEMA);
    Map<String, String> footer =
        MonthFileWriter.write(writer, FILE_ID, false, inputs, new AbortCheck());
    writer.finish(footer);
    ParquetFile file =
        ParquetFile.read(
            MemorySegment.ofArray(bytes.toByteArray()),
            ClickColumn.SCHEMA,
            ClickColumn.SCHEMA.size());
    return StoredClicks.open(
        file.groups().getFirst(),
        audienceMarks(footer, ClickColumn.FIRST_TODAY),
        audienceMarks(footer, ClickColumn.FIRST_ON_LINK));
  }

  private static AudienceMarks audienceMarks(Map<String, String> footer, ClickColumn column) {
    return AudienceMarks.parse(footer.getOrDefault(AudienceMarks.property(column), ""));
  }

  private IntStream rowsInOrder() {
    return indexes(Comparator.comparingLong(Click::link));
  }

  private IntStream indexes(Comparator<Click> order) {
    return IntStream.range(0, kept.size())
        .boxed()
        .sorted(Comparator.comparing(kept::get, order))
        .mapToInt(Integer::intValue);
  }

  /**
   * Returns the indexes of the clicks that are a visitor's first of the day, either overall or per
   * link, depending on the column. Unless the audience is {@code ALL}, a visitor's bot clicks and
   * human clicks are treated as coming from two visitors.
   */
  private BitSet firstClicks(ClickColumn column, Audience audience) {
    Set<Visit> seen = new HashSet<>();
    BitSet first = new BitSet();
    indexes(Comparator.comparing(Click::time))
        .forEach(index -> {
          Click click = kept.get(index);
          Visit visit =
              new Visit(
                  column == ClickColumn.FIRST_ON_LINK ? click.link() : 0,
                  click.time().truncatedTo(ChronoUnit.DAYS),
                  click.visitor(),
                  audience != Audience.ALL && click.isBot());
          first.set(index, click.visitor() != 0 && seen.add(visit));
        });
    return first;
  }

  private static int[] marks(StoredClicks month, ClickColumn column, Audience audience) {
    Batch batch = new Batch();
    int[] marks = new int[month.rows()];
    for (int row = 0; row < marks.length; row++) {
      month.readMarks(column, audience, row, 1, batch);
      marks[row] = batch.numbers[0];
    }
    return marks;
  }
}
