package gotourl.link.domain;

import gotourl.link.url.UrlTemplate;
import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;

/**
 * The optional features of a domain. Stores keep them apart from the rest of the domain, so that a
 * release without these features still serves the domain's links.
 *
 * @param unknownTemplate the target for unknown paths. {@link Fallbacks#unknown} takes precedence,
 *     because an older release can set that without clearing the template.
 * @param ignoresSeparators whether lookups ignore hyphens and underscores in custom codes
 * @param isPrivate whether only signed-in visitors may follow the domain's links
 * @param files the content of each file that the domain serves
 */
public record DomainOptions(
    Optional<UrlTemplate> unknownTemplate,
    boolean ignoresSeparators,
    boolean isPrivate,
    Map<AppLinkFile, String> files) {

  public static final DomainOptions NONE =
      new DomainOptions(Optional.empty(), false, false, Map.of());

  public DomainOptions {
    files = Map.copyOf(files);
  }

  public Optional<String> file(AppLinkFile file) {
    return Optional.ofNullable(files.get(file));
  }

  public DomainOptions withUnknownTemplate(Optional<UrlTemplate> other) {
    return new DomainOptions(other, ignoresSeparators, isPrivate, files);
  }

  public DomainOptions withIgnoresSeparators(boolean other) {
    return new DomainOptions(unknownTemplate, other, isPrivate, files);
  }

  public DomainOptions withPrivate(boolean other) {
    return new DomainOptions(unknownTemplate, ignoresSeparators, other, files);
  }

  public DomainOptions withFile(AppLinkFile file, Optional<String> content) {
    Map<AppLinkFile, String> others = new EnumMap<>(AppLinkFile.class);
    others.putAll(files);
    content.ifPresentOrElse(text -> others.put(file, text), () -> others.remove(file));
    return new DomainOptions(unknownTemplate, ignoresSeparators, isPrivate, others);
  }
}
