package gotourl.transfer;

import gotourl.transfer.FieldChanges.Change;
import gotourl.transfer.model.Diagnostic.Code;
import gotourl.transfer.model.QuotedText;

/** The reasons why a link keeps a value although its cell in a spreadsheet shows another one. */
enum CellWarning {
  KEPT(
      Code.KEPT_VALUE,
      "it was changed in Goto after the export; to change it back, export again, or undo the import that changed it"),
  CONFLICT(
      Code.EDIT_CONFLICT,
      "the edit conflicts with a change in Goto after the export; export again and repeat the edit, or undo the import that changed it"),
  IN_TRASH(
      Code.EDIT_CONFLICT,
      "it was moved to the trash after the export; restore it, so that the row's edits take effect"),
  RESPELLED(
      Code.RESPELLED_CELL,
      "the spreadsheet may have reformatted the cell; if you meant that change, edit the link"),
  EMPTIED(Code.IGNORED_EDIT, "an empty cell never opens a link to visitors; enter true or false"),
  PRIVATE_DOMAIN(Code.IGNORED_EDIT, "its domain is private"),
  READ_ONLY(
      Code.IGNORED_EDIT, "the state follows from other columns, such as enabled and validUntil"),
  OWN_CODE(
      Code.IGNORED_EDIT,
      "the cell has a previous code or a disabled alias; edit that code instead");

  private final Code kind;
  private final String reason;

  CellWarning(Code kind, String reason) {
    this.kind = kind;
    this.reason = reason;
  }

  /** Returns the warning for the link with this code, given its value and the file's value. */
  AccessWarning of(String code, Change difference) {
    return new AccessWarning(
        "%s keeps %s \"%s\" instead of \"%s\", because %s"
            .formatted(
                QuotedText.code(code),
                difference.field(),
                QuotedText.escaped(difference.before()),
                QuotedText.escaped(difference.after()),
                reason),
        kind.of(code, difference.field(), difference.before(), difference.after()));
  }
}
