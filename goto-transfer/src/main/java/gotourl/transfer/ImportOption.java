package gotourl.transfer;

import static gotourl.text.OptionSpec.SWITCH;
import static gotourl.text.OptionSpec.TEXT;
import static gotourl.text.OptionSpec.text;

import gotourl.text.OptionSpec;
import gotourl.text.OptionSpec.Text;
import gotourl.transfer.file.ImportFormat;
import gotourl.transfer.remote.RemoteInstance.RemoteProduct;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;

/** The options of an import. {@code ImportOptionsParser} validates their values. */
public final class ImportOption {

  public static final OptionSpec FROM =
      OptionSpec.of(
              "from",
              TEXT,
              "The format of the body, one of: " + formats() + ". It is detected by default.")
          .withFlag(
              "from FORMAT",
              "source format, if it is not detected automatically: "
                  + formats()
                  + ". For a URL: "
                  + RemoteProduct.names());

  public static final OptionSpec ON_CONFLICT =
      OptionSpec.of(
              "onConflict",
              new Text("keep", List.of("keep", "replace", "rename", "fail", "update")),
              "How to handle a row whose short code is in use. The value replace changes the fields that the row states, or only the edited cells of Goto's CSV export. "
                  + "The value update applies the source's changes since an earlier import, and keeps edits made in Goto.")
          .withFlag(
              "on-conflict WHAT",
              "what to do if a short code is in use: keep the existing link (default), replace the fields"
                  + " that the file has, rename the imported code, fail, or update the link with an old"
                  + " service's changes while keeping edits made in Goto");

  public static final OptionSpec DOMAIN =
      OptionSpec.of(
              "domain",
              TEXT,
              "The domain for all rows, unless the parameter hosts is set. Use \"default\" for the default domain, or \"own\" to "
                  + "keep the domains of the source.")
          .withFlag(
              "domain HOST",
              "domain for all imported links: one of the server's domains, \"default\" for "
                  + "its default domain, or \"own\" to keep the domains in the source");

  public static final OptionSpec FALLBACK_DOMAIN =
      OptionSpec.of(
              "fallbackDomain",
              TEXT,
              "The domain for rows that name no host, or a provider's host such as bit.ly. It does not apply to Goto's own exports, or if the parameter domain is set.")
          .withFlag(
              "fallback-domain HOST",
              "without -domain: the domain for rows that name no host or a provider's, except in Goto's own exports");

  public static final OptionSpec HOSTS =
      OptionSpec.of(
              "hosts",
              new Text(null, List.of("match", "add")),
              "With match, each row goes into the domain of its short URL if that domain exists. With add, missing domains are created, unless they belong to a provider such as bit.ly. Other rows follow the parameter domain. The default is match, unless the parameter domain is set or the source is an export of Goto. If this parameter is set, the report names the hosts that have no domain yet.")
          .withFlag(
              "hosts WHAT",
              "what to do with the hosts of the short URLs in a file: match them to existing "
                  + "domains (default without -domain), or also add missing domains");

  public static final OptionSpec DEFAULT_LINKS =
      OptionSpec.of(
              "defaultLinks",
              new Text(null, List.of("on", "off")),
              "Whether the domains that the import creates get useDefaultLinks. By default, the source decides.")
          .withFlag(
              "default-links on|off",
              "whether the domains that the import creates also serve the default domain's links "
                  + "(default: as in the source)");

  public static final OptionSpec CHARSET =
      OptionSpec.of("charset", TEXT, "The character encoding of a text file.")
          .withFlag(
              "charset NAME",
              "character encoding of a text file, such as windows-1252 (default: UTF-8; a byte order mark overrides it)");

  public static final OptionSpec ZONE =
      OptionSpec.of("zone", text("UTC"), "The time zone of timestamps that do not specify one.")
          .withFlag(
              "zone ZONE",
              "time zone for timestamps without one, such as Europe/Berlin or +02:00 "
                  + "(default: UTC)");

