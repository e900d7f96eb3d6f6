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
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Creates the events about a link. Each method returns empty if no webhook wants the event. */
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
    return LinkSnapshot.of(
        link, new LinkValues(urls, new LinkStates(clock.instant(), links::visits)));
  }

  Optional<WebhookEvent> created(Link saved) {
    LinkSnapshot link = snapshot(saved);
    return event(
        WebhookEventType.LINK_CREATED, link.identity(), saved.changed(), link, link, Map.of());
  }

  /** Returns the event for a new version. Moving a link to the trash counts as deleting it. */
  Optional<WebhookEvent> changed(LinkSnapshot before, Link saved) {
    LinkSnapshot after = snapshot(saved);
    // After a bulk change, titles arrive one by one for days, and each would be a chat message.
    boolean isTitleUpdate = saved.editedVersion() <= before.version();
    return after.isTrashed() && !before.isTrashed()
        ? event(
            WebhookEventType.LINK_DELETED,
            after.identity(),
            saved.changed(),
            before,
            after,
            Map.of("permanent", false))
        : event(
            WebhookEventType.LINK_UPDATED,
            after.identity(),
            saved.changed(),
            before,
            after,
            Map.of("previous", before.changedBy(after)),
            !isTitleUpdate);
  }

  Optional<WebhookEvent> deleted(LinkSnapshot last, Instant time) {
    return event(
        WebhookEventType.LINK_DELETED,
        last.identity() + " permanent",
        time,
        last,
        last,
        Map.of("permanent", true));
  }

  Optional<WebhookEvent> broken(Link checked, BrokenLinks.Broken broken) {
    LinkSnapshot link = snapshot(checked);
    Map<String, @Nullable Object> details = new LinkedHashMap<>();
    details.put("since", broken.since());
    details.put("checkedAt", broken.checkedAt());
    details.put("reason", broken.reason().label());
    details.put("status", broken.status() == 0 ? null : broken.status());
    return event(
        WebhookEventType.LINK_BROKEN,
        link.identity() + " " + broken.since(),
        broken.checkedAt(),
        link,
        link,
        Map.of("broken", details));
  }

  /**
   * Finds out from the stored link whether an intended change happened. If the link has changed
   * again since, the event shows its latest version. This method blocks.
   */
  Optional<WebhookEvent> resolve(Intent intent) {
    return switch (intent) {
      case Intent.Creation(LinkKey key, Instant time) ->
          find(key)
              .filter(link -> link.created().isAfter(time.minus(CLOCK_TOLERANCE)))
              .flatMap(this::created);
      case Intent.Change(LinkKey key, LinkSnapshot before) ->
          find(key).filter(link -> follows(link, before)).flatMap(link -> changed(before, link));
      case Intent.Deletion(LinkKey key, LinkSnapshot last, Instant time) ->
          await(links.findLatest(key)).filter(link -> link.number() == last.number()).isPresent()
              ? Optional.empty()
              : deleted(last, time);
      case Intent.Fallback(WebhookEvent event, _) -> Optional.of(event);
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

  private Optional<WebhookEvent> event(
      WebhookEventType type,
      String identity,
      Instant time,
      LinkSnapshot before,
      LinkSnapshot link,
      Map<String, Object> more) {
    return event(type, identity, time, before, link, more, true);
  }

  /** A webhook gets the event if the link passes its filters before or after the change. */
  private Optional<WebhookEvent> event(
      WebhookEventType type,
      String identity,
      Instant time,
      LinkSnapshot before,
      LinkSnapshot link,
      Map<String, Object> more,
      boolean isForChat) {
    List<String> recipients =
        subscriptions.recipients(
            type,
            settings ->
                (isForChat || !settings.format().isChat())
                    && (link.passes(settings) || before.passes(settings)));
    if (recipients.isEmpty()) {
      return Optional.empty();
    }
    Map<String, Object> data = new LinkedHashMap<>();
    data.put("link", link.fields());
    data.putAll(more);
    return Optional.of(WebhookEvent.of(type, identity, time, before.number(), recipients, data));
  }
}
