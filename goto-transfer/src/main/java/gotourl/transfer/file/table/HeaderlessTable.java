package gotourl.transfer.file.table;

import static java.util.function.Predicate.not;

import gotourl.text.Whitespace;
import gotourl.transfer.file.table.Table.TableRow;
import gotourl.transfer.redirects.Redirect;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Known table layouts without a header, recognized by the contents of their cells.
 *
 * <p>Sources, read in 2026: YOURLS' table, {@code functions-install.php}; help.bl.ink, "Importing
 * Links to BL.INK"; the table {@code urls} of SinTan1729/chhoto-url; developers.cloudflare.com,
 * "CSV file format" for bulk redirects.
 */
public enum HeaderlessTable {
  /** YOURLS' own table, as its database or phpMyAdmin exports it. */
  YOURLS(
      6,
      List.of(Cell.KEY, Cell.URL, Cell.ANY, Cell.SECOND, Cell.IP, Cell.NUMBER),
      Map.of(
          TableColumn.CODE, 0,
          TableColumn.TARGET, 1,
          TableColumn.TITLE, 2,
          TableColumn.CREATED_AT, 3,
          TableColumn.VISITS, 5)),
  /** The table of chhoto-url, as {@code sqlite3 -csv} writes it. */
  CHHOTO(
      4,
      List.of(Cell.URL, Cell.KEY, Cell.NUMBER, Cell.NUMBER, Cell.ANY),
      Map.of(
          TableColumn.TARGET, 0,
          TableColumn.CODE, 1,
          TableColumn.VISITS, 2,
          TableColumn.VALID_UNTIL, 3,
          TableColumn.NOTE, 4)),
  /** A source, a target and a status, followed by the options of Cloudflare's bulk redirects. */
  REDIRECTS(
      2,
      List.of(
          Cell.SOURCE, Cell.TARGET, Cell.HTTP_STATUS, Cell.FLAG, Cell.FLAG, Cell.FLAG, Cell.FLAG),
      Map.of(
          TableColumn.CODE, 0,
          TableColumn.TARGET, 1,
          TableColumn.STATUS_CODE, 2,
          TableColumn.FORWARD_QUERY, 3,
          TableColumn.INCLUDE_SUBDOMAINS, 4,
          TableColumn.SUBPATH_MATCHING, 5,
          TableColumn.PRESERVE_PATH_SUFFIX, 6)) {
    @Override
    Optional<TableHeader> match(List<TableRow> all) {
      List<TableRow> rows = all.stream().filter(row -> !isComment(row)).toList();
      // Without a status, an option or a path, the columns could be in the other order or hold
      // titles. With enough of them, the rows that do not fit are reported one by one.
      long certain =
          rows.stream()
              .filter(row -> fits(row) && (row.url(2).startsWith("30") || !row.url(3).isEmpty()))
              .count();
      boolean matches =
          fitsAll(rows)
              ? certain > 0 || rows.stream().allMatch(row -> row.url(0).startsWith("/"))
              : certain > 0 && 2 * certain >= rows.size();
      return matches ? Optional.of(header(Integer.MAX_VALUE)) : Optional.empty();
    }
  },
  /** BL.INK's import format. Columns 3 and 4 are the dates to delete and archive the link. */
  BLINK(
      2,
      List.of(Cell.URL, Cell.MAYBE_KEY, Cell.ANY, Cell.DAY, Cell.DAY, Cell.ANY, Cell.STATUS),
      Map.of(
          TableColumn.TARGET,
          0,
          TableColumn.CODE,
          1,
          TableColumn.NOTE,
          2,
          TableColumn.VALID_UNTIL,
          3,
          TableColumn.ARCHIVE_ON,
          4,
          TableColumn.REDIRECT_STATUS,
          6)),
  /** A short code, its target and an optional title. */
  PAIRS(
      2,
      List.of(Cell.KEY, Cell.URL, Cell.ANY),
      Map.of(TableColumn.CODE, 0, TableColumn.TARGET, 1, TableColumn.TITLE, 2)),
  /** A target, its short URL and an optional title, unless {@link UrlPairs} decides otherwise. */
  TARGETS_FIRST(
      1,
      List.of(Cell.URL, Cell.ANY, Cell.TITLE),
      Map.of(TableColumn.TARGET, 0, TableColumn.SHORT_URL, 1, TableColumn.TITLE, 2)),
  SHORT_URLS_FIRST(
      2,
      List.of(Cell.ANY, Cell.URL, Cell.TITLE),
      Map.of(TableColumn.SHORT_URL, 0, TableColumn.TARGET, 1, TableColumn.TITLE, 2)),
  TITLES_LAST(1, List.of(Cell.URL, Cell.ANY), Map.of(TableColumn.TARGET, 0, TableColumn.TITLE, 1)),
  TITLES_FIRST(2, List.of(Cell.ANY, Cell.URL), Map.of(TableColumn.TITLE, 0, TableColumn.TARGET, 1)),
  LIST(1, List.of(Cell.URL), Map.of(TableColumn.TARGET, 0));

