package gotourl.server;

import gotourl.config.Configuration;
import gotourl.console.CommandException;
import gotourl.http.handler.Health.Check;
import gotourl.http.handler.Health.Verdict;
import gotourl.journal.TrustedClock;
import gotourl.link.LinkStore;
import gotourl.metrics.Metric;
import gotourl.metrics.Metrics;
import gotourl.outbound.webhook.OutboundWebhookSender;
import gotourl.webhook.WebhookAdministration;
import gotourl.webhook.WebhookStore;
import gotourl.webhook.Webhooks;
import java.io.IOException;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;

/** Connects webhooks to a storage engine, the outbound client and the monitoring. */
public final class WebhookSetup {
  static final String CHECK = "webhooks:delivery";

  private WebhookSetup() {}

  /** Creates the webhooks of a command. The store is opened only if there is a webhook. */
  public static Webhooks of(
      Configuration configuration, LinkStore links, Supplier<WebhookStore> store) {
    return of(configuration, links, store, TrustedClock.of(configuration.store().directory()));
  }

  static Webhooks of(
      Configuration configuration,
      LinkStore links,
      Supplier<WebhookStore> store,
      TrustedClock trusted) {
    return new Webhooks(
        links,
        configuration.base(),
        () -> Sending.resources(configuration, store.get(), trusted),
        InstantSource.system());
  }

  /** A class of its own, so that a server without webhooks loads none of these types. */
  private static final class Sending {
    static Webhooks.Resources resources(
        Configuration configuration, WebhookStore store, TrustedClock trusted) {
      return new Webhooks.Resources(
          store,
          new OutboundWebhookSender(() -> {
            try {
              return OutboundFeatures.client(configuration);
            } catch (CommandException e) {
              throw new IOException(e.getMessage(), e);
            }
          }),
          trusted);
    }
  }

  /** Returns the checks of the storage engine, and one for the webhooks if there are any. */
  static List<Check> checks(StorageEngine engine, Webhooks webhooks) {
    List<Check> checks = new ArrayList<>(engine.checks());
    webhooks
        .report()
        .filter(report -> !report.webhooks().isEmpty())
        .map(WebhookSetup::check)
        .ifPresent(checks::add);
    return checks;
  }

  /** A failing receiver is only a warning, because it does not affect this server. */
  static Check check(Webhooks.Report report) {
    if (report.failure().isPresent()) {
      return ServerHealth.check(CHECK, Verdict.WARN, report.failure().get());
    }
    String problems =
        report.webhooks().stream()
            .flatMap(view -> problem(view).stream())
            .collect(Collectors.joining("; "));
    return ServerHealth.check(CHECK, problems.isEmpty() ? Verdict.PASS : Verdict.WARN, problems);
  }

  private static Optional<String> problem(WebhookAdministration.View view) {
    String name = "webhook " + view.webhook().id();
    return switch (view.state()) {
      case ACTIVE -> Optional.empty();
      case FAILING -> Optional.of(name + " is failing: " + view.status().lastError());
      case PAUSED ->
          Optional.of(
              name + " is paused because it was restored or imported, so enable or delete it");
      case DISABLED ->
          view.webhook().isGone()
              ? Optional.of(
                  name + " was disabled because its receiver responded that the URL is gone")
              : Optional.empty();
    };
  }

  static void measure(Webhooks webhooks, Metrics metrics) {
    metrics.read(
        Metric.WEBHOOK_REQUESTS,
        "succeeded",
        () -> webhooks.report().map(Webhooks.Report::succeeded).orElse(0L));
    metrics.read(
        Metric.WEBHOOK_REQUESTS,
        "failed",
        () -> webhooks.report().map(Webhooks.Report::failed).orElse(0L));
    metrics.read(
        Metric.WEBHOOK_CLICKS_DROPPED,
        () -> webhooks.report().map(Webhooks.Report::droppedClicks).orElse(0L));
    metrics.readEach(
        Metric.WEBHOOK_FAILING, () -> each(webhooks, view -> problem(view).isPresent() ? 1 : 0));
    metrics.readEach(Metric.WEBHOOK_PENDING, () -> each(webhooks, view -> view.status().pending()));
    metrics.readEach(
        Metric.WEBHOOK_BACKLOG, () -> each(webhooks, view -> view.status().backlogBytes()));
    metrics.readEach(Metric.WEBHOOK_DROPPED, () -> each(webhooks, view -> view.status().dropped()));
  }

  private static Map<String, Double> each(
      Webhooks webhooks, ToDoubleFunction<WebhookAdministration.View> value) {
    return webhooks.report().stream()
        .flatMap(report -> report.webhooks().stream())
        .collect(Collectors.toMap(view -> view.webhook().id(), value::applyAsDouble));
  }
}
