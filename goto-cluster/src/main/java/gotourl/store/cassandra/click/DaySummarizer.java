package gotourl.store.cassandra.click;

import static gotourl.store.cassandra.click.DaySummary.AUDIENCES;
import static gotourl.store.cassandra.click.DaySummary.KINDS;
import static gotourl.store.cassandra.click.DaySummary.QUARTERS;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Comparator.comparingInt;

import gotourl.click.Click;
import gotourl.click.Dimension;
import gotourl.click.QueryBudget;
import gotourl.click.QueryBudget.QueryTooLargeException;
import gotourl.io.Varint;
import gotourl.store.cassandra.click.BlockStore.Block;
import gotourl.store.cassandra.click.BlockStore.Summary;
import gotourl.store.clicks.query.FirstVisits;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Computes a {@link DaySummary} from blocks. Its limits keep a month's summaries below 35 MB. */
final class DaySummarizer {

  /** The heap for values, which holds about 8,000. Their encoding takes at most half as much. */
  private static final int MAX_VALUE_BYTES = 1 << 20;

  private static final int ENTRY_BYTES = 96;
  private static final int ID_BYTES = Byte.BYTES + Integer.BYTES;
  private static final int MAX_ID_BYTES = 100_000 * ID_BYTES;

  /** The clicks of people and of bots for each value of a dimension. */
  private static final class Column {
    final Dimension dimension;
    final Map<String, long[]> clicks = new HashMap<>();
    int bytes;

    Column(Dimension dimension) {
      this.dimension = dimension;
    }

    long[] newEntry(String value) {
      bytes += ENTRY_BYTES + 2 * value.getBytes(UTF_8).length;
      return new long[2];
    }
  }

  private final long[] clicks = new long[2 * QUARTERS * KINDS.size()];
  private final long[] visitors = new long[AUDIENCES.size() * QUARTERS];
  private final List<Column> columns =
      new ArrayList<>(Arrays.stream(Dimension.values()).map(Column::new).toList());
  private final ByteArrayOutputStream ids = new ByteArrayOutputStream();

  /** Uses the index of an audience as the day. */
  private final FirstVisits visits;

  private int passes;

  private DaySummarizer(QueryBudget budget) {
    visits = RangeVisitors.indexedTable(visitors, RangeVisitors.tableBytes(budget));
  }

  static Summary of(BlockStore store, long link, long day, QueryBudget budget) {
    DaySummarizer summary = new DaySummarizer(budget);
    long first = ClickTimes.firstQuarter(day);
    do {
      if (++summary.passes > RangeVisitors.MAX_PASSES * AUDIENCES.size()) {
        throw new QueryTooLargeException("visitors");
      }
      for (Block block : store.blocks(link, first, first + QUARTERS, false)) {
        budget.checkCancelled();
        LinkBlock.read(block, click -> summary.add(click, VisitorKind.of(click, block)));
        summary.dropLargeColumns();
      }
    } while (summary.visits.endPass());
    return summary.encode();
  }

  /** Converts a summary to the one that its clicks have after their details have expired. */
  static Summary withoutDetails(Summary summary) {
    ByteBuffer in = ByteBuffer.wrap(summary.counts());
    if (Varint.read(in) != DaySummary.VERSION) {
      return summary; // Readers replace it.
    }
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    write(out, DaySummary.VERSION, Varint.read(in));
    long[] peopleAndBots = new long[2];
    for (int slot = 0; slot < 2 * QUARTERS; slot++) {
      long[] byKind = new long[KINDS.size()];
      for (VisitorKind kind : KINDS) {
        long count = Varint.read(in);
        byKind[KINDS.indexOf(kind.expired())] += count;
        peopleAndBots[slot % 2] += count;
      }
      write(out, byKind);
    }
    for (int i = 0; i < AUDIENCES.size() * QUARTERS; i++) {
      var _ = Varint.read(in);
      Varint.write(out, 0);
    }
    while (in.hasRemaining()) {
      int start = in.position();
      boolean expires =
          Dimension.fromApiName(Varint.readText(in)).filter(DaySum.EXPIRING::contains).isPresent();
      int bytes = Varint.readLength(in);
      in.position(in.position() + bytes);
      if (!expires) {
        out.write(summary.counts(), start, in.position() - start);
      }
    }
    DaySum.EXPIRING.forEach(dimension -> writeColumn(out, dimension, Map.of("", peopleAndBots)));
    return new Summary(out.toByteArray(), new byte[0]);
  }

  private void add(Click click, VisitorKind kind) {
    int quarter = (int) (click.quarterHour() % QUARTERS);
    for (int i = 0; i < AUDIENCES.size(); i++) {
      if (click.visitor() != 0 && AUDIENCES.get(i).has(click.isBot())) {
        visits.offer(i, click.visitor(), i * QUARTERS + quarter + 1);
      }
    }
    if (passes > 1) {
      return;
    }
    int bot = click.isBot() ? 1 : 0;
    int slot = 2 * quarter + bot;
    clicks[slot * KINDS.size() + KINDS.indexOf(kind)]++;
    if (click.visitor() != 0 && ids.size() <= MAX_ID_BYTES) {
      ids.writeBytes(
          ByteBuffer.allocate(ID_BYTES).put((byte) slot).putInt(click.visitor()).array());
    }
    for (Column column : columns) {
      column.clicks.computeIfAbsent(column.dimension.of(click), column::newEntry)[bot]++;
    }
  }

  private void dropLargeColumns() {
    while (columns.stream().mapToInt(column -> column.bytes).sum() > MAX_VALUE_BYTES) {
      columns.remove(Collections.max(columns, comparingInt(column -> column.bytes)));
    }
  }

  private Summary encode() {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    write(out, DaySummary.VERSION, Arrays.stream(clicks).sum());
    write(out, clicks);
    write(out, visitors);
    columns.forEach(column -> writeColumn(out, column.dimension, column.clicks));
    return new Summary(
        out.toByteArray(), ids.size() > MAX_ID_BYTES ? new byte[0] : ids.toByteArray());
  }

  private static void writeColumn(
      ByteArrayOutputStream out, Dimension dimension, Map<String, long[]> byValue) {
    ByteArrayOutputStream values = new ByteArrayOutputStream();
    byValue.forEach((value, counts) -> {
      writeWithLength(values, value.getBytes(UTF_8));
      write(values, counts);
    });
    writeWithLength(out, dimension.apiName().getBytes(UTF_8));
    writeWithLength(out, values.toByteArray());
  }

  private static void write(ByteArrayOutputStream out, long... numbers) {
    Arrays.stream(numbers).forEach(number -> Varint.write(out, number));
  }

  private static void writeWithLength(ByteArrayOutputStream out, byte[] bytes) {
    Varint.write(out, bytes.length);
    out.writeBytes(bytes);
  }
}
