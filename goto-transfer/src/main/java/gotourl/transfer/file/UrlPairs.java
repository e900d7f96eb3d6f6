package gotourl.transfer.file;

import gotourl.transfer.file.Table.TableRow;
import gotourl.transfer.model.AmbiguousColumnsException;
import gotourl.transfer.model.AmbiguousColumnsException.Reading;
import gotourl.transfer.model.Diagnostic.Code;
import gotourl.transfer.model.Providers;
import gotourl.transfer.model.Row;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/**
 * The first rows of a table with two URLs per line and no header. The first URL is the source. A
 * tidier second one may be a short URL or a page of a new site, so its host decides.
 *
 * @param found the layout that the form of the URLs suggests
 */
record UrlPairs(TableHeader found, List<TableRow> rows, TextOptions options) {

  /** Matches hosts such as go.example.com and exm.pl, but not en.example.com or m.example.com. */
  private static final Pattern SHORT_DOMAIN =
      Pattern.compile(
          "(?:[a-ln-z]|go|to|qr|li?nks?|short|url|click)(?:\\..*)?|[^.]{1,5}\\...|.*\\.(?:link|click|ly|to)");

  /** Returns the layout to read the table with, if it is not ambiguous. */
  TableHeader header() {
    if (found.target() == 1 || isReversed() || isAmbiguous()) {
      return found;
    }
    Map<TableColumn, Integer> indexes = new TreeMap<>(found.indexes());
    indexes.putAll(Map.of(TableColumn.SHORT_URL, 0, TableColumn.TARGET, 1));
    return new TableHeader(indexes, List.of(), 0, false);
  }

  /** Returns the warning that says how the table is read. */
  Row warning() throws AmbiguousColumnsException {
    TableRow row =
        rows.stream()
            .filter(each -> hasHost(each.url(0)) && hasHost(each.url(1)))
            .findFirst()
            .orElse(rows.getFirst());
    if (isAmbiguous()) {
      throw new AmbiguousColumnsException(
          row.place(),
          "either of the two URLs can be the short URL",
          reading(row, 1),
          reading(row, 0));
    }
    int target = header().target();
    return new Row.Warning(
        rows.getFirst().place(),
        "targets are read from the column \"%s\"; if it has the short URLs, pass -columns %s"
            .formatted(target + 1, reading(row, 1 - target).columns()),
        Code.TARGET_COLUMN.of(found.name(target)));
  }

  private boolean isReversed() {
    return most(1, this::isShortUrl) && !most(0, this::isShortUrl);
  }

  private boolean isAmbiguous() {
    return found.target() == 0
        && !isReversed()
        && !most(0, options.ownUrls()::contains)
        && most(1, url -> isShortUrl(url) || SHORT_DOMAIN.matcher(host(url)).matches());
  }

  private boolean isShortUrl(String url) {
    return options.ownUrls().contains(url) || Providers.of(host(url)).isPresent();
  }

  private boolean most(int column, Predicate<String> test) {
    List<String> urls =
        rows.stream().map(row -> row.url(column)).filter(UrlPairs::hasHost).toList();
    return 2 * urls.stream().filter(test).count() > urls.size();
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
    return new Reading(
        "shortUrl=%s,url=%s%s".formatted(2 - target, target + 1, hasTitles ? ",title=3" : ""),
        row.url(1 - target),
        row.url(target));
  }
}
