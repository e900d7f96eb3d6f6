package gotourl.server;

import gotourl.access.AccessServices;
import gotourl.accesslog.AccessLog;
import gotourl.api.Api;
import gotourl.api.job.BackupResource;
import gotourl.api.server.Features;
import gotourl.api.server.ServerReport;
import gotourl.click.ClickRings;
import gotourl.click.ClickStore;
import gotourl.config.Configuration;
import gotourl.console.CommandException;
import gotourl.http.HttpServer;
import gotourl.http.InheritedSockets;
import gotourl.http.redirect.RedirectServices;
import gotourl.link.LinkStore;
import gotourl.link.redirect.Explainer;
import gotourl.link.rule.KnownPlaces;
import gotourl.link.service.IdempotentCreation;
import gotourl.link.service.LinkService;
import gotourl.link.service.Shortener;
import gotourl.link.url.UrlPolicy;
import gotourl.outbound.oidc.SingleSignOn;
import gotourl.store.embedded.OpenException;
import gotourl.store.embedded.StoreBackup;
import gotourl.transfer.Jobs;
import gotourl.transfer.Transfer;
import gotourl.visitor.CountryLookup;
import gotourl.webhook.Webhooks;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

final class HttpSetup {

  private HttpSetup() {}

  record Links(
      StorageEngine engine,
      ClickStore clicks,
      Shortener shortener,
      UrlPolicy policy,
      RedirectServices redirects,
      OutboundSetup outbound,
      Webhooks webhooks) {}

  /** Binds the HTTP server. {@code rings} is {@code null} if clicks are not recorded. */
  static HttpServer bind(
      Configuration configuration,
      InheritedSockets sockets,
      Links links,
      AccessServices services,
      @Nullable SingleSignOn signOn,
      Jobs jobs,
      Supplier<ServerReport> reporter,
      @Nullable AccessLog accessLog,
      @Nullable ClickRings rings,
      HttpServer.Acme acme)
      throws CommandException {
    try {
      return HttpServer.bind(
          configuration.http(),
          sockets,
          links.engine.links(),
          links.shortener,
          links.redirects,
          configuration.isRedirectOnly()
              ? null
              : api(configuration, links, services, signOn, jobs, reporter),
          configuration.loops(),
          accessLog,
          rings,
          acme);
    } catch (UncheckedIOException e) {
      throw cannotListen(e);
    }
  }

  private static Api api(
      Configuration configuration,
      Links links,
      AccessServices services,
      @Nullable SingleSignOn signOn,
      Jobs jobs,
      Supplier<ServerReport> reporter) {
    LinkStore store = links.engine.links();
    CountryLookup geoip = links.redirects.visitors().countries();
    KnownPlaces places = new KnownPlaces(configuration.knowsCountries(), geoip::hasCities);
    return new Api(
        services.keys(),
        services,
        links.shortener,
        new LinkService(
            store,
            links.webhooks.recordingWrites(),
            links.policy,
            links.outbound.titles(),
            links.outbound.brokenLinks()),
        links.clicks,
        links.engine::ranking,
        new IdempotentCreation(store),
        new Explainer(links.redirects.redirector(), links.redirects.visitors()),
        links.redirects.passwords(),
        new Transfer(
                store,
                links.engine.credentials(),
                links.policy,
                configuration.base(),
                configuration.http().redirectStatus())
            .withClicks(links.clicks)
            .withPlaces(places),
        jobs,
        links.engine.audit(),
        links.webhooks,
        backup(configuration),
        reporter,
        new Features(
            configuration.clicks().isRecorded(),
            places,
            geoip,
            links.outbound.icons(),
            links.outbound.brokenLinks().isEnabled(),
            configuration.http().apis().shlink(),
            configuration.http().apis().yourls()),
        signOn,
        configuration.base());
  }

  private static Optional<BackupResource.BackupTarget> backup(Configuration configuration) {
    Path source = configuration.store().directory();
    CopyStatusFiles notes =
        new CopyStatusFiles(
            source, line -> System.getLogger("gotourl.cli").log(System.Logger.Level.WARNING, line));
    return Optional.ofNullable(configuration.backupDirectory())
        .map(target ->
            new BackupResource.BackupTarget(
                target,
                watch -> {
                  try {
                    var made = StoreBackup.create(source, target, watch);
                    Path copy = target.toAbsolutePath().normalize();
                    notes.write(CopyStatus.ofBackup(copy, made.time(), null));
                    return made.bytes();
                  } catch (OpenException e) {
                    throw new IOException(e.getMessage(), e);
                  }
                }));
  }

  static CommandException cannotListen(UncheckedIOException refusal) {
    return new CommandException(reason(refusal), refusal);
  }

  private static String reason(UncheckedIOException refusal) {
    Throwable cause = refusal.getCause();
    return String.valueOf((cause == null ? refusal : cause).getMessage());
  }
}
