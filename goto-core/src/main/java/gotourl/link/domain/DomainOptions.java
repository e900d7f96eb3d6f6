package gotourl.link.domain;

import gotourl.link.url.UrlTemplate;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Duration;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * The optional features of a domain. Stores keep them apart from the rest of the domain.
 *
 * @param unknownTemplate the target for unknown paths. {@link Fallbacks#unknown} takes precedence
 *     if stored data has both.
 * @param ignoresSeparators whether lookups ignore hyphens and underscores in custom codes
 * @param isPrivate whether only signed-in visitors may follow the domain's links
 * @param files the content of each file that the domain serves
 * @param usesDefaultLinks whether the default domain's public links are served where this domain
 *     has no link of its own
 * @param noReferrer whether redirects tell browsers to send no referrer
 * @param noIndex whether redirects tell search engines not to index them
 * @param fetchesWithExternalId whether the targets of links with an external ID may be requested
 * @param texts the value of each {@linkplain DomainOption#isText text option} that is set
 */
@RecordBuilder
public record DomainOptions(
    Optional<UrlTemplate> unknownTemplate,
    boolean ignoresSeparators,
    boolean isPrivate,
    Map<AppLinkFile, String> files,
    boolean usesDefaultLinks,
    boolean noReferrer,
    boolean noIndex,
    boolean fetchesWithExternalId,
    Map<DomainOption, String> texts)
    implements DomainOptionsBuilder.With {

  public static final DomainOptions NONE =
      new DomainOptions(
          Optional.empty(), false, false, Map.of(), false, false, false, false, Map.of());

  public DomainOptions {
    files = Map.copyOf(files);
    texts = Map.copyOf(texts);
  }

  public Optional<String> file(AppLinkFile file) {
    return Optional.ofNullable(files.get(file));
  }

  public DomainOptions withPrivate(boolean other) {
    return withIsPrivate(other);
  }

  public boolean hasRedirectHeaders() {
    return noReferrer || noIndex;
  }

  public Optional<String> text(DomainOption option) {
    return Optional.ofNullable(texts.get(option));
  }

  DomainOptions withText(DomainOption option, Optional<String> value) {
    Map<DomainOption, String> others = new HashMap<>(texts);
    others.compute(option, (_, _) -> value.orElse(null));
    return withTexts(others);
  }

  /** Returns how long expired links are kept, if the domain sets that. Zero means forever. */
  public Optional<Duration> expiredRetention() {
    return text(DomainOption.EXPIRED_DAYS).map(days -> Duration.ofDays(Integer.parseInt(days)));
  }

  /** Returns whether any part of a brand is set. */
  public boolean hasBrand() {
    return texts.containsKey(DomainOption.BRAND_NAME)
        || texts.containsKey(DomainOption.BRAND_LOGO)
        || texts.containsKey(DomainOption.BRAND_COLOR)
        || texts.containsKey(DomainOption.BRAND_TEXT);
  }

  public DomainOptions withFile(AppLinkFile file, Optional<String> content) {
    Map<AppLinkFile, String> others = new EnumMap<>(AppLinkFile.class);
    others.putAll(files);
    content.ifPresentOrElse(text -> others.put(file, text), () -> others.remove(file));
    return withFiles(others);
  }
}
