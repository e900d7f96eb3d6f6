package gotourl.transfer;

import static gotourl.json.JsonType.COUNT;
import static gotourl.json.JsonType.TEXT;

import gotourl.json.JsonObject;
import gotourl.json.JsonType;
import gotourl.transfer.model.Diagnostic;
import gotourl.transfer.model.RowReport.Outcome;
import gotourl.transfer.model.RowReport.RowLink;
import java.util.List;
import java.util.stream.Gatherers;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A line in the report of a job. A warning or a message has no outcome. */
public record JobReportLine(
    String position,
    String shortCode,
    @Nullable Outcome outcome,
    String message,
    Diagnostic diagnostic,
    @Nullable RowLink link) {

  /** The estimated size of a row without its message and other texts. */
  private static final int ESTIMATED_ROW_BYTES = 256;

  private static final List<Outcome> OUTCOMES =
      Stream.of(Outcome.values()).filter(outcome -> outcome != Outcome.WARNING).toList();

  private static final JsonObject<RowLink> LINK =
      new JsonObject<RowLink>()
          .field("domain", TEXT, RowLink::domain)
          .doc("The domain that the link is imported into. DEFAULT is the default domain.")
          .optional("sourceDomain", TEXT, link -> unlessEmpty(link.sourceDomain()))
          .doc("The host of the link's short URL in the source, if it is known.")
          .field("longUrl", TEXT, RowLink::target)
          .optional("title", TEXT, link -> unlessEmpty(link.title()))
          .field("tags", TEXT.list(), RowLink::tags)
          .field("importedVisits", COUNT, RowLink::visits)
          .doc("The number of clicks that the source has counted.")
          .optional("movedTo", TEXT, link -> unlessEmpty(link.movedTo()))
          .doc("If the row is an alias or a previous code, the short code of its link.")
          .optional("changed", JsonType.FLAG, link -> link.isChanged() ? true : null)
          .doc("True if the link redirects differently than in the source.");

  private static final JsonObject<List<String>> CHANGE =
      new JsonObject<List<String>>()
          .field("field", TEXT, List::getFirst)
          .doc("The name of the link's field, or binned for being in the trash.")
          .field("from", TEXT, change -> change.get(1))
          .doc("The old value, spelled as in the CSV export. Rules have one line each.")
          .field("to", TEXT, List::getLast)
          .doc("The new value.");

  public static final JsonObject<JobReportLine> JSON =
      new JsonObject<JobReportLine>()
          .optional("row", TEXT, line -> unlessEmpty(line.position))
          .doc("The position of the row in the source.")
          .optional("shortCode", TEXT, line -> unlessEmpty(line.shortCode))
          .doc("The short code in the source.")
          .optional("outcome", JsonType.oneOf(OUTCOMES, Outcome::word), JobReportLine::outcome)
          .field("words", TEXT, JobReportLine::message)
          .optional(
              "code",
              TEXT,
              line -> line.hasChanges() ? null : unlessEmpty(line.diagnostic.code().word()))
          .doc(
              "Identifies a common message, such as invalid-url or second-code. Codes never change, but later versions may add more.")
          .optional(
              "values",
              TEXT.list(),
              line ->
                  (line.hasChanges() || line.diagnostic.values().isEmpty())
                      ? null
                      : line.diagnostic.values())
          .doc("The parts of the source that the code refers to, such as the invalid URL.")
          .optional("changes", CHANGE.list(), line -> line.hasChanges() ? line.changes() : null)
          .doc("The fields that a row of an import changes in an existing link.")
          .optional("link", LINK, JobReportLine::link)
          .doc("The link in a valid row of an import.")
          .optional(
              "remark",
              JsonType.FLAG,
              line -> (line.outcome == null && line.diagnostic.code().isRemark()) ? true : null)
          .doc("True for a warning that only informs. Every other warning is serious.")
          .optional(
              "wholeFile",
              JsonType.FLAG,
              line -> (line.outcome == null && line.diagnostic.code().isAboutFile()) ? true : null)
          .doc("True for a warning about the whole file rather than its row.")
          .optional("heading", JsonType.FLAG, line -> line.diagnostic.isHeading() ? true : null)
          .doc("True for an ignored-row warning about a row without a URL, such as a header.")
          .named(
              "JobRow",
              "The outcome of one row or link. If the report reaches its size limit, the last line says how many entries were omitted.");

  JobReportLine(String shortCode, @Nullable Outcome outcome, String message) {
    this("", shortCode, outcome, message, Diagnostic.NONE, null);
  }

  private boolean hasChanges() {
    return diagnostic.code() == Diagnostic.Code.CHANGED_FIELDS;
  }

  private List<List<String>> changes() {
    return diagnostic.values().stream().gather(Gatherers.windowFixed(3)).toList();
  }

  int estimatedBytes() {
    int chars = message.length();
    for (String value : diagnostic.values()) {
      chars += value.length();
    }
    if (link != null) {
      chars += link.target().length() + link.title().length();
      for (String tag : link.tags()) {
        chars += tag.length();
      }
    }
    return ESTIMATED_ROW_BYTES + chars;
  }

  private static @Nullable String unlessEmpty(String text) {
    return text.isEmpty() ? null : text;
  }
}
