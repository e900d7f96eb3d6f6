package gotourl.server;

import gotourl.config.Configuration;
import gotourl.config.OutboundSettings;
import gotourl.console.CommandException;
import gotourl.console.Version;
import gotourl.io.ReloadStatus;
import gotourl.link.BrokenLinks;
import gotourl.link.service.AutoTitles;
import gotourl.link.service.SiteIcons;
import gotourl.link.url.HostSet;
import gotourl.link.url.UrlPolicy;
import gotourl.metrics.Metrics;
import gotourl.outbound.AddressPolicy;
import gotourl.outbound.OutboundClient;
import gotourl.outbound.SiteClient;
import gotourl.outbound.check.LinkChecker;
import gotourl.outbound.geoip.GeoIpUpdater;
import gotourl.outbound.page.IconService;
import gotourl.outbound.page.TitleFetcher;
import gotourl.visitor.CountryLookup;
import gotourl.webhook.Webhooks;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Assembles the outbound client and the features that use it. A feature that is off is null. */
final class OutboundFeatures implements OutboundSetup {

  private final OutboundClient client;
  private final @Nullable IconService icons;
  private final @Nullable TitleFetcher titles;
  private final @Nullable LinkChecker checker;
  private final @Nullable GeoIpUpdater geoip;

  OutboundFeatures(
      Configuration configuration,
      OutboundSettings settings,
      StorageEngine engine,
      UrlPolicy policy,
      Webhooks webhooks)
      throws CommandException {
    InstantSource clock = InstantSource.system();
    Path directory = configuration.store().directory().resolve(DIRECTORY);
    client = client(configuration);
    SiteClient sites = new SiteClient(client, policy, engine.links().domains(), clock);
    icons =
        settings.fetchesTitles() ? new IconService(sites, directory.resolve("icons"), clock) : null;
    titles =
        icons == null
            ? null
            : new TitleFetcher(engine.links(), webhooks.recordingWrites(), sites, icons::prefetch);
    checker =
        settings.checksLinks() && !configuration.isRedirectOnly()
            ? new LinkChecker(
                engine.links(),
                engine.linkChecks(),
                sites,
                titles == null ? null : titles::fetch,
                clock,
                webhooks::linkBroken)
            : null;
    boolean withCities = configuration.clicks().recordsCities();
    geoip =
        settings
            .geoipSource()
            .map(source -> new GeoIpUpdater(proxied(client), source, directory, withCities, clock))
            .orElse(null);
  }

  /** The operator has chosen the download's URL but not its redirects, so names are checked. */
  private static OutboundClient proxied(OutboundClient client) {
    return client.throughSystemProxy(/* checksNames= */ true);
  }

  /** Creates a client that follows the configured address policy. */
  static OutboundClient client(Configuration configuration) throws CommandException {
    return new OutboundClient(
        new AddressPolicy(configuration.outboundAllowed()),
        OutboundClient.Resolver.SYSTEM,
        SystemTrustStore.ofSystem(),
        userAgent());
  }

  /** Includes the word "bot", so that other sites do not count the requests as visits. */
  private static String userAgent() {
    String version = Version.packaged().map(text -> text.split(" ", 2)[0]).orElse("dev");
    return "Mozilla/5.0 (compatible; Goto/" + version + "; link shortener bot)";
  }

  @Override
  public AutoTitles titles() {
    return titles == null ? AutoTitles.OFF : titles;
  }

  @Override
  public SiteIcons icons() {
    return icons == null ? SiteIcons.OFF : icons;
  }

  @Override
  public BrokenLinks brokenLinks() {
    return checker == null ? BrokenLinks.OFF : checker.brokenLinks();
  }

  @Override
  public void exemptFromChecks(HostSet hosts) {
    if (checker != null) {
      checker.exempt(hosts);
    }
  }

  @Override
  public CountryLookup countries() {
    return geoip == null ? CountryLookup.UNKNOWN : geoip.countries();
  }

  @Override
  public Stream<ReloadStatus> reloads() {
    return Stream.ofNullable(geoip).map(GeoIpUpdater::reloads);
  }

  @Override
  public void measure(Metrics metrics) {
    client.measure(metrics);
    if (titles != null) {
      titles.measure(metrics);
    }
    if (checker != null) {
      checker.measure(metrics);
    }
    if (geoip != null) {
      geoip.measure(metrics);
    }
  }

  @Override
  public void start() {
    if (titles != null) {
      titles.start();
    }
    if (checker != null) {
      checker.start();
    }
    if (geoip != null) {
      geoip.start();
    }
  }

  @Override
  public void close() {
    try (icons;
        titles;
        checker;
        geoip) {
      // Cancelling the requests first lets the threads end at once.
      client.close();
    }
  }
}
