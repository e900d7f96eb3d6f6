package gotourl.store.clicks.merge;

import static gotourl.parquet.ParquetWriter.BATCH_ROWS;

import gotourl.click.Click;
import gotourl.click.ClickStore.LinkName;
import gotourl.parquet.Dictionary;
import gotourl.parquet.ParquetWriter;
import gotourl.parquet.ParquetWriter.Numbers;
import gotourl.store.clicks.column.AbortCheck;
import gotourl.store.clicks.column.AudienceMarks;
import gotourl.store.clicks.column.ClickColumn;
import gotourl.store.clicks.column.MonthFileId;
import gotourl.store.clicks.column.Renumbering;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.lang.foreign.Arena;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Writes one month's clicks, from any number of blocks, as Parquet row groups. */
public final class MonthFileWriter {

  /**
   * The maximum number of rows per row group. A full row group takes about 16 MiB, of which 0.4 MiB
   * is the dictionary of the time column.
   */
  static final int MAX_GROUP_ROWS = 1 << 20;

  /** The limit on runs per row group. Each takes up to 40 bytes of heap. */
  private static final int MAX_GROUP_RUNS = 1 << 18;

  /** Exports use smaller row groups, because the link names are held on the heap. */
  private static final int MAX_EXPORT_ROWS = 1 << 16;

  private static final int MAX_EXPORT_RUNS = 1 << 13;

  /**
   * A row group with at least this many rows uses a time dictionary that lists every possible time
   * in the month, because most of those times occur in such a large group anyway.
   */
  private static final int ALL_TIMES_ROWS = 1 << 16;

  private static final int MINUTE_SECONDS = 60;
  private static final int QUARTER_MINUTES = (int) Click.QUARTER_HOUR / MINUTE_SECONDS;

  private final ParquetWriter out;
  private final MonthFileId fileId;
  private final boolean isAged;
  private final List<MergeInput> inputs;
  private final MergedRows group;
  private final Arena arena;
  private final AbortCheck stop;

  /** The first-click marks, or null if they will not be computed until the next merge. */
  private final @Nullable FirstClicks first;

  private final Map<ClickColumn, MergedDictionary> unions = new EnumMap<>(ClickColumn.class);

  /** For each first-click column, the row numbers to store as {@link AudienceMarks}. */
  private final Map<ClickColumn, List<Long>> audienceRows = new EnumMap<>(ClickColumn.class);

  /** A number that is greater than every target. */
  private final int targets;

  /** The number of rows in the completed row groups. */
  private long written;

  /** Looks up link names for an export. It is null for the server's own files. */
  private final @Nullable Function<Long, LinkName> names;

  private MonthFileWriter(
      ParquetWriter out,
      MonthFileId fileId,
      boolean isAged,
      List<MergeInput> inputs,
      boolean findsFirst,
      @Nullable Function<Long, LinkName> names,
      Arena arena,
      AbortCheck stop)
      throws IOException {
    this.out = out;
    this.fileId = fileId;
    this.isAged = isAged;
    this.inputs = inputs;
    this.names = names;
    this.arena = arena;
    this.stop = stop;
    this.first = findsFirst ? FirstClicks.find(inputs, fileId, arena, stop) : null;
    this.targets = inputs.stream().mapToInt(input -> input.block().targets()).max().orElse(1);
    this.group =
        names == null
            ? new MergedRows(inputs, MAX_GROUP_ROWS, MAX_GROUP_RUNS, arena, stop)
            : new MergedRows(inputs, MAX_EXPORT_ROWS, MAX_EXPORT_RUNS, arena, stop);
  }

  /** Writes the row groups of a delta file, skipping the costly first-click marks. */
  public static void writeDelta(
      ParquetWriter out, MonthFileId fileId, MergeInput clicks, AbortCheck stop)
      throws IOException {
    try (Arena arena = Arena.ofConfined()) {
      new MonthFileWriter(out, fileId, false, List.of(clicks), false, null, arena, stop).write();
    }
  }

