package gotourl.webhook;

import static gotourl.concurrent.Blocking.await;
import static gotourl.concurrent.Blocking.awaiting;

import gotourl.click.Click;
import gotourl.link.Link;
import gotourl.link.LinkStore;
import gotourl.link.LinkWithCodes;
import gotourl.link.ShortUrls;
import gotourl.link.TagName;
import gotourl.link.code.DomainKey;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletionStage;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Turns this server's clicks into {@code link.clicked} events once a second. One thread at a time
 * may call {@link #flush}, which blocks.
 */
final class ClickBatcher {
  /** The size at which a batch ends, which keeps it below the 100 KB that Express accepts. */
  static final int MAX_BATCH_CHARS = 48_000;

  /** The number of links that are looked up at once, and so the load on a cluster. */
  private static final int LOOKUPS = 64;

  /** The size of an entry without the texts that can be long. */
  private static final int ENTRY_CHARS = 140;

  private static final int DETAILS_CHARS = 300;

  private final ClickCollector collector = new ClickCollector();
  private final LinkStore links;
  private final ShortUrls urls;
  private final Subscriptions subscriptions;
  private final EventLog log;
  private final InstantSource clock;

  /** The clicks that were taken from the collector, and stay here until they are in the log. */
  private List<ClickCollector.Clicks> unsaved = List.of();

  /** Identifies those clicks, so that a batch that is recorded again keeps its event ID. */
  private UUID taken = UUID.randomUUID();

  ClickBatcher(
      LinkStore links,
      ShortUrls urls,
      Subscriptions subscriptions,
      EventLog log,
      InstantSource clock) {
    this.links = links;
    this.urls = urls;
    this.subscriptions = subscriptions;
    this.log = log;
    this.clock = clock;
  }

  ClickCollector collector() {
    return collector;
  }

  /**
   * Records the collected clicks. After a failure, the next call continues with the same ones.
   *
   * @param isLast whether to leave nothing in the collector
   */
  void flush(boolean isLast) {
    saveTaken();
    unsaved = collector.take(isLast);
    taken = UUID.randomUUID();
    saveTaken();
  }

  private void saveTaken() {
    while (!unsaved.isEmpty()) {
      List<Entry> batch = new ArrayList<>();
      int end = 0;
      int chars = 0;
      List<CompletionStage<Optional<Link>>> lookups = new ArrayList<>();
      for (; end < unsaved.size() && chars < MAX_BATCH_CHARS; end++) {
        while (lookups.size() < Math.min(unsaved.size(), end + LOOKUPS)) {
          lookups.add(links.findClicked(unsaved.get(lookups.size()).link()));
        }
        // The clicks of a link that was permanently deleted in the meantime are left out.
        // A link that was renamed or moved in the meantime is reported under its new code.
        Optional<Link> link =
            await(lookups.get(end))
                .map(code -> LinkWithCodes.linkOf(code, awaiting(links::findLatest)));
        if (link.isPresent()) {
          batch.add(entry(unsaved.get(end), link.get()));
          chars += batch.getLast().chars;
        }
      }
      publish(batch);
      unsaved = end == unsaved.size() ? List.of() : unsaved.subList(end, unsaved.size());
    }
  }

  private record Entry(
      String domain, List<TagName> tags, Map<String, @Nullable Object> json, int chars) {}

  private Entry entry(ClickCollector.Clicks clicks, Link link) {
    boolean isDefault = urls.isInDefaultDomain(link.key());
    String domain = isDefault ? DomainKey.DEFAULT_NAME : urls.domainName(link.key());
    String shortUrl = urls.shortUrl(link.key());
    Map<String, @Nullable Object> json = new LinkedHashMap<>();
    json.put("shortUrl", shortUrl);
    json.put("shortCode", link.key().code());
    json.put("domain", isDefault ? null : domain);
    json.put("longUrl", link.target());
    String externalId = link.metadata().externalId();
    json.put("externalId", externalId.isEmpty() ? null : externalId);
    json.put("count", clicks.count());
    json.put("time", clicks.time());
    json.put("bots", clicks.bots());
    int chars = ENTRY_CHARS + 2 * shortUrl.length() + link.target().length() + externalId.length();
    if (clicks.details() != null) {
      chars += DETAILS_CHARS + putDetails(json, clicks.details());
    }
    return new Entry(domain, link.metadata().tags().names(), json, chars);
  }

  /** Adds the details under their names in the API, and returns their length. */
  private static int putDetails(Map<String, @Nullable Object> json, Click click) {
    Map<String, String> texts = new LinkedHashMap<>();
    texts.put("referrer", click.referrer());
    texts.put("referrerPage", click.referrerPage());
    texts.put("country", click.country());
    texts.put("region", click.region());
    texts.put("city", click.city());
    texts.put("language", click.language());
    texts.put("browser", click.browser());
    texts.put("system", click.system());
    texts.put("device", click.device());
    texts.put("rule", click.rule());
    texts.put("utmSource", click.campaign().source());
    texts.put("utmMedium", click.campaign().medium());
    texts.put("utmCampaign", click.campaign().name());
    texts.forEach((name, text) -> json.put(name, text.isEmpty() ? null : text));
    json.put("qr", click.isQr());
    return texts.values().stream().mapToInt(String::length).sum();
  }

  /** Records one event for each group of webhooks that have the same filters. */
  private void publish(List<Entry> batch) {
    Map<List<?>, List<Webhook>> byFilters =
        subscriptions.all().stream()
            .filter(webhook -> webhook.settings().wants(WebhookEventType.LINK_CLICKED))
            .collect(
                Collectors.groupingBy(
                    webhook -> List.of(webhook.settings().domains(), webhook.settings().tags())));
    List<CompletionStage<?>> writes = new ArrayList<>();
    for (List<Webhook> group : byFilters.values()) {
      WebhookSettings filters = group.getFirst().settings();
      List<Map<String, @Nullable Object>> clicks =
          batch.stream()
              .filter(entry -> filters.matches(entry.domain, entry.tags))
              .map(Entry::json)
              .toList();
      if (!clicks.isEmpty()) {
        writes.add(
            log.publish(
                WebhookEvent.of(
                    WebhookEventType.LINK_CLICKED,
                    taken + " " + unsaved.size() + " " + group.getFirst().id(),
                    clock.instant(),
                    WebhookEvent.NO_SUBJECT,
                    group.stream().map(Webhook::id).toList(),
                    Map.of("clicks", clicks))));
      }
    }
    writes.forEach(write -> await(write));
  }
}
