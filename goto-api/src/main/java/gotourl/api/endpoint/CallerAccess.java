package gotourl.api.endpoint;

import gotourl.access.Credential;
import gotourl.access.CredentialLimits;
import gotourl.access.Scope;
import gotourl.api.message.AccessDenied;
import gotourl.api.message.ApiException;
import gotourl.api.message.FieldError;
import gotourl.click.ClickStore;
import gotourl.link.AddOptions;
import gotourl.link.ExternalId;
import gotourl.link.Link;
import gotourl.link.LinkContent;
import gotourl.link.LinkFilter;
import gotourl.link.LinkFilter.OfDomain;
import gotourl.link.LinkFilter.OwnedBy;
import gotourl.link.LinkFilter.Tagged;
import gotourl.link.LinkMetadata;
import gotourl.link.LinkSettings;
import gotourl.link.LinkStore;
import gotourl.link.ReuseRule;
import gotourl.link.Shortened;
import gotourl.link.TagName;
import gotourl.link.code.CodeFormat;
import gotourl.link.code.DomainKey;
import gotourl.link.code.LinkKey;
import gotourl.link.document.Share;
import gotourl.link.document.Shares;
import gotourl.link.domain.NamedDomain;
import gotourl.link.service.Allowance;
import gotourl.link.service.LinkService;
import gotourl.link.service.Passwords;
import gotourl.link.service.RepeatedCreation;
import gotourl.link.service.Shortener;
import gotourl.link.service.UrlGuard;
import gotourl.owner.Owner;
import gotourl.owner.OwnerDirectory;
import gotourl.owner.OwnerRules;
import gotourl.reference.Effects;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * What one caller may see and do. It hands out links, domains, people, tags, clicks, shares and
 * jobs already narrowed to the caller's scopes and limits, so that no handler asks what those
 * limits are. Hidden links and domains appear not to exist. Thread-safe. Only the methods that look
 * up a link block.
 */
public final class CallerAccess {

  /** Holds the unrestricted services, so {@code LayersTest} keeps it away from handlers. */
  public record Factory(
      LinkService links, Shortener shortener, OwnerDirectory directory, ClickStore clicks) {

    public CallerAccess of(Credential credential) {
      return new CallerAccess(credential, this);
    }

    /** Returns the access of a share's visitor, who reads like a key for its tag and domains. */
    public CallerAccess ofShare(Share share) {
      var limits =
          new CredentialLimits(
              share.domains(),
              share.subject() instanceof Share.OfTag(TagName tag) ? Set.of(tag.text()) : Set.of(),
              CredentialLimits.NO_QUOTA);
      return of(new Credential(LinkContent.NO_AUTHOR, "share", Set.of(Scope.READ), limits));
    }
  }

  /**
   * The short code and domain that identify a link in a request.
   *
   * @param domain empty for the default domain
   */
  public record LinkName(String code, Optional<String> domain) {}

  private final Credential credential;
  private final CallerLimits limits;
  private final Factory unlimited;
  private final Shortener shortener;
  private final OwnerDirectory directory;

  /** The links within the caller's limits, whatever its scopes are. */
  private final LinkService withinLimits;

  private final LinkService links;

  private CallerAccess(Credential credential, Factory unlimited) {
    this.credential = credential;
    this.limits = new CallerLimits(credential);
    this.unlimited = unlimited;
    this.shortener = unlimited.shortener;
    LinkService all = unlimited.links;
    if (limits.isLimitedUser()) {
      this.directory = unlimited.directory.within(limits.userDomains());
      all = all.withOwnerRules(OwnerRules.of(directory));
    } else {
      this.directory = unlimited.directory;
    }
    LinkService visible = limits.seesAllLinks() ? all : all.restrictedTo(visibleLinks());
    this.withinLimits =
        limits.changesOnlyOwnLinks()
            ? visible.withOwnerRules(all.ownerRules().limitedTo(owners()))
            : visible;
    if (allows(Scope.WRITE)) {
      this.links = withinLimits;
    } else if (mayRead()) {
      this.links = visible.withOwnerRules(all.ownerRules().limitedTo(Set.of()));
    } else {
      this.links = all.restrictedTo(LinkFilter.NONE);
    }
  }

