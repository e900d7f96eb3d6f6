package gotourl.transfer.file.table;

import static gotourl.transfer.model.AddedParameters.isSamePage;

import gotourl.link.url.UrlParts;
import gotourl.transfer.file.table.Table.TableRow;
import gotourl.transfer.model.AddedParameters;
import java.util.List;
import java.util.regex.Pattern;

/** Tells from a table's first rows what kind of URLs a column holds, whatever its name. */
record UrlColumns(List<TableRow> rows) {

  /** Matches a path or a URL with an optional scheme, but no abbreviation such as "n/a". */
  static final Pattern SHORT_URL = Pattern.compile("(?s)(?!#?\\p{L}/\\p{L}\\b)\\S*/.*");

  /** Returns whether the column has at least as many short URLs as possible bare codes. */
  boolean hasShortUrls(int column) {
    List<String> cells = cells(column);
    long urls = cells.stream().filter(cell -> !ShortUrlText.ofCode(cell).host().isEmpty()).count();
    return urls > 0 && urls >= cells.stream().filter(SHORT_URL.asMatchPredicate().negate()).count();
  }

  /** Returns whether the second column looks clearly more like short URLs than the first. */
  boolean hasTargetsFirst() {
    return signsOfTargets(0) > 2 * signsOfTargets(1);
  }

  /** Short URLs tend to have a single path segment and a single host, such as go.* or bit.ly. */
  private int signsOfTargets(int column) {
    List<UrlParts> urls =
        cells(column).stream().filter(cell -> cell.contains("://")).map(UrlParts::split).toList();
    return (urls.stream().allMatch(url -> url.path().matches("/[^/?#:*.]+")) ? 0 : 1)
        + (urls.stream().map(UrlParts::host).distinct().count() == 1 ? 0 : 1)
        + (urls.stream().allMatch(url -> url.host().matches("..?(\\..*)?|.{1,5}\\...")) ? 0 : 1);
  }

  /** Returns whether at least half of the column's URLs, if any, are for their target's page. */
  boolean mayTag(int column, int target) {
    List<TableRow> urls = rows.stream().filter(row -> row.url(column).contains("://")).toList();
    return urls.size()
        <= 2 * urls.stream().filter(row -> isSamePage(row.url(column), row.url(target))).count();
  }

  boolean tags(int column, int target) {
    return mayTag(column, target)
        && rows.stream().anyMatch(row -> !addedParameters(row, column, target).isEmpty());
  }

  static List<String> addedParameters(TableRow row, int column, int target) {
    return AddedParameters.of(row.url(column), row.url(target));
  }

  private List<String> cells(int column) {
    return rows.stream()
        .flatMap(row -> row.cells().stream().skip(column).limit(1).map(String::strip))
        .filter(cell -> !CellText.isEmptyOrPlaceholder(cell))
        .distinct()
        .toList();
  }
}
