package gotourl.transfer.file.table;

import gotourl.link.document.UtmTemplate;
import gotourl.link.field.LinkField;
import gotourl.text.Whitespace;
import gotourl.transfer.model.Diagnostic;
import gotourl.transfer.model.Diagnostic.Code;
import gotourl.transfer.model.ExportedValues;
import gotourl.transfer.model.InvalidRowException;
import gotourl.transfer.model.QuotedText;
import gotourl.transfer.model.SourceLink;
import gotourl.transfer.model.SourceValue;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The known columns of a table of links, with the names that other programs and people use. The
 * first name is the API field name. If a table has several columns for one property, the one whose
 * name is listed first here wins. Names are compared by their letters and digits only, ignoring
 * case. {@link TableHeader} resolves ambiguous names.
 *
 * <p>Only append names, so that files keep their meaning. For the code and the target, a new name
 * instead gets one more {@code +} than the names in the last release, and can have any rank. It
 * counts only if the names with fewer do not give both columns.
 *
 * <p>Sources of the names, all read in 2026:
 *
 * <ul>
 *   <li>Shlink's web client: shlinkio/shlink-web-component, {@code ExportShortUrlsBtn.tsx};
 *       Shlink's {@code short-url:list}: shlinkio/shlink, {@code ListShortUrlsCommand.php}; what it
 *       imports itself: shlinkio/shlink-importer, {@code CsvImporter.php} (tags between {@code |})
 *   <li>YOURLS: the table {@code yourls_url}, {@code functions-install.php}; {@code source, target,
 *       hits} of GautamGupta/YOURLS-Import-Export, {@code fileio/csv.php}, which writes a code as
 *       {@code /code/}
 *   <li>Bitly: the fields of a Bitlink, dev.bitly.com ({@code link, long_url, created_at, tags});
 *       its exports: baronunread/rdyrct and AmoabaKelvin/ishortn.ink, their tests
 *   <li>Rebrandly: developers.rebrandly.com/docs/link-entity
 *   <li>Short.io: the fields of its API and of its importer, Short-io/shortio-cli
 *   <li>chhoto: SinTan1729/chhoto-url, {@code script.js} and the API ({@code shortlink, longlink,
 *       hits, expiry_time, notes}); its short link is only a code, and its time 0 means none
 *   <li>tiny.cc: tiny.cc/tiny/csv_examples; Dub: {@code key, url, clicks}
 *   <li>WordPress: the plugins Redirection ({@code source, target, regex, code, type, hits, title,
 *       status}) and Pretty Links ({@code url, slug, name, redirect_type})
 *   <li>Cloudflare's bulk redirects: developers.cloudflare.com, "URL redirect parameters"
 * </ul>
 */
public final class TableColumn implements Comparable<TableColumn> {

  /** The columns in the order in which the cells of a row are parsed. */
  private static final List<TableColumn> ALL = new ArrayList<>();

  /** The columns that have each normalized name, in the order of {@link #ALL}. */
  private static final Map<String, List<TableColumn>> BY_NAME = new HashMap<>();

  /** The {@link #generation} of each name. */
  private static final Map<String, Integer> GENERATIONS = new HashMap<>();

  public static final TableColumn CODE =
      add(
          FileKind.ANY,
          Necessity.REQUIRED,
          (cell, link) -> link.code = Whitespace.trim(cell),
          """
          shortCode code keyword slashtag slug backHalf customBackHalf alias customAlias
          customSlug customCode customPath vanity shortId shortKey shortPath +shortcut +shortName
          kürzel kurzcode hash key path source sourceUrl from redirectFrom oldUrl oldPath oldAddress
          +sourcePath +fromPath +fromUrl +urlFrom +origin ++legacyUrl ++legacyPath ++oldUri ++oldLink
          ++sourceUri ++fromUri ++pathFrom ++requestPath
          """);
  public static final TableColumn SHORT_URL =
      add(
          FileKind.ANY,
          Necessity.REQUIRED,
          (cell, link) -> link.shortUrl = Whitespace.trim(cell),
          """
          shortUrl shortLink bitlink shortenedUrl shortenedLink tinyUrl tinyLink goLink prettyUrl
          prettyLink trackingLink shortAddress urlShort linkShort short kurzlink kurzUrl kurzeUrl
          lienCourt urlCourte enlaceCorto urlCorta linkBreve korteLink
          """);

