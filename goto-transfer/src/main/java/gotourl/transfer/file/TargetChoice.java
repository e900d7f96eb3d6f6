package gotourl.transfer.file;

import gotourl.transfer.file.Table.TableRow;
import gotourl.transfer.model.Diagnostic;
import gotourl.transfer.model.Diagnostic.Code;
import gotourl.transfer.model.QuotedText;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.regex.Pattern;

/** Prefers a row's target with more query parameters to the plain one, and reports the choice. */
final class TargetChoice {

  /** Matches the names of targets for some visitors or times, which often just add a query too. */
  private static final Pattern CONDITIONAL =
      Pattern.compile(
          "(?i)^(ios|iphone|apple|android|google$|mobile|geo\\b|split|targeting|old|previous)|variant|preview|expir|fallback");

  private final BiConsumer<String, Diagnostic> warnings;
  private final List<Integer> candidates = new ArrayList<>();
  private final Set<Integer> reported = new HashSet<>();

  TargetChoice(BiConsumer<String, Diagnostic> warnings) {
    this.warnings = warnings;
  }

  /** Finds the candidates among the ignored columns, and marks the one that the sample uses. */
  void inspect(TableHeader head, UrlColumns sample, IgnoredColumns ignored) {
    int target = head.indexes().getOrDefault(TableColumn.TARGET, -1);
    if (!head.hasHeader() && head.indexes().containsKey(TableColumn.SHORT_URL)) {
      report(head, target, "the other URLs look more like short URLs");
    }
    head.layout().ignored().stream()
        .filter(
            index -> !CONDITIONAL.matcher(head.name(index)).find() && sample.mayTag(index, target))
        .forEach(candidates::add);
    candidates.stream()
        .filter(index -> sample.tags(index, target))
        .findFirst()
        .ifPresent(ignored::use);
  }

  /** Returns the index of the cell with the row's target. */
  int choose(TableRow row, TableHeader head, int plain) {
    for (int index : candidates) {
      if (UrlColumns.tags(row, index, plain)) {
        report(head, index, "it adds a query to " + QuotedText.of(head.name(plain)));
        return index;
      }
    }
    return plain;
  }

  private void report(TableHeader head, int index, String reason) {
    if (reported.add(index)) {
      warnings.accept(
          "targets are read from the column %s, because %s; to choose another, pass -columns"
              .formatted(QuotedText.of(head.name(index)), reason),
          Code.TARGET_COLUMN.of(head.name(index)));
    }
  }
}
