package gotourl.webhook;

import static gotourl.support.Keys.key;
import static gotourl.webhook.WebhookBench.join;
import static gotourl.webhook.WebhookBench.settings;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import gotourl.webhook.FakeReceiver.Request;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests when events are sent, retried and dropped. */
class DispatcherTest {
  private static final Duration SECOND = Duration.ofSeconds(1);

  private final WebhookBench bench = new WebhookBench();

  @AfterEach
  void close() {
    bench.close();
  }

  private void addLinks(int count) {
    IntStream.range(0, count)
        .mapToObj(i ->
            bench
                .links()
                .add(key("k" + bench.now().getEpochSecond() + "-" + i), "https://example.org/"))
        .toList()
        .forEach(WebhookBench::join);
  }

  private void changeAtOnce(EventLog log, int count) {
    IntStream.range(0, count)
        .mapToObj(_ -> log.begin(() -> new Intent.Creation(key("a"), bench.now()), 0))
        .toList()
        .forEach(begun -> WebhookBench.join(log.finish(WebhookBench.join(begun), List::of)));
  }

  @Test
  void aBurstOfChangesIsNoticedEvenIfItHasJustEnded() {
    EventLog log = bench.parts().log();
    changeAtOnce(log, EventLog.BUSY_CHANGES - 1);
    assertThat(log.pollBusy()).isFalse();

    changeAtOnce(log, EventLog.BUSY_CHANGES);
    assertThat(log.pollBusy()).isTrue();
    assertThat(log.pollBusy()).isFalse();
  }

  @Test
  void deliveriesMayFallBehindOnlyWhileTheLogIsFarFromItsLimit() throws IOException {
    bench.restart(same -> same, new EventRetention(Duration.ofDays(1), 40_000, 40_000, 100));
    bench.subscribe(settings("/"));
    bench.add("a");
    bench.deliver();
    assertThat(bench.parts().dispatcher().canFallBehind()).isTrue();

    addLinks(20);
    bench.deliver();
    assertThat(bench.parts().dispatcher().canFallBehind()).isFalse();
  }

  @Test
  void aRetryHasTheSameIdAndBodyButANewTimestampAndSignature() throws IOException {
    Webhook webhook = bench.subscribe(settings("/"));
    bench.receiver.respondWith(_ -> FakeReceiver.status(500));
    bench.add("a");
    Request first = bench.deliver().getFirst();
    assertThat(bench.deliver()).isEmpty();

    bench.receiver.respondWith(_ -> FakeReceiver.status(200));
    bench.advance(Duration.ofSeconds(2));
    Request second = bench.deliver().getFirst();
    assertThat(second.body()).isEqualTo(first.body());
    assertThat(second.headers())
        .containsEntry("webhook-id", first.headers().get("webhook-id"))
        .containsEntry("webhook-timestamp", Long.toString(bench.now().getEpochSecond()))
        .doesNotContainEntry("webhook-signature", first.headers().get("webhook-signature"));
    assertThat(bench.status(webhook).pending()).isZero();
  }

  @Test
  @Tag("slow")
  void aBacklogLargerThanTheWindowDrainsThroughAReceiverThatFailsHalfOfTheTime()
      throws IOException {
    bench.subscribe(settings("/"));
    Random random = new Random(1);
    bench.receiver.respondWith(_ -> FakeReceiver.status(random.nextBoolean() ? 200 : 503));
    addLinks(3 * DeliveryQueue.WINDOW);
    bench.deliverFor(Duration.ofMinutes(3), SECOND);
    assertThat(bench.receiver.accepted())
        .extracting(request -> request.headers().get("webhook-id"))
        .hasSize(3 * DeliveryQueue.WINDOW)
        .doesNotHaveDuplicates();
  }

  @Test
  void aDeadReceiverIsOnlyProbedAndDelaysNoOtherOne() throws IOException {
    Webhook dead = bench.subscribe(settings("/dead"));
    bench.subscribe(settings("/alive"));
    bench.receiver.respondWith(request ->
        request.path().equals("/dead")
            ? new WebhookSender.NoResponse("refused")
            : FakeReceiver.status(200));
    addLinks(1_500);
    bench.deliver();
    assertThat(bench.receiver.accepted()).hasSize(1_500);

    bench.deliverFor(Duration.ofHours(1), Duration.ofSeconds(10));
    assertThat(bench.receiver.requests()).hasSizeLessThan(1_500 + 120);
    WebhookStatus status = bench.status(dead);
    assertThat(status.isFailing()).isTrue();
    assertThat(status.lastError()).isEqualTo("refused");
    assertThat(status.pending()).isBetween(DeliveryQueue.WINDOW, DeliveryQueue.WINDOW + 200);
    assertThat(status.backlogBytes()).isPositive();

    bench.receiver.respondWith(_ -> FakeReceiver.status(200));
    bench.deliverFor(DeliveryBackoff.MAX_PROBE_PAUSE, SECOND);
    assertThat(bench.receiver.accepted()).hasSize(3_000);
    assertThat(bench.status(dead).isFailing()).isFalse();
  }

