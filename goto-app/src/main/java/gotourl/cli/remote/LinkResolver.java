package gotourl.cli.remote;

import gotourl.cli.client.ApiClient;
import gotourl.cli.client.HttpReply;
import gotourl.console.CommandException;
import gotourl.json.JsonTree;
import gotourl.link.domain.DomainList;
import gotourl.link.domain.DomainName;
import gotourl.link.domain.NamedDomain;
import gotourl.link.url.BasePath;
import gotourl.link.url.BaseUrl;
import gotourl.link.url.LinkReference;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Resolves a short code or short URL from the command line to a link.
 *
 * <p>The text before the first slash, as in {@code go.example/docs}, is treated as a host if it is
 * the server's base host or one of its domains. Otherwise the whole text is the short code. Text
 * with an unknown host and a scheme or port refers to another server and is rejected. A leading
 * slash, as in {@code /docs}, marks the rest of the text as a short code. A running server also
 * resolves an external ID, as in {@code id:cust_42} or {@code go.example/id:cust_42}.
 */
public final class LinkResolver {

  /** The help text for the LINK argument, shared by all commands that take it. */
  public static final String HELP =
      "LINK is a short code (docs), a short URL (go.example/docs), or an external ID "
          + "(id:cust_42 or go.example/id:cust_42).";

  /** An external ID with an optional host. No short code contains a colon. */
  private static final Pattern EXTERNAL_ID = Pattern.compile("(?:((?:https?://)?[^/]+)/)??id:(.*)");

  interface Site {

    String name();

    BasePath basePath();

    boolean hasDomain(String host) throws CommandException;

    /** Returns whether the reference is a short URL on the server's default domain. */
    boolean hasShortUrl(LinkReference reference) throws CommandException;
  }

  private LinkResolver() {}

  public static boolean isExternalId(String text) {
    return EXTERNAL_ID.matcher(text).matches();
  }

  /**
   * Resolves a short code or short URL to a link on a running server. A code without a slash is
   * resolved without contacting the server.
   */
  public static LinkPath resolve(ApiClient api, String text) throws CommandException {
    return new Running(api).resolve(text);
  }

  /**
   * Resolves a link on the server at {@code root} without an API key. The server's additional
   * domains are not recognized, because listing them requires a key.
   */
  public static String resolve(String root, String text) throws CommandException {
    return resolve(new Known(root, Set.of()), text).code();
  }

  public static LinkPath resolve(DomainList domains, BaseUrl base, String text)
      throws CommandException {
    if (isExternalId(text)) {
      throw new CommandException(
          text + " is an external ID, which only a running server can look up; use the short code");
    }
    Set<String> names = new HashSet<>();
    domains.all().stream().map(NamedDomain::name).forEach(names::add);
    return resolve(new Known(base.scheme() + "://" + base.authority() + base.path(), names), text);
  }

  private static LinkPath resolve(Site site, String text) throws CommandException {
    LinkReference reference = LinkReference.parse(text, site.basePath());
    if (reference.site().isEmpty()) {
      return new LinkPath(reference.whole(), Optional.empty());
    }
    if (reference.isUrl() && reference.code().isEmpty()) {
      throw CommandException.usageError(reference.text() + " is a server URL without a short code");
    }
    Optional<String> host = DomainName.parse(reference.site().get().host());
    boolean hasBasePath = reference.site().get().path().equals(site.basePath());
    if (hasBasePath && host.isPresent() && site.hasDomain(host.get())) {
      return new LinkPath(reference.code(), host);
    }
    if (site.hasShortUrl(reference)) {
      return new LinkPath(reference.code(), Optional.empty());
    }
    if (reference.isUrl()) {
      throw new CommandException(
          "%s is not a short URL of %s; use -server to select another server"
              .formatted(reference.text(), site.name()));
    }
    return new LinkPath(reference.whole(), Optional.empty());
  }

  private record Known(String name, Set<String> domains) implements Site {

    @Override
    public BasePath basePath() {
      return BaseUrl.parse(name).path();
    }

    @Override
    public boolean hasDomain(String host) {
      return domains.contains(host);
    }

    @Override
    public boolean hasShortUrl(LinkReference reference) {
      return reference.isAt(name);
    }
  }

  /** A running server. Its answers are cached, so that many links need few requests. */
  public static final class Running implements Site {

    private final ApiClient api;
    private final Map<String, Boolean> hosts = new HashMap<>();
    private Optional<BaseUrl> defaultSite = Optional.empty();

    public Running(ApiClient api) {
      this.api = api;
    }

    public LinkPath resolve(String text) throws CommandException {
      Matcher id = EXTERNAL_ID.matcher(text);
      if (!id.matches()) {
        return LinkResolver.resolve(this, text);
      }
      Optional<String> domain = id.group(1) == null ? Optional.empty() : domainOf(id.group(1));
      String query = ApiClient.query(Map.of("domain", domain.stream().toList()));
      HttpReply link = api.get("external-ids/" + ApiClient.segment(id.group(2)) + query);
      return new LinkPath(JsonTree.text(link.object(), "shortCode"), domain);
    }

    /** Resolves the host before an external ID in the same way as a short URL's host. */
    private Optional<String> domainOf(String host) throws CommandException {
      LinkPath link = LinkResolver.resolve(this, host + basePath().text() + "/id");
      if (!link.code().equals("id")) {
        throw new CommandException(host + " is not a domain of " + name());
      }
      return link.domain();
    }

    @Override
    public String name() {
      return api.root();
    }

    @Override
    public BasePath basePath() {
      return api.basePath();
    }

    @Override
    public boolean hasDomain(String host) throws CommandException {
      Boolean known = hosts.get(host);
      if (known == null) {
        Optional<HttpReply> domains = api.find("domains", 404);
        known =
            domains.isPresent()
                && domains.get().list("domains").stream()
                    .anyMatch(domain -> JsonTree.text(domain, "name").equals(host));
        hosts.put(host, known);
      }
      return known;
    }

    /**
     * Returns whether the reference is a short URL of this server. Short URLs may have a different
     * base URL than the API, in which case this method fetches the link and compares its short URL.
     */
    @Override
    public boolean hasShortUrl(LinkReference reference) throws CommandException {
      if (reference.isAt(api.root()) || defaultSite.filter(reference::isAt).isPresent()) {
        return true;
      }
      if (!reference.looksLikeUrl()) {
        return false;
      }
      Optional<HttpReply> link = api.find(ApiClient.link(reference.code()), 404);
      if (link.isEmpty()) {
        return false;
      }
      Optional<BaseUrl> site =
          LinkReference.parse(JsonTree.text(link.get().object(), "shortUrl"), basePath())
              .site()
              .filter(reference::isAt);
      if (site.isPresent()) {
        defaultSite = reference.site();
      }
      return site.isPresent();
    }
  }
}
