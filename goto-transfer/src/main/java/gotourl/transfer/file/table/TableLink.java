package gotourl.transfer.file.table;

import gotourl.link.ImportOrigin;
import gotourl.link.LinkContent;
import gotourl.link.LinkMetadata;
import gotourl.link.LinkSettings;
import gotourl.link.code.DomainKey;
import gotourl.link.domain.DomainName;
import gotourl.link.field.LinkField;
import gotourl.link.rule.Rule.RuleText;
import gotourl.owner.Owner;
import gotourl.text.Whitespace;
import gotourl.transfer.file.table.TableOptions.Inactive;
import gotourl.transfer.model.DateOrder;
import gotourl.transfer.model.Diagnostic;
import gotourl.transfer.model.Diagnostic.Code;
import gotourl.transfer.model.ExportedCells;
import gotourl.transfer.model.FieldValues;
import gotourl.transfer.model.InvalidRowException;
import gotourl.transfer.model.QuotedText;
import gotourl.transfer.model.Respelling;
import gotourl.transfer.model.SourceLink;
import gotourl.transfer.model.SourceLink.SourceName;
import gotourl.transfer.model.SourceTime;
import gotourl.transfer.model.SourceValue;
import java.time.Instant;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.UnaryOperator;

/** A mutable link, which {@link TableColumn} fills from the cells of one row. */
final class TableLink {

  /** The value of {@link #counted} if the file has no {@code visitsCounted} for this link. */
  private static final int UNKNOWN = -1;

  /** Status words and HTTP status codes that mark a link as active. */
  private static final Set<String> ACTIVE =
      Set.of(
          "active",
          "live",
          "enabled",
          "ok",
          "published",
          "public",
          "online",
          "on",
          "true",
          "yes",
          "1",
          "aktiv",
          "200",
          "301",
          "302",
          "303",
          "307",
          "308");

  private static final Set<String> INACTIVE =
      Set.of(
          "deleted",
          "disabled",
          "inactive",
          "draft",
          "pending",
          "revoked",
          "spam",
          "banned",
          "blocked",
          "expired",
          "paused",
          "suspended",
          "trash",
          "trashed",
          "binned",
          "removed",
          "deactivated",
          "unpublished",
          "offline",
          "off",
          "false",
          "no",
          "0",
          "inaktiv",
          "gelöscht",
          "404",
          "410");

  /** Most services only hide such links from their lists, and still redirect them. */
  private static final Set<String> ARCHIVED = Set.of("archived", "hidden");

  private static final Set<String> PRIVATE =
      Set.of("private", "internal", "protected", "restricted", "workspace", "team", "organization");

  record Warning(String message, Diagnostic diagnostic) {}

  private final ZoneId zone;
  private final Optional<DateOrder> dates;

  /** Whether Goto wrote the file, in which case its values are taken literally. */
  private final boolean isOurs;

  private final TableOptions options;
  private final OwnUrls ownUrls;
  private final TableHeader header;

  /** The index of the cell that is being read. */
  int cellIndex;

  String code = "";
  String shortUrl = "";
  String customUrl = "";
  String target = "";
  String domain = "";
  String secretKey = "";
  String title = "";
  String note = "";
  List<String> tags = List.of();
  List<RuleText> rules = List.of();
  Optional<Instant> created = Optional.empty();
  Optional<Instant> changed = Optional.empty();
  OptionalInt version = OptionalInt.empty();
  int counted = UNKNOWN;
  List<String> previousCodes = List.of();
  final RedirectCells redirect = new RedirectCells();
  final UtmParameters utm = new UtmParameters();
  final StatedCells stated = new StatedCells();
  ExportedCells exported = ExportedCells.NONE;
  Optional<String> exportedAs;
  private LinkSettings settings = LinkSettings.NONE;
  private LinkMetadata metadata = LinkMetadata.EMPTY;
  private String ownerName = "";

  /** The source's word for why the link is inactive, such as "deleted"; empty if it is active. */
  private String inactive = "";

  private boolean hasEnabledCell;
  private boolean isArchived;

  private List<Warning> warnings = List.of();

