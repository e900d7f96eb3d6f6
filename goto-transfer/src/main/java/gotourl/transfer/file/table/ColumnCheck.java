package gotourl.transfer.file.table;

import gotourl.link.code.DomainKey;
import gotourl.link.code.LinkKey;
import gotourl.transfer.file.table.Table.TableRow;
import gotourl.transfer.model.Diagnostic.Code;
import gotourl.transfer.model.QuotedText;
import gotourl.transfer.model.Row;
import gotourl.transfer.model.Row.RowPosition;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Checks the columns that were chosen by their names against their values. It looks only at the
 * first rows of the table, so that it costs nothing per row.
 */
public final class ColumnCheck {

  /** The names of the columns with the old and the new URL in a crawler's report. */
  private static final String FROM = "url|uri|address|link|originalurl";

  private static final String TO =
      "(?:to|final|redirect(?:s|ed)?|resolved|landing|dest|destination|target|new){1,3}"
          + "(?:page)?(?:url|uri|address|link)?\\d*";

  private final TableOptions options;
  private final TableHeader header;
  private final List<TableRow> rows;

  ColumnCheck(TableOptions options, TableHeader header, List<TableRow> first) {
    this.options = options;
    this.header = header;
    this.rows = first.stream().filter(row -> !row.isBlank()).toList();
  }

  /**
   * How well the lines fit their layout when they are split at one separator.
   *
   * @param links the rows with a target; a cell that only resembles a header has fewer below it
   * @param cells the cells that a mapping by number finds, because its columns are always the same
   */
  public record Fit(long links, int columns, long cells) {
    public static final Fit NONE = new Fit(0, 0, 0);

    public boolean isBetterThan(Fit other) {
      return Comparator.comparingLong(Fit::links)
              .thenComparingInt(Fit::columns)
              .thenComparingLong(Fit::cells)
              .compare(this, other)
          > 0;
    }
  }

  Fit fit(boolean isNumbered) {
    int shortUrl = index(TableColumn.SHORT_URL);
    long cells =
        count(row -> header.indexes().size() > 1 && row.cells().size() > 1)
            + count(row -> shortUrl >= 0 && HeaderFinder.isUrl(row, shortUrl));
    return new Fit(
        header.hasHeader() && !isNumbered ? count(row -> isTarget(row.url(header.target()))) : 0,
        header.indexes().size(),
        isNumbered && 2 * cells > rows.size() ? cells : 0);
  }

  /** Returns the header with the roles that the values give to "link" and the code beside it. */
  TableHeader resolveLink(RowPosition place, BiConsumer<Integer, Row> warnings) {
    Integer code = header.codeBesideLink();
    if (code == null) {
      return header;
    }
    int link = index(TableColumn.SHORT_URL);
    int target = index(TableColumn.TARGET);
    long links = count(row -> !row.url(link).isEmpty());
    long matching = count(row -> endsWithCode(row.url(link), row.url(code)));
    boolean arePaths = all(row -> row.url(code).startsWith("/"));
    // In a list of pages, the path repeats the target's path. Below a base path, the code column
    // would shorten the code that a link gives.
    boolean isCode =
        matching == 0
            ? (links == 0 || arePaths) && !all(row -> endsWithCode(row.url(target), row.url(code)))
            : matching == count(row -> hasCode(row.url(link), row.url(code)));
    Map<TableColumn, Integer> indexes = new TreeMap<>(header.indexes());
    if (isNamed(target, "value") && links > 0 && all(row -> !isTarget(row.url(target)))) {
      indexes.remove(TableColumn.SHORT_URL);
      indexes.put(TableColumn.TARGET, link);
      warnings.accept(target, dropped(place, target, "URLs", TableColumn.TARGET));
    } else if (isNamed(code, "source") && arePaths && matching == 0) {
      indexes.remove(TableColumn.SHORT_URL);
      warnings.accept(
          link, dropped(place, link, "URLs that end with their source", TableColumn.SHORT_URL));
    } else if (links == rows.size() || !isCode) {
      boolean isDropped = code != index(TableColumn.CODE);
      if (isDropped && matching == 0 && count(row -> !row.url(code).isEmpty()) > 0) {
        warnings.accept(
            code, dropped(place, code, "codes that match their link", TableColumn.CODE));
      }
      return header;
    }
    indexes.put(TableColumn.CODE, code); // A row's short URL still wins over it.
    return new TableHeader(indexes, header.names(), header.rows(), false);
  }

  /** Returns the header without short URLs, such as a "Tracking link", that are tagged targets. */
  TableHeader withoutTaggedTargets() {
    Map<TableColumn, Integer> indexes = new TreeMap<>(header.indexes());
    for (TableColumn column : TableColumn.SHORT_URLS) {
      if (index(column) >= 0
          && new UrlColumns(rows).tags(index(column), index(TableColumn.TARGET))) {
        indexes.remove(column);
      }
    }
    TableHeader rest = new TableHeader(indexes, header.names(), header.rows(), header.isOurs());
    return rest.hasCodes() ? rest : header;
  }

  private Row dropped(RowPosition place, int column, String expected, TableColumn field) {
    String name = header.name(column);
    return new Row.Warning(
        place,
        "the column %s is ignored, because its first rows have no %s; to read it, pass %s"
            .formatted(
                QuotedText.of(name),
                expected,
                new ColumnAdvice(options, header).byName(column, field.label()).flag()),
        Code.DOUBTFUL_COLUMN.of(name));
  }