  /** A link's custom short URL, which is imported instead of its generated short URL. */
  static final TableColumn CUSTOM_URL =
      add(
          FileKind.ANY,
          Necessity.REQUIRED,
          (cell, link) -> link.customUrl = Whitespace.trim(cell),
          """
          customUrl customLink customBitlink customBitlinks customShortUrl customShortLink
          vanityUrl brandedLink
          """);

  public static final TableColumn TARGET =
      add(
          FileKind.ANY,
          Necessity.REQUIRED,
          (cell, link) -> link.target = Whitespace.trim(cell),
          """
          longUrl originalUrl destinationUrl destination targetUrl target longLink fullUrl newUrl
          redirectUrl redirectTo redirectsTo originalLink destinationLink destinationAddress
          targetLink targetAddress newAddress newPath finalUrl landingPage landingPageUrl
          landingUrl urlLong linkLong ziel zielUrl zielAdresse zielLink langeUrl urlDestination
          urlDeDestination cible destino urlDeDestino destinazione doel doelUrl +toUrl +urlTo
          +actionData ++toPath ++targetPath ++destinationPath ++redirectPath ++pathTo ++newUri
          ++newLink ++targetUri ++toUri url urls uri to long original website webAddress webpage
          """);
  static final TableColumn DOMAIN =
      add(
          FileKind.ANY,
          Necessity.REQUIRED,
          (cell, link) -> link.domain = Whitespace.trim(cell),
          "domain hostname host domainName customDomain shortDomain");
  static final TableColumn TITLE =
      add(
          FileKind.ANY,
          Necessity.OPTIONAL,
          (cell, link) -> link.title = cell,
          "title linkTitle pageTitle titel titre título titolo name linkName");
  static final TableColumn NOTE =
      add(
          FileKind.ANY,
          Necessity.OPTIONAL,
          (cell, link) -> link.note = cell,
          """
          note notes description comment comments linkDescription remark remarks notiz bemerkung
          beschreibung kommentar
          """);
  public static final TableColumn TAGS =
      add(
          FileKind.ANY,
          Necessity.OPTIONAL,
          (cell, link) -> link.tags = TagCell.parse(cell, link.hasLiteralLists()),
          "tags tag labels label schlagwörter");
  static final TableColumn ENABLED =
      add(
          FileKind.ANY,
          Necessity.REQUIRED,
          (cell, link) -> link.enabled(cell),
          "enabled isEnabled active isActive aktiv");
  static final TableColumn VALID_SINCE =
      add(
          LinkField.VALID_SINCE,
          Necessity.REQUIRED,
          "validFrom startsAt startAt startsOn startDate startTime activeFrom");
  static final TableColumn VALID_UNTIL =
      add(
          LinkField.VALID_UNTIL,
          Necessity.REQUIRED,
          """
          validTo validTill expiresAt expiredAt expireAt expires expiresOn expireIn expiryTime
          expiryDate expiry expireDate expirationDate expirationTime expiration endDate endsAt
          endAt endsOn endTime activeUntil ablaufdatum gültigBis expireOn expireTime expiryAt
          expirationAt expiresDate validThrough deleteOn
          """);

  /** The date on which BL.INK stops redirecting a link. */
  static final TableColumn ARCHIVE_ON =
      add(
          FileKind.ANY,
          Necessity.REQUIRED,
          (cell, link) -> link.expireBy(cell),
          "archiveOn autoArchiveDate");

