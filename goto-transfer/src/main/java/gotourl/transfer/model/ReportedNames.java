package gotourl.transfer.model;

import static java.util.stream.Collectors.joining;

import gotourl.transfer.model.Diagnostic.Code;
import gotourl.transfer.model.Row.RowPosition;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Collects names that may appear in thousands of rows, for a single warning. */
public final class ReportedNames {

  /** Limits the length of the warning. */
  private static final int MAX_NAMES = 20;

  private final Set<String> names = new LinkedHashSet<>();
  private @Nullable RowPosition first;
  private boolean hasMore;

  public void add(RowPosition position, String name) {
    if (first == null) {
      first = position;
    }
    if (names.size() < MAX_NAMES) {
      names.add(name);
    }
    hasMore |= !names.contains(name);
  }

  /** Returns a warning at the first name's row, in which the names follow {@code subject}. */
  public Optional<Row.Warning> warning(String subject, Code code) {
    String quoted = names.stream().map(QuotedText::of).collect(joining(", "));
    String message = subject + ": " + quoted + (hasMore ? " and more" : "");
    return Optional.ofNullable(first)
        .map(position ->
            new Row.Warning(position, message, new Diagnostic(code, List.copyOf(names))));
  }
}
