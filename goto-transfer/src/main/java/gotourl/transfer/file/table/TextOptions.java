package gotourl.transfer.file.table;

import gotourl.transfer.model.ColumnReading;
import gotourl.transfer.redirects.TargetSite;
import java.nio.charset.Charset;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Options for reading a text file.
 *
 * @param charset the encoding, or empty if none is stated, which means UTF-8
 * @param zone the time zone for times that do not specify one
 * @param site the site that relative targets belong to
 * @param assumesZone whether the zone is only the default, which the report then mentions
 * @param readings receives the reading of a table, and again once all its rows have been read
 */
public record TextOptions(
    Optional<Charset> charset,
    ZoneId zone,
    TableOptions table,
    TargetSite site,
    boolean assumesZone,
    OwnUrls ownUrls,
    Consumer<ColumnReading> readings) {

  public static final TextOptions DEFAULT = new TextOptions(Optional.empty(), ZoneOffset.UTC);

  public TextOptions withCharset(Optional<Charset> stated) {
    return new TextOptions(stated, zone, table, site, assumesZone, ownUrls, readings);
  }

  public TextOptions withTable(TableOptions other) {
    return new TextOptions(charset, zone, other, site, assumesZone, ownUrls, readings);
  }

  public TextOptions inZone(ZoneId stated) {
    return new TextOptions(charset, stated, table, site, false, ownUrls, readings);
  }

  public TextOptions reportingTo(Consumer<ColumnReading> other) {
    return new TextOptions(charset, zone, table, site, assumesZone, ownUrls, other);
  }

  /** Returns the options for a table after the one that the reading describes. */
  public TextOptions forLaterTable(boolean hasSameColumns) {
    TableOptions own = hasSameColumns ? table : table.with(ColumnCorrections.NONE);
    return new TextOptions(charset, zone, own, site, assumesZone, ownUrls);
  }

  public TextOptions(
      Optional<Charset> charset,
      ZoneId zone,
      TableOptions table,
      TargetSite site,
      boolean assumesZone,
      OwnUrls ownUrls) {
    this(charset, zone, table, site, assumesZone, ownUrls, _ -> {});
  }

  public TextOptions(Optional<Charset> charset, ZoneId zone, TableOptions table) {
    this(charset, zone, table, TargetSite.NONE, false, OwnUrls.NONE);
  }

  public TextOptions(Optional<Charset> charset, ZoneId zone) {
    this(charset, zone, TableOptions.DEFAULT);
  }
}