  static final TableColumn FORWARD_QUERY =
      add(
          LinkField.FORWARD_QUERY,
          Necessity.OPTIONAL,
          "forwardParameters paramForwarding preserveQueryString preserveQueryParams "
              + "redirectWithQuery");
  static final TableColumn REDIRECT_STATUS =
      add(
          FileKind.ANY,
          Necessity.OPTIONAL,
          (cell, link) -> link.redirectStatus(cell),
          LinkField.REDIRECT_STATUS.label() + " redirectType redirectionType redirectCode");
  static final TableColumn MAX_VISITS =
      add(
          LinkField.MAX_VISITS,
          Necessity.REQUIRED,
          "maximumVisits maxClicks maxHits clickLimit clicksLimit visitLimit maxUses maxViews "
              + "usageLimit viewLimit visitsLimit");
  static final TableColumn SINGLE_USE =
      add(
          FileKind.ANY,
          Necessity.REQUIRED,
          (cell, link) -> link.singleUse(cell),
          "singleUse isSingleUse oneTime isOneTime oneTimeUse burnAfterReading");
  static final TableColumn RULES =
      add(FileKind.GOTO, Necessity.REQUIRED, TableColumn::readRules, "rules");
  static final TableColumn HAS_PASSWORD =
      add(
          FileKind.ANY,
          Necessity.REQUIRED,
          TableColumn::rejectProtected,
          "hasPassword passwordProtected isPasswordProtected requiresPassword");
  public static final TableColumn PASSWORD =
      add(
          FileKind.ANY,
          Necessity.REQUIRED,
          TableColumn::rejectPassword,
          "password passwordHash passwort hashedPassword passwordDigest linkPassword passphrase "
              + "passcode accessCode pwd");

  /** The restrictions that a link cannot get from a table. */
  static final TableColumn RESTRICTION =
      add(
          FileKind.ANY,
          Necessity.REQUIRED,
          (cell, link) -> link.restriction(cell),
          """
          restricted isRestricted protected isProtected secret isSecret requireAuth requiresAuth
          authRequired requireLogin requiresLogin loginRequired allowedIps ipWhitelist ipAllowlist
          allowedCountries blockedCountries allowedEmails allowedUsers
          """);

  /** A PIN, unless the cell is a boolean that pins the link to the top of a list. */
  static final TableColumn PIN =
      add(
          FileKind.ANY,
          Necessity.REQUIRED,
          (cell, link) -> link.restriction(cell.strip().matches("\\d{3,}") ? "true" : "false"),
          "pin");

  static final TableColumn TTL =
      add(FileKind.ANY, Necessity.REQUIRED, (cell, link) -> link.ttl(cell), "ttl expirationTtl");

  /** Polr serves a link that has a secret key only at {@code /CODE/SECRET}. */
  static final TableColumn SECRET_KEY =
      add(
          FileKind.ANY,
          Necessity.REQUIRED,
          (cell, link) -> link.secretKey = Whitespace.trim(cell),
          "secretKey");

  /** A field that {@code -columns} accepts, but that is reported like any ignored column. */
  static final TableColumn TARGETING =
      add(FileKind.ANY, Necessity.OPTIONAL, (_, _) -> {}, "targeting");

  static final TableColumn MATCH_TYPE =
      add(
          FileKind.ANY,
          Necessity.REQUIRED,
          (cell, link) -> link.redirect.matchType(cell, link),
          "matchType matching matchMode comparison");
  static final TableColumn PERMANENT =
      add(
          FileKind.ANY,
          Necessity.OPTIONAL,
          (cell, link) -> link.redirect.permanent(cell),
          "permanent isPermanent");
  static final TableColumn REGEX =
      add(
          FileKind.ANY,
          Necessity.REQUIRED,
          (cell, link) -> link.redirect.isRegex |= SourceValue.flag(cell),
          "regex isRegex");
  static final TableColumn STATUS_CODE =
      add(
          FileKind.ANY,
          Necessity.OPTIONAL,
          (cell, link) -> link.redirect.status(cell),
          "statusCode httpStatus httpStatusCode httpCode responseCode actionCode headerCode");
  static final TableColumn INCLUDE_SUBDOMAINS =
      add(
          FileKind.ANY,
          Necessity.OPTIONAL,
          (cell, link) -> link.redirect.includesSubdomains = link.redirect.cloudflareFlag(cell),
          "includeSubdomains");
  static final TableColumn SUBPATH_MATCHING =
      add(
          FileKind.ANY,
          Necessity.REQUIRED,
          (cell, link) -> link.redirect.matchesSubpaths = link.redirect.cloudflareFlag(cell),
          "subpathMatching");
  static final TableColumn PRESERVE_PATH_SUFFIX =
      add(
          FileKind.ANY,
          Necessity.REQUIRED,
          (cell, link) -> link.redirect.keepsPathSuffix = link.redirect.cloudflareFlag(cell),
          "preservePathSuffix");
  static final TableColumn VERSION =
      add(
          FileKind.GOTO,
          Necessity.OPTIONAL,
          (cell, link) ->
              link.version = OptionalInt.of(SourceValue.between(1, Integer.MAX_VALUE, cell)),
          "version");
  static final TableColumn CREATED_AT =
      add(
          FileKind.ANY,
          Necessity.OPTIONAL,
          (cell, link) -> link.created = link.time(cell),
          """
          createdAt created dateCreated createdDate createdOn createdTime creationDate
          creationTime createDate createTime insertedAt dateAdded addedAt addedOn added timestamp
          erstelltAm erstellt date datum
          """);
  static final TableColumn CHANGED_AT =
      add(
          FileKind.GOTO,
          Necessity.OPTIONAL,
          (cell, link) -> link.changed = link.time(cell),
          "changedAt");

