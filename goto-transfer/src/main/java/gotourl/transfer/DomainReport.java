package gotourl.transfer;

import gotourl.concurrent.BatchRunner;
import gotourl.concurrent.Blocking;
import gotourl.link.LinkContent;
import gotourl.link.LinkFilter;
import gotourl.link.LinkStore;
import gotourl.link.UnreachableException;
import gotourl.link.Warning;
import gotourl.link.code.LinkKey;
import gotourl.link.domain.NamedDomain;
import gotourl.link.service.DomainWarnings;
import gotourl.link.service.UrlGuard;
import gotourl.link.url.BaseUrl;
import gotourl.transfer.HostOptions.Mode;
import gotourl.transfer.model.Diagnostic;
import gotourl.transfer.model.Diagnostic.Code;
import gotourl.transfer.model.DomainChoice;
import gotourl.transfer.model.Providers;
import gotourl.transfer.model.ReportedNames;
import gotourl.transfer.model.Row.RowPosition;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/** Reports what an import means for the URLs that are published on each host. */
final class DomainReport {

  /** The limit on hosts that are reported, twice as many as there can be domains. */
  private static final int MAX_HOSTS = 2_000;

  /** The limit on rows whose check is waiting for the database. */
  private static final int MAX_CHECKS = 128;

  private final UrlGuard guard;

  /** The first link number that the import can use. */
  private final long firstNumber;

  private final BatchRunner checks = new BatchRunner(MAX_CHECKS);
  private final boolean isLocal;
  private final DomainWarnings warnings;
  private final ImportPipeline pipeline;

  /**
   * Whether the user has chosen a mode or named a domain. If not, only URLs that break are
   * reported.
   */
  private final boolean reportsAllHosts;

  private final boolean replaces;
  private final Set<String> reported = new HashSet<>();
  private final ReportedNames ignoredAliases = new ReportedNames();
  private boolean hasReportedOutage;

  DomainReport(
      LinkStore store,
      BaseUrl base,
      DomainWarnings warnings,
      ImportPipeline pipeline,
      ImportOptions options) {
    this.guard = new UrlGuard(store, base, LinkFilter.ALL, false);
    this.isLocal = store.isLocal();
    this.firstNumber = store.nextNumber();
    this.warnings = warnings;
    this.pipeline = pipeline;
    this.reportsAllHosts =
        options.hosts().mode() != Mode.UNSPECIFIED
            || options.domains() instanceof DomainChoice.Named;
    this.replaces = options.onConflict().changesLinks();
  }

  /** Reports a domain that the import creates. */
  void added(RowPosition place, NamedDomain domain) {
    String name = domain.name();
    Optional<String> provider = Providers.of(name);
    if (provider.isPresent()) {
      reportProvider(place, name, provider.get());
      return;
    }
    if (reportsAllHosts) {
      pipeline.warn(
          place,
          "the domain %s is added; point it to this server after the import".formatted(name),
          Code.DOMAIN_ADDED.of(name));
    }
    warnings
        .ofAdding(domain)
        .ifPresent(warning -> pipeline.warn(place, warning.message(), diagnostic(warning, name)));
  }

  private static Diagnostic diagnostic(Warning warning, String name) {
    boolean isDefault = warning.code().equals(Code.HIDES_DEFAULT_LINKS.word());
    return (isDefault ? Code.HIDES_DEFAULT_LINKS : Code.HIDES_PARENT_LINKS).of(name);
  }

  /** Reports an existing domain that serves the default domain's links only in the source. */
  void lacksDefaultLinks(RowPosition place, String name) {
    pipeline.warn(
        place,
        "the links of the default domain also work on %s in the source, but not here; to keep those URLs working, run \"goto domains edit %1$s -use-default-links\""
            .formatted(name),
        Code.LACKS_DEFAULT_LINKS.of(name));
  }

  /**
   * Reports a host that is not the name of the domain that its links go into.
   *
   * @param serving the domain that gets the requests for the host
   */
  void imported(RowPosition place, String host, NamedDomain serving, NamedDomain destination) {
    Optional<String> provider = Providers.of(host);
    boolean isReachable =
        serving.number() == destination.number()
            || (destination.isDefault() && serving.options().usesDefaultLinks());
    if (provider.isPresent() && serving.isDefault()) {
      if (reportsAllHosts) {
        reportProvider(place, host, provider.get());
      }
    } else if (!isReachable) {
      pipeline.warn(
          place,
          "the links of %s are imported into %s, so their short URLs will not work; to keep them working, import with -hosts add (hosts=add in the API)"
              .formatted(host, destination.isDefault() ? "the default domain" : destination.name()),
          Code.OTHER_DOMAIN.of(host, destination.name()));
    }
  }

  /** Reports a host that has no domain, and whose links go into the default domain. */
  void unknownHost(RowPosition place, String host) {
    if (reportsAllHosts) {
      pipeline.warn(
          place,
          "%s is not a domain of this server, so its links are imported into the default domain; they work once the host points to this server"
              .formatted(host),
          Code.UNKNOWN_HOST.of(host));
    }
  }

  void ignoredAlias(RowPosition place, String host) {
    ignoredAliases.add(place, host);
  }

  private void reportProvider(RowPosition place, String host, String provider) {
    pipeline.warn(
        place,
        "short links on %s keep going to %s, because you cannot point that domain to this server"
            .formatted(host, provider),
        Code.PROVIDER_HOST.of(host, provider));
  }

  /** Remembers a host, and returns whether this is its first row. */
  boolean tryAdd(String host) {
    return reported.size() < MAX_HOSTS && reported.add(host);
  }

  /**
   * Reports a link that takes a URL which has so far redirected to another target. The links of one
   * source have worked side by side, so only older links count.
   */
  void checkHiding(RowPosition place, LinkKey key, LinkContent content) {
    if (firstNumber == 0) {
      return;
    }
    Supplier<Runnable> check = () -> findTakeover(place, key, content);
    checks.add(BatchRunner.Row.of(() -> Blocking.startIf(!isLocal, check), Runnable::run));
    checks.finishCompleted();
  }

  /** Waits for the remaining checks, and reports the ignored aliases. */
  void finish() {
    checks.finishAll();
    ignoredAliases
        .warning(
            "these aliases get no domain of their own (see -hosts add) and were not imported, so their URLs will stop working unless the default domain serves them",
            Code.IGNORED_HOSTS)
        .ifPresent(all -> pipeline.warn(all.position(), all.message(), all.diagnostic()));
  }

  /** Checks a link on any thread, and returns the action that reports the result. */
  private Runnable findTakeover(RowPosition place, LinkKey key, LinkContent content) {
    try {
      Optional<TakeoverNote> found =
          guard
              .ofJob(
                  key,
                  content,
                  replaces,
                  link -> link.number() < firstNumber && !link.target().equals(content.target()))
              .map(TakeoverNote::of);
      return () -> found.ifPresent(note -> pipeline.warn(place, note.message(), note.diagnostic()));
    } catch (UnreachableException outage) {
      return () -> reportOutage(place, outage);
    }
  }

  /** An outage does not stop the import, which retries its writes. */
  private void reportOutage(RowPosition place, UnreachableException outage) {
    if (!hasReportedOutage) {
      hasReportedOutage = true;
      pipeline.warn(
          place,
          "some rows from here on were not checked for hiding other links: " + outage.getMessage(),
          Diagnostic.NONE);
    }
  }
}