  TableLink(TextOptions options, Optional<DateOrder> dates, TableHeader header) {
    this.zone = options.zone();
    this.options = options.table();
    this.ownUrls = options.ownUrls();
    this.dates = dates;
    this.header = header;
    this.isOurs = header.isOurs();
    this.exportedAs =
        header.indexes().containsKey(TableColumn.EXPORTED_AS) ? Optional.of("") : Optional.empty();
  }

  /** Returns the end of a message about the current cell, if its column may mean something else. */
  String howToIgnoreCell() {
    String name = header.name(cellIndex);
    return isOurs || ColumnName.normalize(name).contains("passwor")
        ? ""
        : "; to ignore this column, pass "
            + new ColumnAdvice(options, header).byName(cellIndex, ColumnCorrections.IGNORE).flag();
  }

  /** Returns whether the table is from BL.INK, where an archived link does not redirect. */
  private boolean stopsArchived() {
    return header.indexes().containsKey(TableColumn.ARCHIVE_ON);
  }

  boolean isOurs() {
    return isOurs;
  }

  Optional<Instant> time(String cell) throws InvalidRowException {
    return SourceTime.read(cell, zone, dates);
  }

  private Optional<Instant> expiry(String cell) throws InvalidRowException {
    boolean includesDay = options.expiresAtEndOfDay() && SourceTime.isDateOnly(cell);
    return time(cell).map(time -> includesDay ? SourceTime.endOfDay(time, zone) : time);
  }

  void set(LinkField field, String cell) throws InvalidRowException {
    Object value =
        switch (field.type().kind()) {
          case BOOLEAN -> SourceValue.flag(cell);
          case INTEGER -> SourceValue.count(cell);
          case LINE, TEXT -> Whitespace.trim(cell);
          case TIME -> (field == LinkField.VALID_UNTIL ? expiry(cell) : time(cell)).orElse(null);
          case LIST -> isOurs ? aliases(cell) : codes(cell);
          case JSON -> throw new IllegalArgumentException(field + " needs its own parser");
        };
    Optional<String> violation = value == null ? Optional.empty() : field.type().violation(value);
    if (violation.isPresent()) {
      throw new InvalidRowException(QuotedText.of(cell.strip()) + " " + violation.get());
    }
    settings = field.set(settings, value);
    metadata = field.set(metadata, value);
  }

  /**
   * Returns whether this is an export from before {@code exportedAs}, which escaped no separator.
   */
  boolean hasLiteralLists() {
    return isOurs && exportedAs.isEmpty();
  }

  List<String> aliases(String cell) {
    return cell.isBlank()
        ? List.of()
        : header.indexes().containsKey(TableColumn.MOVED_TO) ? codes(cell) : TagCell.codes(cell);
  }

  /** Splits a cell of codes at its spaces, unless it is one of Goto's arrays. */
  List<String> codes(String cell) {
    return isOurs && cell.startsWith("[")
        ? TagCell.parse(cell, false)
        : List.of(cell.strip().split(FieldValues.LIST_SEPARATOR + "+"));
  }

  /** Parses an owner. Any other text is looked up later as an email address. */
  void owner(String cell) {
    String text = Whitespace.trim(cell);
    Optional<Owner> owner = Owner.parse(text);
    metadata = metadata.withOwner(owner.orElse(Owner.NONE));
    ownerName = owner.isPresent() ? "" : text;
  }

  void setPrivate(boolean isPrivate) {
    settings = settings.withPrivate(settings.isPrivate() || isPrivate);
  }

  void visibility(String cell) throws InvalidRowException {
    String word = Whitespace.trim(cell).toLowerCase(Locale.ROOT);
    if (PRIVATE.contains(word)) {
      setPrivate(true);
    } else if (!word.equals("unlisted") && !word.equals("visible")) {
      status(cell);
    }
  }

  void singleUse(String cell) throws InvalidRowException {
    settings = SourceValue.flag(cell) ? settings.withMaxVisits(1) : settings;
  }

  /** Sets an expiry, unless the link has an earlier one. */
  void expireBy(String cell) throws InvalidRowException {
    Optional<Instant> time = expiry(cell);
    if (time.isPresent() && settings.validUntil().map(time.get()::isBefore).orElse(true)) {
      settings = settings.withValidUntil(time);
    }
  }

