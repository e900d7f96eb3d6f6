package gotourl.transfer.export;

import gotourl.link.Link;
import gotourl.link.LinkSettings;
import gotourl.link.LinkSettings.ExtraPath;
import gotourl.link.LinkState;
import gotourl.link.LinkState.LinkStates;
import gotourl.link.domain.DomainList;
import gotourl.link.domain.DomainOptions;
import gotourl.link.domain.Fallbacks;
import gotourl.link.domain.NamedDomain;
import gotourl.link.url.UrlPolicy;
import gotourl.transfer.model.QuotedText;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Selects the links that work without a Goto server: active links that always redirect the same
 * way. Reports each link that is omitted or loses some of its behavior.
 */
final class StaticLinkFilter {

  private final UrlPolicy policy;
  private final LinkStates states;
  private final int defaultStatus;
  private final Consumer<String> omissions;
  private final PathRules paths;
  private long count;

  /**
   * @param policy the allowed targets, which are checked again here as they are before each
   *     redirect
   * @param defaultStatus the status for links that do not set their own
   * @param omissions receives a message for each link that is omitted or incomplete
   */
  StaticLinkFilter(UrlPolicy policy, Instant at, int defaultStatus, Consumer<String> omissions) {
    this.policy = policy;
    // Links with a visit limit are always left out, so the number of visits does not matter.
    this.states = new LinkStates(at, number -> 0);
    this.defaultStatus = defaultStatus;
    this.omissions = omissions;
    this.paths = new PathRules(policy, omissions);
  }

  /** Converts the link, or reports the omission and returns empty if it cannot be exported. */
  Optional<StaticLink> filter(Link stored, NamedDomain domain) {
    Link link = states.withExpiredUrlAsTarget(stored);
    LinkSettings settings = link.settings();
    int status =
        settings.redirectStatus() == LinkSettings.DEFAULT_STATUS
            ? defaultStatus
            : settings.redirectStatus();
    // An alias can have more segments than the server considers as a prefix.
    boolean takesPaths = !settings.trashed() && !settings.isTooDeepForPaths(link.key().code());
    StaticLink judged =
        new StaticLink(
            domain,
            link.key().code(),
            link.target(),
            status,
            settings.forwardsQuery(),
            takesPaths ? settings.extraPath() : ExtraPath.NONE,
            settings.template().filter(_ -> takesPaths),
            losses(settings));
    if (settings.isPrivate() || domain.isPrivate()) {
      // The rules for paths are not told, because they would write the code into the export.
      omissions.accept(named(domain, judged.code()) + " is omitted: it is private");
      return Optional.empty();
    }
    Optional<String> obstacle = obstacle(link);
    if (obstacle.isPresent()) {
      omit(judged, obstacle.get());
      return Optional.empty();
    }
    return Optional.of(judged);
  }

  private Optional<String> obstacle(Link link) {
    LinkSettings settings = link.settings();
    LinkState state = states.of(link);
    return switch (state) {
      case BINNED -> Optional.of("it is in the trash");
      case DISABLED -> Optional.of("it is disabled");
      case MOVED -> Optional.of("it is a previous code of a link that no longer exists");
      case EXPIRED -> Optional.of("it has expired");
      case SCHEDULED -> Optional.of("it is not active yet");
      case ACTIVE, USED_UP -> {
        if (settings.password().isPresent()) {
          yield Optional.of("it has a password");
        }
        if (settings.hasVisitLimit()) {
          yield Optional.of("it has a visit limit, which requires a server");
        }
        yield policy.permits(link.target())
            ? Optional.empty()
            : Optional.of("its destination is not allowed");
      }
    };
  }

  private static List<String> losses(LinkSettings settings) {
    List<String> losses = new ArrayList<>();
    if (!settings.rules().isEmpty()) {
      losses.add("its redirect rules are omitted, so it always uses its default destination");
    }
    settings.validUntil().ifPresent(until -> losses.add("it will not expire at " + until));
    if (settings.cacheSeconds() != 0) {
      losses.add("its cache duration is omitted");
    }
    if (!settings.preview().isEmpty()) {
      losses.add("its social preview is omitted");
    }
    return losses;
  }

  void omit(StaticLink link, String reason) {
    omissions.accept(named(link.domain(), link.code()) + " is omitted: " + reason);
    paths.addOmitted(link);
  }

  /** Returns the export's rules for paths, which are told about every omitted link. */
  PathRules paths() {
    return paths;
  }

  /**
   * Counts an exported link, and reports the settings that it loses.
   *
   * @param more a message for each setting that this particular format cannot represent
   */
  void take(StaticLink link, List<String> more) {
    count++;
    if (!link.losses().isEmpty() || !more.isEmpty()) {
      List<String> all = new ArrayList<>(link.losses());
      all.addAll(more);
      report(link.domain(), link.code(), String.join("; ", all));
    }
  }

  void report(NamedDomain domain, String code, String loss) {
    omissions.accept(named(domain, code) + ": " + loss);
  }

  /** Reports that static exports drop a domain's fallback targets. */
  void reportFallbacks(DomainList domains) {
    for (NamedDomain domain : domains.all()) {
      DomainOptions options = domain.options();
      if (!domain.fallbacks().equals(Fallbacks.NONE) || options.unknownTemplate().isPresent()) {
        omissions.accept("domain " + domain.name() + ": its fallback destinations are omitted");
      }
      if (options.ignoresSeparators()) {
        omissions.accept("domain " + domain.name() + ": hyphens and underscores are not ignored");
      }
      if (domains.servesDefaultLinks(domain.number())) {
        omissions.accept(
            "domain " + domain.name() + ": the default domain's links are omitted from it");
      }
      if (options.hasRedirectHeaders()) {
        omissions.accept("domain " + domain.name() + ": its redirect headers are omitted");
      }
      if (!options.files().isEmpty()) {
        omissions.accept("domain " + domain.name() + ": its app link files are omitted");
      }
    }
  }

  private static String named(NamedDomain domain, String code) {
    return QuotedText.code(code) + (domain.isDefault() ? "" : " on " + domain.name());
  }

  long count() {
    return count;
  }
}
