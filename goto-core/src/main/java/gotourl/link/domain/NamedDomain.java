package gotourl.link.domain;

import gotourl.link.code.DomainKey;

/**
 * A snapshot of one domain.
 *
 * @param name the host normalized by {@link DomainName}, or {@link DomainKey#DEFAULT_NAME}
 */
public record NamedDomain(
    DomainKey domain, String name, Fallbacks fallbacks, DomainOptions options) {

  /** A placeholder for getting or setting a {@link DomainOption} without a particular domain. */
  public static final NamedDomain BLANK = ofDefault(DomainKey.ofDefault(false));

  public NamedDomain(DomainKey domain, String name, Fallbacks fallbacks) {
    this(domain, name, fallbacks, DomainOptions.NONE);
  }

  public static NamedDomain ofDefault(DomainKey domain) {
    return new NamedDomain(domain, DomainKey.DEFAULT_NAME, Fallbacks.NONE);
  }

  public int number() {
    return domain.number();
  }

  public boolean isDefault() {
    return domain.number() == DomainKey.DEFAULT_NUMBER;
  }

  public boolean isPrivate() {
    return options.isPrivate();
  }

  public NamedDomain withFallbacks(Fallbacks other) {
    return new NamedDomain(domain, name, other, options);
  }

  public NamedDomain withOptions(DomainOptions other) {
    return new NamedDomain(domain, name, fallbacks, other);
  }

  /** Returns whether the domain has any fallback or option. */
  public boolean isConfigured() {
    return !fallbacks.equals(Fallbacks.NONE) || !options.equals(DomainOptions.NONE);
  }
}