  /** Disables a link whose restriction cannot be imported, so that it does not become public. */
  void restriction(String cell) {
    if (!SourceValue.isFalse(cell)) {
      inactive = "restricted";
      // The message omits the value, because it may be a secret.
      warn(
          "the link is disabled, because its secret, sign-in, allowlist or TTL cannot be imported; restrict it in another way, then enable it"
              + howToIgnoreCell());
    }
  }

  /** Parses a time, as at Short.io, or a number of seconds, whose start is unknown. */
  void ttl(String cell) throws InvalidRowException {
    if (cell.strip().matches("[1-9]\\d{0,8}")) {
      restriction(cell);
    } else if (!cell.strip().equals("-1") && !SourceValue.isFalse(cell)) {
      try {
        expireBy(cell);
      } catch (InvalidRowException noTime) {
        restriction(cell);
      }
    }
  }

  void redirectStatus(String cell) throws InvalidRowException {
    redirect.noteFormerStatus(cell);
    set(LinkField.REDIRECT_STATUS, RedirectCells.asNumber(cell));
  }

  void archived(String cell) throws InvalidRowException {
    isArchived |= isSet(cell);
  }

  void settings(UnaryOperator<LinkSettings> change) {
    settings = change.apply(settings);
  }

  /** Parses a status such as "active" or "deleted". */
  void status(String cell) throws InvalidRowException {
    String word = Whitespace.trim(cell).toLowerCase(Locale.ROOT);
    if (INACTIVE.contains(word)) {
      inactive = word;
    } else if (ARCHIVED.contains(word)) {
      isArchived = true;
    } else if (PRIVATE.contains(word)) {
      setPrivate(true);
    } else if (!ACTIVE.contains(word)) {
      throw new InvalidRowException(QuotedText.of(cell.strip()) + " is not a recognized value");
    }
  }

  /**
   * Parses the state in a file with Goto's columns. The states that follow from other cells are
   * left to those, so that editing them is enough.
   */
  void state(String cell) throws InvalidRowException {
    String word = Whitespace.trim(cell);
    settings = settings.withTrashed(word.equals(ExportedColumns.BINNED));
    boolean isDerived =
        switch (word) {
          case "binned", "scheduled", "used-up", "moved" -> true;
          case "disabled" -> hasEnabledCell;
          case "expired" -> header.indexes().containsKey(TableColumn.VALID_UNTIL);
          default -> false;
        };
    if (!isDerived) {
      status(cell);
    }
  }

  /** Parses a boolean or a status word. */
  void enabled(String cell) throws InvalidRowException {
    hasEnabledCell = true;
    String word = Whitespace.trim(cell).toLowerCase(Locale.ROOT);
    boolean enabled =
        ACTIVE.contains(word)
            || ARCHIVED.contains(word)
            || (!INACTIVE.contains(word) && SourceValue.flag(cell));
    isArchived |= ARCHIVED.contains(word);
    settings = settings.withEnabled(settings.enabled() && enabled);
  }

  /** Marks the link inactive if the cell is true or holds a time, such as a deletion date. */
  void inactive(String state, String cell) throws InvalidRowException {
    if (isSet(cell)) {
      inactive = state;
    }
  }

  private boolean isSet(String cell) throws InvalidRowException {
    try {
      return SourceValue.flag(cell);
    } catch (InvalidRowException noFlag) {
      return time(cell).isPresent();
    }
  }

  void warn(String message) {
    warn(message, Diagnostic.NONE);
  }

  void warn(String message, Diagnostic diagnostic) {
    if (warnings.isEmpty()) {
      warnings = new ArrayList<>();
    }
    warnings.add(new Warning(message, diagnostic));
  }

  /** Returns a message prefix with the code, if it is known. */
  String messagePrefix() {
    String shown = code.isEmpty() ? ShortUrlText.of(shortUrl).code() : code;
    return shown.isEmpty() ? "" : "code " + QuotedText.of(shown) + ": ";
  }

  /** Reads a UTM cell, unless it is the campaign URL that has become the target. */
  void setUtm(String name, String cell) {
    if (!Whitespace.trim(cell).equals(target)) {
      utm.put(name, cell, header.indexes().containsValue(cellIndex));
    }
  }

