package gotourl.webhook;

import static gotourl.support.Keys.key;
import static gotourl.webhook.WebhookFormat.DISCORD;
import static gotourl.webhook.WebhookFormat.JSON;
import static org.assertj.core.api.Assertions.assertThat;

import gotourl.link.BrokenLinks;
import gotourl.link.Link;
import gotourl.link.LinkMetadata;
import gotourl.link.LinkSettings;
import gotourl.support.LogLines;
import gotourl.webhook.FakeReceiver.Request;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests when chat messages are sent, and which events they cover. */
class ChatDeliveryTest {
  private static final Duration SECOND = Duration.ofSeconds(1);

  private final WebhookBench bench = new WebhookBench();
  private final Webhook webhook = bench.subscribe(settings(DISCORD));
  private int links;

  ChatDeliveryTest() throws IOException {
    bench.receiver.respondWith(request -> ChatServices.respond(DISCORD, request.body()));
  }

  @AfterEach
  void close() {
    bench.close();
  }

  private static WebhookSettings settings(WebhookFormat format) {
    return WebhookBench.settings("/").withDelivery(format, SecretHeader.NONE);
  }

  private void addLinks(int count) {
    IntStream.range(links, links + count)
        .mapToObj(i -> bench.links().add(key("k" + i), "https://example.org/"))
        .toList()
        .forEach(WebhookBench::join);
    links += count;
  }

  private void waitSeconds(int seconds) throws IOException {
    bench.deliverFor(Duration.ofSeconds(seconds), SECOND);
  }

  private List<String> headings() {
    return bench.receiver.accepted().stream()
        .map(request -> String.valueOf(request.at("content")).lines().findFirst().orElseThrow())
        .toList();
  }

  @Test
  void aSingleChangeIsSentAfterASecond() throws IOException {
    bench.add("a");
    bench.deliver();
    waitSeconds(1);
    assertThat(headings()).containsExactly("A link was created");
  }

  @Test
  void aBrokenLinkShowsTheUrlThatWasChecked() {
    Link link = bench.add("a");
    LinkSettings active = LinkSettings.NONE.withExpiredUrl(Optional.of("https://over.example/"));
    LinkSettings expired = active.withValidUntil(Optional.of(link.created()));
    var failure =
        new BrokenLinks.Broken(link.created(), link.created(), BrokenLinks.Reason.STATUS, 404);

    Map.of(active, link.target(), expired, "https://over.example/")
        .forEach((settings, url) -> {
          Link checked = link.withContent(link.content().withSettings(settings));
          WebhookEvent event = bench.parts().events().broken(checked, failure).getFirst();
          assertThat(event.body()).contains("\"url\":\"" + url);
          assertThat(new ChatSummary(event).toMessage().text()).contains("→ " + url);
        });
  }

  @Test
  void aFetchedTitleIsNotPosted() throws IOException {
    Link link = bench.add("a");
    waitSeconds(10);
    LinkMetadata titled = link.metadata().withTitleFrom(link.target(), "Prices", 2);
    WebhookBench.join(bench.links().replace(link.key(), 1, link.content().withMetadata(titled)));
    waitSeconds(10);
    assertThat(headings()).containsExactly("A link was created");
  }

  @Test
  void aBulkChangeOfTwoMinutesEndsInThreeMessages() throws IOException {
    for (int second = 0; second < 120; second++) {
      addLinks(20);
      waitSeconds(1);
    }
    waitSeconds(3);
    assertThat(headings())
        .containsExactly(
            "220 links were created", "1,220 links were created", "960 links were created");
    assertThat(bench.status(webhook).pending()).isZero();
  }

  @Test
  void aRestartLosesNeitherAFailedMessageNorAnUnfinishedGroup() throws IOException {
    bench.receiver.respondWith(_ -> FakeReceiver.status(500));
    addLinks(2);
    waitSeconds(2);
    addLinks(3);
    waitSeconds(1);
    assertThat(bench.status(webhook).pending()).isEqualTo(5);
    bench.restart(same -> same, EventRetention.STANDARD);
    bench.receiver.respondWith(_ -> FakeReceiver.status(200));
    assertThat(bench.deliver()).as("one message a second").hasSize(1);
    waitSeconds(10);
    assertThat(headings()).containsExactly("2 links were created", "3 links were created");
  }

