package gotourl.transfer.model;

import gotourl.link.ImportOrigin;
import gotourl.link.LinkSettings;
import gotourl.transfer.model.Row.RowPosition;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/**
 * Formats rows as lines for assertions. A link shows its code, its target and its non-default
 * fields.
 */
public final class RowText {

  private RowText() {}

  public static List<String> of(Source source) throws IOException {
    return rows(source).stream()
        .filter(row -> !(row instanceof Row.Changed))
        .map(RowText::of)
        .toList();
  }

  public static List<Row> rows(Source source) throws IOException {
    List<Row> rows = new ArrayList<>();
    for (Row row = source.next(); row != null; row = source.next()) {
      rows.add(row);
    }
    return rows;
  }

  static String of(Row row) {
    return row.position()
        + " "
        + switch (row) {
          case Row.Read(RowPosition _, SourceLink link) -> of(link);
          case Row.Unreadable(RowPosition _, String reason, Diagnostic _, _) ->
              "refused: " + reason;
          case Row.Warning(RowPosition _, String words, Diagnostic _) -> "warning: " + words;
          // The remaining row types never come from text files, so they need no special format.
          default -> row.toString();
        };
  }

  public static String of(SourceLink link) {
    List<String> parts = new ArrayList<>();
    add(parts, "domain", link.domain());
    add(parts, "title", QuotedText.escaped(link.title()));
    add(parts, "note", QuotedText.escaped(link.note()));
    add(parts, "tags", String.join("+", link.tags()));
    add(parts, "visits", link.visits() == 0 ? "" : String.valueOf(link.visits()));
    link.otherNames().forEach(name -> add(parts, "also", name.domain() + "/" + name.code()));
    addTerms(parts, link.settings());
    addOrigin(parts, link.origin());
    return link.code() + " -> " + link.target() + (parts.isEmpty() ? "" : " " + parts);
  }

  private static void addTerms(List<String> parts, LinkSettings settings) {
    add(parts, "enabled", settings.enabled() ? "" : "false");
    add(parts, "binned", settings.trashed() ? "true" : "");
    settings.validSince().ifPresent(since -> add(parts, "since", since.toString()));
    settings.validUntil().ifPresent(until -> add(parts, "until", until.toString()));
    add(parts, "forwardsQuery", settings.forwardsQuery() ? "true" : "");
    add(parts, "status", number(settings.redirectStatus()));
    add(parts, "cache", number(settings.cacheSeconds()));
    add(parts, "crawlable", settings.crawlable() ? "true" : "");
    add(parts, "max", number(settings.maxVisits()));
    add(parts, "movedTo", settings.movedTo().orElse(""));
  }

  private static void addOrigin(List<String> parts, ImportOrigin origin) {
    origin.created().ifPresent(created -> add(parts, "created", created.toString()));
    origin.changed().ifPresent(changed -> add(parts, "changed", changed.toString()));
    add(parts, "version", origin.version() == 1 ? "" : String.valueOf(origin.version()));
    add(parts, "charged", number(origin.visits()));
    add(parts, "formerCodes", String.join("+", origin.previousCodes()));
  }

  private static String number(int number) {
    return number == 0 ? "" : String.valueOf(number);
  }

  private static void add(List<String> parts, String name, String value) {
    if (!value.isEmpty()) {
      parts.add(name + "=" + value);
    }
  }
}
