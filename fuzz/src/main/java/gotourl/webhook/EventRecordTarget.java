package gotourl.webhook;

import static org.assertj.core.api.Assertions.assertThat;

import gotourl.fuzz.FuzzTarget;
import gotourl.link.code.DomainKey;
import gotourl.link.code.LinkKey;
import gotourl.support.Keys;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** A webhook record is skipped or survives a round trip, and both of its readers agree. */
public final class EventRecordTarget implements FuzzTarget {
  @Override
  public List<byte[]> seeds() {
    WebhookEvent event =
        WebhookEvent.of(
            WebhookEventType.LINK_CREATED, "a", Instant.EPOCH, 1, List.of("hook"), Map.of());
    LinkKey key = Keys.key("code");
    LinkSnapshot link = new LinkSnapshot(1, Map.of("version", 1));
    return Stream.<EventRecord>of(
            new EventRecord.Finished(1, Optional.of(event)),
            new EventRecord.Finished(1, Optional.empty()),
            new EventRecord.Begun(1, new Intent.Creation(key, Instant.EPOCH)),
            new EventRecord.Begun(1, new Intent.Change(key, link)),
            new EventRecord.Begun(1, new Intent.Deletion(key, link, Instant.EPOCH)),
            new EventRecord.Begun(1, new Intent.Fallback(event, "run")))
        .map(EventRecord::encode)
        .toList();
  }

  @Override
  public void check(byte[] input) {
    Optional<WebhookEvent> event = EventRecord.eventIn(input);
    decode(input)
        .ifPresent(record -> {
          assertThat(decode(record.encode()).orElseThrow().encode()).isEqualTo(record.encode());
          if (input[0] == 'E') {
            assertThat(((EventRecord.Finished) record).event()).isEqualTo(event);
          }
        });
  }

  private static Optional<EventRecord> decode(byte[] bytes) {
    return EventRecord.decode(bytes, number -> new DomainKey(number, false));
  }
}
