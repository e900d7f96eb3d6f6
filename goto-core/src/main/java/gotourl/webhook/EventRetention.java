package gotourl.webhook;

import gotourl.text.Plural;
import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Deletes old segments of the event log. Delivered events are kept for a while too, so that an
 * admin can inspect and redeliver them.
 *
 * @param maxAge how long an event is kept and retried
 * @param maxBytes the size limit of the log
 * @param maxDeliveredBytes the size of the log above which delivered events are deleted
 * @param maxSegments the limit on segments, because each webhook stores a position in each
 */
record EventRetention(Duration maxAge, long maxBytes, long maxDeliveredBytes, int maxSegments) {
  static final EventRetention STANDARD =
      new EventRetention(Duration.ofDays(3), 1L << 30, 64L << 20, 4_000);

  private static final Logger LOG = System.getLogger(EventRetention.class.getName());

  /** The time that a server has to deliver old events after it was down. */
  static final Duration GRACE = Duration.ofHours(1);

  boolean isFarFromLimit(List<WebhookStore.Segment> segments) {
    return bytes(segments) < maxBytes / 4;
  }

  private static long bytes(List<WebhookStore.Segment> segments) {
    return segments.stream().mapToLong(WebhookStore.Segment::end).sum();
  }

  /**
   * Deletes segments, oldest first, and counts the events that webhooks lose.
   *
   * @param candidates the result of the previous call. A segment that was completed since may have
   *     events for a webhook that this server has not heard of yet.
   * @param now the trusted time
   * @param leading how long this server has been delivering events
   * @return the segments that are complete
   */
  Set<String> apply(
      WebhookStore store,
      Map<String, DeliveryQueue> queues,
      Set<String> candidates,
      Instant now,
      Duration leading)
      throws IOException {
    List<WebhookStore.Segment> segments = store.segments();
    Set<String> ids = segments.stream().map(WebhookStore.Segment::id).collect(Collectors.toSet());
    queues.values().forEach(queue -> queue.retain(ids));
    long bytes = bytes(segments);
    int count = segments.size();
    for (WebhookStore.Segment segment : segments) {
      if (!candidates.contains(segment.id())) {
        continue;
      }
      boolean isOld = now.isAfter(segment.created().plus(EventLog.MAX_SEGMENT_AGE).plus(maxAge));
      boolean isOverLimit = bytes > maxBytes || count > maxSegments;
      boolean isUnwanted = isOld || queues.isEmpty() || bytes > maxDeliveredBytes;
      if (isOverLimit
          || (isOld && leading.compareTo(GRACE) > 0)
          || (isUnwanted && queues.values().stream().noneMatch(queue -> queue.needs(segment)))) {
        delete(store, queues, segment);
        bytes -= segment.end();
        count--;
      }
    }
    return segments.stream()
        .filter(segment -> segment.state() == WebhookStore.Segment.State.COMPLETE)
        .map(WebhookStore.Segment::id)
        .collect(Collectors.toSet());
  }

  private static void delete(
      WebhookStore store, Map<String, DeliveryQueue> queues, WebhookStore.Segment segment)
      throws IOException {
    for (Map.Entry<String, DeliveryQueue> queue : queues.entrySet()) {
      long lost = queue.getValue().expire(store, segment);
      if (lost > 0) {
        LOG.log(
            Level.WARNING,
            "webhook %s: dropped %s that could not be delivered in time"
                .formatted(queue.getKey(), Plural.of(lost, "event")));
      }
    }
    store.deleteSegment(segment.id());
  }
}