  static final TableColumn STATE =
      add(FileKind.GOTO, Necessity.OPTIONAL, (cell, link) -> link.state(cell), "state");

  static final TableColumn STATUS =
      add(FileKind.ANY, Necessity.OPTIONAL, TableColumn::readStatus, "status linkStatus state");
  static final TableColumn DELETED =
      addInactive("deleted", "isDeleted deletedAt trashed isTrashed removed");
  static final TableColumn DISABLED =
      addInactive(
          "disabled",
          "isDisabled disabledAt inactive isInactive paused deactivated isPaused suspended "
              + "isSuspended revoked revokedAt draft isDraft");
  static final TableColumn ARCHIVED =
      add(
          FileKind.ANY,
          Necessity.OPTIONAL,
          (cell, link) -> link.archived(cell),
          "archived isArchived archivedAt");
  static final TableColumn BANNED =
      addInactive("banned", "isBanned bannedAt blocked isBlocked unsafe");
  static final TableColumn EXPIRED = addInactive("expired", "isExpired");
  static final TableColumn VISITS_COUNTED =
      add(
          FileKind.GOTO,
          Necessity.REQUIRED,
          (cell, link) -> link.counted = SourceValue.between(0, Integer.MAX_VALUE, cell),
          "visitsCounted");
  static final TableColumn VISITS =
      add(
          LinkField.IMPORTED_VISITS,
          Necessity.OPTIONAL,
          """
          visits visitsCount visitCount totalVisits clicksForAllTime allTimeClicks totalClicks
          clicks clickCount clicksCount engagementsMaxHistory totalEngagements engagements hits
          hitCount views klicks aufrufe
          """);
  static final TableColumn MOVED_TO =
      add(
          FileKind.GOTO,
          Necessity.REQUIRED,
          (cell, link) ->
              link.settings(settings -> settings.withMovedTo(Optional.of(cell.strip()))),
          "movedTo");
  static final TableColumn PREVIOUS_CODES =
      add(
          FileKind.GOTO,
          Necessity.REQUIRED,
          (cell, link) -> link.previousCodes = link.codes(cell),
          "formerCodes");

  static final TableColumn EXPORTED_AS =
      add(
          FileKind.GOTO,
          Necessity.OPTIONAL,
          (cell, link) -> link.exportedAs = Optional.of(cell.strip()),
          ExportedValues.COLUMN);

  static final TableColumn OWNER =
      add(FileKind.ANY, Necessity.OPTIONAL, (cell, link) -> link.owner(cell), "owner ownerEmail");

  static final TableColumn PRIVATE =
      add(
          FileKind.ANY,
          Necessity.REQUIRED,
          (cell, link) -> link.setPrivate(SourceValue.flag(cell)),
          "private isPrivate");
  static final TableColumn VISIBILITY =
      add(FileKind.ANY, Necessity.REQUIRED, (cell, link) -> link.visibility(cell), "visibility");

  static {
    // The remaining simple fields are recognized only by their API names.
    for (LinkField field : SourceLink.PARSED_FIELDS) {
      if (named(field.label(), true).isEmpty()) {
        var _ = add(field, Necessity.OPTIONAL, "");
      }
    }
  }