  private LinkFilter visibleLinks() {
    List<LinkFilter.Condition> conditions = new ArrayList<>();
    if (limits.hasTags()) {
      conditions.add(new Tagged(limits.tags(), false));
    }
    if (limits.seesOnlyOwnLinks()) {
      conditions.add(new OwnedBy(owners()));
    }
    if (limits.hasDomains()) {
      conditions.add(
          new OfDomain(domains().stream().map(NamedDomain::number).collect(Collectors.toSet())));
    }
    return new LinkFilter(conditions);
  }

  /** Returns the same access to a dry run's store. */
  public CallerAccess on(LinkStore other) {
    return new Factory(
            unlimited.links.on(other), shortener.on(other), unlimited.directory, unlimited.clicks)
        .of(credential);
  }

  CallerLimits limits() {
    return limits;
  }

  /**
   * Returns the caller's links. A caller who may write but not read finds them too, so check {@link
   * #mayRead} before showing one.
   */
  public LinkService links() {
    return links;
  }

  /**
   * Returns a guard for one write, which takes over only URLs of links that the caller may read.
   * Without the read scope, it takes over only URLs of the caller's own links.
   */
  public UrlGuard guard(boolean isDryRun) {
    return withinLimits.guard(mayRead() ? LinkFilter.ALL : ownLinks(), isDryRun);
  }

  private LinkFilter ownLinks() {
    if (author() == LinkContent.NO_AUTHOR) {
      return LinkFilter.NONE;
    }
    var saved = new LinkFilter.SavedBy(Set.of(author()));
    // A personal key has the number of its user, who may also have edited other people's links.
    return user().isNone() ? LinkFilter.of(saved) : LinkFilter.of(saved, new OwnedBy(owners()));
  }

  /** Returns the number that is recorded as the author of the caller's changes. */
  public int author() {
    return credential.number();
  }

  public boolean allows(Scope scope) {
    return credential.allows(scope);
  }

  public boolean mayRead() {
    return allows(Scope.READ);
  }

  /** Returns the user who owns the caller's new links, or {@link Owner#NONE}. */
  public Owner user() {
    return credential.ownership().user();
  }

  /** Returns the caller's user and their groups. */
  public Set<Owner> owners() {
    return credential.ownership().owners();
  }

  public int creationsPerHour() {
    return credential.limits().creationsPerHour();
  }

  public CallerTags tags() {
    return new CallerTags(this, limits);
  }

  public CallerClicks clicks() {
    return new CallerClicks(this, limits, unlimited.clicks);
  }

  public CallerShares shares() {
    return new CallerShares(this, limits, new Shares(unlimited.links, unlimited.directory));
  }

  public CallerJobs jobs() {
    return new CallerJobs(this, limits);
  }

  /** Returns the users and groups that the caller may find, and may make the owner of a link. */
  public OwnerDirectory directory() {
    return directory;
  }

  /** Returns how much of the room for tags, shares and UTM templates the caller may use. */
  public Allowance allowance() {
    if (allows(Scope.ADMIN)) {
      return Allowance.ADMIN;
    }
    return limits.hasTagsOrDomains() || limits.changesOnlyOwnLinks()
        ? Allowance.RESTRICTED
        : Allowance.EDITOR;
  }

  /** Requires a scope. Without it, throws 403 if the caller has read access, or else 404. */
  public void require(Scope scope) throws ApiException {
    if (!allows(scope)) {
      throw mayRead() ? AccessDenied.forbidden(scope) : AccessDenied.notFound();
    }
  }