  void warnOfUtmConflict() {
    utm.contradiction(target)
        .ifPresent(cell ->
            warn(
                "the UTM columns are not added, because the destination has another %s than %s; correct the cell or the destination"
                    .formatted(cell.getKey(), QuotedText.of(cell.getValue())),
                Code.UTM_CONFLICT.of(cell.getKey(), cell.getValue())));
  }

  /** Returns the target with the row's UTM parameters. */
  String taggedTarget() {
    return utm.addTo(target);
  }

  /** Returns whether a URL only repeats the target or the short URL of the built link. */
  boolean hasUrl(String url) {
    return url.equals(target)
        || url.equals(taggedTarget())
        || ShortUrlText.of(url).equals(ShortUrlText.of(shortUrl))
        || ShortUrlText.of(url).equals(new ShortUrlText(domain, code));
  }

  /** Returns whether the built link's short URL is only a host. Dub gives it the key "_root". */
  boolean isHomePage() {
    return (code.isEmpty() || code.equals("_root")) && shortUrl.matches("(?i)https?://[^/?#]+/?");
  }

  List<Warning> warnings() {
    return warnings;
  }

  SourceLink build(Inactive choice) throws InvalidRowException {
    ShortUrlText given = isOurs ? new ShortUrlText("", code) : ShortUrlText.ofCode(code);
    List<String> customUrls = customUrl.isEmpty() ? List.of() : TagCell.parse(customUrl, false);
    ShortUrlText address = ShortUrlText.of(customUrls.isEmpty() ? shortUrl : customUrls.getFirst());
    String path = address.code();
    boolean hasDomain = header.indexes().containsKey(TableColumn.DOMAIN);
    boolean isNewRow = exportedAs.filter(String::isEmpty).isPresent() && ownUrls.contains(shortUrl);
    if (isOurs && !domain.isEmpty() && !address.host().isEmpty()) {
      requireSameHost(address.host());
    }
    String name =
        domain.isEmpty() && !(isOurs && hasDomain && !isNewRow) ? host(given, address) : domain;
    if (isOurs && !(hasDomain && path.equals(code)) && ownUrls.contains(shortUrl)) {
      path = Objects.requireNonNullElse(ownUrls.path().relativize("/" + path), path);
    }
    code = withSecretKey(code(given.code(), path));
    metadata = isArchived ? metadata.withArchived(true) : metadata;
    // A row that a sheet adds may be a copy, whose history belongs to another link.
    boolean isAdded = exportedAs.filter(String::isEmpty).isPresent() && shortUrl.isEmpty();
    metadata = isAdded ? metadata.withImportedVisits(0) : metadata;
    // In Goto's own files, an archived link is known to be active.
    if (isArchived
        && !isOurs
        && inactive.isEmpty()
        && (stopsArchived() || choice != Inactive.AUTO)) {
      inactive = "archived";
    }
    if (!inactive.isEmpty()) {
      settings = settings.withEnabled(false);
    }
    if (choice == Inactive.SKIP && (!settings.enabled() || settings.trashed())) {
      throw new InvalidRowException(
          "the link was skipped because it is " + (inactive.isEmpty() ? "disabled" : inactive),
          Code.INACTIVE.of());
    }
    // Shlink's exports call the default domain by the same name as Goto does.
    String linkDomain = name.equals(DomainKey.DEFAULT_NAME) ? "" : name;
    return new SourceLink(
        code,
        taggedTarget(),
        linkDomain,
        title,
        note,
        tags,
        settings,
        rules,
        isOurs || metadata.aliases().isEmpty() ? metadata : metadata.withAliases(List.of()),
        isAdded ? ImportOrigin.LOCAL : origin(),
        LinkContent.NO_AUTHOR,
        otherNames(given, customUrls, host(given, address), linkDomain),
        ownerName,
        redirect.formerStatus(),
        Optional.empty(),
        stated.build(version, changed, exported, header));
  }

  private String withSecretKey(String name) {
    boolean isComplete = secretKey.isEmpty() || name.isEmpty() || name.endsWith("/" + secretKey);
    return isComplete ? name : name + "/" + secretKey;
  }

  private static String host(ShortUrlText given, ShortUrlText address) {
    return address.host().isEmpty() ? given.host() : address.host();
  }

