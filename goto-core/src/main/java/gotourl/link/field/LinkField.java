package gotourl.link.field;

import static gotourl.link.field.LinkFieldAccessor.metadata;
import static gotourl.link.field.LinkFieldAccessor.preview;
import static gotourl.link.field.LinkFieldAccessor.setting;
import static gotourl.link.field.ValueType.BOOLEAN;
import static gotourl.link.field.ValueType.JSON;
import static gotourl.link.field.ValueType.STRING;
import static gotourl.link.field.ValueType.TIME;
import static gotourl.link.field.ValueType.UNLIMITED;
import static gotourl.link.field.ValueType.integer;
import static gotourl.link.field.ValueType.line;
import static gotourl.link.field.ValueType.list;
import static gotourl.link.field.ValueType.oneOf;
import static gotourl.link.field.ValueType.text;
import static gotourl.link.field.ValueType.url;

import gotourl.link.LinkContent;
import gotourl.link.LinkMetadata;
import gotourl.link.LinkSettings;
import gotourl.link.LinkSettings.ExtraPath;
import gotourl.link.SocialPreview;
import gotourl.link.Tags;
import gotourl.link.rule.Rules;
import gotourl.link.url.UrlTemplate;
import gotourl.owner.Owner;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The table of link fields, in the order of the API and of CSV files. The API, the OpenAPI
 * document, exports, imports, the command-line options, dumps, the redirect snapshot and
 * docs/reference/link-fields.md are derived from it.
 *
 * <p>A row with a {@link LinkFieldAccessor} is a part of a link's {@link #CONTENT}. Most of those
 * are <em>simple</em> fields, which every format handles by their type alone. To add one, add a
 * component to {@link LinkSettings} or {@link LinkMetadata}, add a row here, and give it a journal
 * tag and a Cassandra column. {@link LinkValues} reads the other fields. A new row goes after the
 * last CSV column, so that the existing columns keep their positions.
 *
 * <p>The first sentence of a description is also the help text of the command-line option.
 */
