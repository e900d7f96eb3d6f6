package gotourl.link;

import gotourl.click.QrMarker;
import gotourl.link.code.Accents;
import gotourl.link.code.DomainKey;
import gotourl.link.code.LinkKey;
import gotourl.link.domain.DomainList;
import gotourl.link.domain.DomainName;
import gotourl.link.domain.NamedDomain;
import gotourl.link.url.BaseUrl;
import gotourl.link.url.LinkReference;
import gotourl.link.url.UrlPolicy;
import java.net.IDN;
import java.util.Optional;

/**
 * Builds the short URLs of all domains. The default domain uses the configured base URL, and other
 * domains use their own name with the base URL's scheme, port and path. Request headers are never
 * used.
 */
public record ShortUrls(BaseUrl base, Domains domains) {

  /** The query parameter that selects the brand of a domain other than the requested one. */
  public static final String BRAND_PARAMETER = "brand";

  /** The path below which each domain serves the QR codes of its short URLs. */
  public static final String QR_IMAGES = "-/qr/";

  private static final String WWW = "www.";

  /** Returns the query with which the dashboard on the main host shows a domain's own brand. */
  public static String brandQuery(NamedDomain domain) {
    return domain.isDefault() || !domain.options().hasBrand()
        ? ""
        : "?" + BRAND_PARAMETER + "=" + domain.name();
  }

  /** Returns the short URL of a link, percent-encoded where necessary. */
  public String shortUrl(LinkKey key) {
    BaseUrl own = isInDefaultDomain(key) ? base : SingleLabelHosts.baseOf(domainName(key), base);
    return own.shortUrl(key.code());
  }

  public BaseUrl baseOf(NamedDomain domain) {
    return domain.isDefault() ? base : SingleLabelHosts.baseOf(domain.name(), base);
  }

  /** Like {@link #baseOf(NamedDomain)}, but a single-label domain may have a certificate. */
  public BaseUrl baseOf(NamedDomain domain, boolean isSecure) {
    return isSecure && !domain.isDefault() ? base.at(domain.name()) : baseOf(domain);
  }

  /**
   * Returns the domain and code of a pasted short URL, or empty if the URL is not on this server.
   * The scheme, port and {@code www.} are optional. A trailing slash, a trailing {@code +} (as in
   * the preview URL {@code /abc+}) and a query string are ignored.
   */
  public Optional<LinkKey> find(String text) {
    LinkReference reference = LinkReference.parse(text, base.path());
    return reference
        .site()
        .flatMap(this::domain)
        .map(domain -> LinkKey.parse(domain.domain(), reference.code()))
        .flatMap(parsed ->
            parsed instanceof LinkKey.Valid(LinkKey key) ? Optional.of(key) : Optional.empty());
  }

  /**
   * Returns the domain that serves a target, or empty if the target is not on this server. The
   * {@code www.} of a domain is often another machine, so it does not count.
   */
  public Optional<NamedDomain> domainOfTarget(LinkReference target) {
    return target
        .site()
        .filter(this::isServed)
        .flatMap(site -> domainNamed(DomainName.withoutDot(site.host())));
  }

  /** Returns the domain of a host that a user has typed, with an optional scheme and port. */
  public Optional<NamedDomain> domainAt(String origin) {
    Optional<BaseUrl> site =
        LinkReference.parse(origin + base.path().resolve("x"), base.path()).site();
    return site.flatMap(this::domain)
        .or(() -> site.filter(this::isServed).flatMap(each -> domainIgnoringAccents(each.host())));
  }

  private Optional<NamedDomain> domainIgnoringAccents(String host) {
    String wanted = Accents.fold(IDN.toUnicode(host));
    return domains.current().all().stream()
        .filter(each ->
            Accents.fold(IDN.toUnicode(each.isDefault() ? base.host() : each.name()))
                .equals(wanted))
        .findFirst();
  }

  private boolean isServed(BaseUrl site) {
    return site.hasPortOf(base) && site.path().equals(base.path());
  }

  private Optional<NamedDomain> domain(BaseUrl site) {
    if (!isServed(site)) {
      return Optional.empty();
    }
    String host = DomainName.withoutDot(site.host());
    return domainNamed(host)
        .or(() ->
            host.startsWith(WWW) ? domainNamed(host.substring(WWW.length())) : Optional.empty());
  }

  private Optional<NamedDomain> domainNamed(String host) {
    DomainList now = domains.current();
    boolean isDefault =
        isDefaultHost(host)
            || SingleLabelHosts.shortName(base).filter(host::equals).isPresent()
            || (UrlPolicy.isLoopback(host) && UrlPolicy.isLoopback(base.host()));
    return now.named(host).or(() -> isDefault ? Optional.of(now.ofDefault()) : Optional.empty());
  }

  public boolean isInDefaultDomain(LinkKey key) {
    return key.domain() == DomainKey.DEFAULT_NUMBER;
  }

  public boolean isDefaultHost(String name) {
    return DomainName.withoutDot(base.host()).equals(name);
  }

  /**
   * Returns the name of a key's domain. A domain whose record was lost to disk damage gets a name
   * that never resolves (RFC 6761).
   */
  public String domainName(LinkKey key) {
    return domains
        .current()
        .of(key.domain())
        .map(NamedDomain::name)
        .orElseGet(() -> "domain-" + key.domain() + ".invalid");
  }

  /** Adds the marker with which visits to a short URL are counted as scans of a QR code. */
  public static String tracked(String shortUrl) {
    return shortUrl + "?" + QrMarker.PARAMETER;
  }
}