  /**
   * Requires permission to change a link. Without it, throws 403 if the link is visible, or else
   * 404. {@link LinkService} checks the owner again when it saves.
   */
  public void requireWrite(LinkName name) throws ApiException {
    LinkKey key = key(name);
    if (!allows(Scope.WRITE)) {
      throw find(key).isPresent() ? AccessDenied.forbidden(Scope.WRITE) : noSuchLink();
    }
    if (limits.changesOnlyOwnLinks()
        && find(key).filter(link -> !links.mayChange(link)).isPresent()) {
      throw new ApiException(AccessDenied.notOwner(mayRead()));
    }
  }

  public List<NamedDomain> domains() {
    return unlimited.links.domains().current().all().stream().filter(this::seesDomain).toList();
  }

  /** Returns the first domain of a limited user, and the default domain for everyone else. */
  public NamedDomain homeDomain() {
    return domains().stream()
        .filter(_ -> limits.isLimitedUser())
        .findFirst()
        .orElse(links.domains().current().ofDefault());
  }

  /** Returns the domain that all of the caller's links must be in, if there is one. */
  public Optional<NamedDomain> onlyDomain() {
    List<NamedDomain> domains = limits.hasDomains() ? domains() : List.of();
    return domains.size() == 1 ? Optional.of(domains.getFirst()) : Optional.empty();
  }

  /** Returns the error for an omitted domain field, if the caller lacks the default domain. */
  public Optional<FieldError> checkDefaultDomain(String field) {
    String reason =
        limits.isLimitedUser()
            ? "must be one of your domains"
            : "must be a domain that this API key can access";
    return findDomain(DomainKey.DEFAULT_NAME).isPresent()
        ? Optional.empty()
        : Optional.of(FieldError.value(field, reason));
  }

  public boolean seesDomain(NamedDomain domain) {
    return credential.limits().allowsDomain(domain.name());
  }

  /** Finds a domain by any name that a user may give for it. */
  public Optional<NamedDomain> findDomain(String name) {
    return links.findDomain(name).filter(this::seesDomain);
  }

  /** Returns a link's domain and code. Throws 404 for an invalid code or a hidden domain. */
  public LinkKey key(LinkName name) throws ApiException {
    return parse(name).orElseThrow(CallerAccess::noSuchLink);
  }

  private Optional<LinkKey> parse(LinkName name) {
    return findDomain(name.domain().orElse(DomainKey.DEFAULT_NAME))
        .map(domain ->
            LinkKey.parse(domain.domain(), name.code()) instanceof LinkKey.Valid(LinkKey key)
                ? key
                : null);
  }

  /** Returns an external ID in this domain or the default one, or throws 404. */
  public ExternalId externalId(String text, Optional<String> domain) throws ApiException {
    return findDomain(domain.orElse(DomainKey.DEFAULT_NAME))
        .map(named -> new ExternalId(named.number(), text))
        .orElseThrow(CallerAccess::noSuchLink);
  }

  public Link link(ExternalId id) throws ApiException {
    return links.find(id).orElseThrow(CallerAccess::noSuchLink);
  }

  /** Returns a link, an alias or a previous code in any state, or throws 404. */
  public Link link(LinkName name) throws ApiException {
    return find(name).orElseThrow(CallerAccess::noSuchLink);
  }

  public Optional<Link> find(LinkName name) {
    return parse(name).flatMap(this::find);
  }

  private Optional<Link> find(LinkKey key) {
    return links.findUncached(key);
  }

  /** Returns whether a link that the caller has created is no longer within its limits. */
  public boolean hasLost(Link created) {
    return !limits.seesAllLinks() && withinLimits.findUncached(created.key()).isEmpty();
  }

  private static ApiException noSuchLink() {
    return new ApiException(AccessDenied.noSuchLink());
  }

  public LinkStore.Reuse reuse() {
    return shortener.reuse();
  }

