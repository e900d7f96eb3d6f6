package gotourl.transfer;

import gotourl.json.JsonReader;
import gotourl.json.JsonWriter;
import gotourl.json.Timestamp;
import gotourl.owner.Owner;
import gotourl.transfer.JobSummary.Kind;
import gotourl.transfer.JobSummary.State;
import gotourl.transfer.JobSummary.UndoReport;
import gotourl.transfer.model.InvalidRowException;
import gotourl.transfer.model.JsonValues;
import gotourl.transfer.model.RedirectCounts;
import gotourl.transfer.model.Report;
import gotourl.transfer.model.Report.AliasReport;
import gotourl.transfer.model.Report.ClickReport;
import gotourl.transfer.model.RowReport.Outcome;
import java.time.Instant;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;

/** Converts a {@link JobSummary} to and from the JSON in which it is stored. */
public final class JobSummaryCodec {

  private static final String CLICKS_NEW = "clicksNew";
  private static final String CLICKS_SAME = "clicksSame";
  private static final String CLICKS_REFUSED = "clicksRefused";
  private static final String ALIASES_NEW = "aliasesNew";
  private static final String ALIASES_SAME = "aliasesSame";
  private static final String CONFLICTS = "conflicts";

  private static final String BINNED = "binned";
  private static final String RESTORED = "restored";
  private static final String UNCHANGED = "unchanged";
  private static final String LEFT = "left";

  private JobSummaryCodec() {}

  /** Returns empty for a damaged summary, which is ignored because only a report is lost. */
  public static Optional<JobSummary> decode(byte[] json) {
    try (JsonParser parser = JsonReader.parser(json)) {
      return Optional.of(summary(parser));
    } catch (JacksonException | InvalidRowException | IllegalArgumentException damaged) {
      return Optional.empty();
    }
  }

  private static JobSummary summary(JsonParser in) throws InvalidRowException {
    JsonValues values = new JsonValues(in);
    in.nextToken();
    values.openObject("a summary");
    long id = 0;
    Kind kind = Kind.IMPORT;
    State state = State.BROKEN_OFF;
    String what = "";
    long author = 0;
    Instant begun = Instant.EPOCH;
    Instant ended = null;
    Map<Outcome, Long> counts = new EnumMap<>(Outcome.class);
    Map<String, Long> others = new HashMap<>();
    long done = 0;
    String message = "";
    String code = "";
    boolean isDryRun = false;
    boolean isReplacement = false;
    Set<Owner> owners = new HashSet<>();
    Set<String> domains = Set.of();
    while (in.nextToken() == JsonToken.PROPERTY_NAME) {
      String name = in.currentName();
      in.nextToken();
      switch (name) {
        case "id" -> id = values.number(name, Long.MAX_VALUE);
        case "kind" -> kind = named(Kind.values(), Kind::word, values.text(name));
        case "state" -> state = named(State.values(), State::word, values.text(name));
        case "what" -> what = values.text(name);
        case "author" -> author = values.number(name, JsonValues.MAX_INT);
        case "begun" -> begun = values.time(name);
        case "ended" -> ended = values.time(name);
        case "done" -> done = values.number(name, Long.MAX_VALUE);
        case "message" -> message = values.text(name);
        case "code" -> code = values.text(name);
        case "dryRun" -> isDryRun = in.currentToken() == JsonToken.VALUE_TRUE;
        case "replacement" -> isReplacement = in.currentToken() == JsonToken.VALUE_TRUE;
        case "domains" -> domains = Set.copyOf(values.texts(name));
        case "owners" -> {
          while (in.nextToken() == JsonToken.VALUE_STRING) {
            owners.add(new Owner(in.getString()));
          }
        }
        case BINNED, RESTORED, UNCHANGED, LEFT, CLICKS_NEW, CLICKS_SAME, CLICKS_REFUSED ->
            others.put(name, values.number(name, Long.MAX_VALUE));
        default ->
            counts.put(
                named(Outcome.values(), Outcome::word, name), values.number(name, Long.MAX_VALUE));
      }
    }
    Map<String, Long> later = laterCounts(in, values);
    return new JobSummary(
        id,
        kind,
        state,
        what,
        (int) author,
        begun,
        ended,
        Report.of(outcome -> counts.getOrDefault(outcome, 0L))
            .with(
                new ClickReport(
                    others.getOrDefault(CLICKS_NEW, 0L),
                    others.getOrDefault(CLICKS_SAME, 0L),
                    others.getOrDefault(CLICKS_REFUSED, 0L)))
            .with(RedirectCounts.of(name -> later.getOrDefault(name, 0L)))
            .with(
                new AliasReport(
                    later.getOrDefault(ALIASES_NEW, 0L), later.getOrDefault(ALIASES_SAME, 0L)))
            .withConflicts(later.getOrDefault(CONFLICTS, 0L)),
        new UndoReport(
            others.getOrDefault(BINNED, 0L),
            others.getOrDefault(RESTORED, 0L),
            others.getOrDefault(UNCHANGED, 0L),
            others.getOrDefault(LEFT, 0L)),
        done,
        message,
        code,
        isDryRun || message.equals(JobSummary.NOTHING_CHANGED),
        Set.copyOf(owners),
        domains,
        isReplacement);
  }

