package gotourl.store.clicks.column;

import gotourl.click.Click;
import gotourl.click.ClickBuilder;
import gotourl.click.FirstClick;
import gotourl.store.clicks.column.ClickBlock.Batch;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Turns the rows of one block into clicks, fastest if they are consecutive. Not thread-safe. */
public final class ClickReader {

  /** An export has a reader for each block of a month, so their buffers are small. */
  private static final int READ_AHEAD_ROWS = 64;

  private final ClickBlock block;
  private final Batch batch;
  private final Column[] columns;

  /** Creates a reader. Several can share a batch, because they keep nothing in it. */
  public ClickReader(ClickBlock block, Batch batch) {
    this.block = block;
    this.batch = batch;
    this.columns = Stream.of(ClickColumn.values()).map(Column::new).toArray(Column[]::new);
  }

  public Click click(int row, long link) {
    int visitor = value(ClickColumn.VISITOR, row);
    ClickBuilder click =
        Click.at(link, Instant.ofEpochSecond(block.second(row, batch)))
            .target(value(ClickColumn.TARGET, row))
            .isBot(value(ClickColumn.BOT, row) == 1)
            .isQr(value(ClickColumn.QR, row) == 1)
            .visitor(visitor);
    if (visitor == 0) {
      click.first(
          FirstClick.of(
              value(ClickColumn.FIRST_ON_LINK, row) == 1,
              value(ClickColumn.FIRST_TODAY, row) == 1));
    }
    return ClickColumn.withTexts(click, name -> column(name).text(row)).build();
  }

  private int value(ClickColumn name, int row) {
    return column(name).value(row);
  }

  @SuppressWarnings("EnumOrdinal") // The enum ordinal is never persisted.
  private Column column(ClickColumn name) {
    return columns[name.ordinal()];
  }

  /** The dictionary of a column, and its values from row {@code from} to {@code until - 1}. */
  private final class Column {
    private final ClickColumn name;
    private @Nullable List<String> texts;
    private int[] values = {};
    private int from;
    private int until;

    Column(ClickColumn name) {
      this.name = name;
    }

    /** Returns a row's string, or an empty string if the block lacks the column. */
    String text(int row) {
      if (texts == null) {
        texts = block.textsOrEmpty(name);
      }
      return texts.size() == 1 ? texts.getFirst() : texts.get(value(row));
    }

    int value(int row) {
      if (row == until) {
        int count = Math.min(READ_AHEAD_ROWS, block.rows() - row);
        block.read(name, row, count, batch);
        values = Arrays.copyOf(batch.numbers, count);
        from = row;
        until = row + count;
      } else if (row < from || row > until) {
        // Empty the buffer, and read ahead only if the next row follows.
        from = row + 1;
        until = from;
        return block.value(name, row, batch);
      }
      return values[row - from];
    }
  }
}
