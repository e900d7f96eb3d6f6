package gotourl.transfer;

import static gotourl.concurrent.Blocking.await;

import gotourl.audit.AuditAction;
import gotourl.link.Domains;
import gotourl.link.LinkStore;
import gotourl.link.LinkStore.Unlisted;
import gotourl.link.LinkStore.Unsaved;
import gotourl.link.ListRequest;
import gotourl.link.code.DomainKey;
import gotourl.link.code.LinkKey;
import gotourl.link.domain.DomainList;
import gotourl.link.domain.DomainName;
import gotourl.link.domain.DomainOption;
import gotourl.link.domain.DomainOptions;
import gotourl.link.domain.Fallbacks;
import gotourl.link.domain.InvalidOptionException;
import gotourl.link.domain.NamedDomain;
import gotourl.link.url.UrlParts;
import gotourl.link.url.UrlPolicy;
import gotourl.link.url.UrlTemplate;
import gotourl.transfer.model.BlockingReads;
import gotourl.transfer.model.DomainChoice;
import gotourl.transfer.model.InvalidRowException;
import gotourl.transfer.model.Providers;
import gotourl.transfer.model.QuotedText;
import gotourl.transfer.model.Row.RowPosition;
import gotourl.transfer.model.SourceDomain;
import gotourl.transfer.model.SourceLink;
import gotourl.transfer.model.SourceLink.SourceName;
import java.io.IOException;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Finds the domains of imported links, and creates missing ones. */
final class ImportDomains {

  /** A placeholder number for a domain that does not exist. */
  private static final int NOT_CREATED = -1;

  private static final String WWW = "www.";

  /** The options in the order of their validation, which reports only the first error. */
  private static final List<DomainOption> OPTIONS =
      DomainOption.ALL.stream()
          .sorted(Comparator.comparing(option -> option.kind() == DomainOption.Kind.TEMPLATE))
          .toList();

  private final LinkStore store;
  private final UrlPolicy policy;
  private DomainChoice choice;

  /** Whether the user has left the choice of domains to the file's format. */
  private final boolean isChoiceOpen;

  private final HostOptions hosts;
  private final boolean followsHosts;
  private final ImportAudit audit;
  private final DomainReport report;

  /** The recently parsed hosts, because a few usually recur in all rows. */
  private final Map<String, Host> parsedHosts = new HashMap<>();

  /** The names of the source's private domains, of which an export has a limited number. */
  private final Set<String> privateInSource = new HashSet<>();

  /** The row that is being imported, at which a new domain is reported. */
  private RowPosition place = new RowPosition(RowPosition.Unit.DOMAIN, 1);

  /** The caller must resolve {@code choice} first, so it is never {@link DomainChoice.Default}. */
  ImportDomains(
      LinkStore store,
      UrlPolicy policy,
      DomainChoice choice,
      ImportOptions options,
      ImportAudit audit,
      DomainReport report) {
    this.store = store;
    this.policy = policy;
    this.choice = choice;
    this.hosts = options.hosts();
    this.isChoiceOpen =
        options.domains() instanceof DomainChoice.Default && hosts.mode() != HostOptions.Mode.MATCH;
    this.followsHosts =
        choice instanceof DomainChoice.Named
            && (hosts.mode() != HostOptions.Mode.UNSPECIFIED
                || options.domains() instanceof DomainChoice.Default);
    this.audit = audit;
    this.report = report;
  }

  /** Keeps the domains of Goto's CSV export, even if it was saved in another format. */
  void expectExport() {
    if (isChoiceOpen) {
      choice = new DomainChoice.Own();
    }
  }

  /**
   * Starts a row, and returns its link. If rows follow their hosts, a further code on a provider's
   * host has no domain to go to, so it stays with its link.
   */
  SourceLink begin(RowPosition row, SourceLink link) {
    place = row;
    if (!followsHosts || link.otherNames().isEmpty()) {
      return link;
    }
    return link.withOtherNames(
        link.otherNames().stream()
            .map(name ->
                host(name.domain()).canBeAdded || find(name.domain()).isPresent()
                    ? name
                    : new SourceName(name.code(), link.domain()))
            .toList());
  }