  /** Patterns for the contents of a cell. */
  private static final class Cell {
    static final Pattern ANY = Pattern.compile(".*", Pattern.DOTALL);
    static final Pattern KEY = Pattern.compile("[^\\s:\"'`(){}<>\\[\\]=]{1,200}");
    static final Pattern MAYBE_KEY = Pattern.compile("[^\\s:\"'`(){}<>\\[\\]=]{0,200}");
    static final Pattern URL = Pattern.compile("(?i)https?://\\S.*", Pattern.DOTALL);
    static final Pattern PATH = Pattern.compile("[^\\s/]*/\\S*");
    static final Pattern SECOND = Pattern.compile("\\d{4}-\\d\\d-\\d\\d \\d\\d:\\d\\d:\\d\\d");
    static final Pattern DAY = Pattern.compile("(?:\\d{4}-\\d\\d-\\d\\d)?");
    static final Pattern IP = Pattern.compile("[0-9A-Fa-f.:]{0,45}");
    static final Pattern NUMBER = Pattern.compile("\\d{1,18}");
    static final Pattern STATUS = Pattern.compile("(?:30[1-8])?");
    static final Pattern SOURCE = Pattern.compile("[^\\s\"'{<]\\S*");
    static final Pattern TARGET = Pattern.compile("(?i)(?:https?://\\S|/).*", Pattern.DOTALL);
    static final Pattern HTTP_STATUS = Pattern.compile("(?:[2-5]\\d\\d(?:!|[.,]0+)?)?");
    static final Pattern FLAG = Pattern.compile("(?i)(?:true|false|wahr|falsch|vrai|faux)?");

    static final Pattern WORDS = Pattern.compile("\\p{L}[^/=]* [^/=]+");

    /** Matches what follows a comma inside a URL, as in coordinates or {@code Paris,_Texas}. */
    static final Pattern URL_REST = Pattern.compile("(?:-?\\d+\\.\\d|\\+|_\\p{Lu}|%20)\\S*");

    static final Pattern TITLE = Pattern.compile("(?s)(?!https?://|" + URL_REST + "$).*");
    static final Pattern URL_IN_QUERY = Pattern.compile("(?>.*=https?://)[^&]*");

    /** Matches a line in which a separator is followed by a second URL or by words. */
    static final Pattern COLUMNS =
        Pattern.compile("(?!.*=https?://)[^ ,;|\\t]*+(?! )(?>.*(?:[,;|\\t]\"?https?://| )).*");

    /** Finds a status, condition or comment after the target of a {@code _redirects} rule. */
    static final Pattern RULE_OPTION = Pattern.compile("\\h(?:[1-5]\\d\\d!?(?:\\h|$)|\\w+=|#)");
  }

  private final int minCells;

  @SuppressWarnings("ImmutableEnumChecker") // List.of is immutable.
  private final List<Pattern> cells;

  @SuppressWarnings("ImmutableEnumChecker") // Map.of is immutable.
  private final Map<TableColumn, Integer> places;

  HeaderlessTable(int minCells, List<Pattern> cells, Map<TableColumn, Integer> places) {
    this.minCells = minCells;
    this.cells = cells;
    this.places = places;
  }

