package gotourl.transfer;

import gotourl.link.code.LinkKey;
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

  private final SeenCodes positions = new SeenCodes();
  private final UnaryOperator<LinkKey> conflictKey;

  FirstRows(UnaryOperator<LinkKey> conflictKey) {
    this.conflictKey = conflictKey;
  }

  /** Records the outcome of the next row, and returns the outcome to report. */
  Done record(LinkRow row, Done done) {
    LinkKey key = conflictKey.apply(row.key());
    Code code = done.diagnostic().code();
    switch (done.outcome()) {
      case NEW, SAME, REPLACED -> {
        RowPosition place = row.place();
        positions.putIfAbsent(key, place.number() * UNITS.size() + UNITS.indexOf(place.unit()));
      }
      case TAKEN -> {
        OptionalLong first = positions.get(key);
        if (first.isPresent() && (code == Code.CODE_TAKEN || code == Code.DUPLICATE_CODE)) {
          return duplicate(row, first.getAsLong()).with(done.warnings());
        }
      }
      case RENAMED, REFUSED, WARNING -> {}
    }
    return done;
  }

  private static Done duplicate(LinkRow row, long position) {
    RowPosition first =
        new RowPosition(UNITS.get((int) (position % UNITS.size())), position / UNITS.size());
    return new Done(
        Outcome.TAKEN,
        QuotedText.code(row.code())
            + " appears earlier in the source ("
            + first
            + ") with a different target; change the code in one of the two rows",
        Code.DUPLICATE_CODE.of(first.toString()));
  }

  @Override
  public void close() {
    positions.close();
  }
}
