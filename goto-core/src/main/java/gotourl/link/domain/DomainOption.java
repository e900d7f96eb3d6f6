package gotourl.link.domain;

import gotourl.link.url.UrlPolicy;
import gotourl.link.url.UrlTemplate;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The table of everything that can be changed on a domain. The API, exports, imports, dumps and
 * both storage engines are derived from it.
 *
 * <p>To add an option, add a component to {@link DomainOptions}, a row here, and a column in
 * Cassandra. A new row goes last, because the stored formats follow the order of the rows.
 */
@SuppressWarnings("ImmutableEnumChecker") // The accessors are stateless.
public enum DomainOption {
  BASE_URL_REDIRECT(
      "baseUrlRedirect",
      Kind.TARGET,
      fallback(Fallbacks::base, Fallbacks::withBase),
      "The redirect destination for the root URL of the domain. If null, visitors see the home page."),
  UNKNOWN_REDIRECT(
      "unknownRedirect",
      Kind.TARGET,
      fallback(Fallbacks::unknown, Fallbacks::withUnknown),
      "The redirect destination for unknown short codes. After the host, {path} stands for the requested path, and {1} to {9} for its segments. If null, the server returns 404."),
  EXPIRED_REDIRECT(
      "expiredRedirect",
      Kind.TARGET,
      fallback(Fallbacks::expired, Fallbacks::withExpired),
      "The redirect destination for links that are expired, used up, not yet valid or disabled. If null, they are treated as unknown short codes."),
  EXPIRED_STATUS(
      "expiredStatus",
      Kind.GONE_STATUS,
      fallback(Fallbacks::expiredIsGone, Fallbacks::withExpiredIsGone),
      "The status for an expired or used-up link that has no fallback redirect. 410 reveals that the link existed. Null means 404."),
  /**
   * The API shows this as part of {@link #UNKNOWN_REDIRECT}. The stored formats and exports have it
   * as a value of its own.
   */
  UNKNOWN_TEMPLATE(
      "unknownTemplate",
      Kind.TEMPLATE,
      option(
          options -> options.unknownTemplate().map(UrlTemplate::text),
          (options, text) -> options.withUnknownTemplate(text.map(UrlTemplate::new))),
      "The redirect destination for unknown short codes, if it has placeholders."),
  IGNORE_SEPARATORS(
      "ignoreSeparators",
      Kind.FLAG,
      option(DomainOptions::ignoresSeparators, DomainOptions::withIgnoresSeparators),
      "Whether hyphens and underscores in custom codes are ignored, so that /meeting-notes and /meetingnotes find the same link. Null means false."),
  PRIVATE(
      "private",
      Kind.FLAG,
      option(DomainOptions::isPrivate, DomainOptions::withPrivate),
      "Whether only signed-in visitors can follow the links of the domain. Null means false."),
  APPLE_APP_SITE_ASSOCIATION(AppLinkFile.APPLE, "apple-app-site-association"),
  ASSET_LINKS(AppLinkFile.ANDROID, "assetlinks.json"),
  USE_DEFAULT_LINKS(
      "useDefaultLinks",
      Kind.FLAG,
      option(DomainOptions::usesDefaultLinks, DomainOptions::withUsesDefaultLinks),
      "Whether the domain also serves the public links of the default domain, unless it has its own link with the same code. Null means false."),
  BRAND_NAME(
      "brandName",
      Kind.TEXT,
      "The name on the pages that visitors see. It has at most 60 characters.",
      text -> OptionTexts.line(text, OptionTexts.MAX_NAME_CHARS)),
  BRAND_LOGO(
      "brandLogo",
      Kind.IMAGE,
      "The logo and icon of the pages that visitors see. It is a Base64 data URL of a PNG, JPEG, WebP or SVG image of at most 32 KiB.",
      LogoImage::normalize),
  BRAND_COLOR(
      "brandColor",
      Kind.TEXT,
      "The accent color of the pages that visitors see, such as #0a66c2. Text and link colors are derived from it.",
      OptionTexts::color),
  BRAND_TEXT(
      "brandText",
      Kind.TEXT,
      "A plain text on the pages that visitors see. It has at most 300 characters.",
      text -> OptionTexts.line(text, OptionTexts.MAX_TEXT_CHARS)),
  PREVIEW_OUTSIDE(
      "previewOutside",
      Kind.HOSTS,
      "The hosts outside which browsers see the preview page instead of a redirect. A host includes its subdomains. An empty list means always, and null means never.",
      text -> PreviewHosts.toText(PreviewHosts.toList(text))),
  DEFAULT_EXTRA_PATH(
      "defaultExtraPath",
      Kind.TEXT,
      "The extraPath of new links that do not name one: append or ignore. It does not apply to imports. Null means none.",
      OptionTexts::extraPath),
  NO_REFERRER(
      "noReferrer",
      Kind.FLAG,
      option(DomainOptions::noReferrer, DomainOptions::withNoReferrer),
      "Whether redirects have Referrer-Policy: no-referrer, so that the destination does not learn which page linked to it. Null means false."),
  NO_INDEX(
      "noIndex",
      Kind.FLAG,
      option(DomainOptions::noIndex, DomainOptions::withNoIndex),
      "Whether redirects have X-Robots-Tag: noindex, so that search engines do not list the short URLs. Null means false."),
  EXPIRED_DAYS(
      "expiredDays",
      Kind.DAYS,
      "The days from a link's expiry and last change until it is moved to the trash, or 0 for never. A link with an expiredUrl is kept. If null, the server's -expired-days applies.",
      OptionTexts::days),
  FETCH_WITH_EXTERNAL_ID(
      "fetchWithExternalId",
      Kind.FLAG,
      option(DomainOptions::fetchesWithExternalId, DomainOptions::withFetchesWithExternalId),
      "Whether a server with -outbound also requests the destinations of links with an externalId, for titles and link checks. Such a destination is often personal. Null means false.");