  /**
   * Returns the domain to import a link into. This method may block.
   *
   * @param own the link's domain in the source, or an empty string if it has none
   */
  NamedDomain of(String own) throws InvalidRowException {
    String wanted = wanted(own);
    Optional<NamedDomain> existing = find(wanted);
    return existing.isPresent() ? existing.get() : domainOf(wanted);
  }

  /** Like {@link #of}, but never creates a domain. Check the result with {@link #exists}. */
  NamedDomain existing(String own) {
    String wanted = wanted(own);
    return find(wanted)
        .orElseGet(() ->
            new NamedDomain(
                new DomainKey(NOT_CREATED, store.domain().foldsCase()), wanted, Fallbacks.NONE));
  }

  /** Returns the key of a code in the source, if the code is valid and its domain exists. */
  Optional<LinkKey> key(String own, String code) {
    NamedDomain domain = existing(own);
    return exists(domain) && LinkKey.parse(domain.domain(), code) instanceof LinkKey.Valid valid
        ? Optional.of(valid.key())
        : Optional.empty();
  }

  /**
   * Skips the row of a host alias unless it goes into that host's own domain, and the row of the
   * main host does not. In any other domain, it could publish a private link or take another's
   * code.
   */
  boolean trySkipAlias(RowPosition row, SourceLink link) {
    if (link.aliasOf().isEmpty()) {
      return false;
    }
    String destination = existing(link.domain()).name();
    if (!destination.equals(find(link.domain()).map(NamedDomain::name).orElse(link.domain()))) {
      report.ignoredAlias(row, link.domain());
      return true;
    }
    return destination.equals(existing(link.aliasOf().get()).name());
  }

  private String wanted(String own) {
    if (!(choice instanceof DomainChoice.Named(String chosen, String fallback))) {
      return own;
    }
    Host host = host(own);
    if (host.name.isEmpty()) {
      return fallback;
    }
    String unmatched = host.canBeAdded ? chosen : fallback;
    if (!followsHosts) {
      return unmatched;
    }
    boolean isAdded = hosts.mode() == HostOptions.Mode.ADD && host.canBeAdded;
    return findHost(host.name).map(NamedDomain::name).orElse(isAdded ? host.name : unmatched);
  }

  /** A normalized host of the source. Its name is empty if there is no valid one. */
  private record Host(String name, boolean canBeAdded) {
    static final Host NONE = new Host("", false);

    static Host of(String name) {
      return new Host(name, !UrlPolicy.isLoopback(name) && Providers.of(name).isEmpty());
    }
  }

  private Host host(String own) {
    if (own.isEmpty()) {
      return Host.NONE;
    }
    if (parsedHosts.size() == Domains.MAX_DOMAINS) {
      parsedHosts.clear();
    }
    return own.length() > DomainName.MAX_CHARS
        ? Host.NONE
        : parsedHosts.computeIfAbsent(own, this::parseHost);
  }

  /** A host with a scheme or a port only selects a domain that exists. */
  private Host parseHost(String own) {
    return DomainName.parse(own)
        .or(() ->
            DomainName.parse(UrlParts.split(own).host()).filter(name -> findHost(name).isPresent()))
        .map(Host::of)
        .orElse(Host.NONE);
  }

  /** Returns the domain that gets the requests for a normalized host. */
  NamedDomain serving(String host) {
    return findHost(DomainName.withoutDot(host)).orElseGet(store.domains().current()::ofDefault);
  }

  private Optional<NamedDomain> findHost(String host) {
    return find(host)
        .or(() -> host.startsWith(WWW) ? find(host.substring(WWW.length())) : Optional.empty());
  }

  private Optional<NamedDomain> find(String name) {
    DomainList domains = store.domains().current();
    // This runs for every row, so the name is parsed only if it is not found as it is.
    return name.isEmpty()
        ? Optional.of(domains.ofDefault())
        : domains.named(name).or(() -> domains.find(name, policy.base()));
  }

  boolean exists(NamedDomain domain) {
    return domain.number() != NOT_CREATED;
  }

  void finishReport() {
    report.finish();
  }

