package gotourl.transfer;

import gotourl.link.code.LinkKey;
import gotourl.memory.NativeLongs;
import gotourl.transfer.Settled.Done;
import gotourl.transfer.model.Diagnostic.Code;
import gotourl.transfer.model.QuotedText;
import gotourl.transfer.model.Row.RowPosition;
import gotourl.transfer.model.RowReport.Outcome;
import gotourl.transfer.model.SeenCodes;
import java.util.List;
import java.util.OptionalLong;
import java.util.function.UnaryOperator;

/** Remembers which row has got each code, so that a later row with that code can name it. */
final class FirstRows implements AutoCloseable {
  private static final List<RowPosition.Unit> UNITS = List.of(RowPosition.Unit.values());

  private static final int MIN_ROWS = 512;

  /**
   * The hash of each row's code, followed by its position. Most imports never look a row up, and
   * appending here costs far less than filling {@link #positions}.
   */
  private final NativeLongs rows = new NativeLongs(2 * MIN_ROWS);

  private final SeenCodes positions = new SeenCodes();
  private final UnaryOperator<LinkKey> conflictKey;
  private int rowCount;
  private int indexedRows;

  FirstRows(UnaryOperator<LinkKey> conflictKey) {
    this.conflictKey = conflictKey;
  }

  /** Records the outcome of the next row, and returns the outcome to report. */
  Done record(LinkRow row, Done done) {
    LinkKey key = conflictKey.apply(row.key());
    Code code = done.diagnostic().code();
    switch (done.outcome()) {
      case NEW, SAME, REPLACED -> add(key, row.place());
      case TAKEN -> {
        OptionalLong first = find(key);
        if (first.isPresent() && (code == Code.CODE_TAKEN || code == Code.DUPLICATE_CODE)) {
          return duplicate(row, first.getAsLong()).with(done.warnings());
        }
      }
      case RENAMED, REFUSED, WARNING -> {}
    }
    return done;
  }

  private void add(LinkKey key, RowPosition place) {
    if (rowCount < SeenCodes.MAX_CODES) {
      long position = place.number() * UNITS.size() + UNITS.indexOf(place.unit());
      rows.setOrAppend(2 * rowCount, SeenCodes.hash(key));
      rows.setOrAppend(2 * rowCount + 1, position);
      rowCount++;
    }
  }

  private OptionalLong find(LinkKey key) {
    for (; indexedRows < rowCount; indexedRows++) {
      positions.putIfAbsent(rows.get(2 * indexedRows), rows.get(2 * indexedRows + 1));
    }
    return positions.get(key);
  }

  private static Done duplicate(LinkRow row, long position) {
    RowPosition first =
        new RowPosition(UNITS.get((int) (position % UNITS.size())), position / UNITS.size());
    return new Done(
        Outcome.TAKEN,
        QuotedText.code(row.code())
            + " appears earlier in the source ("
            + first
            + ") with a different destination; change the code in one of the two rows",
        Code.DUPLICATE_CODE.of(first.toString()));
  }

  @Override
  public void close() {
    rows.close();
    positions.close();
  }
}