  /** The kinds of values. A value is a {@code Boolean}, or a {@code String} that may be unset. */
  public enum Kind {
    /** A boolean that is false by default. */
    FLAG(0),
    /** A boolean that the API and exports show as the status 410 (true) or 404 (false). */
    GONE_STATUS(0),
    /** A URL in the form that {@link UrlPolicy} returned. */
    TARGET(UrlPolicy.MAX_TARGET_LENGTH),
    /** The text of a {@link UrlTemplate}. */
    TEMPLATE(UrlTemplate.MAX_LENGTH),
    /** The content of an {@link AppLinkFile}. */
    FILE(AppLinkFile.MAX_BYTES),
    /** One line of text. */
    TEXT(4 * OptionTexts.MAX_TEXT_CHARS),
    /** The data URL of a {@link LogoImage}. */
    IMAGE(LogoImage.MAX_URL_CHARS),
    /** The text form of {@link PreviewHosts}, which the API shows as an array. */
    HOSTS(PreviewHosts.MAX_CHARS),
    /**
     * The digits of a number up to {@link #MAX_DAYS}, which the API and exports show as a number.
     */
    DAYS(Integer.toString(MAX_DAYS).length());

    private final int maxBytes;

    Kind(int maxBytes) {
      this.maxBytes = maxBytes;
    }

    /** Returns the size limit of a string in UTF-8, or 0 for a boolean. */
    public int maxBytes() {
      return maxBytes;
    }
  }

  /** Reads and writes a component, which is a {@code boolean} or an {@code Optional<String>}. */
  private record Accessor<V>(
      Function<NamedDomain, V> getter,
      BiFunction<NamedDomain, V, NamedDomain> setter,
      boolean isFallback) {}

  private interface Normalizer {
    String apply(String text) throws InvalidOptionException;
  }

  /** The longest retention period, which is a century. */
  public static final int MAX_DAYS = 36_500;

