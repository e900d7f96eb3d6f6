package gotourl.transfer.file.table;

import gotourl.transfer.model.DateOrder;
import gotourl.transfer.model.Diagnostic.Code;
import gotourl.transfer.model.InvalidRowException;
import gotourl.transfer.model.QuotedText;
import gotourl.transfer.model.Row;
import gotourl.transfer.model.Row.RowPosition;
import gotourl.transfer.model.SourceTime;
import java.time.ZoneOffset;
import java.util.Optional;

/** Reports the first time of a source that is read as UTC because no time zone was given. */
public final class AssumedZone {

  private boolean hasWarned;

  public Optional<Row> warning(
      RowPosition place, String time, TextOptions options, Optional<DateOrder> order) {
    if (hasWarned || !options.assumesZone() || !dependsOnZone(time, order)) {
      return Optional.empty();
    }
    hasWarned = true;
    return Optional.of(
        new Row.Warning(
            place,
            "times without a time zone, such as %s, are read as UTC; to choose another zone, pass an option such as -zone Europe/Berlin"
                .formatted(QuotedText.of(time.strip())),
            Code.ASSUMED_UTC.of(time.strip())));
  }

  private static boolean dependsOnZone(String time, Optional<DateOrder> order) {
    if (time.endsWith("Z")) {
      return false;
    }
    try {
      return !SourceTime.read(time, ZoneOffset.UTC, order)
          .equals(SourceTime.read(time, ZoneOffset.ofHours(-1), order));
    } catch (InvalidRowException _) {
      return false; // The source reports an invalid time when it reads the row.
    }
  }
}
