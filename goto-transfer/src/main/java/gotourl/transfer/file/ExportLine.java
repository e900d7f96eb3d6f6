package gotourl.transfer.file;

import static gotourl.transfer.model.ExportNames.*;
import static gotourl.transfer.model.ExportNames.AUTHOR_NAME;
import static gotourl.transfer.model.ExportNames.BODY;
import static gotourl.transfer.model.ExportNames.DOCUMENT;
import static gotourl.transfer.model.ExportNames.OWNER;
import static gotourl.transfer.model.ExportNames.OWNER_NAME;
import static gotourl.transfer.model.ExportNames.PRIVATE;
import static gotourl.transfer.model.ExportNames.TITLE_FETCHED;
import static gotourl.transfer.model.ExportNames.UNDONE;

import gotourl.access.ApiKey.SecretHash;
import gotourl.access.Credential;
import gotourl.access.CredentialLimits;
import gotourl.access.NewCredential;
import gotourl.access.Scope;
import gotourl.access.StoredCredential;
import gotourl.access.User;
import gotourl.audit.AuditEvent;
import gotourl.link.FetchedTitle;
import gotourl.link.ImportOrigin;
import gotourl.link.LinkContent;
import gotourl.link.LinkMetadata;
import gotourl.link.LinkSettings;
import gotourl.link.code.CodeGenerator.Generator;
import gotourl.link.domain.DomainOption;
import gotourl.link.field.LinkField;
import gotourl.link.field.ValueType;
import gotourl.link.rule.Rule.RuleText;
import gotourl.owner.Owner;
import gotourl.text.Utf16;
import gotourl.transfer.click.ClickFields;
import gotourl.transfer.click.ClickFileColumn;
import gotourl.transfer.file.table.ExportedColumns;
import gotourl.transfer.file.table.JsonRules;
import gotourl.transfer.model.Diagnostic.Code;
import gotourl.transfer.model.ExportNames;
import gotourl.transfer.model.ExportedCells;
import gotourl.transfer.model.InvalidRowException;
import gotourl.transfer.model.JsonValues;
import gotourl.transfer.model.OptionalValues;
import gotourl.transfer.model.QuotedText;
import gotourl.transfer.model.Row;
import gotourl.transfer.model.Row.RowPosition;
import gotourl.transfer.model.SourceDomain;
import gotourl.transfer.model.SourceLink;
import gotourl.transfer.model.StatedFields;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;

/** Parses one line of a Goto export, of any row type. */
final class ExportLine {

  private static final int GONE = 410;
  private static final int UNKNOWN = -1;

  /** A server that has imported the highest number continues to count from there. */
  private static final long MAX_EXPORTED_NUMBER = 2 * ImportOrigin.MAX_NUMBER;

  /** The limit on fields per line. It exceeds the number of known fields, so valid lines fit. */
  private static final int MAX_MEMBERS = 64;

  /** The fields that do not affect a redirect, so that a link can do without an invalid one. */
  private static final Set<String> DESCRIPTIVE =
      Set.of(
          TITLE,
          NOTE,
          TAGS,
          CREATED_AT,
          CHANGED_AT,
          OWNER,
          LinkField.EXTERNAL_ID.label(),
          LinkField.IMPORTED_VISITS.label(),
          LinkField.OG_TITLE.label(),
          LinkField.OG_DESCRIPTION.label(),
          LinkField.OG_IMAGE.label());

  private final List<InvalidRowException> ignored = new ArrayList<>();
  private final JsonParser in;
  private final boolean isListed;
  private final RowPosition place;
  private final JsonValues values;

  private final List<String> seen = new ArrayList<>();
  private final List<String> nulls = new ArrayList<>();

  private String type = LINK;
  private String name = "";
  private String body = "";
  private String code = "";
  private String target = "";
  private String domain = "";
  private String title = "";
  private String note = "";
  private List<String> tags = List.of();
  private List<String> scopes = List.of();
  private List<String> domains = List.of();
  private List<RuleText> rules = List.of();
  private List<Long> next = List.of();
  private List<String> previousCodes = List.of();
  private LinkSettings settings = LinkSettings.NONE;
  private LinkMetadata metadata = LinkMetadata.EMPTY;
  private String ownerName = "";
  private StatedFields stated = StatedFields.WHOLE;
  private boolean caseSensitive = true;

  /** The options of a domain, or {@code null} if the line has none. */
  private @Nullable Map<DomainOption, Object> domainOptions;

