package gotourl.transfer.model;

import gotourl.transfer.model.Diagnostic.Code;
import gotourl.transfer.model.Row.RowPosition;
import java.io.IOException;
import java.util.List;
import java.util.stream.Stream;

/** Thrown if the columns of a table can be read in two ways, between which the user must choose. */
public final class AmbiguousColumnsException extends IOException {

  /** A value of {@code -columns}, and the link that a row becomes with it. */
  public record Reading(String columns, String source, String target) {

    public String flag() {
      return QuotedText.option("columns", columns);
    }

    private Row at(RowPosition position) {
      return new Row.Warning(
          position,
          "with %s, %s redirects to %s"
              .formatted(flag(), QuotedText.of(source), QuotedText.of(target)),
          Code.POSSIBLE_READING.of(
              "columns", columns, QuotedText.shortened(source), QuotedText.shortened(target)));
    }
  }

  private final List<Row> report;

  public AmbiguousColumnsException(
      RowPosition position, String reason, Reading one, Reading other, Row... remarks) {
    super("%s: %s; use %s or %s".formatted(position, reason, one.flag(), other.flag()));
    this.report =
        Stream.concat(Stream.of(one.at(position), other.at(position)), Stream.of(remarks)).toList();
  }

  /** Returns a line of the report for each reading, followed by the remarks. */
  public List<Row> report() {
    return report;
  }
}
