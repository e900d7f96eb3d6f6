package gotourl.transfer.file;

import gotourl.transfer.redirects.TargetSite;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.Optional;

/**
 * Options for reading a text file.
 *
 * @param charset the encoding, or empty to detect it
 * @param zone the time zone for times that do not specify one
 * @param site the site that relative targets belong to
 * @param assumesZone whether the zone is only the default, which the report then mentions
 */
public record TextOptions(
    Optional<Charset> charset,
    ZoneId zone,
    TableOptions table,
    TargetSite site,
    boolean assumesZone,
    OwnUrls ownUrls) {

  public static final TextOptions DEFAULT = new TextOptions(Optional.empty(), ZoneOffset.UTC);

  /** Returns these options for text that has already been converted to UTF-8. */
  TextOptions inUtf8() {
    return new TextOptions(
        Optional.of(StandardCharsets.UTF_8), zone, table, site, assumesZone, ownUrls);
  }

  TextOptions inZone(ZoneId stated) {
    return new TextOptions(charset, stated, table, site, false, ownUrls);
  }

  public TextOptions(Optional<Charset> charset, ZoneId zone, TableOptions table) {
    this(charset, zone, table, TargetSite.NONE, false, OwnUrls.NONE);
  }

  public TextOptions(Optional<Charset> charset, ZoneId zone) {
    this(charset, zone, TableOptions.DEFAULT);
  }
}
