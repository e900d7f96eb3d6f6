package gotourl.transfer.workbook;

import gotourl.transfer.workbook.Formula.Call;
import gotourl.transfer.workbook.Formula.Literal;
import gotourl.transfer.workbook.Formula.Reference;
import gotourl.transfer.workbook.Formula.Unsupported;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Parses a {@link Formula}. Stored formulas always use English names and comma separators. */
final class FormulaParser {

  /** Excel's limits for the length of a formula and for nested calls. */
  private static final int MAX_CHARS = 8192;

  private static final int MAX_DEPTH = 64;

  private static final String QUOTED_NAME = "'(?:[^']++|'')++'";
  private static final String NAME = "[\\p{L}\\p{N}_.]++";

  private static final Pattern TOKEN =
      Pattern.compile(
          String.join(
              "|",
              "\"(?<text>(?:[^\"]++|\"\")*+)\"",
              "(?:_xlfn\\.)?(?<function>" + NAME + ")\\(",
              "(?:(?<sheet>"
                  + QUOTED_NAME
                  + "|"
                  + NAME
                  + ")!)?(?<column>\\$?[A-Za-z]{1,3})(?<row>\\$?\\d{1,7})\\b",
              "(?<integer>0|[1-9]\\d{0,14})\\b",
              QUOTED_NAME,
              NAME,
              "\\S"));

  private final Matcher token;
  private final int rowShift;
  private final int columnShift;

  /** The comma or closing bracket that ended the last expression; empty at the end of input. */
  private String terminator = "";

  private FormulaParser(String text, int rowShift, int columnShift) {
    this.token = TOKEN.matcher(text);
    this.rowShift = rowShift;
    this.columnShift = columnShift;
  }

  /** Parses a formula and shifts its relative references, as if it were copied to another cell. */
  static Formula parse(String text, int rowShift, int columnShift) {
    if (text.length() > MAX_CHARS) {
      return new Unsupported();
    }
    FormulaParser parser =
        new FormulaParser(text.replaceFirst("^[=+\\s]+", ""), rowShift, columnShift);
    Formula formula = parser.expression(0);
    return parser.terminator.isEmpty() ? formula : new Unsupported();
  }

  /** Parses operands joined by {@code &}. Any other operator makes the expression unsupported. */
  private Formula expression(int depth) {
    List<Formula> operands = new ArrayList<>();
    boolean expectsOperand = true;
    boolean isSupported = true;
    String end = "";
    while (depth <= MAX_DEPTH && end.isEmpty() && token.find()) {
      switch (token.group()) {
        case ",", ")", "]", "}" -> end = token.group();
        case "&" -> {
          isSupported &= !expectsOperand;
          expectsOperand = true;
        }
        default -> {
          isSupported &= expectsOperand;
          expectsOperand = false;
          operands.add(operand(depth));
        }
      }
    }
    terminator = end;
    if (!isSupported || expectsOperand) {
      return new Unsupported();
    }
    return operands.size() == 1 ? operands.getFirst() : new Call("CONCATENATE", operands);
  }

  private Formula operand(int depth) {
    if (token.group("text") != null) {
      return new Literal(token.group("text").replace("\"\"", "\""));
    }
    if (token.group("integer") != null) {
      return new Literal(token.group());
    }
    if (token.group("row") != null) {
      return reference();
    }
    String opening = token.group();
    String function = token.group("function");
    if (function == null && !"([{".contains(opening)) {
      return new Unsupported();
    }
    List<Formula> arguments = new ArrayList<>();
    do {
      arguments.add(expression(depth + 1));
    } while (terminator.equals(","));
    if (!terminator.equals(")")) {
      return new Unsupported();
    }
    if (function != null) {
      return new Call(function.toUpperCase(Locale.ROOT), arguments);
    }
    return opening.equals("(") && arguments.size() == 1 ? arguments.getFirst() : new Unsupported();
  }

  private Formula reference() {
    String sheet = token.group("sheet") == null ? "" : token.group("sheet");
    String row = token.group("row");
    String column = token.group("column").toUpperCase(Locale.ROOT);
    Reference reference =
        new Reference(
            sheet.startsWith("'")
                ? sheet.substring(1, sheet.length() - 1).replace("''", "'")
                : sheet,
            Integer.parseInt(row.replace("$", "")) + (row.startsWith("$") ? 0 : rowShift),
            CellRange.column(column.replace("$", ""), 0)
                + (column.startsWith("$") ? 0 : columnShift));
    // A defined name such as ZIP1 looks like a cell reference, but its column would be beyond the
    // last column of a sheet.
    boolean exists =
        reference.row() > 0
            && reference.column() >= 0
            && reference.column() < CellRange.MAX_COLUMNS;
    return exists ? reference : new Unsupported();
  }
}