  @Test
  void anEventThatIsAlwaysRejectedHoldsUpNoOtherAndIsRetriedHourly() throws IOException {
    bench.subscribe(settings("/"));
    bench.receiver.respondWith(
        request -> FakeReceiver.status(request.summary().endsWith("poison") ? 400 : 200));
    bench.add("poison");
    bench.deliverFor(Duration.ofHours(10), Duration.ofSeconds(30));
    assertThat(bench.receiver.requests()).hasSizeBetween(25, 35);

    bench.add("good");
    bench.deliver();
    assertThat(bench.receiver.accepted())
        .extracting(Request::summary)
        .containsExactly("link.created good");
  }

  @Test
  void manyRejectedEventsDoNotSlowTheOthersDown() throws IOException {
    bench.subscribe(settings("/"));
    bench.receiver.respondWith(
        request -> FakeReceiver.status(request.summary().contains("poison") ? 400 : 200));
    IntStream.range(0, 50).forEach(i -> bench.add("poison" + i));
    bench.deliverFor(Duration.ofHours(1), Duration.ofSeconds(10));

    addLinks(300);
    bench.deliver();
    assertThat(bench.receiver.accepted()).hasSize(300);
  }

  @Test
  void anUnreadableSegmentIsReportedAndStopsNeitherDeliveryNorCleanup() throws IOException {
    bench.subscribe(settings("/"));
    bench.add("lost");
    bench.restart(same -> same, EventRetention.STANDARD);
    bench.disk.refuse(bench.parts().files().segments().getFirst().id() + ".events");
    bench.add("b");
    assertThatThrownBy(bench::deliver).isInstanceOf(IOException.class);
    bench.advance(Duration.ofDays(4));
    assertThatThrownBy(bench::deliver).isInstanceOf(IOException.class);
    assertThat(bench.deliver()).extracting(Request::summary).containsExactly("link.created b");
  }

  @Test
  void retryAfterPausesAllEventsUntilTheWebhookIsChanged() throws IOException {
    Webhook webhook = bench.subscribe(settings("/"));
    bench.receiver.respondWith(_ -> new WebhookSender.Responded(429, "", Duration.ofMinutes(10)));
    bench.add("a");
    bench.deliver();
    bench.add("b");
    bench.deliverFor(Duration.ofMinutes(9), Duration.ofMinutes(1));
    assertThat(bench.receiver.requests()).hasSize(1);

    bench.save(webhook.withSettings(settings("/other")));
    assertThat(bench.deliver()).extracting(Request::path).containsExactly("/other", "/other");
  }

  @Test
  void settingTheClockBackNeitherExtendsNorShortensAPause() throws IOException {
    bench.subscribe(settings("/"));
    bench.receiver.respondWith(_ -> new WebhookSender.Responded(429, "", Duration.ofMinutes(10)));
    bench.add("a");
    bench.deliver();
    bench.receiver.respondWith(_ -> FakeReceiver.status(200));
    bench.advance(Duration.ofDays(-1));
    bench.add("b");
    assertThat(bench.deliver()).isEmpty();
    bench.advance(Duration.ofMinutes(9));
    assertThat(bench.deliver()).isEmpty();
    bench.advance(Duration.ofMinutes(1));
    assertThat(bench.deliver()).isNotEmpty();
  }

  @Test
  void eventsExpireOnlyByTheTrustedTime() throws IOException {
    Webhook webhook = bench.subscribe(settings("/"));
    bench.receiver.respondWith(_ -> FakeReceiver.status(500));
    bench.add("before");
    bench.deliver();
    bench.untrusted = Duration.ofDays(400);
    bench.advance(bench.untrusted);
    bench.add("after");
    bench.deliverFor(Duration.ofHours(3), Duration.ofHours(1));
    assertThat(bench.status(webhook).dropped()).isZero();

    bench.untrusted = Duration.ZERO;
    bench.deliverFor(Duration.ofHours(2), Duration.ofHours(1));
    assertThat(bench.status(webhook).dropped()).isOne();
  }

  @Test
  void eventsStillExpireAfterTheClockIsSetBack() throws IOException {
    Webhook webhook = bench.subscribe(settings("/"));
    bench.receiver.respondWith(_ -> FakeReceiver.status(500));
    bench.add("before");
    bench.deliver();
    bench.advance(Duration.ofDays(-365));
    bench.add("after");
    bench.deliverFor(Duration.ofHours(2), Duration.ofHours(1));
    // Events expire only a whole log segment at a time. This event starts a new segment, so that
    // the segment with the earlier events can expire.
    bench.add("next");
    bench.deliverFor(Duration.ofHours(72), Duration.ofHours(1));
    assertThat(bench.status(webhook).dropped()).isOne();
  }