  /** Reports what a link that is about to be saved means for published URLs. */
  void report(RowPosition row, LinkValidator.Valid link) {
    NamedDomain destination = find(link.details().domain()).orElseThrow();
    if (link.stated().base().map(base -> base.mayGainUrls(link.content())).orElse(true)) {
      report.checkHiding(row, link.key(), link.content());
    }
    Host host = host(link.details().sourceDomain());
    if (host.name.isEmpty() || host.name.equals(destination.name()) || !report.tryAdd(host.name)) {
      return;
    }
    if (destination.isDefault() && host.canBeAdded && findHost(host.name).isEmpty()) {
      report.unknownHost(row, host.name);
    } else {
      report.imported(row, host.name, serving(host.name), destination);
    }
  }

  private NamedDomain domainOf(String host) throws InvalidRowException {
    String name =
        DomainName.parse(host)
            .orElseThrow(
                () -> new InvalidRowException(QuotedText.of(host) + " is not a valid domain name"));
    return add(name, store.domain().foldsCase(), Fallbacks.NONE, DomainOptions.NONE);
  }

  private NamedDomain add(String name, boolean foldsCase, Fallbacks fallbacks, DomainOptions given)
      throws InvalidRowException {
    DomainOptions options = hosts.usesDefaultLinks().map(given::withUsesDefaultLinks).orElse(given);
    NamedDomain added = createDomain(name, foldsCase, fallbacks, options);
    report.added(place, added);
    return added;
  }

  /** Creates a domain if it is missing. An existing domain keeps its settings. */
  void take(RowPosition place, SourceDomain domain, ImportPipeline pipeline) {
    this.place = place;
    try {
      if (domain.options().containsKey(DomainOption.PRIVATE)) {
        rememberPrivate(domain.name());
      }
      NamedDomain valid = NamedDomain.BLANK;
      for (DomainOption option : OPTIONS) {
        Object value = domain.options().get(option);
        valid = option.set(valid, value instanceof String text ? check(option, text) : value);
      }
      boolean isDefault =
          !domain.name().isEmpty()
              && find(domain.name()).filter(NamedDomain::isDefault).isPresent();
      DomainOptions result =
          isDefault
              ? takeDefault(valid.fallbacks(), valid.options().withUsesDefaultLinks(false))
              : takeOther(domain, valid.fallbacks(), valid.options());
      if (valid.isPrivate() && !result.isPrivate()) {
        pipeline.warn(place, AccessWarning.domainStaysPublic(domain.name()));
      }
    } catch (InvalidRowException refusal) {
      pipeline.refuse(place, "domain " + QuotedText.of(domain.name()) + ": " + refusal.reason());
    }
  }

  private void rememberPrivate(String name) throws InvalidRowException {
    if (privateInSource.size() > Domains.MAX_DOMAINS) {
      throw new InvalidRowException("the maximum number of domains has been reached");
    }
    privateInSource.add(name);
  }

  /**
   * Returns whether a link comes from a private domain and is imported into a public one. It must
   * then be private on its own.
   */
  boolean wouldPublish(String own, NamedDomain destination) {
    return !destination.isPrivate()
        && privateInSource.contains(own.isEmpty() ? DomainKey.DEFAULT_NAME : own);
  }

  /** Returns the options that the default domain has afterwards. */
  private DomainOptions takeDefault(Fallbacks fallbacks, DomainOptions options)
      throws InvalidRowException {
    NamedDomain now = store.domains().current().ofDefault();
    NamedDomain imported = sparingExistingLinks(now.withFallbacks(fallbacks).withOptions(options));
    if (now.isConfigured() || !imported.isConfigured()) {
      return now.options();
    }

    switch (await(store.domains().update(now.number(), _ -> imported))) {
      case Domains.Saved(NamedDomain saved) -> {
        audit.domainSaved(AuditAction.DOMAIN_UPDATED, saved);
      }
      case Domains.NoRoom _ -> throw noRoom();
      case Unlisted unlisted ->
          throw new InvalidRowException(
              "its codes were not all indexed, because " + unlisted.reason().message());
      case Domains.Missing _ -> throw new IllegalStateException("the default domain is missing");
      case Unsaved unsaved -> throw new InvalidRowException(unsaved.message());
    }
    return imported.options();
  }

