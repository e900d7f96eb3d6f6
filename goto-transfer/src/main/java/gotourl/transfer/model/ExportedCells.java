package gotourl.transfer.model;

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
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The cells of a row whose columns all have the names of Goto's CSV export, so that it may have
 * come back from a spreadsheet. A cell that still shows the link's value is no edit, however the
 * spreadsheet spells it, and however another product's file would be read.
 *
 * @param columns the index of each field's cell, which a short row may lack
 * @param isOurs whether the file is known to be Goto's export
 */
public record ExportedCells(
    Map<LinkField, Integer> columns, List<String> cells, boolean isOurs, ZoneId zone) {

  public static final ExportedCells NONE =
      new ExportedCells(Map.of(), List.of(), false, ZoneOffset.UTC);

  /** Matches the codes that a spreadsheet takes for a number, a date or a boolean. */
  private static final Pattern VALUE =
      Pattern.compile(
          "(?i)\\d[-\\d./]*(?:e-?\\d+)?|true|false"
              + "|(?=.*\\d)[-\\d]*(?:jan|feb|mar|apr|may|jun|jul|aug|sep|oct|nov|dec)[a-z]*[-\\d]*");

  /** Finds the day or year of a date that has several words, unlike a list of codes. */
  private static final Pattern NUMBER_AS_WORD = Pattern.compile("(?:^| )\\d[-\\d./,:]*(?: |$)");

  public boolean has(LinkField field) {
    return cell(field) != null;
  }

  private @Nullable String cell(LinkField field) {
    Integer index = columns.get(field);
    return index != null && index < cells.size() ? cells.get(index) : null;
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

  /** Returns whether the field's cell can be what a spreadsheet makes of this text. */
  public boolean rewrites(LinkField field, String text) {
    String cell = cell(field);
    return cell != null && isRewritten(text, cell.strip());
  }

  /** Returns the link's aliases that the row's cell of aliases omits. */
  public List<String> omitted(List<String> aliases) {
    String cell = cell(LinkField.ALIASES);
    if (cell == null || aliases.isEmpty()) {
      return List.of();
    }
    List<String> listed =
        restored(List.of(FormulaGuard.off(cell).strip().split("[\\s,]+")), aliases);
    return aliases.stream().filter(alias -> !listed.contains(alias)).toList();
  }

  /** Returns the codes of a cell, or the exported ones if a spreadsheet has rewritten the cell. */
  public static List<String> restored(List<String> listed, List<String> exported) {
    return exported.size() == 1
            && !listed.contains(exported.getFirst())
            && isRewritten(exported.getFirst(), String.join(" ", listed))
        ? exported
        : listed;
  }

  /** Returns whether the cell can be what a spreadsheet makes of a code, such as 7 of 007. */
  public static boolean isRewritten(String code, String cell) {
    if (cell.isBlank() || !VALUE.matcher(code).matches()) {
      return false;
    }
    try {
      return SourceValue.count(code) == SourceValue.count(cell);
    } catch (InvalidRowException notBothCounts) {
      // No other code is a spelling, unless it is one of a boolean or a date, too.
      return cell.contains(" ")
          ? !code.matches("\\d+") && NUMBER_AS_WORD.matcher(cell).find()
          : !cell.matches("[\\w-]+") || VALUE.matcher(cell).matches() || isFlag(code);
    }
  }

  private static boolean isFlag(String code) {
    return code.equalsIgnoreCase("true") || code.equalsIgnoreCase("false");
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