  @Test
  void rejectedMessagesDoNotBlockLaterOnes() throws IOException {
    bench.receiver.respondWith(
        request -> FakeReceiver.status(request.body().contains("good") ? 200 : 400));
    for (int i = 0; i < DeliveryQueue.MAX_MESSAGES; i++) {
      addLinks(1);
      bench.deliverFor(Duration.ofMinutes(3), Duration.ofSeconds(20));
    }
    bench.add("good");
    waitSeconds(90);
    assertThat(headings()).containsExactly("A link was created");
    assertThat(bench.status(webhook).dropped()).isOne();
  }

  @Test
  void discordsFractionalRetryAfterIsHonored() throws IOException {
    bench.receiver.respondWith(_ ->
        new WebhookSender.Responded(429, "{\"retry_after\": 7.25, \"global\": false}", SECOND));
    bench.add("a");
    waitSeconds(2);
    bench.advance(Duration.ofMillis(7_200));
    assertThat(bench.deliver()).isEmpty();
    bench.advance(Duration.ofMillis(50));
    assertThat(bench.deliver()).hasSize(1);
  }

  @Test
  void discordsRetryAfterInMillisecondsPausesForAtMostAMinute() throws IOException {
    bench.receiver.respondWith(
        _ -> new WebhookSender.Responded(429, "{\"retry_after\": 1.9}", Duration.ofSeconds(1_900)));
    bench.add("a");
    waitSeconds(2);
    bench.advance(Duration.ofMinutes(1));
    assertThat(bench.deliver()).hasSize(1);
  }

  @ParameterizedTest
  @CsvSource({
    "DISCORD, 10015, true",
    "DISCORD, 100150, false",
    "DISCORD, 0, false",
    "SLACK, 10015, false"
  })
  void aWebhookThatWasDeletedInDiscordIsDisabled(WebhookFormat format, int code, boolean isGone)
      throws IOException {
    bench.save(webhook.withSettings(settings(format)));
    String body = "{\"message\": \"Unknown\", \"code\": " + code + "}";
    bench.receiver.respondWith(_ -> new WebhookSender.Responded(404, body, Duration.ZERO));
    bench.add("a");
    waitSeconds(3);
    assertThat(bench.disabled.contains(webhook.id())).isEqualTo(isGone);
  }

  @Test
  void aPausedWebhookIsLoggedOnceWithTheCommandThatResumesIt() throws IOException {
    bench.save(webhook.withInstallation("before the remount"));
    try (LogLines log = LogLines.of(Dispatcher.class)) {
      bench.restart(same -> same, EventRetention.STANDARD);
      waitSeconds(3);
      assertThat(log.lines())
          .singleElement()
          .asString()
          .contains("goto webhooks enable " + webhook.id());
    }
  }

  @Test
  void theBacklogOfAJsonWebhookIsGroupedWhenItGetsAChatFormat() throws IOException {
    bench.save(webhook.withSettings(settings(JSON)));
    addLinks(1_300);
    waitSeconds(5);
    bench.save(webhook);
    waitSeconds(10);
    assertThat(headings()).hasSize(2);
    assertThat(
            new DeliveryStates(bench.parts().files())
                .deliveries(webhook.id()).stream()
                    .filter(Delivery::isSuccess)
                    .mapToLong(Delivery::eventCount)
                    .sum())
        .isEqualTo(1_300);
  }

  @Test
  void anUnfinishedGroupIsSentAsEventsWhenTheFormatBecomesJson() throws IOException {
    addLinks(2);
    bench.deliver();
    bench.save(webhook.withSettings(settings(JSON)));
    assertThat(bench.deliver())
        .extracting(Request::summary)
        .containsExactlyInAnyOrder("link.created k0", "link.created k1");
  }

  @Test
  void undeliveredMessagesExpireAndTheirEventsAreCounted() throws IOException {
    bench.receiver.respondWith(_ -> FakeReceiver.status(404));
    addLinks(7);
    bench.restart(same -> same, EventRetention.STANDARD);
    bench.deliverFor(Duration.ofDays(4), Duration.ofHours(2));
    assertThat(bench.status(webhook).dropped()).isEqualTo(7);
  }
}
