package gotourl.server;

import gotourl.concurrent.BackgroundLoop;
import gotourl.concurrent.StopSignal;
import gotourl.link.DomainRules;
import gotourl.link.LinkStore;
import gotourl.link.domain.NamedDomain;
import gotourl.link.service.HiddenDefaultLinks;
import gotourl.link.url.BaseUrl;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Reports {@link HiddenDefaultLinks} in the log and as a health check. Its thread runs only if
 * {@code -host} names an added domain.
 */
final class MainHostCheck implements AutoCloseable {

  static final String CHECK = "domains:host";

  private static final Logger LOG = System.getLogger("gotourl.cli");
  private static final int MAX_CODES = 20;

  /** The interval while there is a warning, so that it ends soon after the operator's fix. */
  private static final Duration SOON = Duration.ofMinutes(1);

  private static final Duration LATER = Duration.ofHours(1);

  private final LinkStore store;
  private final BaseUrl base;
  private final StopSignal closing = new StopSignal();
  private final BackgroundLoop loop = new BackgroundLoop();
  private volatile Optional<String> warning = Optional.empty();

  MainHostCheck(LinkStore store, BaseUrl base) {
    this.store = store;
    this.base = base;
  }

  void start() {
    if (mayApply()) {
      loop.start(Thread.ofPlatform().daemon().name("goto-host-check").unstarted(this::run));
    }
  }

  Optional<String> warning() {
    return warning;
  }

  private boolean mayApply() {
    return !store.domains().isKnown() || main().isPresent();
  }

  private Optional<NamedDomain> main() {
    return DomainRules.atMainHost(store.domains().current(), base);
  }

  private void run() {
    Duration wait = Duration.ZERO;
    while (closing.sleep(wait) && mayApply()) {
      try {
        main().ifPresent(this::check);
        wait = warning.isEmpty() && store.domains().isKnown() ? LATER : SOON;
      } catch (RuntimeException e) {
        LOG.log(Level.WARNING, "cannot compare the codes at -host; trying again in a minute: " + e);
        wait = SOON;
      }
    }
    warning = Optional.empty();
  }

  private void check(NamedDomain main) {
    List<String> codes = HiddenDefaultLinks.find(store, main, MAX_CODES + 1, closing::isStopped);
    String message =
        "these codes exist in both the default domain and %s, so the default domain's short URLs lead to the wrong links: %s%s; rename those links with \"goto edit CODE -code NEW\""
            .formatted(
                main.name(),
                String.join(", ", codes.subList(0, Math.min(codes.size(), MAX_CODES))),
                codes.size() > MAX_CODES ? " and more" : "");
    if (!codes.isEmpty() && !warning.equals(Optional.of(message))) {
      LOG.log(Level.WARNING, message);
    }
    warning = codes.isEmpty() ? Optional.empty() : Optional.of(message);
  }

  @Override
  public void close() {
    closing.stop();
    loop.close();
  }
}
