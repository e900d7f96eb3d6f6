package gotourl.webhook;

import static gotourl.concurrent.Blocking.await;

import gotourl.link.BrokenLinks;
import gotourl.link.Link;
import gotourl.link.LinkState.LinkStates;
import gotourl.link.LinkStore;
import gotourl.link.ShortUrls;
import gotourl.link.code.LinkKey;
import gotourl.link.field.LinkValues;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Creates the events about a link. Each method returns none if no webhook wants them. */
final class LinkEvents {
  /** How much earlier than its intent a link may seem to be created, if the clock was set back. */
  private static final Duration CLOCK_TOLERANCE = Duration.ofMinutes(1);

  private final LinkStore links;
  private final ShortUrls urls;
  private final Subscriptions subscriptions;
  private final InstantSource clock;

  LinkEvents(LinkStore links, ShortUrls urls, Subscriptions subscriptions, InstantSource clock) {
    this.links = links;
    this.urls = urls;
    this.subscriptions = subscriptions;
    this.clock = clock;
  }

  LinkSnapshot snapshot(Link link) {
    return LinkSnapshot.of(link, new LinkValues(urls, states()));
  }

  private LinkStates states() {
    return new LinkStates(clock.instant(), links::visits);
  }

  List<WebhookEvent> created(Link saved) {
    LinkSnapshot link = snapshot(saved);
    return events(
        WebhookEventType.LINK_CREATED, link.identity(), saved.changed(), link, link, Map.of());
  }

  /** Returns the events for a new version. Moving a link to the trash counts as deleting it. */
  List<WebhookEvent> changed(LinkSnapshot before, Link saved) {
    LinkSnapshot after = snapshot(saved);
    // After a bulk change, titles arrive one by one for days, and each would be a chat message.
    boolean isTitleUpdate = saved.editedVersion() <= before.version();
    return after.isTrashed() && !before.isTrashed()
        ? events(
            WebhookEventType.LINK_DELETED,
            after.identity(),
            saved.changed(),
            before,
            after,
            Map.of("permanent", false))
        : events(
            WebhookEventType.LINK_UPDATED,
            after.identity(),
            saved.changed(),
            before,
            after,
            Map.of(),
            !isTitleUpdate);
  }

  List<WebhookEvent> deleted(LinkSnapshot last, Instant time) {
    return events(
        WebhookEventType.LINK_DELETED,
        last.identity() + " permanent",
        time,
        last,
        last,
        Map.of("permanent", true));
  }

  List<WebhookEvent> broken(Link checked, BrokenLinks.Broken broken) {
    LinkSnapshot link = snapshot(checked);
    Map<String, @Nullable Object> details = new LinkedHashMap<>();
    details.put("since", broken.since());
    details.put("checkedAt", broken.checkedAt());
    details.put("reason", broken.reason().label());
    details.put("status", broken.status() == 0 ? null : broken.status());
    details.put("url", states().withExpiredUrlAsTarget(checked).target());
    return events(
        WebhookEventType.LINK_BROKEN,
        link.identity() + " " + broken.since(),
        broken.checkedAt(),
        link,
        link,
        Map.of("broken", details));
  }

  /**
   * Finds out from the stored link whether an intended change happened. If the link has changed
   * again since, the events show its latest version. This method blocks.
   */
  List<WebhookEvent> resolve(Intent intent) {
    return switch (intent) {
      case Intent.Creation(LinkKey key, Instant time) ->
          find(key)
              .filter(link -> link.created().isAfter(time.minus(CLOCK_TOLERANCE)))
              .map(this::created)
              .orElse(List.of());
      case Intent.Change(LinkKey key, LinkSnapshot before) ->
          find(key)
              .filter(link -> follows(link, before))
              .map(link -> changed(before, link))
              .orElse(List.of());
      case Intent.Deletion(LinkKey key, LinkSnapshot last, Instant time) ->
          await(links.findLatest(key)).filter(link -> link.number() == last.number()).isPresent()
              ? List.of()
              : deleted(last, time);
      case Intent.Fallback(WebhookEvent event, _) -> List.of(event);
    };
  }

  private Optional<Link> find(LinkKey key) {
    return await(links.findLatest(key)).filter(Link::isCurrentCode);
  }

  private boolean follows(Link link, LinkSnapshot before) {
    return link.number() == before.number()
        ? link.version() > before.version()
        : link.otherKeys().stream()
            .anyMatch(key ->
                key.code().equals(before.code()) && urls.domainName(key).equals(before.domain()));
  }

  private List<WebhookEvent> events(
      WebhookEventType type,
      String identity,
      Instant time,
      LinkSnapshot before,
      LinkSnapshot link,
      Map<String, Object> more) {
    return events(type, identity, time, before, link, more, true);
  }

  /**
   * Returns one event for each set of domains that webhooks are limited to, with what an API key
   * for those domains sees. For such a key, a link that has left them is permanently deleted. A
   * webhook gets the event if the link passes its filters before or after the change.
   */
  private List<WebhookEvent> events(
      WebhookEventType type,
      String identity,
      Instant time,
      LinkSnapshot before,
      LinkSnapshot link,
      Map<String, Object> more,
      boolean isForChat) {
    List<WebhookEvent> events = new ArrayList<>();
    for (Set<String> domains :
        subscriptions.all().stream().map(each -> each.settings().domains()).distinct().toList()) {
      Optional<LinkSnapshot> after = link.within(domains);
      WebhookEventType seen = after.isPresent() ? type : WebhookEventType.LINK_DELETED;
      List<String> recipients =
          subscriptions.recipients(
              seen,
              settings ->
                  settings.domains().equals(domains)
                      && (isForChat || !settings.format().isChat())
                      && (link.passes(settings) || before.passes(settings)));
      if (!recipients.isEmpty()) {
        Optional<LinkSnapshot> earlier = before.within(domains);
        LinkSnapshot shown = after.orElseGet(earlier::orElseThrow);
        Map<String, Object> data = new LinkedHashMap<>();
        data.put("link", shown.fields());
        data.putAll(after.isPresent() ? more : Map.of("permanent", true));
        if (seen == WebhookEventType.LINK_UPDATED) {
          data.put("previous", earlier.orElse(shown).changedBy(shown));
        }
        events.add(WebhookEvent.of(seen, identity, time, before.number(), recipients, data));
      }
    }
    return events;
  }
}
