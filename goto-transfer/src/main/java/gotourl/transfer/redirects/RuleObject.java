package gotourl.transfer.redirects;

import gotourl.transfer.model.Diagnostic.Code;
import gotourl.transfer.model.InvalidRowException;
import gotourl.transfer.model.JsonMembers;
import gotourl.transfer.model.QuotedText;
import gotourl.transfer.model.Row.RowPosition;
import gotourl.transfer.model.SourceLink;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * One rule of a {@link RuleFormat}.
 *
 * @param list the name of the list that holds the rule; empty at the top level
 */
record RuleObject(RowPosition position, String list, JsonMembers fields) {

  private static final int MAX_STATUS = 999;

  /** Returns the first of these fields that is a string, or an empty string. */
  String firstText(String... names) {
    for (String name : names) {
      if (fields.members().get(name) instanceof String text) {
        return text;
      }
    }
    return "";
  }

  /** Returns whether the field has a value other than an empty list or object. */
  boolean hasContent(String name) {
    return switch (fields.members().get(name)) {
      case List<?> items -> !items.isEmpty();
      case Map<?, ?> members -> !members.isEmpty();
      case null, default -> fields.isSet(name);
    };
  }

  /** Refuses the rule if one of these fields limits it to some of the requests for its path. */
  void refuseConditions(String... names) throws InvalidRowException {
    for (String name : names) {
      if (hasContent(name)) {
        throw Refusals.condition(name);
      }
    }
  }

  int status(String name, int otherwise) throws InvalidRowException {
    long status = fields.count(name);
    if (status > MAX_STATUS) {
      throw new InvalidRowException(
          name + " " + status + " is not an HTTP status",
          Code.INVALID_VALUE.of(Long.toString(status)));
    }
    return status == 0 ? otherwise : (int) status;
  }

  SourceLink withVisits(SourceLink link, String name, String source, RedirectRows rows) {
    try {
      return link.withVisits(fields.count(name));
    } catch (InvalidRowException invalid) {
      warnOfIgnored(source, name, rows);
      return link;
    }
  }

  SourceLink withCreated(SourceLink link, String name, String source, RedirectRows rows) {
    try {
      Optional<Instant> created = fields.time(name);
      return link.withOrigin(origin -> created.map(origin::withCreated).orElse(origin));
    } catch (InvalidRowException invalid) {
      warnOfIgnored(source, name, rows);
      return link;
    }
  }

  SourceLink withOwner(SourceLink link, String name, String source, RedirectRows rows) {
    try {
      return link.withOwnerName(fields.text(name).strip());
    } catch (InvalidRowException invalid) {
      warnOfIgnored(source, name, rows);
      return link;
    }
  }

  /** Reports an invalid value that does not affect the redirect, and so does not stop the rule. */
  private void warnOfIgnored(String source, String name, RedirectRows rows) {
    String value = String.valueOf(fields.members().get(name));
    rows.warn(
        position,
        source,
        name + " " + QuotedText.of(value) + " is not valid; the value was ignored",
        Code.IGNORED_VALUE.of(value));
  }
}
