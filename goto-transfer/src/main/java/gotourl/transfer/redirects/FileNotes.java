package gotourl.transfer.redirects;

import static java.util.stream.Collectors.joining;

import gotourl.link.LinkSettings;
import gotourl.transfer.model.Diagnostic;
import gotourl.transfer.model.Diagnostic.Code;
import gotourl.transfer.model.QuotedText;
import gotourl.transfer.model.Row.RowPosition;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The warnings that apply to many lines of a file, and so are given only once. */
final class FileNotes {

  private static final int MAX_NAMES = 20;

  private final Set<String> ignored = new LinkedHashSet<>();
  private long ignoredCount;
  private @Nullable RowPosition firstIgnored;
  private boolean hasWarnedOfStatus;

  /** Notes a directive that does not redirect. */
  void ignore(RowPosition position, String directive) {
    if (ignoredCount++ == 0) {
      firstIgnored = position;
    }
    if (ignored.size() < MAX_NAMES) {
      ignored.add(directive);
    }
  }

  /** Warns about the first rule whose status the file does not reveal. */
  void checkStatus(RowPosition position, Redirect rule, RedirectRows rows) {
    if (rule.status() == LinkSettings.DEFAULT_STATUS && !hasWarnedOfStatus) {
      hasWarnedOfStatus = true;
      rows.warn(
          position,
          "",
          "rules without a status, such as this one, use the server's default status (-redirect)",
          Code.DEFAULT_STATUS.of());
    }
  }

  void reportIgnored(RedirectRows rows) {
    if (firstIgnored != null) {
      rows.warn(
          firstIgnored,
          "",
          "ignored the directives that do not redirect ("
              + ignoredCount
              + "): "
              + ignored.stream().map(QuotedText::of).collect(joining(", ")),
          new Diagnostic(Code.IGNORED_DIRECTIVES, List.copyOf(ignored)));
    }
  }
}