  public static final OptionSpec COLUMNS =
      OptionSpec.of(
              "columns",
              TEXT,
              "Maps fields to the columns of a table, by name or number. Example: "
                  + "code=Alias,url=Target. Each ignore=NAME names a column that is not read. "
                  + "With prefer=NAME, that column replaces each destination to which it adds parameters. "
                  + "An entry such as 3=title corrects one column, and leaves the others as detected. "
                  + "A column that is mapped to utmSource, utmMedium, utmCampaign, utmTerm, utmContent or utmId sets that parameter in the destination. "
                  + "An unmapped column with such a name fills that parameter if the destination lacks it, unless a UTM cell of the row contradicts the destination.")
          .withFlag(
              "columns LIST",
              "map fields to table columns by name or number, such as code=Alias,url=Target; 3=title corrects one column that -dry-run shows, ignore=NAME skips a column, utmSource=NAME sets the destination's utm_source from one, and prefer=NAME uses one that adds parameters to the destination");

  public static final OptionSpec DATES =
      OptionSpec.of(
              "dates",
              new Text(null, List.of("dmy", "mdy")),
              "Whether 1/2/2024 in a table is 1 February (dmy) or 2 January (mdy).")
          .withFlag("dates ORDER", "dmy or mdy: whether 1/2/2024 is 1 February or 2 January");

  public static final OptionSpec INACTIVE =
      OptionSpec.of(
              "inactive",
              new Text("auto", List.of("disable", "skip", "auto")),
              "How to handle links that a table marks as deleted, disabled, archived or expired. With auto, they are disabled, except that archived links stay enabled unless they are from BL.INK.")
          .withFlag(
              "inactive WHAT",
              "what to do with links marked as deleted, disabled, archived or expired in a "
                  + "table: disable, skip, or auto (default), which disables all but the archived ones");

  public static final OptionSpec VISITS =
      OptionSpec.of(
              "visits",
              new Text("clicks", List.of("clicks", "sum")),
              "Whether past visits are imported as individual clicks or as one total per link.")
          .withFlag(
              "visits WHAT",
              "how to import past visits from Shlink and YOURLS: clicks (with details, the "
                  + "default) or sum (one total per link, which is faster)");

  public static final OptionSpec DRY_RUN =
      OptionSpec.of(
              "dryRun",
              SWITCH,
              "If true, nothing is changed, and the report shows what would happen.")
          .withFlag("dry-run", "change nothing, and report what would happen to the rows");

  public static final OptionSpec ALL_ROWS =
      OptionSpec.of(
              "allRows", SWITCH, "If true, the report lists every row, not only the skipped ones.")
          .withFlag("rows", "report every row, not only those that were not imported");

  public static final OptionSpec SITE =
      OptionSpec.of(
              "site",
              TEXT,
              "The URL of the website that relative destinations such as /new-page belong to.")
          .withFlag(
              "site URL",
              "website that relative destinations such as /new-page belong to, such as https://example.com");

  public static final OptionSpec EXPIRY =
      OptionSpec.of(
              "expiry",
              new Text("end", List.of("start", "end")),
              "Whether a link with an expiry date but no time expires at the start or the end of that day.")
          .withFlag(
              "expiry WHEN",
              "whether a link with an expiry date but no time expires at the start or the end "
                  + "(default) of that day");

  public static final OptionSpec MISSING_CODES =
      OptionSpec.of(
              "missingCodes",
              new Text("reject", List.of("reject", "generate")),
              "How to handle the rows of a table whose short code is empty. A generated code is derived from the destination, so importing the row again creates no second link.")
          .withFlag(
              "missing-codes WHAT",
              "what to do with the rows of a table whose short code is empty: reject them "
                  + "(default), or generate a code from the destination");

  public static final OptionSpec SAMPLES =
      OptionSpec.of(
              "samples",
              new Text("short", List.of("short", "words")),
              "Whether the samples of unused columns are short or show plain words in full. Such a word can be a password.")
          .withFlag(
              "samples WHAT",
              "how to show unused columns: short (default), or words, which can reveal a password");

  public static final List<OptionSpec> ALL =
      List.of(
          FROM,
          ON_CONFLICT,
          DOMAIN,
          HOSTS,
          DEFAULT_LINKS,
          CHARSET,
          ZONE,
          COLUMNS,
          DATES,
          INACTIVE,
          VISITS,
          DRY_RUN,
          ALL_ROWS,
          SITE,
          EXPIRY,
          FALLBACK_DOMAIN,
          MISSING_CODES,
          SAMPLES);

  private ImportOption() {}

  public static String formats() {
    return Arrays.stream(ImportFormat.values())
        .map(ImportFormat::word)
        .collect(Collectors.joining(", "));
  }
}