  private boolean hasPassword;
  private boolean isUndone;
  private long number = ImportOrigin.NO_NUMBER;
  private long version = 1;
  private long visitsCounted = UNKNOWN;
  private long author = LinkContent.NO_AUTHOR;
  private long format = FORMAT;
  private long nextNumber;
  private long nextSecret;
  private long creationsPerHour;
  private long linkCount = -1;
  private byte[] secret = {};
  private byte[] hash = {};
  private Optional<Instant> created = Optional.empty();
  private Optional<Instant> changed = Optional.empty();
  private Optional<Instant> expires = Optional.empty();
  private Optional<Instant> lastUsed = Optional.empty();
  private @Nullable User account;
  private @Nullable Object event;

  /** The visit-specific fields, or {@code null} if the line has none. */
  private @Nullable ClickFields visit;

  private String visitMember = "";

  ExportLine(JsonParser in, RowPosition place) {
    this.in = in;
    this.isListed = in.streamReadContext().getNestingDepth() > 1;
    this.place = place;
    this.values = new JsonValues(in);
  }

  /** Reads all fields and ignores null values. {@link #row} checks that they are consistent. */
  void read() throws InvalidRowException {
    while (in.nextToken() == JsonToken.PROPERTY_NAME) {
      String member = in.currentName();
      rejectDuplicate(member);
      if (in.nextToken() == JsonToken.VALUE_NULL) {
        if (nulls.size() < MAX_MEMBERS) {
          nulls.add(member);
        }
      } else {
        int depth =
            in.streamReadContext().getNestingDepth() - (in.currentToken().isStructStart() ? 1 : 0);
        try {
          member(member);
        } catch (InvalidRowException fault) {
          if (!DESCRIPTIVE.contains(member)) {
            throw fault;
          }
          ignored.add(fault);
          while (in.streamReadContext().getNestingDepth() > depth) {
            var _ = in.nextToken();
          }
        }
      }
    }
  }

  /** A null clears its field, but opens no link. */
  private boolean states(LinkField field) {
    return switch (field) {
      case PASSWORD -> hasValue(HAS_PASSWORD);
      case STATE -> hasValue(STATE) || hasValue(BINNED);
      case PRIVATE, ENABLED -> hasValue(field.label());
      default -> seen.contains(field.label());
    };
  }

  private boolean hasValue(String member) {
    return seen.contains(member) && !nulls.contains(member);
  }

  /** Reports the invalid values that the link was read without. */
  void reportIgnored(Consumer<Row> warnings) {
    ignored.forEach(new OptionalValues(place, code, warnings)::ignore);
  }

  /** A linear search is enough: there are few known names, and an unknown one is an error. */
  private void rejectDuplicate(String member) throws InvalidRowException {
    if (seen.contains(member)) {
      throw new InvalidRowException(QuotedText.escaped(member) + " appears twice");
    }
    if (seen.size() < MAX_MEMBERS) {
      seen.add(member);
    }
  }

  private void member(String member) throws InvalidRowException {
    switch (member) {
      case TYPE -> type = values.text(member);
      case SHORT_CODE -> code = values.text(member);
      case LONG_URL -> target = values.text(member);
      case NUMBER -> number = values.number(member, MAX_EXPORTED_NUMBER);
      case CREATED_AT -> created = Optional.of(values.time(member));
      case CHANGED_AT -> changed = Optional.of(values.time(member));
      case DOMAIN -> domain = values.text(member);
      case TITLE -> title = values.text(member);
      case NOTE -> note = values.text(member);
      case TAGS -> tags = values.texts(member);
      case VERSION -> version = values.number(member, JsonValues.MAX_INT);
      case AUTHOR -> author = values.number(member, JsonValues.MAX_INT);
      case VISITS_COUNTED -> visitsCounted = values.number(member, JsonValues.MAX_INT);
      case HAS_PASSWORD -> hasPassword = values.flag(member);
      case RULES -> rules = new JsonRules(in, values).rules();
      case FORMER_CODES, ALL_FORMER_CODES -> {
        // The API of releases up to 0.9.0 has both, and the longer list is complete.
        List<String> codes = values.texts(member);
        previousCodes = codes.size() > previousCodes.size() ? codes : previousCodes;
      }
      default -> settingsMember(member);
    }
  }

