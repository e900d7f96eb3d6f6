package gotourl.transfer;

import static java.util.stream.Collectors.joining;

import gotourl.link.LinkContent;
import gotourl.link.field.LinkField;
import gotourl.link.field.LinkPatch;
import gotourl.link.rule.Rule.RuleText;
import gotourl.link.rule.Rules;
import gotourl.transfer.Settled.Done;
import gotourl.transfer.model.Diagnostic;
import gotourl.transfer.model.ExportNames;
import gotourl.transfer.model.FieldValues;
import gotourl.transfer.model.QuotedText;
import gotourl.transfer.model.RowReport.Outcome;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/** Describes how a row changes a link, with the old and the new value of each field. */
final class FieldChanges {

  record Change(String field, String before, String after) {

    Change to(String other) {
      return new Change(field, before, other);
    }

    /** The values are never shortened, because they may differ only at their ends. */
    String describe() {
      return "%s from \"%s\" to \"%s\""
          .formatted(field, QuotedText.escaped(before), QuotedText.escaped(after));
    }
  }

  private FieldChanges() {}

  /** Returns the outcome of a row that replaces the content of the link with this code. */
  static Done outcome(String code, LinkContent before, LinkContent after) {
    List<Change> changes = new ArrayList<>();
    for (LinkField field : LinkPatch.between(before, after).fields()) {
      changes.add(change(field, before, after));
    }
    List<String> previousCodes = after.metadata().previousCodes();
    if (!previousCodes.equals(before.metadata().previousCodes())) {
      changes.add(
          new Change(
              ExportNames.FORMER_CODES,
              FieldValues.text(LinkField.FORMER_CODES, before.metadata().previousCodes()),
              FieldValues.text(LinkField.FORMER_CODES, previousCodes)));
    }
    List<String> values = new ArrayList<>();
    changes.forEach(each -> values.addAll(List.of(each.field, each.before, each.after)));
    return new Done(
        Outcome.REPLACED,
        () ->
            QuotedText.code(code)
                + " changes "
                + changes.stream().map(Change::describe).collect(joining(", ")),
        new Diagnostic(Diagnostic.Code.CHANGED_FIELDS, values),
        null,
        null,
        List.of());
  }

  static Change change(LinkField field, LinkContent before, LinkContent after) {
    if (field == LinkField.PASSWORD) {
      boolean had = before.settings().password().isPresent();
      boolean has = after.settings().password().isPresent();
      return had && has
          ? new Change(field.label(), "(old password)", "(new password)")
          : new Change(ExportNames.HAS_PASSWORD, String.valueOf(had), String.valueOf(has));
    }
    String name = field == LinkField.STATE ? ExportNames.BINNED : field.label();
    return new Change(name, text(field, before), text(field, after));
  }

  private static String text(LinkField field, LinkContent content) {
    Object value = field.get(content);
    return value instanceof Rules rules
        ? rules.texts().stream().map(FieldChanges::text).collect(joining("\n"))
        : FieldValues.text(field, value);
  }

  private static String text(RuleText rule) {
    return rule.conditions().stream()
        .map(each ->
            Stream.of(each.type(), each.name(), each.value())
                .filter(Objects::nonNull)
                .collect(joining(" ")))
        .collect(joining(" and ", "", ": " + rule.target()));
  }
}