  private static boolean hasCode(String url, String code) {
    return !url.isEmpty() && ShortUrlText.of(url).code().equals(ShortUrlText.ofCode(code).code());
  }

  private static boolean endsWithCode(String url, String code) {
    return !url.isEmpty()
        && ("/" + ShortUrlText.of(url).code()).endsWith("/" + ShortUrlText.ofCode(code).code());
  }

  /**
   * Refuses a crawler's report, in which the source is the page that has a link, and two other
   * columns hold the redirect. It only warns if their names or values leave doubt, or if the last
   * of them is the usual partner of a source, or if the user has chosen the source.
   */
  Optional<Row> checkSource(RowPosition place) {
    int source = index(TableColumn.CODE);
    if (!isNamed(source, "(?:source|from|origin)(?:url)?") || !all(row -> hasUrl(row, source))) {
      return Optional.empty();
    }
    int from = otherUrls(FROM, source, 0);
    int to = otherUrls(TO, source, rows.size() / 2);
    boolean isCertain = to >= 0 && from == otherUrls(FROM, source, rows.size() / 2);
    if (to < 0) {
      to = otherUrls("to|.*(?:final|redirect|resolved|landing|dest|target|new).*", source, 0);
    }
    if (from < 0 || to < 0) {
      return Optional.empty();
    }
    String message =
        "%s may hold the referring pages rather than the old URLs; choose the columns, for example with %s"
            .formatted(
                QuotedText.of(header.name(source)),
                new ColumnAdvice(options, header)
                    .byName(from, TableColumn.CODE.label())
                    .byName(to, TableColumn.TARGET.label())
                    .flag());
    return Optional.of(
        !isCertain
                || options.corrections().has(source)
                || (to == index(TableColumn.TARGET)
                    && isNamed(to, "to|(?:target|destination)(?:url)?"))
            ? new Row.Warning(place, message, Code.DOUBTFUL_COLUMN.of(header.name(source)))
            : new Row.Unreadable(place, message, Code.UNKNOWN_COLUMNS.of()));
  }

  /**
   * Returns a column with such a name in which more than {@code limit} URLs differ from those in
   * {@code source}, or -1.
   */
  private int otherUrls(String name, int source, int limit) {
    for (int i = 0; i < header.names().size(); i++) {
      int index = i;
      if (isNamed(i, name)
          && count(row -> hasUrl(row, index) && !row.url(index).equals(row.url(source))) > limit) {
        return i;
      }
    }
    return -1;
  }

  /** Returns warnings if most rows have no usable code, or have their URL in another column. */
  List<Row> checkValues(RowPosition place) {
    List<Row> warnings = new ArrayList<>();
    List<Integer> codes =
        Stream.of(TableColumn.CUSTOM_URL, TableColumn.SHORT_URL, TableColumn.CODE)
            .map(header.indexes()::get)
            .filter(Objects::nonNull)
            .toList();
    int target = index(TableColumn.TARGET);
    MissingColumns others = new MissingColumns(options, header, rows);
    if (!codes.isEmpty()) {
      int code = codes.getLast();
      if (isMost(count(row -> codes.stream().noneMatch(index -> givesCode(row.url(index)))))
          || (TableColumn.isAmbiguousCodeName(header.name(code))
              && isMost(count(row -> isRepeated(row, code, target))))) {
        warnings.add(
            warning(place, code, "a valid short code of their own", others.ofOtherCodes()));
      }
    }
    if (isMost(count(row -> !isTarget(row.url(target)))) && otherUrls(".*", target, 0) >= 0) {
      warnings.add(warning(place, target, "a URL", others.ofOtherTargets()));
    }
    return warnings;
  }

  private boolean givesCode(String cell) {
    return isCode(cell) || (cell.isEmpty() && options.generatesCodes());
  }

  private static boolean isTarget(String cell) {
    return cell.matches("(?s)/.*|\\S+[.:]\\S.*");
  }

  /** Paths, URLs and patterns count as codes, because they show that the column is right. */
  static boolean isCode(String cell) {
    return cell.matches("(?s)[/^].*|[^\\s/]*/\\S*")
        || LinkKey.parse(new DomainKey(0, false), cell) instanceof LinkKey.Valid;
  }

  /** Returns whether another row has the same label, but another target. */
  private boolean isRepeated(TableRow row, int code, int target) {
    return !row.url(code).startsWith("/")
        && count(other ->
            other.url(code).equals(row.url(code)) && !other.url(target).equals(row.url(target)))
            > 0;
  }

  private Row warning(RowPosition place, int column, String expected, String advice) {
    return new Row.Warning(
        place,
        "most of the first rows lack %s in the column %s%s"
            .formatted(expected, QuotedText.of(header.name(column)), advice),
        Code.DOUBTFUL_COLUMN.of(header.name(column)));
  }

  private int index(TableColumn column) {
    return header.indexes().getOrDefault(column, -1);
  }

  private boolean isNamed(int index, String pattern) {
    return index >= 0 && ColumnName.normalize(header.name(index)).matches(pattern);
  }

  private static boolean hasUrl(TableRow row, int index) {
    return row.url(index).contains("://");
  }

  private boolean isMost(long count) {
    return count > 1 && 2 * count > rows.size();
  }

  private boolean all(Predicate<TableRow> test) {
    return !rows.isEmpty() && rows.stream().allMatch(test);
  }

  private long count(Predicate<TableRow> test) {
    return rows.stream().filter(test).count();
  }
}