  private void settingsMember(String member) throws InvalidRowException {
    switch (member) {
      case BINNED -> settings = settings.withTrashed(values.flag(member));
      case UNDONE -> isUndone = values.flag(member);
      case ExportNames.FIELDS -> stated = StatedFields.only(values.texts(member));
      case STATE ->
          settings = settings.withTrashed(values.text(member).equals(ExportedColumns.BINNED));
      case SHORT_URL -> {} // Ignored, because the code and the domain have their own fields.
      case RULE_IDS -> in.skipChildren(); // Ignored, because the IDs are derived from the rules.
      case OWNER -> owner(values.text(member));
      case OWNER_NAME, AUTHOR_NAME, BLOCKED_TARGETS, TITLE_FETCHED ->
          in.skipChildren(); // The API derives these.
      case CLICKS, BROKEN, DISMISSED_FAILURE -> {
        values.openObject(member); // Other products have a number of clicks, which is imported.
        in.skipChildren();
      }
      case PRIVATE -> {
        settings = settings.withPrivate(values.flag(member));
        stated = stated.and(List.of(LinkField.PRIVATE));
      }
      case MOVED_TO -> settings = settings.withMovedTo(Optional.of(values.text(member)));
      case PASSWORD_HASH -> settings = settings.withPassword(Optional.of(values.password(member)));
      default -> {
        LinkField field = ExportNames.parsedField(member);
        if (field == null) {
          otherMember(member);
        } else {
          Object value = value(member, field.type());
          settings = field.set(settings, value);
          metadata = field.set(metadata, value);
        }
      }
    }
  }

  private void owner(String text) {
    Optional<Owner> owner = Owner.parse(text);
    metadata = metadata.withOwner(owner.orElse(Owner.NONE));
    ownerName = owner.isPresent() ? "" : text;
  }

  private @Nullable Object value(String member, ValueType type) throws InvalidRowException {
    Object value =
        switch (type.kind()) {
          case BOOLEAN -> values.flag(member);
          case INTEGER ->
              values.number(member, type.choices().isEmpty() ? type.max() : JsonValues.MAX_INT);
          case LINE, TEXT -> values.text(member);
          case TIME -> values.time(member);
          case LIST -> values.texts(member);
          case JSON -> throw new IllegalArgumentException(member + " needs its own parser");
        };
    if (value.equals(0L)) {
      return null; // Treat 0 as unset, because LinkSettings uses 0 for the default.
    }
    Optional<String> violation = type.violation(value);
    if (violation.isPresent()) {
      throw new InvalidRowException(member + " " + violation.get());
    }
    return value;
  }

  private void otherMember(String member) throws InvalidRowException {
    switch (member) {
      case NAME -> name = values.text(member);
      case BODY -> body = values.text(member);
      case CASE_SENSITIVE -> caseSensitive = values.flag(member);
      case FORMAT_NAME -> format = values.number(member, JsonValues.MAX_INT);
      case SECRET -> secret = values.bytes(member);
      case NEXT -> next = values.numbers(member);
      case NEXT_NUMBER ->
          nextNumber =
              Math.min(values.number(member, MAX_EXPORTED_NUMBER), ImportOrigin.MAX_NUMBER);
      case NEXT_SECRET -> nextSecret = values.number(member, JsonValues.MAX_INT);
      case SCOPES -> scopes = values.texts(member);
      case DOMAINS -> domains = values.texts(member);
      case CREATIONS_PER_HOUR ->
          creationsPerHour = values.number(member, NewCredential.MAX_CREATIONS);
      case EXPIRES_AT -> expires = Optional.of(values.time(member));
      case LAST_USED_AT -> lastUsed = Optional.of(values.time(member));
      case HASH -> hash = values.bytes(member);
      case ACCOUNT -> account = new JsonUser(in, values).user();
      case EVENT -> event = values.tree();
      case LINKS -> linkCount = values.number(member, Long.MAX_VALUE);
      default -> {
        DomainOption option = ExportNames.domainOption(member);
        if (option == null) {
          visitMember(member);
        } else {
          domainMember(member, option);
        }
      }
    }
  }

  private void domainMember(String member, DomainOption option) throws InvalidRowException {
    Object value =
        switch (option.kind()) {
          case FLAG -> values.flag(member);
          case GONE_STATUS -> values.number(member, JsonValues.MAX_INT) == GONE;
          case DAYS -> Long.toString(values.number(member, DomainOption.MAX_DAYS));
          case TARGET, TEMPLATE, FILE, TEXT, IMAGE, HOSTS -> values.text(member);
        };
    if (domainOptions == null) {
      domainOptions = new EnumMap<>(DomainOption.class);
    }
    domainOptions.put(option, value);
  }