  /** Reads the optional second object, in which every version ignores unknown names. */
  private static Map<String, Long> laterCounts(JsonParser in, JsonValues values)
      throws InvalidRowException {
    Map<String, Long> counts = new HashMap<>();
    if (in.nextToken() == JsonToken.START_OBJECT) {
      while (in.nextToken() == JsonToken.PROPERTY_NAME) {
        String name = in.currentName();
        in.nextToken();
        counts.put(name, values.number(name, Long.MAX_VALUE));
      }
    }
    return counts;
  }

  /**
   * Finds an enum constant by name. The first release wrote {@code BROKEN_OFF} for {@code
   * broken-off}.
   */
  private static <E> E named(E[] values, Function<E, String> word, String text) {
    String wanted = text.toLowerCase(Locale.ROOT).replace('_', '-');
    return Arrays.stream(values)
        .filter(value -> word.apply(value).equals(wanted))
        .findFirst()
        .orElseThrow(() -> new IllegalArgumentException(text));
  }

  public static byte[] encode(JobSummary summary) {
    return JsonWriter.bytes(json -> write(json, summary));
  }

  private static void write(JsonGenerator json, JobSummary summary) {
    Report report = summary.report();
    json.writeStartObject();
    json.writeNumberProperty("id", summary.id());
    json.writeStringProperty("kind", summary.kind().word());
    json.writeStringProperty("state", summary.state().word());
    json.writeStringProperty("what", summary.what());
    json.writeNumberProperty("author", summary.author());
    json.writeStringProperty("begun", Timestamp.of(summary.begun()));
    if (summary.ended() != null) {
      json.writeStringProperty("ended", Timestamp.of(summary.ended()));
    }
    json.writeNumberProperty(Outcome.NEW.word(), report.added());
    json.writeNumberProperty(Outcome.SAME.word(), report.same());
    json.writeNumberProperty(Outcome.REPLACED.word(), report.replaced());
    json.writeNumberProperty(Outcome.RENAMED.word(), report.renamed());
    json.writeNumberProperty(Outcome.TAKEN.word(), report.taken());
    json.writeNumberProperty(Outcome.REFUSED.word(), report.refused());
    ClickReport clicks = report.clicks();
    if (clicks.rows() > 0) {
      json.writeNumberProperty(CLICKS_NEW, clicks.added());
      json.writeNumberProperty(CLICKS_SAME, clicks.same());
      json.writeNumberProperty(CLICKS_REFUSED, clicks.refused());
    }
    if (summary.kind() == Kind.UNDO) {
      json.writeNumberProperty(BINNED, summary.undone().binned());
      json.writeNumberProperty(RESTORED, summary.undone().restored());
      json.writeNumberProperty(UNCHANGED, summary.undone().unchanged());
      json.writeNumberProperty(LEFT, summary.undone().left());
    }
    json.writeNumberProperty("done", summary.done());
    json.writeStringProperty("message", summary.message());
    // The other members are optional.
    if (!summary.code().isEmpty()) {
      json.writeStringProperty("code", summary.code());
    }
    if (summary.isDryRun() && summary.state() != State.DONE) {
      json.writeBooleanProperty("dryRun", true);
    }
    if (summary.isReplacement()) {
      json.writeBooleanProperty("replacement", true);
    }
    if (!summary.domains().isEmpty()) {
      json.writeArrayPropertyStart("domains");
      summary.domains().forEach(json::writeString);
      json.writeEndArray();
    }
    if (!summary.owners().isEmpty()) {
      json.writeArrayPropertyStart("owners");
      summary.owners().forEach(owner -> json.writeString(owner.text()));
      json.writeEndArray();
    }
    json.writeEndObject();
    // They do not read past the first object, so they can still list and undo this job.
    boolean hasAliases = !report.aliases().equals(AliasReport.NONE);
    if (hasAliases || report.conflicts() > 0 || !report.redirects().equals(RedirectCounts.NONE)) {
      json.writeStartObject();
      report.redirects().byName().forEach(json::writeNumberProperty);
      json.writeNumberProperty(CONFLICTS, report.conflicts());
      if (hasAliases) {
        json.writeNumberProperty(ALIASES_NEW, report.aliases().added());
        json.writeNumberProperty(ALIASES_SAME, report.aliases().same());
      }
      json.writeEndObject();
    }
  }
}
