package gotourl.transfer.redirects;

import gotourl.transfer.model.Diagnostic.Code;
import gotourl.transfer.model.InvalidRowException;
import gotourl.transfer.model.JsonMembers;
import gotourl.transfer.model.ReportedNames;
import gotourl.transfer.model.Row.RowPosition;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;

/** Passes the rules of one file to their format, and reports what the format does not import. */
public final class RuleObjects {

  private final RuleFormat format;
  private final ReportedNames ignored = new ReportedNames();

  public RuleObjects(RuleFormat format) {
    this.format = format;
  }

  /** Reads the JSON value at the parser's current token as a rule. */
  public void add(RowPosition position, String list, JsonParser in, RedirectRows rows) {
    if (in.currentToken() != JsonToken.START_OBJECT) {
      var _ = in.skipChildren();
      refuseNonObject(position, rows);
      return;
    }
    LimitedJsonTree tree = new LimitedJsonTree(in);
    RuleObject rule = new RuleObject(position, list, new JsonMembers(tree.readObject()));
    if (tree.fault().isEmpty()) {
      add(rule, rows);
    } else {
      rows.refuse(position, format.source(rule), new InvalidRowException(tree.fault()));
    }
  }

  void add(RuleObject rule, RedirectRows rows) {
    try {
      format.read(rule, rows);
    } catch (InvalidRowException reason) {
      rows.refuse(rule.position(), format.source(rule), reason);
      return;
    }
    for (String name : rule.fields().members().keySet()) {
      if (!format.layout().fields().contains(name) && rule.hasContent(name)) {
        ignored.add(rule.position(), name);
      }
    }
  }

  static void refuseNonObject(RowPosition position, RedirectRows rows) {
    rows.refuse(position, "", new InvalidRowException("expected a redirect with named fields"));
  }

  /** Notes a top-level field that holds no rules. */
  public void ignore(RowPosition position, String name) {
    ignored.add(position, name);
  }

  public void end(RedirectRows rows) {
    ignored.warning("ignored fields", Code.IGNORED_COLUMNS).ifPresent(rows::add);
  }
}