  /** The parameters that are added to the target. {@link TableLayouts} finds their columns. */
  static final List<TableColumn> UTM =
      Stream.concat(UtmTemplate.PARAMETERS.stream(), Stream.of("id"))
          .map(TableColumn::addUtm)
          .toList();

  static final TableColumn UTM_ID = UTM.getLast();

  static final Set<TableColumn> SHORT_URLS = Set.of(SHORT_URL, CUSTOM_URL);

  /** The columns in which placeholders such as {@code NULL} or {@code -} are taken literally. */
  public static final Set<TableColumn> VERBATIM = Set.of(CODE, SHORT_URL, TARGET);

  /** The free-text columns, in which only a database's NULL marker is treated as an empty cell. */
  static final Set<TableColumn> FREE_TEXT = Set.of(CUSTOM_URL, DOMAIN, TITLE, NOTE, TAGS);

  /** The columns that a table may have several of. Each is read, so that none is overlooked. */
  static final Set<TableColumn> REPEATABLE =
      Set.of(ENABLED, HAS_PASSWORD, PASSWORD, RESTRICTION, DELETED, DISABLED, BANNED);

  /** The files in which a column is recognized. */
  private enum FileKind {
    ANY,
    /** Recognized only in files that Goto wrote. Elsewhere, the name may mean something else. */
    GOTO
  }

  /** Decides what happens if a cell is invalid. */
  private enum Necessity {
    /** The row is rejected, because the link might get a wrong target or lose a restriction. */
    REQUIRED,
    /** The invalid cell is ignored, and the rest of the row is imported. */
    OPTIONAL
  }

  /** Ambiguous names for the code column. They are ignored if there is a short URL column. */
  private static final List<String> AMBIGUOUS_CODE_NAMES =
      List.of("hash", "key", "path", "source", "sourceurl", "from", "origin");

  /** Parses a cell into a link. Blank cells are skipped unless {@link #keepsBlanks} is true. */
  interface CellParser {
    void read(String cell, TableLink link) throws InvalidRowException;
  }

  private final int position = ALL.size();
  private final FileKind kind;
  private final Necessity need;
  private final CellParser parser;
  private final List<String> names = new ArrayList<>();
  private final String label;

  private TableColumn(FileKind kind, Necessity need, CellParser parser, String[] names) {
    this.kind = kind;
    this.need = need;
    this.parser = parser;
    this.label = names[0];
    for (String name : names) {
      this.names.add(ColumnName.normalize(name));
      GENERATIONS.put(this.names.getLast(), name.lastIndexOf('+') + 1);
    }
  }

  /** Defines a column. Its names are separated by whitespace. */
  private static TableColumn add(FileKind kind, Necessity need, CellParser parser, String names) {
    ALL.add(new TableColumn(kind, need, parser, names.split("\\s+")));
    TableColumn column = ALL.getLast();
    column.names.forEach(name -> BY_NAME.computeIfAbsent(name, _ -> new ArrayList<>()).add(column));
    return column;
  }

  private static TableColumn add(LinkField field, Necessity need, String aliases) {
    return add(
        FileKind.ANY, need, (cell, link) -> link.set(field, cell), field.label() + " " + aliases);
  }

  private static TableColumn addInactive(String state, String aliases) {
    return add(
        FileKind.ANY,
        Necessity.REQUIRED,
        (cell, link) -> link.inactive(state, cell),
        state + " " + aliases);
  }

  private static TableColumn addUtm(String parameter) {
    String name = "utm_" + parameter;
    String[] names = {
      "utm" + parameter.substring(0, 1).toUpperCase(Locale.ROOT) + parameter.substring(1)
    };
    ALL.add(
        new TableColumn(
            FileKind.ANY, Necessity.REQUIRED, (cell, link) -> link.setUtm(name, cell), names));
    return ALL.getLast();
  }

  /** Parses a list of rules in JSON, and rejects a link whose cell has only their number. */
  private static void readRules(String cell, TableLink link) throws InvalidRowException {
    if (!cell.strip().matches("[\\d.,]+")) {
      link.rules = SourceValue.isFalse(cell) ? List.of() : JsonRules.parse(cell);
    } else if (SourceValue.count(cell) > 0) {
      throw new InvalidRowException(
          QuotedText.of(cell.strip()) + ": the link has rules, but the file does not contain them",
          Code.RULES_MISSING.of());
    }
  }

