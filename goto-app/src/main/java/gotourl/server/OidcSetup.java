package gotourl.server;

import gotourl.access.AccessServices;
import gotourl.config.Configuration;
import gotourl.console.CommandException;
import gotourl.outbound.AddressPolicy;
import gotourl.outbound.OutboundClient;
import gotourl.outbound.oidc.SingleSignOn;
import java.time.Duration;
import java.time.InstantSource;
import org.jspecify.annotations.Nullable;

/** Creates the OpenID Connect sign-in. */
final class OidcSetup {

  private static final Duration TIMEOUT = Duration.ofSeconds(10);

  private OidcSetup() {}

  /** Returns {@code null} if no provider is configured, or if nobody signs in to this server. */
  static @Nullable SingleSignOn of(Configuration configuration, AccessServices services)
      throws CommandException {
    if (configuration.oidc().isEmpty() || configuration.isRedirectOnly()) {
      return null;
    }
    OutboundClient client =
        new OutboundClient(
            AddressPolicy.ANYWHERE,
            OutboundClient.Resolver.SYSTEM,
            SystemTrustStore.ofSystem(),
            "Goto");
    return new SingleSignOn(
        configuration.oidc().get(),
        configuration.base(),
        client.throughSystemProxy(/* checksNames= */ false),
        TIMEOUT,
        services,
        InstantSource.system());
  }
}