  public static final List<DomainOption> ALL = List.of(values());

  private final String label;
  private final Kind kind;
  private final Accessor<?> accessor;
  private final String description;
  private final @Nullable AppLinkFile file;
  private final @Nullable Normalizer normalizer;

  /** Creates an option that is stored in {@link DomainOptions#texts}. */
  DomainOption(String label, Kind kind, String description, Normalizer normalizer) {
    this.label = label;
    this.kind = kind;
    this.accessor =
        option(options -> options.text(this), (options, text) -> options.withText(this, text));
    this.description = description;
    this.file = null;
    this.normalizer = normalizer;
  }

  DomainOption(String label, Kind kind, Accessor<?> accessor, String description) {
    this(label, kind, accessor, description, null);
  }

  DomainOption(AppLinkFile file, String fileName) {
    this(
        file.label(),
        Kind.FILE,
        option(options -> options.file(file), (options, text) -> options.withFile(file, text)),
        "The content of /.well-known/"
            + fileName
            + ", as a string that contains JSON. If null, the file is not served.",
        file);
  }

  DomainOption(
      String label,
      Kind kind,
      Accessor<?> accessor,
      String description,
      @Nullable AppLinkFile file) {
    this.label = label;
    this.kind = kind;
    this.accessor = accessor;
    this.description = description;
    this.file = file;
    this.normalizer = null;
  }

  private static <V> Accessor<V> fallback(
      Function<Fallbacks, V> getter, BiFunction<Fallbacks, V, Fallbacks> setter) {
    return new Accessor<>(
        domain -> getter.apply(domain.fallbacks()),
        (domain, value) -> domain.withFallbacks(setter.apply(domain.fallbacks(), value)),
        true);
  }

  private static <V> Accessor<V> option(
      Function<DomainOptions, V> getter, BiFunction<DomainOptions, V, DomainOptions> setter) {
    return new Accessor<>(
        domain -> getter.apply(domain.options()),
        (domain, value) -> domain.withOptions(setter.apply(domain.options(), value)),
        false);
  }

  /** Returns the option's name in JSON. */
  public String label() {
    return label;
  }

  public Kind kind() {
    return kind;
  }

  public String description() {
    return description;
  }

  /** Returns the file of an option of the kind {@link Kind#FILE}. */
  public AppLinkFile file() {
    return Objects.requireNonNull(file, label);
  }

  /** Returns whether the option is one of {@link DomainOptions#texts}. */
  public boolean isText() {
    return normalizer != null;
  }

  /** Validates the value of a {@linkplain #isText text}, and returns the form that is stored. */
  public String normalize(String text) throws InvalidOptionException {
    return Objects.requireNonNull(normalizer, label).apply(text);
  }

  /** Returns whether the value is a {@code Boolean} rather than a {@code String}. */
  public boolean isBoolean() {
    return kind == Kind.FLAG || kind == Kind.GONE_STATUS;
  }

  /** Returns whether the option is part of {@link Fallbacks} rather than {@link DomainOptions}. */
  public boolean isFallback() {
    return accessor.isFallback();
  }

  /** Returns a {@code Boolean} or a {@code String}, or null for a string that is unset. */
  public @Nullable Object get(NamedDomain domain) {
    Object value = accessor.getter().apply(domain);
    return value instanceof Optional<?> text ? text.orElse(null) : value;
  }

  /** Returns whether the option differs from its default. */
  public boolean isSet(NamedDomain domain) {
    return !Objects.equals(get(domain), get(NamedDomain.BLANK));
  }

  /** Returns the domain with a value that the caller has validated. Null restores the default. */
  @SuppressWarnings("unchecked") // The kind determines the type of the component.
  public NamedDomain set(NamedDomain domain, @Nullable Object value) {
    Object stored =
        isBoolean() ? (Object) Boolean.TRUE.equals(value) : Optional.ofNullable((String) value);
    return ((Accessor<Object>) accessor).setter().apply(domain, stored);
  }
}
