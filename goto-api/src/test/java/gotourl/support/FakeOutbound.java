package gotourl.support;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.concurrent.CompletableFuture.completedFuture;

import gotourl.link.BrokenLinks;
import gotourl.link.Link;
import gotourl.link.SiteIcons;
import gotourl.link.url.TargetHost;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/** Results of outbound requests without any requests. Once enabled, the first link is broken. */
public final class FakeOutbound implements SiteIcons, BrokenLinks {

  /** The icon of known.example. That of slow.example is pending, and other hosts have none. */
  public static final String ICON = "PNG";

  private volatile boolean isEnabled;

  public FakeOutbound enable() {
    isEnabled = true;
    return this;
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
    return contains(link.number())
        ? Optional.of(new Broken(Instant.EPOCH, Instant.EPOCH, Reason.STATUS, 404))
        : Optional.empty();
  }

  @Override
  public boolean contains(long number) {
    return isEnabled && number == 0;
  }

  @Override
  public void edited(Link before, Link after) {}
}