@SuppressWarnings("ImmutableEnumChecker") // Types and accessors are immutable.
public enum LinkField {
  SHORT_CODE(
      "shortCode",
      text(1, UNLIMITED),
      Access.OPTIONAL,
      "The short code, which is the path of the short URL. It is generated if a new link has none. If it is changed, the previous code stays reserved."),
  REDIRECT_OLD_CODE(
      "redirectOldCode",
      BOOLEAN,
      Access.EDIT_OPTION,
      "Whether the previous code keeps redirecting after the short code or domain is changed. Defaults to true."),
  NEW_DOMAIN(
      "newDomain",
      STRING,
      Access.EDIT_OPTION,
      "The domain to move the link to, or DEFAULT for the default domain. The previous short URL becomes a previous code."),
  SHORT_URL("shortUrl", STRING, Access.READ_ONLY, "The full short URL."),
  LONG_URL("longUrl", text(1, 8192), Access.REQUIRED, "The destination URL."),
  DOMAIN(
      "domain",
      STRING,
      Access.IMMUTABLE,
      "The domain of the short URL. Null means the default domain."),
  TITLE(
      "title",
      line(LinkMetadata.MAX_TITLE_LENGTH),
      metadata(LinkMetadata::title, LinkMetadata::withTitle),
      "A one-line title. Shared statistics show it, but visitors of the link do not see it."),
  NOTE(
      "note",
      text(0, LinkMetadata.MAX_NOTE_LENGTH),
      metadata(LinkMetadata::note, LinkMetadata::withNote),
      "A note, which can have several lines. Visitors do not see it."),
  TAGS(
      "tags",
      list(Tags.MAX_COUNT),
      metadata(LinkMetadata::tags, LinkMetadata::withTags).custom(),
      "The complete list of tags. Names keep their case but are compared case-insensitively, and cannot contain commas."),
  ENABLED(
      "enabled",
      BOOLEAN,
      setting(LinkSettings::enabled, LinkSettings::withEnabled),
      "Whether the link is enabled. A disabled link is treated as not found."),
  VALID_SINCE(
      "validSince",
      TIME,
      setting(LinkSettings::validSince, LinkSettings::withValidSince),
      "When the link starts to redirect."),
  VALID_UNTIL(
      "validUntil",
      TIME,
      setting(LinkSettings::validUntil, LinkSettings::withValidUntil),
      "When the link expires."),
  FORWARD_QUERY(
      "forwardQuery",
      BOOLEAN,
      setting(LinkSettings::forwardsQuery, LinkSettings::withForwardsQuery),
      "Whether the visitor's query string is added to the destination. If both have the same parameter, the visitor's value is used."),
  REDIRECT_STATUS(
      "redirectStatus",
      oneOf(301L, 302L, 303L, 307L, 308L),
      setting(LinkSettings::redirectStatus, LinkSettings::withRedirectStatus),
      "The HTTP status of the redirect: 301, 302, 303, 307 or 308. Null means the server's default."),
  CACHE_SECONDS(
      "cacheSeconds",
      integer(0, LinkSettings.MAX_CACHE_SECONDS),
      setting(LinkSettings::cacheSeconds, LinkSettings::withCacheSeconds),
      "How many seconds clients may cache the redirect. 0 disables caching."),
  CRAWLABLE(
      "crawlable",
      BOOLEAN,
      setting(LinkSettings::crawlable, LinkSettings::withCrawlable),
      "Whether robots.txt allows crawlers to follow the link."),
  MAX_VISITS(
      "maxVisits",
      integer(1, Integer.MAX_VALUE),
      setting(LinkSettings::maxVisits, LinkSettings::withMaxVisits),
      "The number of visits after which the link expires. Visits are counted across all versions of the link. Null means no limit."),
  RULES(
      "rules",
      JSON,
      setting(LinkSettings::rules, LinkSettings::withRules).custom(),
      "Redirect rules, which send some visitors to other destinations. The first rule whose conditions all match is used."),
  RULE_IDS(
      "ruleIds",
      list(Rules.MAX_RULES),
      Access.READ_ONLY,
      "The IDs that identify the rules in click statistics, in the order of the rules. The field is omitted if the link has no rules."),
  PASSWORD(
      "password",
      text(1, 256),
      Access.SECRET,
      setting(LinkSettings::password, LinkSettings::withPassword).custom(),
      "A password that visitors must enter."),
  HAS_PASSWORD("hasPassword", BOOLEAN, Access.READ_ONLY, "Whether visitors must enter a password."),
  VERSION(
      "version",
      integer(1, Integer.MAX_VALUE),
      Access.READ_ONLY,
      "The version number, which starts at 1 and increases with each change. It is also part of the ETag."),
  AUTHOR(
      "author",
      integer(1, Integer.MAX_VALUE),
      Access.READ_ONLY_OR_NULL,
      "The number of the API key or user that saved this version, or null if there was neither."),
  CREATED_AT("createdAt", TIME, Access.READ_ONLY, "When the link was created."),
  CHANGED_AT("changedAt", TIME, Access.READ_ONLY, "When this version was saved."),
  STATE(
      "state",
      oneOf("active", "disabled", "scheduled", "expired", "binned", "used-up", "moved"),
      Access.READ_ONLY,
      setting(LinkSettings::trashed, LinkSettings::withTrashed).custom(),
      "The state of the link. It can change over time without a new version."),
  CLICKS(
      "clicks",
      JSON,
      Access.READ_ONLY,
      "The click counts of the link, including its previous codes. For a previous code, only the clicks on that code are counted."),
  VISITS_COUNTED(
      "visitsCounted",
      integer(0, Integer.MAX_VALUE),
      Access.READ_ONLY_OR_NULL,
      "The number of visits counted against maxVisits. Links without a limit are not counted. Null means that the count was lost to disk damage; the link is then treated as used up until maxVisits is set again."),
  IMPORTED_VISITS(
      "importedVisits",
      integer(0, UNLIMITED),
      Access.READ_ONLY,
      metadata(LinkMetadata::importedVisits, LinkMetadata::withImportedVisits),
      "The number of visits before the link was imported, according to the source."),
  MOVED_TO(
      "movedTo",
      STRING,
      Access.READ_ONLY_OR_NULL,
      "The link's current code if this is an alias or a previous code, and otherwise null. A code in another domain is written as DOMAIN:CODE. Such a code shows the current longUrl and redirect settings of its link, but has its own enabled and state."),
  FORMER_CODES(
      "formerCodes",
      list(LinkMetadata.MAX_PREVIOUS_CODES),
      Access.READ_ONLY,
      "The link's previous codes, oldest first. They stay reserved for it. A code in another domain is written as DOMAIN:CODE."),
  OG_TITLE(
      "ogTitle",
      line(SocialPreview.MAX_TITLE_LENGTH),
      preview(SocialPreview::title, SocialPreview::withTitle),
      "The title of the social preview, which chat apps and social networks show for the link."),
  OG_DESCRIPTION(
      "ogDescription",
      text(0, SocialPreview.MAX_DESCRIPTION_LENGTH),
      preview(SocialPreview::description, SocialPreview::withDescription),
      "The description of the social preview."),
  OG_IMAGE(
      "ogImage",
      url(SocialPreview.MAX_IMAGE_LENGTH),
      preview(SocialPreview::image, SocialPreview::withImage),
      "The http or https URL of the social preview's image. The server does not fetch it."),
  EXTRA_PATH(
      "extraPath",
      oneOf("none", "append", "ignore"),
      setting(
          settings -> settings.extraPath().label(),
          (settings, label) -> settings.withExtraPath(ExtraPath.of(label))),
      "What to do with a path after the short code: append it to the destination, ignore it, or none to treat it as unknown. A template that fits the path takes precedence."),
  TEMPLATE(
      "template",
      ValueType.template(),
      setting(
          settings -> settings.template().map(UrlTemplate::text).orElse(""),
          (settings, text) ->
              settings.withTemplate(
                  Optional.of(text).filter(each -> !each.isEmpty()).map(UrlTemplate::of))),
      "The destination for a path after the short code, with {1} to {9} for its segments and {path} for all of it. The short code alone redirects to longUrl."),
  ALIASES(
      "aliases",
      list(LinkMetadata.MAX_PREVIOUS_CODES),
      metadata(LinkMetadata::aliases, LinkMetadata::withAliases),
      "The complete list of aliases. An alias is another short code in the same domain that shares the link's settings and statistics."),
  OWNER(
      "owner",
      ValueType.owner(),
      metadata(
          metadata -> metadata.owner().text(),
          (metadata, text) -> metadata.withOwner(Owner.of(text))),
      "The user or group that owns the link, as user:ID or group:NAME. Members can change only their own links and their groups' links."),
  PRIVATE(
      "private",
      BOOLEAN,
      setting(LinkSettings::isPrivate, LinkSettings::withPrivate),
      "Whether visitors must sign in to follow the link."),
  ARCHIVED(
      "archived",
      BOOLEAN,
      metadata(LinkMetadata::archived, LinkMetadata::withArchived),
      "Whether the link is hidden from the dashboard's default list. An archived link keeps redirecting and counting clicks."),
  CONFIRM_VISIT(
      "confirmVisit",
      BOOLEAN,
      setting(LinkSettings::confirmsVisit, LinkSettings::withConfirmsVisit),
      "Whether visitors must press a button, so that email scanners do not use up the visit limit. It has no effect without maxVisits."),
  EXPIRED_URL(
      "expiredUrl",
      ValueType.target(),
      setting(LinkSettings::expiredUrl, LinkSettings::withExpiredUrl),
      "The destination after the link has expired or reached its visit limit. It takes precedence over the domain's expiredRedirect."),
  EXTERNAL_ID(
      "externalId",
      ValueType.externalId(),
      metadata(LinkMetadata::externalId, LinkMetadata::withExternalId),
      "Your own ID for the link, which is unique within its domain. It is case-sensitive, and visitors do not see it. Creating an equal link with the same ID again returns the first one."),
  CODE_LENGTH(
      "codeLength",
      integer(1, 10),
      Access.CREATE_OPTION,
      "The length of the generated code. A longer code is generated if all codes of this length are taken."),
  CODE_PREFIX(
      "codePrefix", text(1, UNLIMITED), Access.CREATE_OPTION, "A prefix for the generated code.");