  /**
   * Returns the row's codes other than the one that it is imported under: the generated short URL
   * of a link that also has a custom one, further custom URLs, and the cell of aliases.
   *
   * @param host the host of the short URL that the row is imported under
   * @param linkDomain the domain that the row is imported into
   */
  private List<SourceName> otherNames(
      ShortUrlText given, List<String> customUrls, String host, String linkDomain) {
    if (customUrls.isEmpty() && (isOurs || metadata.aliases().isEmpty())) {
      return List.of();
    }
    List<ShortUrlText> others = new ArrayList<>();
    if (!customUrls.isEmpty()) {
      others.add(shortUrl.isEmpty() ? given : ShortUrlText.of(shortUrl));
      customUrls.stream().skip(1).map(ShortUrlText::of).forEach(others::add);
    }
    if (!isOurs && !metadata.aliases().isEmpty()) {
      // The cell was split at spaces, but other programs also use commas or write arrays.
      TagCell.codes(String.join(" ", metadata.aliases())).stream()
          .map(ShortUrlText::ofCode)
          .forEach(others::add);
    }
    SourceName own = new SourceName(code, linkDomain);
    return others.stream()
        .map(other ->
            new SourceName(
                withSecretKey(other.code()),
                other.host().isEmpty() || other.host().equals(host) ? linkDomain : other.host()))
        .filter(name -> !name.code().isEmpty() && !name.equals(own))
        .distinct()
        .toList();
  }

  /**
   * Chooses between the value of the code column and the path of the short URL. If they differ, the
   * short URL wins, because spreadsheets alter codes such as {@code 0012} and the code column may
   * contain something other than the short code.
   */
  private String code(String given, String path) throws InvalidRowException {
    if (given.isEmpty() || path.isEmpty()) {
      return given.isEmpty() ? path : given;
    }
    if (path.equals(given) || path.endsWith("/" + given)) {
      return given;
    }
    if (isOurs && customUrl.isEmpty() && !Respelling.isPossible(path, given)) {
      throw contradiction(TableColumn.CODE, given);
    }
    if (customUrl.isEmpty() && !isOurs) {
      warn(
          "used the code from the short URL instead of " + QuotedText.of(given),
          Code.IGNORED_VALUE.of(given));
    }
    return path;
  }

  private void requireSameHost(String host) throws InvalidRowException {
    if (!domain.equals(host)
        && !domain.equals(DomainKey.DEFAULT_NAME)
        && !DomainName.parse(domain).equals(DomainName.parse(host))) {
      throw contradiction(TableColumn.DOMAIN, domain);
    }
  }

  private InvalidRowException contradiction(TableColumn column, String cell) {
    return new InvalidRowException(
        "%s %s contradicts shortUrl %s; to add a link, clear shortUrl and exportedAs, and to rename or move one, edit the link itself"
            .formatted(column.label(), QuotedText.of(cell), QuotedText.of(shortUrl)),
        Code.MISMATCHED_ROW.of(column.label()));
  }

  private ImportOrigin origin() {
    Optional<Instant> since = created.isEmpty() ? Optional.empty() : changed;
    if (since.isPresent() && since.get().isBefore(created.orElseThrow())) {
      warn("ignored changedAt because it is before createdAt");
      since = Optional.empty();
    }
    ImportOrigin origin =
        new ImportOrigin(
            ImportOrigin.NO_NUMBER,
            version.orElse(1),
            created,
            since,
            visitsCounted(),
            previousCodes);
    // The store has a faster path for links with the shared instance.
    return origin.equals(ImportOrigin.LOCAL) ? ImportOrigin.LOCAL : origin;
  }

  /**
   * Returns the visits counted against the limit. If a Goto export lacks the count, the limit is
   * assumed to be reached. Other products count all visits.
   */
  private int visitsCounted() {
    boolean isLimited = settings.hasVisitLimit();
    if (isLimited && !isOurs) {
      return (int) Math.min(metadata.importedVisits(), settings.maxVisits());
    }
    boolean isExported = version.isPresent() || created.isPresent();
    return isLimited && isExported && counted == UNKNOWN
        ? settings.maxVisits()
        : Math.max(counted, 0);
  }
}
