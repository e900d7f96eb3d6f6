package gotourl.transfer.model;

import gotourl.link.LinkContent;
import gotourl.link.Tags;
import gotourl.link.field.LinkField;
import gotourl.memory.Footprint;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The cells of a row whose columns all have the names of Goto's CSV export, so that it may have
 * come back from a spreadsheet. A cell that still shows the link's value is no edit, however the
 * spreadsheet spells it, and however another product's file would be read.
 *
 * @param columns the index of each field's cell, which a short row may lack. The cell of the
 *     password is {@code hasPassword}.
 * @param aliases the codes in the cell of aliases
 * @param exportedAs the cell with the {@link ExportedValues}, if the file has that column
 * @param isOurs whether the file is known to be Goto's export
 */
public record ExportedCells(
    Map<LinkField, Integer> columns,
    List<String> cells,
    List<String> aliases,
    Optional<String> exportedAs,
    boolean isOurs,
    ZoneId zone) {

  public static final ExportedCells NONE =
      new ExportedCells(Map.of(), List.of(), List.of(), Optional.empty(), false, ZoneOffset.UTC);

  public boolean has(LinkField field) {
    return cell(field) != null;
  }

  private @Nullable String cell(LinkField field) {
    Integer index = columns.get(field);
    return index != null && index < cells.size() ? cells.get(index) : null;
  }

  /** Returns the field's cell as the user sees it, or an empty string if there is none. */
  public String text(LinkField field) {
    String cell = cell(field);
    return cell == null ? "" : FormulaGuard.off(cell).strip();
  }

  /** Returns whether the field has a cell, and that cell is empty. */
  public boolean isEmpty(LinkField field) {
    return has(field) && text(field).isEmpty();
  }

  /** Returns whether the field's cell shows what an export of this content would. */
  public boolean showsValueOf(LinkField field, LinkContent content) {
    return switch (field) {
      case STATE -> false; // The cell does not hold the field's value.
      case PASSWORD -> shows(field, content.settings().password().isPresent());
      case RULES -> shows(field, content.settings().rules().rules().size());
      default -> shows(field, field.get(content));
    };
  }

  /** Returns whether the field has a cell, and that cell shows this value. */
  public boolean shows(LinkField field, @Nullable Object value) {
    String cell = cell(field);
    if (cell == null) {
      return false;
    }
    if (value instanceof Boolean flag) {
      return !cell.isBlank() && SourceValue.isFalse(cell) != flag;
    }
    String text = FieldValues.text(field, value).replace("\r\n", "\n");
    String shown = cell.replace("\r\n", "\n").strip();
    return shown.equals(text.strip())
        || shown.equals(FormulaGuard.on(text).strip())
        || (value instanceof Long && shown.contains("E") && Respelling.isSameNumber(text, shown))
        || (value instanceof Instant time && showsTime(shown, time));
  }

  /** A spreadsheet drops the zone of a UTC time. Goto's own spelling is exact. */
  private boolean showsTime(String cell, Instant time) {
    return !cell.endsWith("Z")
        && Stream.of(ZoneOffset.UTC, zone)
            .anyMatch(in ->
                Stream.of(DateOrder.values()).anyMatch(order -> showsTime(cell, time, in, order)));
  }

  private boolean showsTime(String cell, Instant time, ZoneId in, DateOrder order) {
    Instant shown;
    try {
      shown = SourceTime.read(cell, in, Optional.of(order)).orElse(null);
    } catch (InvalidRowException notInThisOrder) {
      return false;
    }
    if (shown == null) {
      return false;
    }
    if (SourceTime.isDateOnly(cell)) {
      return isOurs && LocalDate.ofInstant(shown, in).equals(LocalDate.ofInstant(time, in));
    }
    // It rounds to seconds, or cuts them off.
    long lostMillis = Duration.between(shown, time).toMillis();
    return lostMillis > -1_000 && lostMillis < (shown.getEpochSecond() % 60 == 0 ? 60_000 : 1_000);
  }

  /** Returns whether the field is text, and its cell may be a {@link Respelling} of its value. */
  public boolean respells(LinkField field, LinkContent content) {
    Object value = field.get(content);
    return (value instanceof String || value instanceof Tags || value instanceof List)
        && has(field)
        && Respelling.isPossible(FieldValues.text(field, value), text(field));
  }

  public int footprint() {
    if (cells.isEmpty()) {
      return 0;
    }
    int bytes = 0;
    for (String cell : cells) {
      bytes += cell.isEmpty() ? Integer.BYTES : Footprint.of(cell);
    }
    return bytes;
  }
}
