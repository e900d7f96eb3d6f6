package gotourl.transfer;

import gotourl.link.ImportOrigin;
import gotourl.link.LinkSettings;
import gotourl.link.rule.KnownPlaces;
import gotourl.link.rule.RuleWarnings;
import gotourl.link.rule.Rules;
import gotourl.link.rule.RulesReader;
import gotourl.link.url.UrlPolicy;
import gotourl.text.Plural;
import gotourl.transfer.model.Diagnostic.Code;
import gotourl.transfer.model.Row;
import gotourl.transfer.model.SourceLink;
import java.util.EnumMap;
import java.util.Map;
import java.util.Set;

/** Tells which links of a source redirect differently than they did there. */
final class RedirectChanges {

  /** The warnings which say that the link after them redirects differently. */
  private static final Set<Code> CHANGES =
      Set.of(
          Code.NARROWED_RULE,
          Code.HIDDEN_RULE,
          Code.OVERRIDDEN_RULE,
          Code.COMBINED_SETTINGS,
          Code.LITERAL_PATTERN,
          Code.PATH_BEFORE_QUERY,
          Code.SLASHES_KEPT);

  private final int defaultStatus;
  private final KnownPlaces places;
  private final ImportPipeline pipeline;
  private final Map<Code, Row.Warning> firstWarnings = new EnumMap<>(Code.class);
  private final Map<Code, Long> counts = new EnumMap<>(Code.class);
  private boolean isNextChanged;
  private boolean hasWarnedOfStatus;

  RedirectChanges(int defaultStatus, KnownPlaces places, ImportPipeline pipeline) {
    this.places = places;
    this.defaultStatus = defaultStatus;
    this.pipeline = pipeline;
  }

  /** Takes each row in turn, and returns whether it is a link that has changed. */
  boolean take(Row row) {
    if (row instanceof Row.Warning warning) {
      isNextChanged |= CHANGES.contains(warning.diagnostic().code());
      return false;
    }
    if (row instanceof Row.Read read && !read.link().rules().isEmpty()) {
      checkPlaces(read);
      checkNotation(read);
    }
    boolean wasWarned = isNextChanged;
    isNextChanged = row instanceof Row.Changed;
    return row instanceof Row.Read read && (checkStatus(read) || wasWarned);
  }

  private void checkPlaces(Row.Read row) {
    places
        .countryWarning(row.link().rules())
        .ifPresent(text -> count(new Row.Warning(row.position(), text, Code.NEEDS_COUNTRIES.of())));
    places
        .cityWarning(row.link().rules())
        .ifPresent(text -> count(new Row.Warning(row.position(), text, Code.NEEDS_CITIES.of())));
  }

  private void checkNotation(Row.Read row) {
    // A link with a number is from an export, so its rules have been checked when they were saved.
    if (row.link().origin().number() == ImportOrigin.NO_NUMBER
        && RulesReader.parse(row.link().rules(), UrlPolicy.Accepted::new)
            instanceof Rules.Valid(Rules rules)) {
      new RuleWarnings(rules, Rules.NONE)
          .severalPlaces()
          .ifPresent(text -> pipeline.warn(row.position(), text, Code.SEVERAL_PLACES.of()));
    }
  }

  /** Holds back a warning, so that {@link #finish} reports each kind once. */
  void count(Row.Warning warning) {
    firstWarnings.putIfAbsent(warning.diagnostic().code(), warning);
    counts.merge(warning.diagnostic().code(), 1L, Long::sum);
  }

  void finish() {
    firstWarnings.forEach((code, first) -> {
      String total = "; this applies to " + Plural.of(counts.getOrDefault(code, 0L), "link");
      pipeline.warn(first.position(), first.message() + total, first.diagnostic());
    });
  }

  /** Returns whether the link gets another status, and warns of the first one that does. */
  private boolean checkStatus(Row.Read row) {
    SourceLink link = row.link();
    int former = link.formerStatus();
    boolean differs =
        former != LinkSettings.DEFAULT_STATUS
            && former != defaultStatus
            && link.settings().redirectStatus() == LinkSettings.DEFAULT_STATUS;
    if (differs && LinkSettings.isStatus(former) && !hasWarnedOfStatus) {
      hasWarnedOfStatus = true;
      pipeline.warn(
          row.position(),
          "the source redirected with status %d, but these links use the server's default of %d; to keep it, start the server with -redirect %1$d"
              .formatted(former, defaultStatus),
          Code.CHANGED_STATUS.of(Integer.toString(former), Integer.toString(defaultStatus)));
    }
    return differs;
  }
}
