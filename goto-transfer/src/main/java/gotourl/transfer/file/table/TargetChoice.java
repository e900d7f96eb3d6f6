package gotourl.transfer.file.table;

import gotourl.link.url.UrlParts;
import gotourl.transfer.file.table.Table.TableRow;
import gotourl.transfer.model.AddedParameters;
import gotourl.transfer.model.AmbiguousColumnsException;
import gotourl.transfer.model.AmbiguousColumnsException.Reading;
import gotourl.transfer.model.Diagnostic;
import gotourl.transfer.model.Diagnostic.Code;
import gotourl.transfer.model.QuotedText;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Prefers a row's target with campaign parameters to the plain one. Any other parameter may be a
 * secret or select another page, so only the user can prefer a column that adds one.
 */
final class TargetChoice {

  /** Matches the names of targets for some visitors or times, which often just add a query too. */
  private static final Pattern CONDITIONAL =
      Pattern.compile(
          "(?i)^(ios|iphone|apple|android|google$|mobile|geo\\b|split|targeting|old|previous)|variant|preview|expir|fallback");

  private static final Predicate<String> IS_CAMPAIGN =
      Pattern.compile("(?i)^(?:utm|mtm|pk)_").asPredicate();

  /** Captures a fragment that names a place on the page. One with a value may be a secret. */
  private static final Pattern ANCHOR =
      Pattern.compile("(?i)[^#]*+#(?![^?]*%3D)((?:[^?&#=]*:~:text=)?[^?&#=]*+)(?:\\?|$)");

  private final TableOptions options;
  private final BiConsumer<String, Diagnostic> warnings;
  private final List<Integer> preferred = new ArrayList<>();
  private final Set<Integer> candidates = new TreeSet<>();
  private final Set<Integer> reported = new HashSet<>();

  /** The candidates that have added a campaign parameter. */
  private final Set<Integer> withCampaigns = new HashSet<>();

  /** The candidates that have added another parameter, with the error for their first such row. */
  private final Map<Integer, AmbiguousColumnsException> withOthers = new HashMap<>();

  TargetChoice(TableOptions options, BiConsumer<String, Diagnostic> warnings) {
    this.options = options;
    this.warnings = warnings;
  }

  /** Finds the candidates among the ignored columns, and marks those that the sample uses. */
  void inspect(TableLayouts layouts, UrlColumns sample, IgnoredColumns ignored) {
    TableHeader head = layouts.corrected().header();
    for (int index : layouts.corrected().ignored()) {
      if (options.prefers(head.name(index), index)) {
        preferred.add(index);
      } else if (options.corrections().is(index, ColumnCorrections.CAMPAIGN)) {
        candidates.add(index);
      }
    }
    TableHeader detected = layouts.detected().header();
    boolean mayGuess =
        !head.isOurs()
            && !options.columns().containsKey(TableColumn.TARGET.label())
            && detected.hasTargets()
            && detected.target() == head.target();
    for (int index : layouts.detected().ignored()) {
      if (mayGuess
          && !preferred.contains(index)
          && !options.ignores(head.name(index), index)
          && !CONDITIONAL.matcher(head.name(index)).find()
          && sample.mayTag(index, head.target())) {
        candidates.add(index);
      }
    }
    sample.rows().forEach(row -> ignored.use(best(row, head.target())));
  }

  /** Returns the columns that have replaced a target because of their campaign parameters. */
  Set<Integer> campaigns() {
    return reported;
  }

  /** Returns whether the user rules a candidate out. It still keeps unchosen ones from winning. */
  private boolean isRuledOut(int index) {
    return options.corrections().has(index)
        && !options.corrections().is(index, ColumnCorrections.CAMPAIGN);
  }

  /** Throws an exception once a column has added both campaign parameters and others. */
  void check(TableRow row, TableHeader head) throws AmbiguousColumnsException {
    if (candidates.isEmpty()
        || !head.hasTargets()
        || preferred(row, head.target()) != head.target()) {
      return;
    }
    for (int index : candidates) {
      List<String> added = addedWithoutAnchor(row, index, head.target());
      if (added.isEmpty() || isRuledOut(index)) {
        continue;
      }
      if (added.stream().anyMatch(IS_CAMPAIGN)) {
        withCampaigns.add(index);
      }
      if (!added.stream().allMatch(IS_CAMPAIGN)) {
        withOthers.computeIfAbsent(index, _ -> ambiguity(row, head, index));
      }
      if (withCampaigns.contains(index) && withOthers.containsKey(index)) {
        throw withOthers.get(index);
      }
    }
  }