  /**
   * Writes a monthly file's row groups. Returns the footer properties for {@link AudienceMarks}.
   */
  public static Map<String, String> write(
      ParquetWriter out,
      MonthFileId fileId,
      boolean isAged,
      List<MergeInput> inputs,
      AbortCheck stop)
      throws IOException {
    try (Arena arena = Arena.ofConfined()) {
      MonthFileWriter writer =
          new MonthFileWriter(out, fileId, isAged, inputs, true, null, arena, stop);
      writer.write();
      Map<String, String> properties = new HashMap<>();
      writer.audienceRows.forEach((column, rows) ->
          properties.put(
              AudienceMarks.property(column),
              rows.stream().map(String::valueOf).collect(Collectors.joining(","))));
      return properties;
    }
  }

  /**
   * Writes row groups with three more columns: the domain, the code and the external ID of each
   * link.
   */
  public static void export(
      ParquetWriter out,
      MonthFileId fileId,
      List<MergeInput> inputs,
      Function<Long, LinkName> names,
      AbortCheck stop)
      throws IOException {
    try (Arena arena = Arena.ofConfined()) {
      new MonthFileWriter(out, fileId, false, inputs, true, names, arena, stop).write();
    }
  }

  private void write() throws IOException {
    while (group.next()) {
      out.beginGroup(group.rows());
      for (ClickColumn column : ClickColumn.VERSION_0) {
        write(column);
      }
      List<LinkName> all =
          names == null
              ? List.of()
              : Arrays.stream(group.links(), 0, group.size()).boxed().map(names).toList();
      if (names != null) {
        writeNames(all.stream().map(LinkName::domain).toList());
        writeNames(all.stream().map(LinkName::code).toList());
      }
      for (ClickColumn column : ClickColumn.ADDED) {
        write(column);
      }
      if (names != null) {
        writeNames(all.stream().map(LinkName::externalId).toList());
      }
      out.endGroup(true);
      written += group.rows();
    }
  }

  /** Writes a string column that repeats each link's value for all its rows. */
  private void writeNames(List<String> ofLinks) throws IOException {
    Map<String, Integer> numbers = new HashMap<>();
    List<String> texts = new ArrayList<>();
    int[] values = new int[group.rows()];
    int row = 0;
    for (int link = 0; link < group.size(); link++) {
      Integer known = numbers.putIfAbsent(ofLinks.get(link), texts.size());
      if (known == null) {
        texts.add(ofLinks.get(link));
      }
      int end = row + group.counts()[link];
      Arrays.fill(values, row, end, known == null ? texts.size() - 1 : known);
      row = end;
    }
    out.numbers(values, Dictionary.texts(texts));
  }

  private void write(ClickColumn column) throws IOException {
    stop.check();
    if (isAged && !column.isKept()) {
      out.nulls();
      return;
    }
    switch (column) {
      case LINK -> out.sorted(group.links(), group.counts(), group.size());
      case TIME -> writeTimes();
      case SECOND -> out.numbers(merged(column), Dictionary.integers(MINUTE_SECONDS));
      case TARGET -> {
        int size = targets == 1 ? 1 : occurring(merged(column), targets).length();
        out.numbers(merged(column), Dictionary.integers(size));
      }
      case BOT, QR, VISITOR -> out.plain(merged(column));
      case FIRST_ON_LINK, FIRST_TODAY -> writeMarks(column);
      default -> writeTexts(column);
    }
  }

  /** Returns one column of the current row group. */
  private Numbers merged(MergedRows.Source column) {
    return (from, _) -> group.read(column, from);
  }

  private Numbers merged(ClickColumn column) {
    return merged(
        (input, from, count, batch) -> inputs.get(input).block().read(column, from, count, batch));
  }

  private Numbers merged(RowMarks marks) {
    return merged((input, from, count, batch) ->
        marks.read(inputs.get(input).number(from), count, batch.numbers));
  }

  private static Numbers renumbered(Numbers column, Renumbering renumbering) {
    return (from, count) -> {
      int[] values = column.read(from, count);
      renumbering.apply(values, count);
      return values;
    };
  }

  private int batchRows(int from) {
    return Math.min(BATCH_ROWS, group.rows() - from);
  }

  /** Returns the values that occur in a column. All must be less than {@code limit}. */
  private BitSet occurring(Numbers column, int limit) throws IOException {
    BitSet occurring = new BitSet();
    Numbers recording =
        renumbered(
            column,
            new Renumbering(
                limit,
                value -> {
                  occurring.set(value);
                  return value;
                }));
    for (int from = 0; from < group.rows(); from += BATCH_ROWS) {
      var _ = recording.read(from, batchRows(from));
    }
    return occurring;
  }

