package gotourl.http.page;

import gotourl.http.message.QueryString;
import gotourl.http.message.Request;
import gotourl.http.proxy.ManagementAccess;
import gotourl.link.ShortUrls;
import gotourl.link.SingleLabelHosts;
import gotourl.link.domain.DomainList;
import gotourl.link.domain.NamedDomain;
import gotourl.link.url.BasePath;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** What the server's pages show about the server itself, and the brand of each domain. */
public final class Site {

  public static final String DASHBOARD_PATH = "-/";

  private static final String PRODUCT_NAME = "Goto";

  private final String name;
  private final Optional<Logo> logo;
  private final boolean hasDashboard;
  private final ManagementAccess management;
  private final ShortUrls urls;
  private final Brand unbranded;

  /** The server's short name, unless that is its main host. */
  private final Optional<String> shortName;

  /** Replaced when the domains change. Threads that race to replace it only repeat some work. */
  private volatile @Nullable Brands brands;

  private record Brands(DomainList domains, Map<Integer, Brand> byNumber) {}

  /**
   * Reads the logo, if there is one.
   *
   * @throws java.io.UncheckedIOException if the logo is unusable; its cause says why
   */
  public Site(
      String name,
      Optional<Path> logoFile,
      boolean hasDashboard,
      ManagementAccess management,
      ShortUrls urls) {
    this.name = name;
    this.logo = logoFile.isPresent() ? Optional.of(Logo.read(logoFile.get())) : Optional.empty();
    this.hasDashboard = hasDashboard;
    this.management = management;
    this.urls = urls;
    this.unbranded = Brand.ofServer(name, logo, urls.base().path().text());
    this.shortName =
        SingleLabelHosts.shortName(urls.base()).filter(host -> !urls.isDefaultHost(host));
  }

  /** Returns the brand of the requested host. */
  public Brand brand(Request request) {
    return brand(urls.domains().current().forHost(request.host()));
  }

  /** Returns the brand that the query selects. It defaults to the requested host's brand. */
  public Brand selectedBrand(Request request) {
    return QueryString.parameter(request.query(), ShortUrls.BRAND_PARAMETER)
        .flatMap(urls.domains().current()::named)
        .map(this::brand)
        .orElseGet(() -> brand(request));
  }

  /** Returns the domain's own brand, or else the default domain's, or else the server's look. */
  public Brand brand(NamedDomain requested) {
    DomainList domains = urls.domains().current();
    NamedDomain domain =
        domains
            .of(requested.number())
            .filter(own -> own.options().hasBrand())
            .orElse(domains.ofDefault());
    if (!domain.options().hasBrand()) {
      return unbranded;
    }
    Brands known = brands;
    if (known == null || !known.domains.equals(domains)) {
      known = new Brands(domains, new ConcurrentHashMap<>());
      brands = known;
    }
    return known.byNumber.computeIfAbsent(
        domain.number(), _ -> Brand.of(domain, fallbackName(domain), logo, basePath().text()));
  }

  private String fallbackName(NamedDomain domain) {
    return name.isEmpty() || name.equals(PRODUCT_NAME) ? urls.baseOf(domain).host() : name;
  }

  /** Returns whether the host is one such as {@code go}, where nobody has a session. */
  public boolean isOnShortName(Request request, NamedDomain domain) {
    return domain.isDefault()
        ? shortName.filter(request.host().split(":", 2)[0]::equalsIgnoreCase).isPresent()
        : SingleLabelHosts.isSingleLabel(domain.name());
  }

  /** Returns whether the users who make this request have their session on the main host. */
  public boolean isSignedInElsewhere(Request request, NamedDomain domain) {
    return isOnShortName(request, domain) || (domain.isPrivate() && !domain.isDefault());
  }

  public BasePath basePath() {
    return urls.base().path();
  }

  /** Returns whether the client of this request may reach more than what visitors need. */
  public boolean allowsManagement(Request request) {
    return management.allows(request.peer(), request::header);
  }

  boolean hasDashboard() {
    return hasDashboard;
  }

  /** Returns whether the client of this request can open the dashboard. */
  public boolean hasDashboard(Request request) {
    return hasDashboard && allowsManagement(request);
  }
}