  private void visitMember(String member) throws InvalidRowException {
    ClickFileColumn column = ClickFileColumn.named(member).orElseThrow(() -> unknown(member));
    if (!in.currentToken().isScalarValue()) {
      throw new InvalidRowException(member + " must not be an array or an object");
    }
    ClickFields fields = visit == null ? new ClickFields(ZoneOffset.UTC) : visit;
    fields.set(column, values.scalar());
    visit = fields;
    visitMember = member;
  }

  private static InvalidRowException unknown(String member) {
    return new InvalidRowException("unknown field " + QuotedText.of(member));
  }

  String type() {
    return type;
  }

  /** Returns the link count from the export's last line, or -1 if it has none. */
  long links() {
    return linkCount;
  }

  Row row() throws InvalidRowException {
    if (!ignored.isEmpty() && !type.equals(LINK)) {
      throw ignored.getFirst(); // The tags of an API key, for example, restrict it.
    }
    if (visit != null && !type.equals(VISIT)) {
      throw unknown(visitMember);
    }
    if (account != null && !type.equals(USER)) {
      throw unknown(ACCOUNT);
    }
    if (event != null && !type.equals(AUDIT)) {
      throw unknown(EVENT);
    }
    return switch (type) {
      case LINK ->
          hasPassword && settings.password().isEmpty() && settings.isCurrentCode()
              ? withoutPassword()
              : new Row.Read(place, link());
      case ExportNames.REFUSED -> refused();
      case ExportNames.REFUSED_VISIT -> new Row.UnreadableClick(place, reason());
      case VISIT -> visit();
      case EXPORT -> store();
      case DOMAIN -> domain();
      case TAG -> new Row.OfTag(place, name);
      case CREDENTIAL -> new Row.OfCredential(place, credential());
      case USER -> user();
      case AUTHOR -> author();
      case DOCUMENT -> new Row.OfDocument(place, name, body);
      case GENERATOR -> generator();
      case AUDIT -> auditEvent();
      case END -> new Row.OfEnd(place, nextNumber);
      default -> throw new InvalidRowException("unknown row type " + QuotedText.of(type));
    };
  }

  private Row store() throws InvalidRowException {
    if (format > FORMAT) {
      throw new InvalidRowException(
          "the export uses format "
              + format
              + ", but this version of Goto only supports formats up to "
              + FORMAT);
    }
    return new Row.OfStore(place, !caseSensitive);
  }

  private Row visit() throws InvalidRowException {
    ClickFields fields = visit == null ? new ClickFields(ZoneOffset.UTC) : visit;
    fields.set(ClickFileColumn.SHORT_CODE, code);
    fields.set(ClickFileColumn.DOMAIN, domain);
    return new Row.OfClick(place, fields.click(true));
  }

  private Row withoutPassword() throws InvalidRowException {
    settings = settings.withPassword(SourceLink.UNKNOWN_PASSWORD);
    String reason = " has a password that is not in the export; export again with -sensitive";
    InvalidRowException fault = new InvalidRowException(QuotedText.code(code) + reason);
    stated = stated.withWithheld(Map.of(LinkField.PASSWORD, fault));
    return new Row.Unreadable(place, fault.reason()).about(link());
  }

  private Row refused() throws InvalidRowException {
    Code cause = settings.password().isPresent() ? Code.PASSWORD_MISSING : Code.NONE;
    return new Row.Unreadable(place, reason(), cause.of()).about(link());
  }

  /** Returns the reason of a refused row, without characters that a terminal would interpret. */
  private String reason() {
    return body.replaceAll("[\\p{C}\\v]", " ");
  }

  private SourceLink link() throws InvalidRowException {
    // An object in a JSON list is no line of an export, so it is whole only if the API wrote it.
    if (isListed && !seen.contains(VERSION) && !seen.contains(ExportNames.FIELDS)) {
      stated =
          stated
              .withIsWhole(false)
              .withFields(Set.of())
              .and(LinkField.ALL.stream().filter(this::states).toList());
    }
    // An API response has no row for the domain, so its links would be public on another server.
    if (domainOptions != null
        && Objects.equals(domainOptions.get(DomainOption.PRIVATE), true)
        && !settings.isPrivate()) {
      settings = settings.withPrivate(true);
      stated =
          stated.withCells(
              new ExportedCells(
                  Map.of(LinkField.PRIVATE, 0),
                  List.of("true"),
                  List.of(),
                  Optional.empty(),
                  false,
                  ZoneOffset.UTC));
    }
    if (changed.isPresent() && created.map(changed.get()::isBefore).orElse(true)) {
      ignored.add(new InvalidRowException("changedAt needs a createdAt that is not later"));
      changed = Optional.empty();
    }
    try {
      ImportOrigin origin =
          new ImportOrigin(
              number > ImportOrigin.MAX_NUMBER ? ImportOrigin.NO_NUMBER : number,
              (int) Math.max(1, version),
              created,
              changed,
              visitsCounted(),
              previousCodes);
      return new SourceLink(
          code,
          target,
          domain,
          title,
          note,
          tags,
          isUndone ? settings.withIsUndone(true) : settings,
          rules,
          markingFetchedTitle(),
          origin.equals(ImportOrigin.LOCAL) ? ImportOrigin.LOCAL : origin,
          (int) author,
          List.of(),
          ownerName,
          LinkSettings.DEFAULT_STATUS,
          Optional.empty(),
          statedWithVersion());
    } catch (IllegalArgumentException e) {
      throw new InvalidRowException(QuotedText.code(code) + ": " + e.getMessage());
    }
  }