  private void writeMarks(ClickColumn column) throws IOException {
    if (first == null) {
      out.plain(merged(column)); // Imported clicks can bring their own marks.
      return;
    }
    FirstClicks.Marks marks = first.marks(column);
    out.plain(merged(marks.ofAll()));
    if (!marks.ofAudienceOnly().isEmpty()) {
      for (int row : markedRows(merged(marks.ofAudienceOnly()))) {
        List<Long> rows = audienceRows.computeIfAbsent(column, _ -> new ArrayList<>());
        if (rows.size() < AudienceMarks.MAX_ROWS) {
          rows.add(written + row);
        }
      }
    }
  }

  /** Returns the first rows of a column that are marked, up to the limit for a footer. */
  private List<Integer> markedRows(Numbers column) throws IOException {
    List<Integer> rows = new ArrayList<>();
    for (int from = 0;
        from < group.rows() && rows.size() < AudienceMarks.MAX_ROWS;
        from += BATCH_ROWS) {
      int count = batchRows(from);
      int[] marks = column.read(from, count);
      for (int i = 0; i < count; i++) {
        if (marks[i] == 1) {
          rows.add(from + i);
        }
      }
    }
    return rows;
  }

  private void writeTimes() throws IOException {
    long start = fileId.start();
    long stepSeconds = isAged ? Click.QUARTER_HOUR : MINUTE_SECONDS;
    int steps = (int) ((fileId.end() - start) / stepSeconds);
    Numbers times =
        merged((input, from, count, batch) -> {
          inputs.get(input).block().readMinutes(start, from, count, batch);
          if (isAged) {
            toQuarters(batch.numbers, count);
          }
        });
    BitSet occurring = occurring(times, steps);
    long origin = TimeUnit.SECONDS.toMillis(start);
    long step = TimeUnit.SECONDS.toMillis(stepSeconds);
    long least = origin + step * occurring.nextSetBit(0);
    long greatest = origin + step * (occurring.length() - 1);
    if (group.rows() >= ALL_TIMES_ROWS) {
      out.numbers(times, Dictionary.steps(origin, step, steps), least, greatest);
    } else {
      int[] entries = occurring.stream().toArray();
      long[] millis = Arrays.stream(entries).mapToLong(entry -> origin + step * entry).toArray();
      int[] ranks = new int[steps];
      for (int i = 0; i < entries.length; i++) {
        ranks[entries[i]] = i;
      }
      Renumbering indexes = new Renumbering(steps, each -> ranks[each]);
      out.numbers(
          renumbered(times, indexes), Dictionary.longs(millis, millis.length), least, greatest);
    }
  }

  private static void toQuarters(int[] minutes, int count) {
    for (int i = 0; i < count; i++) {
      minutes[i] /= QUARTER_MINUTES;
    }
  }

  /** Writes a string column with a dictionary of only the strings that occur in the row group. */
  private void writeTexts(ClickColumn column) throws IOException {
    MergedDictionary union = union(column);
    if (union.size() == 1) { // This is common, because several columns are rarely used.
      out.numbers(merged(column), Dictionary.texts(union.texts(List.of(0))));
      return;
    }
    List<Integer> occurring = new ArrayList<>();
    Numbers indexes =
        renumbered(
            merged((input, from, count, batch) -> {
              inputs.get(input).block().read(column, from, count, batch);
              union.renumber(input, batch.numbers, count);
            }),
            new Renumbering(
                union.size(),
                text -> {
                  occurring.add(text);
                  return occurring.size() - 1;
                }));
    // The dictionary precedes the values, so the column is read twice. The first read ends as soon
    // as every string has occurred.
    for (int from = 0; from < group.rows() && occurring.size() < union.size(); from += BATCH_ROWS) {
      var _ = indexes.read(from, batchRows(from));
    }
    out.numbers(indexes, Dictionary.texts(union.texts(occurring)));
  }

  private MergedDictionary union(ClickColumn column) throws InterruptedIOException {
    MergedDictionary union = unions.get(column);
    if (union == null) {
      union = MergedDictionary.of(column, inputs, arena, stop);
      unions.put(column, union);
    }
    return union;
  }
}
