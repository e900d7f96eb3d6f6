package gotourl.http.api.job;

import gotourl.http.api.message.ApiException;
import gotourl.http.api.message.ApiRequest;
import gotourl.http.api.message.FieldError;
import gotourl.http.api.message.FieldError.FieldErrors;
import gotourl.http.api.message.RequestField;
import gotourl.json.JsonType;
import gotourl.transfer.ImportOptions;
import gotourl.transfer.ImportOptionsParser;
import gotourl.transfer.ImportOptionsParser.Option;
import gotourl.transfer.UndoOptions;
import java.util.Arrays;
import java.util.Collections;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The query parameters of an import. {@link ImportOptionsParser} validates their values. */
@SuppressWarnings("ImmutableEnumChecker") // A Spec is immutable.
public enum ImportParameter implements RequestField {
  FROM(
      "from",
      Option.FROM,
      "The format of the body, one of: "
          + ImportOptionsParser.formats()
          + ". It is detected by default.",
      JsonType.TEXT),
  ON_CONFLICT(
      "onConflict",
      Option.ON_CONFLICT,
      "How to handle a row whose short code already has a different target.",
      JsonType.oneOf("keep", "replace", "rename", "fail").withDefault("keep")),
  DOMAIN(
      "domain",
      Option.DOMAIN,
      "The domain to import into. Use \"default\" for the default domain, or \"own\" to "
          + "keep the domains of the source.",
      JsonType.TEXT),
  CHARSET("charset", Option.CHARSET, "The character encoding of a text file.", JsonType.TEXT),
  ZONE(
      "zone",
      Option.ZONE,
      "The time zone of timestamps that do not specify one.",
      JsonType.TEXT.withDefault("UTC")),
  COLUMNS(
      "columns",
      Option.COLUMNS,
      "Maps fields to the columns of a table, by name or number. Example: "
          + "code=Alias,url=Target.",
      JsonType.TEXT),
  DATES(
      "dates",
      Option.DATES,
      "Whether 1/2/2024 in a table is 1 February (dmy) or 2 January (mdy).",
      JsonType.oneOf("dmy", "mdy")),
  INACTIVE(
      "inactive",
      Option.INACTIVE,
      "How to handle links that a table marks as deleted, disabled, archived or expired.",
      JsonType.oneOf("disable", "skip").withDefault("disable")),
  VISITS(
      "visits",
      Option.VISITS,
      "Whether past visits are imported as individual clicks or as one total per link.",
      JsonType.oneOf("clicks", "sum").withDefault("clicks")),
  DRY_RUN(
      "dryRun",
      null,
      "If true, nothing is changed, and the report shows what would happen.",
      JsonType.FLAG.withDefault(false)),
  ALL_ROWS(
      "allRows",
      null,
      "If true, the report lists every row, not only the skipped ones.",
      JsonType.FLAG.withDefault(false)),
  SITE(
      "site",
      Option.SITE,
      "The URL of the website that relative targets such as /new-page belong to.",
      JsonType.TEXT),
  EXPIRY(
      "expiry",
      Option.EXPIRY,
      "Whether a link with an expiry date but no time expires at the start or the end of that day.",
      JsonType.oneOf("start", "end").withDefault("start"));

  private final Spec spec;
  private final @Nullable Option part;

  ImportParameter(String name, @Nullable Option part, String description, JsonType<?> type) {
    this.spec = new Spec(name, description, type);
    this.part = part;
  }

  @Override
  public Spec spec() {
    return spec;
  }

  public record Read(ImportOptions options, boolean allRows) {}

  public static Read read(ApiRequest call) throws ApiException {
    FieldErrors faults = new FieldErrors();
    ImportOptionsParser input = new ImportOptionsParser();
    Map<ImportParameter, String> texts = new EnumMap<>(ImportParameter.class);
    RequestField.read(
        call,
        List.of(values()),
        faults,
        (parameter, text) -> {
          RequestField.requireOnce(texts.put(parameter, text) == null);
          if (parameter.part != null) {
            input.set(parameter.part, text);
          }
        });
    boolean isDry = RequestField.flag(texts, DRY_RUN, faults);
    boolean allRows = RequestField.flag(texts, ALL_ROWS, faults);
    ImportOptionsParser.Parsed parsed = input.parse(isDry);
    if (parsed instanceof ImportOptionsParser.Invalid(List<ImportOptionsParser.Fault> wrong)) {
      wrong.forEach(
          fault -> faults.add(FieldError.shape(of(fault.part()).label(), fault.reason())));
    }
    faults.throwIfAny();
    return new Read(((ImportOptionsParser.Valid) parsed).options(), allRows);
  }

  /** The import parameters that are also accepted when an import is undone. */
  public static final Set<ImportParameter> OF_UNDO =
      Collections.unmodifiableSet(EnumSet.of(DRY_RUN, ALL_ROWS));

  public static UndoOptions readUndo(ApiRequest call) throws ApiException {
    FieldErrors faults = new FieldErrors();
    Map<ImportParameter, String> texts = RequestField.texts(call, OF_UNDO, faults);
    UndoOptions options =
        new UndoOptions(
            RequestField.flag(texts, DRY_RUN, faults), RequestField.flag(texts, ALL_ROWS, faults));
    faults.throwIfAny();
    return options;
  }

  private static ImportParameter of(Option part) {
    return Arrays.stream(values())
        .filter(parameter -> parameter.part == part)
        .findFirst()
        .orElseThrow();
  }
}
