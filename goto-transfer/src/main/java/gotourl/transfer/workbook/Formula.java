package gotourl.transfer.workbook;

import java.util.List;
import java.util.regex.Pattern;

/** The syntax tree of a formula, as far as it is needed to find the URL of a hyperlink. */
sealed interface Formula {

  Pattern HYPERLINK = Pattern.compile("(?i)HYPERLINK\\s*\\(");

  record Literal(String value) implements Formula {}

  /** A reference to one cell. An empty sheet name means the formula's own sheet. */
  record Reference(String sheet, int row, int column) implements Formula {}

  /** A function call with an upper-case name. {@code a&b} is represented as CONCATENATE. */
  record Call(String name, List<Formula> arguments) implements Formula {}

  /** Anything else, such as arithmetic, a range or a defined name. */
  record Unsupported() implements Formula {}

  /** Returns whether the text of a formula may create a hyperlink. */
  static boolean hasHyperlink(String text) {
    return HYPERLINK.matcher(text).find();
  }
}