  /** Returns whether a later row can still make the target of a checked row ambiguous. */
  boolean dependsOnLaterRows() {
    return !withCampaigns.isEmpty() || !withOthers.isEmpty();
  }

  /** Returns the index of the cell with the row's target. */
  int choose(TableRow row, TableHeader head) {
    int index = best(row, head.target());
    if (index != head.target() && candidates.contains(index) && reported.add(index)) {
      warnings.accept(
          "destinations are read from the column %s, because it adds campaign parameters to %s; to ignore it, pass %s"
              .formatted(
                  QuotedText.of(head.name(index)),
                  QuotedText.of(head.name(head.target())),
                  new ColumnAdvice(options, head).byName(index, ColumnCorrections.IGNORE).flag()),
          Code.TARGET_COLUMN.of(head.name(index)));
    }
    return index;
  }

  private int preferred(TableRow row, int plain) {
    for (int index : preferred) {
      if (!UrlColumns.addedParameters(row, index, plain).isEmpty()) {
        return index;
      }
    }
    return plain;
  }

  private int best(TableRow row, int plain) {
    int chosen = preferred(row, plain);
    if (chosen != plain || candidates.isEmpty()) {
      return chosen;
    }
    Map<Integer, Set<String>> tagged = new HashMap<>();
    for (int index : candidates) {
      // A column that cannot be published with its anchor is no rival either.
      List<String> added =
          isRuledOut(index)
              ? UrlColumns.addedParameters(row, index, plain)
              : addedWithoutAnchor(row, index, plain);
      if (!added.isEmpty() && added.stream().allMatch(IS_CAMPAIGN)) {
        tagged.put(index, Set.copyOf(added.stream().map(UrlParts::decode).toList()));
      }
    }
    // With one column for each channel, nothing says which of them the link is for.
    return tagged.entrySet().stream()
        .filter(each ->
            tagged.entrySet().stream()
                .allMatch(other ->
                    each.getValue().containsAll(other.getValue())
                        || (isRuledOut(other.getKey())
                            && options.corrections().has(each.getKey()))))
        .map(Map.Entry::getKey)
        .filter(index -> !isRuledOut(index))
        .max(Comparator.comparing(row::url))
        .orElse(plain);
  }

  private static List<String> addedWithoutAnchor(TableRow row, int index, int plain) {
    List<String> added = UrlColumns.addedParameters(row, index, plain);
    Matcher anchor = ANCHOR.matcher(row.url(index));
    return !added.isEmpty() && anchor.lookingAt()
        ? added.stream().filter(part -> !part.equals(anchor.group(1))).toList()
        : added;
  }

  /** Omits the values of the other parameters, because reports are stored. */
  private AmbiguousColumnsException ambiguity(TableRow row, TableHeader head, int index) {
    List<String> added = UrlColumns.addedParameters(row, index, head.target());
    Set<String> others = Set.copyOf(added.stream().filter(IS_CAMPAIGN.negate()).toList());
    StringBuilder shown = new StringBuilder();
    for (String part : AddedParameters.DELIMITER.splitWithDelimiters(row.url(index), 0)) {
      shown.append(others.contains(part) ? part.substring(0, part.indexOf('=') + 1) + "…" : part);
    }
    ColumnAdvice advice = new ColumnAdvice(options, head);
    String source = head.sourceOf(row);
    return new AmbiguousColumnsException(
        row.place(),
        "the destination is ambiguous, because the column %s adds both campaign parameters and others to %s"
            .formatted(QuotedText.of(head.name(index)), QuotedText.of(head.name(head.target()))),
        new Reading(
            advice.byName(index, ColumnCorrections.IGNORE).mapping(),
            source,
            row.url(best(row, head.target()))),
        new Reading(
            advice.byName(index, ColumnCorrections.PREFER).mapping(), source, shown.toString()));
  }
}
