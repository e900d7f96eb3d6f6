package gotourl.support;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.concurrent.CompletableFuture.completedFuture;

import gotourl.link.BrokenLinks;
import gotourl.link.Link;
import gotourl.link.service.SiteIcons;
import gotourl.link.url.TargetHost;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/**
 * Fakes site icons and link check results. Once the fake is enabled, it reports one link as broken.
 * That is link number 0, unless the test calls {@code markAsBroken}.
 */
public final class FakeOutbound implements SiteIcons, BrokenLinks {

  /**
   * The content of the fake icon for the host known.example. The icon for slow.example never
   * finishes loading, and other hosts have no icon.
   */
  public static final String ICON = "PNG";

  private volatile boolean isEnabled;
  private volatile boolean isDismissed;
  private volatile boolean isDiskFull;
  private volatile long brokenNumber;

  public FakeOutbound enable() {
    isEnabled = true;
    return this;
  }

  public void markAsBroken(Link link) {
    enable().brokenNumber = link.number();
  }

  public void fillDisk() {
    isDiskFull = true;
  }

  @Override
  public boolean isEnabled() {
    return isEnabled;
  }

  @Override
  public CompletionStage<Result> get(TargetHost host) {
    return completedFuture(
        switch (host.name()) {
          case "known.example" -> new Icon("image/png", ICON.getBytes(UTF_8));
          case "slow.example" -> NoIcon.PENDING;
          default -> NoIcon.MISSING;
        });
  }

  @Override
  public Optional<Broken> of(Link link) {
    return failure(link).filter(_ -> !isDismissed);
  }

  @Override
  public Optional<Broken> dismissed(Link link) {
    return failure(link).filter(_ -> isDismissed);
  }

  @Override
  public boolean setDismissed(Link link, boolean dismisses) {
    if (isDiskFull) {
      throw new UncheckedIOException(new IOException("No space left on device"));
    }
    isDismissed = failure(link).isPresent() ? dismisses : isDismissed;
    return failure(link).isPresent();
  }

  private Optional<Broken> failure(Link link) {
    return isEnabled && link.number() == brokenNumber
        ? Optional.of(new Broken(Instant.EPOCH, Instant.EPOCH, Reason.STATUS, 404))
        : Optional.empty();
  }

  @Override
  public boolean contains(long number) {
    return isEnabled && !isDismissed && number == brokenNumber;
  }

  @Override
  public void edited(Link before, Link after) {}
}
