package gotourl.link.domain;

import gotourl.link.code.DomainKey;
import gotourl.link.url.BaseUrl;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** An immutable snapshot of all domains of a store. */
public final class DomainList {

  private static final String WWW = "www.";

  private final NamedDomain ofDefault;
  private final List<NamedDomain> all;
  private final Map<String, NamedDomain> byName = new HashMap<>();
  private final Map<Integer, NamedDomain> byNumber = new HashMap<>();
  private final Set<Integer> ignoringSeparators = new HashSet<>();
  private final Map<Integer, PreviewHosts> previewHosts = new HashMap<>();
  private final boolean hasPrivate;
  private final boolean hasRedirectHeaders;

  /** Creates a snapshot. {@code others} holds all non-default domains, ordered by number. */
  public DomainList(NamedDomain ofDefault, Collection<NamedDomain> others) {
    this.ofDefault = ofDefault;
    List<NamedDomain> together = new ArrayList<>(List.of(ofDefault));
    together.addAll(others);
    this.all = List.copyOf(together);
    boolean isAnyPrivate = false;
    for (NamedDomain each : all) {
      byName.put(each.name(), each);
      byNumber.put(each.number(), each);
      isAnyPrivate |= each.isPrivate();
      each.options()
          .text(DomainOption.PREVIEW_OUTSIDE)
          .ifPresent(text -> previewHosts.put(each.number(), new PreviewHosts(text)));
      if (each.options().ignoresSeparators()) {
        ignoringSeparators.add(each.number());
      }
    }
    this.hasPrivate = isAnyPrivate;
    this.hasRedirectHeaders = all.stream().anyMatch(each -> each.options().hasRedirectHeaders());
  }

  public boolean hasOnlyDefault() {
    return all.size() == 1;
  }

  /** Returns whether any domain adds headers to its redirects. */
  public boolean hasRedirectHeaders() {
    return hasRedirectHeaders;
  }

  public NamedDomain ofDefault() {
    return ofDefault;
  }

  /** Returns the default domain followed by the others, ordered by number. */
  public List<NamedDomain> all() {
    return all;
  }

  /** Finds a domain by its normalized name or by {@link DomainKey#DEFAULT_NAME}. */
  public Optional<NamedDomain> named(String name) {
    return Optional.ofNullable(byName.get(name));
  }

  /**
   * Finds a domain that a user has named: by any spelling of its host, by {@link
   * DomainKey#DEFAULT_NAME}, or by the host of the default domain, with or without its port.
   *
   * @param base the base URL of the default domain
   */
  public Optional<NamedDomain> find(String name, BaseUrl base) {
    if (name.equals(DomainKey.DEFAULT_NAME)) {
      return Optional.of(ofDefault);
    }
    Optional<String> host = DomainName.parse(name);
    boolean isOwnHost =
        name.equalsIgnoreCase(base.authority())
            || host.orElse(name).equals(DomainName.withoutDot(base.host()));
    return host.flatMap(this::named)
        .or(() -> isOwnHost ? Optional.of(ofDefault) : Optional.empty());
  }

  /** Returns whether the domain with this number ignores hyphens and underscores in codes. */
  public boolean ignoresSeparators(int number) {
    return !ignoringSeparators.isEmpty() && ignoringSeparators.contains(number);
  }

  /** Returns whether the domain with this number requires a signed-in visitor. */
  public boolean isPrivate(int number) {
    return hasPrivate && of(number).filter(NamedDomain::isPrivate).isPresent();
  }

  /**
   * Returns whether browsers must see the preview page before they go to a target. The requested
   * domain and the link's own differ for a moved or borrowed link, and either can require it.
   */
  public boolean requiresPreview(int requested, int ofLink, String target) {
    return !previewHosts.isEmpty() && (isOutside(requested, target) || isOutside(ofLink, target));
  }

  private boolean isOutside(int number, String target) {
    PreviewHosts hosts = previewHosts.get(number);
    return hosts != null && !hosts.contains(target);
  }

  /** Returns whether this domain currently serves the public links of the default domain. */
  public boolean servesDefaultLinks(int number) {
    return number != DomainKey.DEFAULT_NUMBER
        && !ofDefault.isPrivate()
        && of(number).filter(domain -> domain.options().usesDefaultLinks()).isPresent();
  }

  public Optional<NamedDomain> of(int number) {
    return Optional.ofNullable(byNumber.get(number));
  }

  /**
   * Returns the domain that serves a host, or the default domain if none matches. {@code
   * www.example.com} falls back to {@code example.com}.
   *
   * @param authority the host and optional port as the client sent them
   */
  public NamedDomain forHost(CharSequence authority) {
    if (hasOnlyDefault()) {
      return ofDefault;
    }
    String name = DomainName.ofAuthority(authority);
    NamedDomain found = byName.get(name);
    if (found == null && name.startsWith(WWW)) {
      found = byName.get(name.substring(WWW.length()));
    }
    return found == null ? ofDefault : found;
  }

  /**
   * Returns whether a non-default domain has exactly this name, which must already be normalized.
   * The {@code www.} of a domain does not count, because it is often another machine.
   */
  public boolean hasHost(String host) {
    return named(host).filter(domain -> !domain.isDefault()).isPresent();
  }
}
