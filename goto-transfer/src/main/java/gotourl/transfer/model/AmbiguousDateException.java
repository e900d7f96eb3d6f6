package gotourl.transfer.model;

import gotourl.transfer.model.Row.RowPosition;
import java.io.IOException;

/** Thrown if a source does not reveal whether its dates start with the day or with the month. */
public final class AmbiguousDateException extends IOException {
  private final Row example;

  public AmbiguousDateException(RowPosition position, String date) {
    super(
        position
            + ": the date "
            + QuotedText.of(date)
            + " is ambiguous; use -dates dmy if the day comes first, or -dates mdy if the month does");
    this.example =
        new Row.Warning(
            position,
            QuotedText.of(date) + " can start with the day or with the month",
            Diagnostic.Code.AMBIGUOUS_DATE.of(date));
  }

  /** Returns the line of the report that has the date. */
  public Row example() {
    return example;
  }
}
