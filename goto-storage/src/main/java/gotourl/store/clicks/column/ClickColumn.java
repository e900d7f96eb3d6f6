package gotourl.store.clicks.column;

import gotourl.click.Click;
import gotourl.click.Click.Campaign;
import gotourl.click.ClickBuilder;
import gotourl.click.Dimension;
import gotourl.parquet.ParquetColumn;
import gotourl.parquet.ParquetColumn.ColumnType;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.function.Function;

/**
 * The columns of a click file, in stored order. Optional columns hold the details that are removed
 * from old clicks (see {@link #isKept}).
 */
@SuppressWarnings("ImmutableEnumChecker") // ParquetColumn is an immutable record.
public enum ClickColumn {
  LINK("link", ColumnType.LONG),
  /** The time rounded down to the minute, or to 15 minutes once the details are removed. */
  TIME("time", ColumnType.TIME),
  /** The second within the minute. */
  SECOND("second", ColumnType.INTEGER, true),
  TARGET("target", ColumnType.INTEGER),
  BOT("bot", ColumnType.BOOLEAN),
  REFERRER("referrer", ColumnType.TEXT),
  REFERRER_PAGE("referrer_page", ColumnType.TEXT, true),
  COUNTRY("country", ColumnType.TEXT),
  LANGUAGE("language", ColumnType.TEXT),
  BROWSER("browser", ColumnType.TEXT),
  SYSTEM("system", ColumnType.TEXT),
  DEVICE("device", ColumnType.TEXT),
  VISITOR("visitor", ColumnType.UNSIGNED, true),
  /** Whether this is the visitor's first click on this link on this UTC day. */
  FIRST_ON_LINK("first_on_link", ColumnType.BOOLEAN),
  /** Whether this is the visitor's first click on any link on this UTC day. */
  FIRST_TODAY("first_today", ColumnType.BOOLEAN),
  QR("qr", ColumnType.BOOLEAN),
  RULE("rule", ColumnType.TEXT),
  UTM_SOURCE("utm_source", ColumnType.TEXT),
  UTM_MEDIUM("utm_medium", ColumnType.TEXT),
  UTM_CAMPAIGN("utm_campaign", ColumnType.TEXT),
  REGION("region", ColumnType.TEXT),
  CITY("city", ColumnType.TEXT),
  PATH("path", ColumnType.TEXT, true);

  /** The columns of version 0 of the format. Later versions only add columns at the end. */
  public static final List<ClickColumn> VERSION_0 = List.copyOf(EnumSet.range(LINK, FIRST_TODAY));

  /** The columns that are not in {@link #VERSION_0}. */
  public static final List<ClickColumn> ADDED =
      List.copyOf(EnumSet.complementOf(EnumSet.copyOf(VERSION_0)));

  public static final List<ClickColumn> TEXTS =
      Arrays.stream(values()).filter(ClickColumn::isText).toList();

  public static final List<ParquetColumn> SCHEMA =
      Arrays.stream(values()).map(ClickColumn::column).toList();

  private static final int[] TEXT_INDEXES =
      Arrays.stream(values()).mapToInt(TEXTS::indexOf).toArray();

  private final ParquetColumn column;

  ClickColumn(String name, ColumnType type) {
    this(name, type, false);
  }

  ClickColumn(String name, ColumnType type, boolean isOptional) {
    this.column = new ParquetColumn(name, type, isOptional);
  }

  public ParquetColumn column() {
    return column;
  }

  /** Returns whether this column remains after the details of old clicks are removed. */
  public boolean isKept() {
    return !column.isOptional();
  }

  /** Returns this column's index in {@link #TEXTS}. */
  @SuppressWarnings("EnumOrdinal") // The enum ordinal is never persisted.
  int textIndex() {
    return TEXT_INDEXES[ordinal()];
  }

  public boolean isText() {
    return column.type() == ColumnType.TEXT;
  }

  /** Sets all strings of a click, given the value of each of the {@link #TEXTS}. */
  public static ClickBuilder withTexts(ClickBuilder click, Function<ClickColumn, String> texts) {
    return click
        .referrer(texts.apply(REFERRER))
        .referrerPage(texts.apply(REFERRER_PAGE))
        .country(texts.apply(COUNTRY))
        .language(texts.apply(LANGUAGE))
        .browser(texts.apply(BROWSER))
        .system(texts.apply(SYSTEM))
        .device(texts.apply(DEVICE))
        .storedRule(texts.apply(RULE))
        .campaign(
            new Campaign(
                texts.apply(UTM_SOURCE), texts.apply(UTM_MEDIUM), texts.apply(UTM_CAMPAIGN)))
        .region(texts.apply(REGION))
        .city(texts.apply(CITY))
        .path(texts.apply(PATH));
  }

  /** Returns a click's value for this column, which must be one of {@link #TEXTS}. */
  public String text(Click click) {
    return switch (this) {
      case REFERRER -> click.referrer();
      case REFERRER_PAGE -> click.referrerPage();
      case COUNTRY -> click.country();
      case LANGUAGE -> click.language();
      case BROWSER -> click.browser();
      case SYSTEM -> click.system();
      case DEVICE -> click.device();
      case RULE -> click.storedRule();
      case UTM_SOURCE -> click.campaign().source();
      case UTM_MEDIUM -> click.campaign().medium();
      case UTM_CAMPAIGN -> click.campaign().name();
      case REGION -> click.region();
      case CITY -> click.city();
      case PATH -> click.path();
      default -> throw new IllegalArgumentException(this + " is not a string column");
    };
  }

  /** Returns the column of a stored dimension. */
  static ClickColumn of(Dimension dimension) {
    return switch (dimension) {
      case LINK -> LINK;
      case REFERRER -> REFERRER;
      case REFERRER_PAGE -> REFERRER_PAGE;
      case COUNTRY -> COUNTRY;
      case LANGUAGE -> LANGUAGE;
      case BROWSER -> BROWSER;
      case SYSTEM -> SYSTEM;
      case DEVICE -> DEVICE;
      case TARGET -> TARGET;
      case RULE -> RULE;
      case UTM_SOURCE -> UTM_SOURCE;
      case UTM_MEDIUM -> UTM_MEDIUM;
      case UTM_CAMPAIGN -> UTM_CAMPAIGN;
      case QR -> QR;
      case REGION -> REGION;
      case CITY -> CITY;
      case PATH -> PATH;
      case SOURCE, CHANNEL, CHANNEL_GROUP, FULL_REGION, FULL_CITY ->
          throw new IllegalArgumentException(dimension + " is not stored");
    };
  }
}
