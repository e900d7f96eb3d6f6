package gotourl.transfer.file;

import gotourl.transfer.click.PastVisits;
import gotourl.transfer.file.SqlTokens.Kind;
import gotourl.transfer.model.InvalidRowException;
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

/** Builds a link or a visit from one row of YOURLS' tables, value by value. */
final class YourlsRow {

  private final List<YourlsColumn> columns;
  private final Map<YourlsColumn, String> values = new EnumMap<>(YourlsColumn.class);
  private int count;
  private String damage = "";

  YourlsRow(List<YourlsColumn> columns) {
    this.columns = columns;
  }

  void add(SqlTokens token, boolean isNegative) {
    YourlsColumn column = count < columns.size() ? columns.get(count) : YourlsColumn.IGNORED;
    count++;
    if (column == YourlsColumn.IGNORED) {
      return;
    }
    if (damage.isEmpty()) {
      damage = token.damage();
    }
    boolean isNull = token.kind() == Kind.WORD && token.isWord("NULL");
    values.put(column, isNull ? "" : isNegative ? "-" + token.text() : token.text());
  }

  private String value(YourlsColumn column) {
    return values.getOrDefault(column, "");
  }

  /** Prefix for error messages: the row's code, if known. */
  String messagePrefix() {
    String code = value(YourlsColumn.KEYWORD) + value(YourlsColumn.SHORT_URL);
    return code.isEmpty() ? "" : QuotedText.code(code) + ": ";
  }

  private void rejectDamaged() throws InvalidRowException {
    if (!damage.isEmpty()) {
      throw new InvalidRowException(damage);
    }
    if (count != columns.size()) {
      throw new InvalidRowException(
          count + " values in this row, but the table has " + columns.size() + " columns");
    }
  }

  Row link(long line, ZoneId zone) {
    try {
      rejectDamaged();
      Optional<Instant> created = SourceTime.read(value(YourlsColumn.TIMESTAMP), zone);
      long visits = SourceValue.count(value(YourlsColumn.CLICKS));
      return new Row.Read(
          new RowPosition(RowPosition.Unit.LINE, line),
          SourceLink.of(value(YourlsColumn.KEYWORD), value(YourlsColumn.URL))
              .withTitle(value(YourlsColumn.TITLE))
              .withVisits(visits)
              .withOrigin(origin -> created.map(origin::withCreated).orElse(origin)));
    } catch (InvalidRowException fault) {
      return YourlsDump.unreadable(line, messagePrefix() + fault.reason());
    }
  }

  Row visit(long line, ZoneId zone, PastVisits visits) {
    RowPosition place = new RowPosition(RowPosition.Unit.LINE, line);
    try {
      rejectDamaged();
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

    /** The maximum number of columns. Even with plugins, a YOURLS table never has more. */
    static final int MAX_COUNT = 256;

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

    static boolean haveLinks(List<YourlsColumn> columns) {
      return columns.contains(KEYWORD) && columns.contains(URL);
    }

    static boolean haveVisits(List<YourlsColumn> columns) {
      return columns.contains(SHORT_URL) && columns.contains(CLICK_TIME);
    }
  }
}
