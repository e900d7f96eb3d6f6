package gotourl.transfer.model;

import gotourl.transfer.model.Diagnostic.Code;
import gotourl.transfer.model.Row.RowPosition;
import java.io.IOException;
import java.util.List;

/** Thrown if the columns of a table can be read in two ways, between which the user must choose. */
public final class AmbiguousColumnsException extends IOException {

  /** A value for {@code -columns}, and the link that a row becomes with it. */
  public record Reading(String columns, String source, String target) {

    private Row at(RowPosition position) {
      return new Row.Warning(
          position,
          "with -columns %s, %s redirects to %s"
              .formatted(QuotedText.of(columns), QuotedText.of(source), QuotedText.of(target)),
          Code.POSSIBLE_READING.of(columns, source, target));
    }
  }

  private final List<Row> readings;

  public AmbiguousColumnsException(
      RowPosition position, String reason, Reading one, Reading other) {
    super(
        "%s: %s; use -columns %s or -columns %s"
            .formatted(position, reason, QuotedText.of(one.columns), QuotedText.of(other.columns)));
    this.readings = List.of(one.at(position), other.at(position));
  }

  /** Returns a line of the report for each reading. */
  public List<Row> readings() {
    return readings;
  }
}