  private static void rejectProtected(String cell, TableLink link) throws InvalidRowException {
    if (SourceValue.flag(cell)) {
      throw new InvalidRowException(
          "is true, but the file does not contain the link's password", Code.PASSWORD_MISSING.of());
    }
  }

  /**
   * Rejects a row that has a password. The error message omits the value, so that the password does
   * not appear in the report.
   */
  private static void rejectPassword(String cell, TableLink link) throws InvalidRowException {
    throw new InvalidRowException(
        "is set, but password-protected links cannot be imported from this file",
        Code.PASSWORD_MISSING.of());
  }

  /** Parses a word such as "active", or an HTTP status. */
  private static void readStatus(String cell, TableLink link) throws InvalidRowException {
    if (RedirectCells.isStatus(cell)) {
      link.redirect.status(cell);
    }
    if (!RedirectCells.isRedirectStatus(cell)) {
      link.status(cell.replace("!", ""));
    }
  }

  static TableColumn[] values() {
    return ALL.toArray(TableColumn[]::new);
  }

  @Override
  public int compareTo(TableColumn other) {
    return Integer.compare(position, other.position);
  }

  /** Returns whether the cells hold text, as opposed to numbers, times or booleans. */
  boolean holdsText() {
    return VERBATIM.contains(this)
        || FREE_TEXT.contains(this)
        || UTM.contains(this)
        || this == OWNER
        || this == SECRET_KEY
        || this == MOVED_TO
        || this == EXPORTED_AS
        || this == PREVIOUS_CODES;
  }

  public String label() {
    return label;
  }

  /** Returns the normalized names, ordered by {@link #rank}. */
  List<String> names() {
    return List.copyOf(names);
  }

  /** Returns the priority of one of this column's names. The lowest number wins. */
  int rank(String name) {
    return names.indexOf(ColumnName.normalize(name));
  }

  /** Returns whether a cell with only whitespace counts as a value. */
  boolean keepsBlanks() {
    return this == TITLE || this == NOTE;
  }

  /** Returns whether an invalid cell is ignored rather than causing the row to be rejected. */
  public boolean isOptional() {
    return need == Necessity.OPTIONAL;
  }

  boolean isGotoOnly() {
    return kind == FileKind.GOTO;
  }

  /**
   * Finds a column by any of its names.
   *
   * @param isOurs whether Goto wrote the file
   */
  public static Optional<TableColumn> named(String name, boolean isOurs) {
    return BY_NAME.getOrDefault(ColumnName.normalize(name), List.of()).stream()
        .filter(column -> isOurs || !column.isGotoOnly())
        .findFirst();
  }

  /** Finds the one of the {@link #UTM} columns that has this name. */
  static Optional<TableColumn> utm(String name) {
    return UTM.stream().filter(column -> column.rank(name) == 0).findFirst();
  }

  /** Returns {@link #RULES} if that column has this name. */
  public static Optional<TableColumn> rules(String name) {
    return Optional.of(RULES).filter(column -> column.rank(name) == 0);
  }

  /** Returns whether a column with this name is read from other products' files. */
  public static boolean isKnown(String name) {
    return named(name, false).isPresent();
  }

  /** Returns whether a column with this name has a value besides a product's code and target. */
  public static boolean addsField(String name) {
    return isKnown(name) && generation(name) == 0;
  }

  /** Returns the number of {@code +} before a name in its list, or 0 if it is unknown. */
  static int generation(String name) {
    return GENERATIONS.getOrDefault(ColumnName.normalize(name), 0);
  }

  /** Returns whether this name means the code column only if there is no short URL column. */
  static boolean isAmbiguousCodeName(String name) {
    return AMBIGUOUS_CODE_NAMES.contains(ColumnName.normalize(name));
  }

  void read(String cell, TableLink link) throws InvalidRowException {
    try {
      parser.read(cell, link);
    } catch (InvalidRowException fault) {
      Diagnostic diagnostic =
          fault.diagnostic().code() == Code.NONE ? Code.INVALID_VALUE.of(cell) : fault.diagnostic();
      throw new InvalidRowException(label + " " + fault.reason(), diagnostic);
    }
  }
}
