package gotourl.api.job;

import static gotourl.json.JsonType.COUNT;
import static gotourl.json.JsonType.FLAG;
import static gotourl.json.JsonType.POSITIVE;
import static gotourl.json.JsonType.TEXT;
import static gotourl.json.JsonType.TIME;

import gotourl.json.JsonObject;
import gotourl.json.JsonType;
import gotourl.transfer.JobSummary;
import gotourl.transfer.JobSummary.Kind;
import gotourl.transfer.JobSummary.State;
import gotourl.transfer.JobSummary.UndoReport;
import gotourl.transfer.model.ColumnReading;
import gotourl.transfer.model.RedirectCounts;
import gotourl.transfer.model.Report;
import gotourl.transfer.model.Report.AliasReport;
import gotourl.transfer.model.Report.ClickReport;
import java.util.List;
import java.util.Optional;

/** The JSON form of jobs. */
final class JobJson {

  private static final JsonObject<Report> ROWS =
      new JsonObject<Report>()
          .field("new", COUNT, Report::added)
          .field("same", COUNT, Report::same)
          .field("replaced", COUNT, Report::replaced)
          .field("renamed", COUNT, Report::renamed)
          .field("taken", COUNT, Report::taken)
          .field("refused", COUNT, Report::refused);

  private static final JsonObject<ClickReport> CLICKS =
      new JsonObject<ClickReport>()
          .field("new", COUNT, ClickReport::added)
          .field("same", COUNT, ClickReport::same)
          .field("refused", COUNT, ClickReport::refused);

  private static final JsonObject<AliasReport> ALIASES =
      new JsonObject<AliasReport>()
          .field("new", COUNT, AliasReport::added)
          .field("same", COUNT, AliasReport::same);

  private static final JsonObject<RedirectCounts> REDIRECTS =
      new JsonObject<RedirectCounts>()
          .field("disabled", COUNT, RedirectCounts::disabled)
          .field("expired", COUNT, RedirectCounts::expired)
          .field("scheduled", COUNT, RedirectCounts::scheduled)
          .field("usedUp", COUNT, RedirectCounts::usedUp)
          .field("binned", COUNT, RedirectCounts::binned)
          .field("changed", COUNT, RedirectCounts::changed)
          .doc(
              "Links that redirect differently than in the source, for example with another status or for fewer paths.");

  private static final JsonObject<UndoReport> UNDONE =
      new JsonObject<UndoReport>()
          .field("binned", COUNT, UndoReport::binned)
          .doc("Links that were created by the original job and have been moved to the trash.")
          .field("restored", COUNT, UndoReport::restored)
          .doc("Links that were restored to their previous version.")
          .field("unchanged", COUNT, UndoReport::unchanged)
          .doc("Links that needed no change.")
          .field("left", COUNT, UndoReport::left)
          .doc(
              "Links that were skipped because they have changed since the original job or cannot be restored. The report lists them.");

  private static final JsonObject<JobSummary> STORED =
      new JsonObject<JobSummary>()
          .field("id", POSITIVE, JobSummary::id)
          .doc("The job ID. Later jobs have higher IDs.")
          .field("kind", JsonType.oneOf(List.of(Kind.values()), Kind::word), JobSummary::kind)
          .field("state", JsonType.oneOf(List.of(State.values()), State::word), JobSummary::state)
          .doc("The state broken-off means that the server stopped before the job finished.")
          .field("what", TEXT, JobSummary::what)
          .doc("A description of the job's source or destination.")
          .field("author", JsonType.INT32.nullFor(0), JobSummary::author)
          .doc("The number of the API key that started the job.")
          .field("begunAt", TIME, JobSummary::begun)
          .field("endedAt", TIME.orNull(), JobSummary::ended)
          .field("rows", ROWS, JobSummary::report)
          .doc("The rows of an import, or the matching links of a replacement, so far by outcome.")
          .optional(
              "aliases",
              ALIASES,
              job ->
                  job.report().aliases().equals(AliasReport.NONE) ? null : job.report().aliases())
          .doc(
              "How many of the new and same rows are aliases or previous codes. Omitted if there are none.")
          .optional(
              "conflicts",
              COUNT,
              job -> job.report().conflicts() > 0 ? job.report().conflicts() : null)
          .doc(
              "The edited cells of a CSV export that were not applied, because they conflict with changes in Goto. Omitted if there are none.")
          .optional(
              "clicks",
              CLICKS,
              job -> job.report().clicks().rows() > 0 ? job.report().clicks() : null)
          .doc(
              "The clicks that an import has processed so far, by outcome. Omitted if there are none.")
          .optional(
              "redirects",
              REDIRECTS,
              job -> job.kind() == Kind.IMPORT ? job.report().redirects() : null)
          .doc(
              "The new, same and replaced rows of an import whose links do not redirect, by their state, or redirect differently than before.")
          .optional("undone", UNDONE, job -> job.kind() == Kind.UNDO ? job.undone() : null)
          .doc("The links that an undo has processed so far, by outcome.")
          .field("done", COUNT, job -> job.kind() == Kind.IMPORT ? job.report().rows() : job.done())
          .doc(
              "The progress, counted in links for an export, replacement, undo or report, in bytes for a backup, and in rows for an import.")
          .field("message", TEXT.nullFor(""), JobSummary::message)
          .doc("Why the job failed, or a note on its result.")
          .optional("code", TEXT, job -> job.code().isEmpty() ? null : job.code())
          .doc(
              "Identifies a common reason for a failure: unsupported-file, unknown-columns, unknown-charset, ambiguous-date or ambiguous-columns. Later versions may add more.")
          .optional("dryRun", FLAG, job -> job.isDryRun() ? true : null)
          .doc("True if the job only predicts its result. Omitted otherwise.")
          .optional(
              "undoes", POSITIVE, job -> job.undoes().isPresent() ? job.undoes().getAsLong() : null)
          .doc("The ID of the job that an undo reverts.")
          .optional("replacement", FLAG, job -> job.isReplacement() ? true : null)
          .doc("True for a replacement and its undos. Omitted otherwise.");

  static final JsonObject<JobSummary> JOB = withReading(Optional.empty());

  static final JsonObject<List<JobSummary>> LIST =
      JsonObject.of("jobs", JOB.list()).named("JobList");

  private JobJson() {}

  static JsonObject<JobSummary> withReading(Optional<ColumnReading> reading) {
    return STORED.optional("reading", ColumnReading.JSON, _ -> reading.orElse(null)).named("Job");
  }
}