  public enum Access {
    READ_ONLY,
    READ_ONLY_OR_NULL,
    /** The field must be set when the link is created, and can be edited later. */
    REQUIRED,
    /** The field can be set at any time. A null value is ignored. */
    OPTIONAL,
    /** The field can be set at any time. A null value restores the default. */
    CLEARABLE,
    /** The field behaves like a {@link #CLEARABLE} field, but its value is never shown. */
    SECRET,
    /** The field can be set only when the link is created. */
    IMMUTABLE,
    /** An option of the request that creates a link. It is not stored. */
    CREATE_OPTION,
    /** An option of the request that edits a link. It is not stored. */
    EDIT_OPTION;

    public boolean allowsCreate() {
      return !isReadOnly() && this != EDIT_OPTION;
    }

    public boolean allowsEdit() {
      return !isReadOnly() && this != IMMUTABLE && this != CREATE_OPTION;
    }

    public boolean isReadOnly() {
      return this == READ_ONLY || this == READ_ONLY_OR_NULL;
    }

    public boolean isWriteOnly() {
      return this == SECRET || this == CREATE_OPTION || this == EDIT_OPTION;
    }

    public boolean isClearable() {
      return this == CLEARABLE || this == SECRET;
    }

    public boolean isNullable() {
      return isClearable() || this == IMMUTABLE || this == READ_ONLY_OR_NULL;
    }
  }

  public static final List<LinkField> ALL = List.of(values());

