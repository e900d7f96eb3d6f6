package gotourl.transfer.workbook;

import gotourl.transfer.workbook.Formula.Call;
import gotourl.transfer.workbook.Formula.Literal;
import gotourl.transfer.workbook.Formula.Reference;
import gotourl.transfer.workbook.Workbook.Sheet;
import java.io.Closeable;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Evaluates formulas that concatenate strings and cell values. A workbook saves only the label of a
 * HYPERLINK formula, so the URL has to be computed.
 */
final class FormulaEvaluator implements Closeable {

  /** The prefixes in {@link #values} that mark whether a cell's text is known. */
  private static final String KNOWN = "=";

  private static final String UNKNOWN = "?";

  private final Workbook workbook;
  private final Sheet sheet;

  /** The cells of the sheets that formulas have referred to so far. */
  private final DiskMap values = DiskMap.large();

  /** A short numeric ID for each loaded sheet, keyed by the sheet's file name in the archive. */
  private final Map<String, Integer> loaded = new HashMap<>();

  FormulaEvaluator(Workbook workbook, Sheet sheet) {
    this.workbook = workbook;
    this.sheet = sheet;
  }

  /**
   * Returns the {@linkplain SheetCell#hyperlink hyperlink} of a formula that mentions HYPERLINK.
   *
   * @param result the saved result of the formula; {@code null} if it has none
   */
  @Nullable String hyperlink(Formula formula, @Nullable String result) throws IOException {
    if (!(formula instanceof Call(String name, List<Formula> arguments))) {
      return SheetCell.UNKNOWN_HYPERLINK;
    }
    return switch (name) {
      case "HYPERLINK" ->
          arguments.size() == 1 && result != null
              ? result
              : Objects.requireNonNullElse(text(arguments.getFirst()), SheetCell.UNKNOWN_HYPERLINK);
      case "IF" ->
          hyperlinkOfBranch(
              arguments.size() == 2
                  ? List.of(arguments.getLast(), new Literal("FALSE"))
                  : arguments.subList(1, arguments.size()),
              result);
      case "IFERROR", "IFNA" -> hyperlinkOfBranch(arguments, result);
      default -> SheetCell.UNKNOWN_HYPERLINK;
    };
  }

  /**
   * Returns the hyperlink of a conditional formula such as {@code IF(A2="","",…)}. If only one
   * branch is not a literal, the saved result reveals which branch was taken.
   */
  private @Nullable String hyperlinkOfBranch(List<Formula> branches, @Nullable String result)
      throws IOException {
    List<Formula> computed = branches.stream().filter(each -> !(each instanceof Literal)).toList();
    if (result == null || computed.size() != 1) {
      return SheetCell.UNKNOWN_HYPERLINK;
    }
    if (branches.contains(new Literal(result))) {
      // Google Sheets exports its own functions as IFERROR(DUMMYFUNCTION("…"), "the result").
      return computed.getFirst() instanceof Call call && call.name().endsWith("DUMMYFUNCTION")
          ? SheetCell.UNKNOWN_HYPERLINK
          : null;
    }
    return hyperlink(computed.getFirst(), result);
  }

  /** Returns the result of a formula as a string, or {@code null} if it cannot be computed. */
  @Nullable String text(Formula formula) throws IOException {
    return switch (formula) {
      case Literal(String value) -> value;
      case Reference reference -> text(reference);
      case Call(String name, List<Formula> arguments) ->
          switch (name) {
            case "CONCATENATE", "CONCAT" -> joined(arguments);
            case "HYPERLINK" -> text(arguments.getLast());
            default -> null;
          };
      case Formula.Unsupported _ -> null;
    };
  }

  private @Nullable String text(Reference reference) throws IOException {
    Sheet source = reference.sheet().isEmpty() ? sheet : workbook.sheet(reference.sheet());
    if (source == null) {
      return null;
    }
    if (!loaded.containsKey(source.part())) {
      loaded.put(source.part(), loaded.size());
      load(source);
    }
    String value = values.get(key(source, reference.row(), reference.column()));
    return value == null ? "" : value.equals(UNKNOWN) ? null : value.substring(KNOWN.length());
  }

  private @Nullable String joined(List<Formula> parts) throws IOException {
    StringBuilder joined = new StringBuilder();
    for (Formula part : parts) {
      String text = text(part);
      if (text == null || joined.length() + text.length() > XmlReader.MAX_TEXT_CHARS) {
        return null;
      }
      joined.append(text);
    }
    return joined.toString();
  }

  private void load(Sheet source) throws IOException {
    try (XmlReader xml = workbook.archive().read(source.part())) {
      SheetParser rows = new SheetParser(xml);
      while (rows.nextRow()) {
        for (StoredCell cell = rows.nextCell(); cell != null; cell = rows.nextCell()) {
          String text = workbook.cells().operand(cell);
          values.put(key(source, cell.row(), cell.column()), text == null ? UNKNOWN : KNOWN + text);
        }
      }
    }
  }

  private String key(Sheet source, int row, int column) {
    return loaded.get(source.part()) + "," + row + "," + column;
  }

  @Override
  public void close() throws IOException {
    values.close();
  }
}
