package gotourl.transfer.model;

import gotourl.transfer.model.Diagnostic.Code;
import gotourl.transfer.model.Row.RowPosition;
import java.io.IOException;
import java.util.List;

/** Thrown if the columns of a table can be read in two ways, between which the user must choose. */
public final class AmbiguousColumnsException extends IOException {

  /** An import option with its value, and the link that a row becomes with it. */
  public record Reading(String option, String value, String source, String target) {

    public String flag() {
      return "-" + option + " " + QuotedText.of(value);
    }

    private Row at(RowPosition position) {
      return new Row.Warning(
          position,
          "with %s, %s redirects to %s"
              .formatted(flag(), QuotedText.of(source), QuotedText.of(target)),
          Code.POSSIBLE_READING.of(option, value, source, target));
    }
  }

  private final List<Row> readings;

  public AmbiguousColumnsException(
      RowPosition position, String reason, Reading one, Reading other) {
    super("%s: %s; use %s or %s".formatted(position, reason, one.flag(), other.flag()));
    this.readings = List.of(one.at(position), other.at(position));
  }

  /** Returns a line of the report for each reading. */
  public List<Row> readings() {
    return readings;
  }
}