  /**
   * Removes the options that would hide or delete links which the default domain already has. The
   * import then makes each of its own links private instead.
   */
  private NamedDomain sparingExistingLinks(NamedDomain domain) throws InvalidRowException {
    NamedDomain harmless = DomainOption.PRIVATE.set(domain, false);
    if (domain.options().expiredRetention().filter(Duration::isPositive).isPresent()) {
      harmless = DomainOption.EXPIRED_DAYS.set(harmless, null);
    }
    return harmless.equals(domain) || isDefaultUnused() ? domain : harmless;
  }

  private boolean isDefaultUnused() throws InvalidRowException {
    if (choice instanceof DomainChoice.Named) {
      return false;
    }
    ListRequest any = ListRequest.first(ListRequest.Order.NEWEST, 1);
    try {
      return BlockingReads.page(() -> store.list(any)).links().isEmpty();
    } catch (IOException e) {
      throw new InvalidRowException("the existing links cannot be read: " + e.getMessage());
    }
  }

  /** Returns the options that the domain has afterwards. */
  private DomainOptions takeOther(SourceDomain domain, Fallbacks fallbacks, DomainOptions options)
      throws InvalidRowException {
    String name =
        DomainName.parse(domain.name())
            .orElseThrow(() -> new InvalidRowException("the domain name is invalid"));
    Optional<NamedDomain> existing = find(name);
    if (existing.isEmpty()) {
      return add(name, domain.foldsCase(), fallbacks, options).options();
    }
    if (options.usesDefaultLinks() && !existing.get().options().usesDefaultLinks()) {
      report.lacksDefaultLinks(place, name);
    }
    return existing.get().options();
  }

  /** Validates the value of an option, and returns it in the form that is stored. */
  private String check(DomainOption option, String text) throws InvalidRowException {
    return switch (option.kind()) {
      case TARGET -> target(text);
      case TEMPLATE -> template(text);
      case FILE -> {
        Optional<String> violation = option.file().violation(text);
        if (violation.isPresent()) {
          throw new InvalidRowException(option.label() + " " + violation.get());
        }
        yield text;
      }
      case TEXT, IMAGE, HOSTS, DAYS -> {
        try {
          yield option.normalize(text);
        } catch (InvalidOptionException e) {
          throw new InvalidRowException(option.label() + " " + e.reason());
        }
      }
      case FLAG, GONE_STATUS -> throw new IllegalArgumentException(option + " is not a string");
    };
  }

  private String template(String text) throws InvalidRowException {
    return switch (UrlTemplate.parse(text)) {
      case UrlTemplate.Valid(UrlTemplate template) -> {
        var _ = target(template.directory());
        yield template.text();
      }
      case UrlTemplate.Invalid(String reason) ->
          throw new InvalidRowException(QuotedText.of(text) + " " + reason);
    };
  }

  private static InvalidRowException noRoom() {
    return new InvalidRowException("there is no room for more app link files and logos");
  }

  private String target(String text) throws InvalidRowException {
    return switch (policy.check(text)) {
      case UrlPolicy.Accepted(String accepted) -> accepted;
      case UrlPolicy.Refused(String reason, _) ->
          throw new InvalidRowException(QuotedText.of(text) + ": " + reason);
    };
  }

  private NamedDomain createDomain(
      String name, boolean foldsCase, Fallbacks fallbacks, DomainOptions options)
      throws InvalidRowException {
    return switch (await(store.domains().create(name, foldsCase, fallbacks, options))) {
      case Domains.Saved(NamedDomain made) -> {
        audit.domainSaved(AuditAction.DOMAIN_CREATED, made);
        yield made;
      }
      case Domains.Exists(NamedDomain existing) -> existing;
      case Domains.NoRoom _ -> throw noRoom();
      case Domains.Full _ ->
          throw new InvalidRowException("the maximum number of domains has been reached");
      case Unsaved unsaved -> throw new InvalidRowException(unsaved.message());
    };
  }
}
