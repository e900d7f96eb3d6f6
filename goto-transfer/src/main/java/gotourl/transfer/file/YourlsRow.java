package gotourl.transfer.file;

import gotourl.text.Plural;
import gotourl.transfer.click.PastVisits;
import gotourl.transfer.file.SqlRows.SqlRow;
import gotourl.transfer.file.SqlRows.SqlTable;
import gotourl.transfer.file.table.TableColumn;
import gotourl.transfer.model.InvalidRowException;
import gotourl.transfer.model.OptionalValues;
import gotourl.transfer.model.QuotedText;
import gotourl.transfer.model.Row;
import gotourl.transfer.model.Row.RowPosition;
import gotourl.transfer.model.SourceLink;
import gotourl.transfer.model.SourceTime;
import gotourl.transfer.model.SourceValue;
import java.time.Instant;
import java.time.ZoneId;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;

/**
 * Converts one row of YOURLS' tables into a link or a visit.
 *
 * <p>The tables are recognized by names that end in {@code url} and {@code log}. Creation times are
 * in the dump's time zone, while visits are in the zone that the user gives, as YOURLS wrote them.
 */
final class YourlsRow {

  /** The status of all redirects in YOURLS. */
  private static final int STATUS = 301;

  private final RowPosition place;
  private final Map<YourlsColumn, String> values = new EnumMap<>(YourlsColumn.class);
  private String damage;

  YourlsRow(SqlRow row) {
    List<YourlsColumn> columns = YourlsColumn.of(row.table());
    place = SqlDump.at(row.line());
    damage = row.damage();
    for (int i = 0; i < Math.min(columns.size(), row.values().size()); i++) {
      YourlsColumn column = columns.get(i);
      values.put(column, row.values().get(i));
      if (damage.isEmpty() && column != YourlsColumn.IGNORED && column != YourlsColumn.TITLE) {
        damage = row.faults().getOrDefault(i, "");
      }
    }
    if (damage.isEmpty() && row.values().size() != columns.size()) {
      damage = countMismatch(row.values().size(), columns.size());
    }
  }

  static String countMismatch(int values, int columns) {
    return Plural.of(values, "value")
        + " in this row, but the table has "
        + Plural.of(columns, "column");
  }

  String value(YourlsColumn column) {
    return values.getOrDefault(column, "");
  }

  /** Prefix for error messages: the row's code, if known. */
  private String messagePrefix() {
    String code = value(YourlsColumn.KEYWORD) + value(YourlsColumn.SHORT_URL);
    return code.isEmpty() ? "" : QuotedText.code(code) + ": ";
  }

  /** Adds the link, and a warning for each value that it does not get. */
  void addLink(ZoneId zone, Queue<Row> rows) {
    if (!damage.isEmpty()) {
      rows.add(new Row.Unreadable(place, messagePrefix() + damage));
      return;
    }
    String code = value(YourlsColumn.KEYWORD);
    OptionalValues optional = new OptionalValues(place, code, rows::add);
    Optional<Instant> created =
        optional.read(() -> SourceTime.read(value(YourlsColumn.TIMESTAMP), zone), Optional.empty());
    long visits = optional.read(() -> SourceValue.count(value(YourlsColumn.CLICKS)), 0L);
    rows.add(
        new Row.Read(
            place,
            SourceLink.of(code, value(YourlsColumn.URL))
                .withTitle(value(YourlsColumn.TITLE))
                .withVisits(visits)
                .withFormerStatus(STATUS)
                .withOrigin(origin -> created.map(origin::withCreated).orElse(origin))));
  }

  Row visit(ZoneId zone, PastVisits visits) {
    if (!damage.isEmpty()) {
      return new Row.UnreadableClick(place, messagePrefix() + damage);
    }
    try {
      Instant time =
          SourceTime.read(value(YourlsColumn.CLICK_TIME), zone)
              .orElseThrow(() -> new InvalidRowException("the click has no timestamp"));
      return new Row.OfClick(
          place,
          visits.click(
              new PastVisits.Visit(
                  "",
                  value(YourlsColumn.SHORT_URL),
                  Optional.empty(),
                  time,
                  value(YourlsColumn.REFERRER),
                  value(YourlsColumn.USER_AGENT),
                  value(YourlsColumn.COUNTRY_CODE),
                  false,
                  value(YourlsColumn.IP_ADDRESS),
                  "",
                  "")));
    } catch (InvalidRowException fault) {
      return new Row.UnreadableClick(place, messagePrefix() + fault.reason());
    }
  }

  enum YourlsColumn {
    KEYWORD,
    URL,
    TITLE,
    TIMESTAMP,
    CLICKS,
    CLICK_TIME,
    /** Holds only the short code, although the column is named {@code shorturl}. */
    SHORT_URL,
    REFERRER,
    USER_AGENT,
    /** Used only to distinguish visitors, and never stored. */
    IP_ADDRESS,
    COUNTRY_CODE,
    /** Any column that is not imported, including the IP address of the link's creator. */
    IGNORED;

    /**
     * The default columns of the links table, in the order that YOURLS defines them. Source:
     * YOURLS/YOURLS, {@code includes/functions-install.php}.
     */
    static final List<YourlsColumn> DEFAULT =
        List.of(KEYWORD, URL, TITLE, TIMESTAMP, IGNORED, CLICKS);

    static List<YourlsColumn> of(SqlTable table) {
      return table.columns().isEmpty()
          ? DEFAULT
          : table.columns().stream().map(YourlsColumn::named).toList();
    }

    static YourlsColumn named(String name) {
      return switch (name.toLowerCase(Locale.ROOT)) {
        case "keyword" -> KEYWORD;
        case "url" -> URL;
        case "title" -> TITLE;
        case "timestamp" -> TIMESTAMP;
        case "clicks" -> CLICKS;
        case "click_time" -> CLICK_TIME;
        case "shorturl" -> SHORT_URL;
        case "referrer" -> REFERRER;
        case "user_agent" -> USER_AGENT;
        case "ip_address" -> IP_ADDRESS;
        case "country_code" -> COUNTRY_CODE;
        default -> IGNORED;
      };
    }

    /** Returns false if the table has further known columns, which may restrict its links. */
    static boolean haveLinks(SqlTable table) {
      return endsWith(table, "url")
          && of(table).containsAll(List.of(KEYWORD, URL))
          && table.columns().stream()
              .noneMatch(name -> named(name) == IGNORED && TableColumn.isKnown(name));
    }

    static boolean haveVisits(SqlTable table) {
      return endsWith(table, "log") && of(table).containsAll(List.of(SHORT_URL, CLICK_TIME));
    }

    /** Each YOURLS installation chooses its own prefix for table names. */
    private static boolean endsWith(SqlTable table, String end) {
      return table.name().toLowerCase(Locale.ROOT).endsWith(end);
    }
  }
}
