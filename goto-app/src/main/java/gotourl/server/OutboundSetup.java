package gotourl.server;

import gotourl.config.Configuration;
import gotourl.config.OutboundSettings;
import gotourl.console.CommandException;
import gotourl.io.ReloadStatus;
import gotourl.link.BrokenLinks;
import gotourl.link.service.AutoTitles;
import gotourl.link.service.SiteIcons;
import gotourl.link.url.HostSet;
import gotourl.link.url.UrlPolicy;
import gotourl.metrics.Metrics;
import gotourl.visitor.CountryLookup;
import gotourl.webhook.Webhooks;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The features that send requests to other sites. Each default method describes a server without
 * {@code -outbound} and {@code -geoip-url}, which starts none of their threads and loads none of
 * their classes.
 */
interface OutboundSetup extends AutoCloseable {

  /**
   * The subdirectory of the data directory. It holds caches and the results of checks, which
   * backups skip.
   */
  String DIRECTORY = "outbound";

  /** Creates the configured features. They send no requests until they are started or used. */
  static OutboundSetup of(
      Configuration configuration, StorageEngine engine, UrlPolicy policy, Webhooks webhooks)
      throws CommandException {
    Optional<OutboundSettings> settings = configuration.outbound();
    return settings.isPresent()
        ? new OutboundFeatures(configuration, settings.get(), engine, policy, webhooks)
        : new OutboundSetup() {};
  }

  default AutoTitles titles() {
    return AutoTitles.OFF;
  }

  default SiteIcons icons() {
    return SiteIcons.OFF;
  }

  default BrokenLinks brokenLinks() {
    return BrokenLinks.OFF;
  }

  default void exemptFromChecks(HostSet hosts) {}

  /** Returns the lookup in the database from {@code -geoip-url}. */
  default CountryLookup countries() {
    return CountryLookup.UNKNOWN;
  }

  default Stream<ReloadStatus> reloads() {
    return Stream.empty();
  }

  default void measure(Metrics metrics) {}

  default void start() {}

  @Override
  default void close() {}
}