  /** Returns why no valid code can have this format, or empty if the format is usable. */
  public Optional<LinkKey.Fault> formatFault(CodeFormat format) {
    return shortener.formatFault(format);
  }

  /** Returns why the caller cannot create a link for this owner, or empty if it can. */
  public Optional<OwnerRules.Refusal> checkNewOwner(Owner owner) {
    return withinLimits.ownerRules().checkNewLink(owner);
  }

  /** Creates a link without settings in the default domain. An empty code is generated. */
  public CompletionStage<Shortened> create(String target, String code) {
    var content =
        new LinkContent(target, LinkSettings.NONE, LinkMetadata.EMPTY.withOwner(user()), author());
    checkNewLink(links.domain(), content);
    return code.isEmpty()
        ? shortener.shorten(content, CodeFormat.DEFAULT)
        : shortener.shorten(content, code);
  }

  /**
   * Creates a link from a validated request. A caller without the read scope reuses only the links
   * that it has saved itself.
   *
   * @param code null to generate a code of this format
   */
  public CompletionStage<Shortened> create(
      DomainKey domain,
      LinkContent content,
      @Nullable String code,
      CodeFormat format,
      AddOptions options) {
    checkNewLink(domain, content);
    AddOptions allowed = options.changingReuse(this::narrowed);
    return withSentTitle(
        content,
        code == null
            ? shortener.shortenAccepted(domain, content, format, allowed, guard(false))
            : shortener.shortenAccepted(domain, content, code, allowed));
  }

  /** Runs {@code create}, unless a link has the request's external ID. It is reused likewise. */
  public CompletionStage<Shortened> createOnce(
      RepeatedCreation request, Passwords passwords, Supplier<CompletionStage<Shortened>> create) {
    checkNewLink(request.domain(), request.content());
    return withSentTitle(
        request.content(),
        shortener.once(request.withRule(narrowed(request.rule())), passwords, create));
  }

  private ReuseRule narrowed(ReuseRule rule) {
    return mayRead() ? rule : rule.within(LinkFilter.of(new LinkFilter.SavedBy(Set.of(author()))));
  }

  private CompletionStage<Shortened> withSentTitle(
      LinkContent content, CompletionStage<Shortened> created) {
    String title = content.metadata().title();
    // The caller knows the title that it has sent, even if the reused link has it from its page.
    return mayRead() || title.isEmpty()
        ? created
        : created.thenApply(outcome ->
            outcome instanceof LinkStore.Existing(Link link)
                ? new LinkStore.Existing(withTypedTitle(link, title))
                : outcome);
  }

  /** Returns the link as a response may show it. A fetched title needs the read scope. */
  public Link shown(Link link) {
    return mayRead() ? link : withTypedTitle(link, link.metadata().typedTitle());
  }

  /**
   * Lists the effects of an action. Those on items that the caller cannot list are only counted.
   */
  public List<Effects.Effect> shown(Effects effects) {
    CallerShares shares = shares();
    return effects.shownTo(
        allows(Scope.ADMIN),
        share -> mayRead() && shares.manages(share) && shares.visiblePart(share).equals(share));
  }

  private static Link withTypedTitle(Link link, String title) {
    LinkMetadata typed = link.metadata().withFetchedTitle(Optional.empty()).withTitle(title);
    return link.withContent(link.content().withMetadata(typed));
  }

  /** Throws for a link that the handler should have refused with an error for the client. */
  private void checkNewLink(DomainKey domain, LinkContent content) {
    LinkMetadata metadata = content.metadata();
    if (!allows(Scope.CREATE)
        || (limits.hasDomains()
            && domains().stream().noneMatch(each -> each.number() == domain.number()))
        || tags().check(metadata.tags()).isPresent()
        || !(metadata.owner().equals(user())
            || withinLimits.ownerRules().mayChange(metadata.owner()))) {
      throw new IllegalArgumentException("the new link exceeds the limits of caller " + author());
    }
  }
}
