package gotourl.transfer.file.table;

import static java.util.stream.Collectors.joining;

import gotourl.transfer.file.table.Table.TableRow;
import gotourl.transfer.model.AmbiguousColumnsException;
import gotourl.transfer.model.AmbiguousColumnsException.Reading;
import gotourl.transfer.model.Diagnostic.Code;
import gotourl.transfer.model.Providers;
import gotourl.transfer.model.Row;
import gotourl.transfer.redirects.RedirectFile;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/**
 * The first rows of a table with two URLs per line and no header. The first URL is the source. A
 * tidier second one may be a short URL or a page of a new site, so its host decides.
 */
final class UrlPairs {

  /** Matches hosts such as go.example.com and exm.pl, but not en.example.com or m.example.com. */
  private static final Pattern SHORT_DOMAIN =
      Pattern.compile(
          "(?:[a-ln-z]|go|to|qr|li?nks?|short|kurz|url|click)(?:\\..*)?|[^.]{1,5}\\...|.*\\.(?:link|click|ly|to)");

  private enum Order {
    AS_FOUND,
    SWAPPED,
    AMBIGUOUS
  }

  private final TableHeader found;
  private final List<TableRow> rows;
  private final boolean hasTabs;
  private final TextOptions options;
  private final Order order;

  /**
   * Decides which URL is the source.
   *
   * @param found the layout that the form of the URLs suggests
   * @param hasTabs whether tabs separate the cells, as they can in a {@code _redirects} file
   */
  UrlPairs(TableHeader found, List<TableRow> rows, boolean hasTabs, TextOptions options) {
    this.found = found;
    this.rows = rows;
    this.hasTabs = hasTabs;
    this.options = options;
    if (found.target() == 1 || isReversed()) {
      order = Order.AS_FOUND;
    } else {
      order = isAmbiguous() ? Order.AMBIGUOUS : Order.SWAPPED;
    }
  }

  /** Returns whether the targets are the URLs that look more like short URLs. */
  boolean isSwapped() {
    return order == Order.SWAPPED;
  }

  /** Returns the layout to read the table with, if it is not ambiguous. */
  TableHeader header() {
    if (!isSwapped()) {
      return found;
    }
    Map<TableColumn, Integer> indexes = new TreeMap<>(found.indexes());
    indexes.putAll(Map.of(TableColumn.SHORT_URL, 0, TableColumn.TARGET, 1));
    return new TableHeader(indexes, List.of(), 0, false);
  }

  boolean needsChoice() {
    return order == Order.AMBIGUOUS;
  }

  AmbiguousColumnsException ambiguity() {
    TableRow row = example();
    String reason = "either of the two URLs can be the short URL";
    String lines =
        rows.stream().map(each -> String.join("\t", each.cells())).collect(joining("\n"));
    if (!hasTabs || !RedirectFile.NETLIFY.recognizes(lines)) {
      return new AmbiguousColumnsException(row.place(), reason, reading(row, 1), reading(row, 0));
    }
    Row remark =
        new Row.Warning(
            row.place(),
            "if this is a _redirects file, pass -from netlify, so that its links forward the query",
            Code.POSSIBLE_REDIRECTS_FILE.of());
    return new AmbiguousColumnsException(
        row.place(), reason, reading(row, 1), reading(row, 0), remark);
  }

  private TableRow example() {
    return rows.stream()
        .filter(each -> hasHost(each.url(0)) && hasHost(each.url(1)))
        .findFirst()
        .orElse(rows.getFirst());
  }

  /** Returns the warning that says how the table is read. */
  Row warning() {
    int target = header().target();
    return new Row.Warning(
        rows.getFirst().place(),
        "destinations are read from the column \"%s\"; if it has the short URLs, pass %s"
            .formatted(target + 1, reading(example(), 1 - target).flag()),
        Code.TARGET_COLUMN.of(found.name(target)));
  }

  private boolean isReversed() {
    return most(1, this::isShortUrl) && !most(0, this::isShortUrl);
  }

  private boolean isAmbiguous() {
    return found.target() == 0
        && !most(0, options.ownUrls()::contains)
        && rows.stream().noneMatch(row -> row.url(0).endsWith("/*"))
        && (most(1, url -> isShortUrl(url) || SHORT_DOMAIN.matcher(host(url)).matches())
            || (hosts(0) > 1 && !most(1, url -> host(url).startsWith("www."))));
  }

  /** Short links lead to several hosts, but an old site is on one, with or without "www". */
  private long hosts(int column) {
    return urls(column).stream()
        .map(url -> host(url).replaceFirst("^www\\.", ""))
        .distinct()
        .count();
  }

  private boolean isShortUrl(String url) {
    return options.ownUrls().contains(url) || Providers.of(host(url)).isPresent();
  }

  private boolean most(int column, Predicate<String> test) {
    return 2 * urls(column).stream().filter(test).count() > urls(column).size();
  }

  private List<String> urls(int column) {
    return rows.stream().map(row -> row.url(column)).filter(UrlPairs::hasHost).toList();
  }

  private static boolean hasHost(String url) {
    return !host(url).isEmpty();
  }

  private static String host(String url) {
    return ShortUrlText.ofCode(url).host().toLowerCase(Locale.ROOT);
  }

  private Reading reading(TableRow row, int target) {
    boolean hasTitles =
        found.indexes().containsKey(TableColumn.TITLE)
            && rows.stream().anyMatch(each -> each.cells().size() > 2);
    String columns =
        "shortUrl=%s,url=%s%s".formatted(2 - target, target + 1, hasTitles ? ",title=3" : "");
    Map<Integer, String> others = new TreeMap<>(options.table().corrections().fields());
    others.keySet().removeAll(List.of(0, 1));
    return new Reading(
        options.table().with(new ColumnCorrections(others)).columnsWith(columns),
        row.url(1 - target),
        row.url(target));
  }
}
