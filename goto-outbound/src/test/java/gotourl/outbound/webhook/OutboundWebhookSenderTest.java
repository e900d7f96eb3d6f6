package gotourl.outbound.webhook;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import gotourl.link.url.RequestUrl;
import gotourl.support.LoopbackSite;
import gotourl.webhook.WebhookSender;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class OutboundWebhookSenderTest {
  private final LoopbackSite site = new LoopbackSite();
  private final OutboundWebhookSender sender = new OutboundWebhookSender(LoopbackSite::client);

  @AfterEach
  void close() {
    sender.close();
    site.close();
  }

  private WebhookSender.Result post(String path) {
    return sender.post(
        RequestUrl.parse(site.url(path)).orElseThrow(),
        Map.of("webhook-id", "evt_1"),
        "{}".getBytes(UTF_8));
  }

  @Test
  void returnsTheStartOfTheResponseAndRetryAfter() {
    site.on(
        "/busy",
        LoopbackSite.respond(429, "x".repeat(200_000).getBytes(UTF_8), "Retry-After", "30"));
    assertThat(post("/busy"))
        .isEqualTo(
            new WebhookSender.Responded(
                429, "x".repeat(OutboundWebhookSender.MAX_BODY_BYTES), Duration.ofSeconds(30)));
    assertThat(site.requests().getFirst().headers().getFirst("webhook-id")).isEqualTo("evt_1");
  }

  @Test
  void itDoesNotFollowRedirects() {
    site.on("/moved", LoopbackSite.status(307, "Location", "/elsewhere"));
    assertThat(post("/moved")).isEqualTo(new WebhookSender.Responded(307, "", Duration.ZERO));
    assertThat(site.takeTargets()).containsExactly("/moved");
  }

  @Test
  void itSendsNothingAfterItIsClosed() {
    sender.close();
    assertThat(post("/")).isInstanceOf(WebhookSender.NoResponse.class);
    assertThat(site.requests()).isEmpty();
  }
}