  /** An export omits the time of a change if it is the creation time. */
  private StatedFields statedWithVersion() {
    return seen.contains(VERSION)
        ? stated
            .with()
            .version(OptionalInt.of((int) version))
            .changed(changed.or(() -> created))
            .build()
        : changed.isEmpty() ? stated : stated.withChanged(changed);
  }

  /** The API keeps the count of a limit that was removed, and has null for a count that is lost. */
  private int visitsCounted() throws InvalidRowException {
    if (settings.hasVisitLimit()) {
      boolean isLost = visitsCounted == UNKNOWN && seen.contains(VISITS_COUNTED);
      return isLost && seen.contains(STATE)
          ? settings.maxVisits()
          : (int) Math.max(0, visitsCounted);
    }
    if (visitsCounted > 0 && !seen.contains(STATE)) {
      throw new InvalidRowException(QuotedText.code(code) + " has visitsCounted but no maxVisits");
    }
    return 0;
  }

  private LinkMetadata markingFetchedTitle() {
    // A title that the import has to repair was not fetched.
    return seen.contains(TITLE_AUTHOR)
            && title.length() <= LinkMetadata.MAX_TITLE_LENGTH
            && Utf16.isWellFormed(title)
        ? metadata.withTitleFrom(
            seen.contains(TITLE_URL) ? FetchedTitle.NO_TARGET : target, title, 0)
        : metadata;
  }

  private Row domain() {
    return new Row.OfDomain(
        place,
        new SourceDomain(name, !caseSensitive, domainOptions == null ? Map.of() : domainOptions));
  }

  private StoredCredential credential() throws InvalidRowException {
    Set<Scope> allowed = ExportNames.scopes(scopes);
    CredentialLimits limits =
        new CredentialLimits(new HashSet<>(domains), new HashSet<>(tags), (int) creationsPerHour);
    Instant createdAt = created.orElseThrow(() -> new InvalidRowException("createdAt is missing"));
    // Validate against a time in the past, so that an API key that expired after the export is
    // still accepted.
    List<NewCredential.Fault> faults =
        new NewCredential(name, allowed, limits, expires.orElse(null)).faults(Instant.EPOCH);
    if (!faults.isEmpty()) {
      throw new InvalidRowException(faults.getFirst().part() + " " + faults.getFirst().reason());
    }
    if (hash.length != SecretHash.BYTES || number < 1 || number >= JsonValues.MAX_INT) {
      throw new InvalidRowException("the API key's hash or number is missing or invalid");
    }
    return new StoredCredential(
        new Credential((int) number, name, allowed, limits),
        SecretHash.of(hash),
        false,
        createdAt,
        expires.orElse(null),
        lastUsed.orElse(null));
  }

  private Row user() throws InvalidRowException {
    if (account == null) {
      throw new InvalidRowException("account is missing");
    }
    return new Row.OfUser(place, account);
  }

  private Row author() throws InvalidRowException {
    if (created.isEmpty() || number < 1 || number >= JsonValues.MAX_INT) {
      throw new InvalidRowException("the author's number or createdAt is missing or invalid");
    }
    return new Row.OfAuthor(place, (int) number, created.get());
  }

  private Row auditEvent() throws InvalidRowException {
    try {
      return new Row.OfAuditEvent(place, AuditEvent.parse(event));
    } catch (IllegalArgumentException e) {
      throw new InvalidRowException("the audit event is invalid: " + e.getMessage());
    }
  }

  private Row generator() throws InvalidRowException {
    try {
      return new Row.OfGenerator(place, new Generator(secret, next), (int) nextSecret);
    } catch (IllegalArgumentException e) {
      throw new InvalidRowException("invalid code generator: " + e.getMessage());
    }
  }
}