  /** Returns a header for the first layout that matches all of the given non-blank rows. */
  static Optional<TableHeader> find(List<TableRow> rows) {
    return Arrays.stream(values()).flatMap(each -> each.match(rows).stream()).findFirst();
  }

  /**
   * Returns whether a row of {@link #REDIRECTS} is a comment. No source starts with a hash sign.
   */
  static boolean isComment(TableRow row) {
    return row.url(0).startsWith("#");
  }

  /**
   * Returns whether the rows have only codes and URLs, with none of the syntax of redirect rules.
   */
  public static boolean arePlainPairs(List<TableRow> all) {
    List<TableRow> rows = all.stream().filter(row -> !row.isBlank()).toList();
    return PAIRS.fitsAll(rows)
        && rows.stream()
            .allMatch(row ->
                row.url(2).isEmpty()
                    && !Cell.RULE_OPTION.matcher(row.url(1)).find()
                    && !Redirect.isPattern(row.url(0), row.url(1)));
  }

  Optional<TableHeader> match(List<TableRow> rows) {
    return fitsAll(rows) && isLikely(rows)
        ? Optional.of(header(minCells == 1 ? cells.size() : rows.getFirst().cells().size()))
        : Optional.empty();
  }

  /** Decides between the layouts that the same lines fit, with this or another separator. */
  private boolean isLikely(List<TableRow> rows) {
    return switch (this) {
      case BLINK -> !most(rows, 1, Cell.URL_REST);
      case TARGETS_FIRST -> areUrlPairs(rows) && new UrlColumns(rows).hasTargetsFirst();
      case SHORT_URLS_FIRST -> areUrlPairs(rows);
      case TITLES_LAST ->
          most(rows, 0, Cell.SOURCE)
              && most(rows, 1, Cell.TITLE)
              && rows.stream().anyMatch(row -> row.url(1).contains(" "));
      case TITLES_FIRST -> most(rows, 0, Cell.WORDS);
      case LIST -> !most(rows, 0, Cell.COLUMNS);
      default -> true;
    };
  }

  private static boolean areUrlPairs(List<TableRow> rows) {
    return IntStream.of(0, 1)
            .allMatch(i -> most(rows, i, Cell.ANY) && new UrlColumns(rows).hasShortUrls(i))
        && most(rows, 0, Cell.SOURCE)
        && rows.stream().anyMatch(row -> Cell.URL.matcher(row.url(0)).matches())
        && rows.stream().anyMatch(row -> Cell.URL.matcher(row.url(1)).matches())
        && !most(rows, 0, Cell.URL_IN_QUERY);
  }

  private static boolean most(List<TableRow> rows, int column, Pattern pattern) {
    Stream<String> filled = rows.stream().map(row -> row.url(column)).filter(not(String::isEmpty));
    return 2 * filled.filter(pattern.asMatchPredicate()).count() > rows.size();
  }

  /** Returns the layout of the columns among the first {@code width} cells. */
  final TableHeader header(int width) {
    Map<TableColumn, Integer> present = new TreeMap<>(places);
    present.values().removeIf(place -> place >= width);
    return new TableHeader(present, List.of(), 0, false);
  }

  final boolean fitsAll(List<TableRow> rows) {
    return !rows.isEmpty() && rows.stream().allMatch(this::fits);
  }

  final boolean fits(TableRow row) {
    if (row.cells().size() < minCells) {
      return false;
    }
    for (int i = 0; i < row.cells().size(); i++) {
      String cell = Whitespace.trim(row.cells().get(i));
      boolean fits = i < cells.size() ? cells.get(i).matcher(cell).matches() : cell.isEmpty();
      if (!fits && Integer.valueOf(i).equals(places.get(TableColumn.TARGET))) {
        fits = Cell.URL.matcher(row.url(i)).matches() && !hasOtherUrl(row, i);
      }
      if (!fits) {
        return false;
      }
    }
    return true;
  }

  /** Returns whether another cell could also be the target, even if it lacks a scheme or host. */
  private static boolean hasOtherUrl(TableRow row, int target) {
    return IntStream.range(0, row.cells().size())
        .filter(i -> i != target)
        .anyMatch(i -> HeaderFinder.isUrl(row, i) || Cell.PATH.matcher(row.url(i)).matches());
  }
}