  @Test
  void aRedirectIsAFailureAndStatus410DisablesTheWebhook() throws IOException {
    Webhook webhook = bench.subscribe(settings("/"));
    bench.receiver.respondWith(_ -> FakeReceiver.status(302));
    bench.add("a");
    bench.deliver();
    assertThat(bench.status(webhook).lastError())
        .isEqualTo("the receiver responded with status 302");

    bench.receiver.respondWith(_ -> FakeReceiver.status(410));
    bench.deliverFor(Duration.ofMinutes(1), SECOND);
    assertThat(bench.disabled).containsExactly(webhook.id());
    assertThat(bench.receiver.requests()).hasSize(2);
  }

  @Test
  void aWebhookFromAnotherInstallationHoldsItsEvents() throws IOException {
    Webhook webhook = bench.subscribe(settings("/"));
    bench.save(webhook.withInstallation("the original"));
    bench.add("a");
    assertThat(bench.deliver()).isEmpty();

    bench.save(webhook);
    assertThat(bench.deliver()).extracting(Request::summary).containsExactly("link.created a");
  }

  @Test
  void aRestartContinuesWithWhatIsNotDelivered() throws IOException {
    bench.subscribe(settings("/"));
    bench.receiver.respondWith(
        request -> FakeReceiver.status(request.summary().endsWith("b") ? 500 : 200));
    Stream.of("a", "b", "c").forEach(bench::add);
    bench.deliver();
    bench.add("d");
    bench.restart(same -> same, EventRetention.STANDARD);
    assertThat(bench.deliver())
        .extracting(Request::summary)
        .containsExactlyInAnyOrder("link.created b", "link.created d");
  }

  @Test
  void aDamagedPositionRepeatsEventsInsteadOfLosingThem() throws IOException {
    Webhook webhook = bench.subscribe(settings("/"));
    bench.add("a");
    bench.deliver();
    bench.restart(same -> same, EventRetention.STANDARD);
    bench.disk.plant("queue-" + webhook.id() + ".json", new byte[100]);
    assertThat(bench.deliver()).hasSize(1);
  }

  @Test
  @Tag("slow")
  void eventsExpireAfterThreeDaysAndAreCounted() throws IOException {
    Webhook webhook = bench.subscribe(settings("/"));
    bench.receiver.respondWith(_ -> FakeReceiver.status(500));
    addLinks(1_300);
    bench.restart(same -> same, EventRetention.STANDARD);
    bench.deliverFor(Duration.ofDays(3), Duration.ofHours(1));
    assertThat(bench.status(webhook).dropped()).isZero();

    bench.deliverFor(Duration.ofHours(3), Duration.ofHours(1));
    assertThat(bench.status(webhook).dropped()).isEqualTo(1_300);
    assertThat(bench.status(webhook).pending()).isZero();
    assertThat(bench.parts().files().segments()).isEmpty();
  }

  @Test
  void aServerThatWasDownForAWeekStillDeliversItsEvents() throws IOException {
    Webhook webhook = bench.subscribe(settings("/"));
    addLinks(1_300);
    bench.restart(same -> same, EventRetention.STANDARD);
    bench.advance(Duration.ofDays(7));
    assertThat(bench.deliver()).hasSize(1_300);
    assertThat(bench.status(webhook).dropped()).isZero();
  }

  @Test
  void theOldestEventsAreDroppedAtTheSizeLimit() throws IOException {
    Webhook webhook = bench.subscribe(settings("/"));
    bench.receiver.respondWith(_ -> FakeReceiver.status(500));
    for (int i = 0; i < 10; i++) {
      addLinks(10);
      bench.restart(same -> same, new EventRetention(Duration.ofDays(3), 50_000, 0, 100));
      bench.deliverFor(Duration.ofMinutes(1), Dispatcher.CLEANUP_INTERVAL);
    }
    assertThat(bench.parts().files().segments().stream().mapToLong(WebhookStore.Segment::end).sum())
        .isBetween(30_000L, 50_000L);

    bench.receiver.respondWith(_ -> FakeReceiver.status(200));
    bench.deliverFor(Duration.ofMinutes(2), Dispatcher.CLEANUP_INTERVAL);
    assertThat(bench.status(webhook).dropped())
        .isPositive()
        .isEqualTo(100 - bench.receiver.accepted().size());
    assertThat(bench.parts().files().segments()).isEmpty();
  }

  @Test
  void theStateOfADeletedWebhookIsDeleted() throws IOException {
    Webhook webhook = bench.subscribe(settings("/"));
    bench.add("a");
    bench.deliver();
    bench.restart(same -> same, EventRetention.STANDARD);
    join(bench.store.documents().delete(webhook.documentName()));
    bench.deliverFor(Duration.ofMinutes(1), Dispatcher.CLEANUP_INTERVAL);
    assertThat(bench.disk.list()).containsExactly("installation");
  }
}