  /** The fields that are {@linkplain #isSimple simple}. */
  public static final List<LinkField> SIMPLE = ALL.stream().filter(LinkField::isSimple).toList();

  /**
   * The fields that {@link #get(LinkContent)} can read: the simple fields, the target, the tags,
   * the rules, the password, and {@link #STATE}, which stands for being in the trash.
   */
  public static final List<LinkField> CONTENT =
      ALL.stream().filter(field -> field.accessor != null || field == LONG_URL).toList();

  private final String label;
  private final ValueType type;
  private final Access access;
  private final @Nullable LinkFieldAccessor<?, ?> accessor;
  private final String description;

  LinkField(String label, ValueType type, Access access, String description) {
    this(label, type, access, null, description);
  }

  LinkField(String label, ValueType type, LinkFieldAccessor<?, ?> accessor, String description) {
    this(label, type, Access.CLEARABLE, accessor, description);
  }

  LinkField(
      String label,
      ValueType type,
      Access access,
      @Nullable LinkFieldAccessor<?, ?> accessor,
      String description) {
    this.label = label;
    this.type = type;
    this.access = access;
    this.accessor = accessor;
    this.description = description;
  }

  /** Returns the field's name in JSON and CSV. */
  public String label() {
    return label;
  }

  public ValueType type() {
    return type;
  }

  public Access access() {
    return access;
  }

  public String description() {
    return description;
  }

  /** Returns whether the field is stored, and has the class that its {@link #type} names. */
  public boolean isSimple() {
    return accessor != null && accessor.isSimple();
  }

  /** Returns whether the field belongs to {@link LinkSettings}. */
  public boolean isSetting() {
    return accessor != null && accessor.defaults() instanceof LinkSettings;
  }

  /** Returns the value of one of the {@link #CONTENT} fields, or null if it is unset. */
  public @Nullable Object get(LinkContent content) {
    return this == LONG_URL ? content.target() : get(content.settings(), content.metadata());
  }

  /** Returns the field's value, or null if it is unset. */
  public @Nullable Object get(LinkSettings settings, LinkMetadata metadata) {
    return Objects.requireNonNull(accessor, label).get(settings, metadata, type);
  }

  public boolean hasDefault(LinkContent content) {
    return Objects.equals(get(content), defaultValue());
  }

  /** Returns the field's value, or null if it is unset or has its default. */
  public @Nullable Object getUnlessDefault(LinkSettings settings, LinkMetadata metadata) {
    Object value = get(settings, metadata);
    return value == null || value.equals(defaultValue()) ? null : value;
  }

  public @Nullable Object defaultValue() {
    return Defaults.VALUES.get(this);
  }

  /** Imports and exports compare every field of every link with its default. */
  private static final class Defaults {
    private static final Map<LinkField, @Nullable Object> VALUES = new EnumMap<>(LinkField.class);

    static {
      CONTENT.forEach(field -> VALUES.put(field, field.get(LinkContent.to(""))));
    }
  }

  /** Returns the settings with this field updated. Has no effect if the field is not a setting. */
  public LinkSettings set(LinkSettings settings, @Nullable Object value) {
    return Objects.requireNonNull(accessor, label).set(settings, value);
  }

  /** Returns the metadata with this field updated. Has no effect if the field is not metadata. */
  public LinkMetadata set(LinkMetadata metadata, @Nullable Object value) {
    return Objects.requireNonNull(accessor, label).set(metadata, value);
  }

  /** Returns a valid value in the form in which it is stored. Null means the default. */
  public @Nullable Object normalize(@Nullable Object value) {
    return this == LONG_URL
        ? value
        : get(set(LinkSettings.NONE, value), set(LinkMetadata.EMPTY, value));
  }

  /** Returns the content with a value that was stored, which is therefore not normalized again. */
  public LinkContent restore(LinkContent content, @Nullable Object stored) {
    if (this == LONG_URL) {
      return content.withTarget((String) Objects.requireNonNull(stored, label));
    }
    LinkSettings settings = content.settings();
    SocialPreview preview = settings.preview();
    LinkSettings restored =
        stored == null
            ? set(settings, null)
            : switch (this) {
              case OG_IMAGE ->
                  settings.withPreview(
                      new SocialPreview(preview.title(), preview.description(), (String) stored));
              case TEMPLATE -> settings.withTemplate(Optional.of(new UrlTemplate((String) stored)));
              default -> set(settings, stored);
            };
    return new LinkContent(
        content.target(), restored, set(content.metadata(), stored), content.author());
  }

  /** Returns the simple fields that were added after this one, for formats that append them. */
  public List<LinkField> laterFields() {
    return SIMPLE.stream().filter(field -> field.compareTo(this) > 0).toList();
  }
}
