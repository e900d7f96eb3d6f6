package gotourl.webhook;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.HexFormat;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.LongAdder;

/** Makes single attempts to deliver an event. Thread-safe, and its methods block. */
final class DeliverySender {
  /** A delivery, and the pause that the receiver has asked for. */
  record Attempt(Delivery delivery, Duration retryAfter) {}

  private final WebhookStore store;
  private final WebhookSender sender;
  private final InstantSource clock;
  private final LongAdder succeeded = new LongAdder();
  private final LongAdder failed = new LongAdder();

  DeliverySender(WebhookStore store, WebhookSender sender, InstantSource clock) {
    this.store = store;
    this.sender = sender;
    this.clock = clock;
  }

  /** Reads an event, and returns empty if it is no longer in the log. */
  Optional<WebhookEvent> read(EventPosition position) throws IOException {
    return store.read(position.segment(), position.offset(), 1).records().stream()
        .filter(record -> record.offset() == position.offset())
        .findFirst()
        .flatMap(record -> EventRecord.eventIn(record.bytes()));
  }

  Attempt send(Webhook webhook, WebhookEvent event, Optional<EventPosition> position, int attempt) {
    Instant time = clock.instant().truncatedTo(ChronoUnit.MILLIS);
    long began = System.nanoTime();
    byte[] body = event.body().getBytes(UTF_8);
    WebhookSender.Responded result =
        switch (sender.post(
            webhook.settings().requestUrl(), webhook.headers(event.id(), body, time), body)) {
          case WebhookSender.Responded responded -> responded;
          case WebhookSender.NoResponse(String reason) ->
              new WebhookSender.Responded(0, reason, Duration.ZERO);
        };
    Delivery delivery =
        new Delivery(
            HexFormat.of().toHexDigits(ThreadLocalRandom.current().nextLong()),
            event.id(),
            event.type(),
            position,
            time,
            attempt,
            result.status(),
            result.body(),
            Duration.ofNanos(System.nanoTime() - began).truncatedTo(ChronoUnit.MILLIS));
    (delivery.isSuccess() ? succeeded : failed).increment();
    return new Attempt(delivery, result.retryAfter());
  }

  long succeeded() {
    return succeeded.sum();
  }

  long failed() {
    return failed.sum();
  }
}
