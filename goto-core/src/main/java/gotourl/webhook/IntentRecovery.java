package gotourl.webhook;

import static gotourl.concurrent.Blocking.await;

import gotourl.link.Domains;
import gotourl.link.code.DomainKey;
import gotourl.link.domain.NamedDomain;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;

/**
 * Creates the events of the changes that were in progress when a server died. Its methods block.
 */
final class IntentRecovery {
  private final WebhookStore store;
  private final EventLog log;
  private final LinkEvents events;
  private final Domains domains;

  IntentRecovery(WebhookStore store, EventLog log, LinkEvents events, Domains domains) {
    this.store = store;
    this.log = log;
    this.events = events;
    this.domains = domains;
  }

  /** Recovers all abandoned segments. It is safe to repeat, because the events keep their IDs. */
  void run() throws IOException {
    for (WebhookStore.Segment segment : store.segments()) {
      if (segment.state() == WebhookStore.Segment.State.ABANDONED) {
        recover(segment.id());
      }
    }
  }

  private void recover(String segment) throws IOException {
    Map<Long, Intent> open = new LinkedHashMap<>();
    RecordScan.forEach(
        store,
        segment,
        0,
        bytes ->
            EventRecord.decode(bytes, this::domain)
                .ifPresent(record -> {
                  switch (record) {
                    case EventRecord.Begun(long number, Intent intent) -> open.put(number, intent);
                    case EventRecord.Finished(long number, _) -> open.remove(number);
                  }
                }));
    List<CompletionStage<?>> writes = new ArrayList<>();
    for (Intent intent : open.values()) {
      if (intent instanceof Intent.Fallback(_, String run) && run.equals(log.run())) {
        // Only a write has failed. The operation goes on, and needs its intent in a new segment.
        writes.add(log.sync());
      } else {
        events.resolve(intent).forEach(event -> writes.add(log.publish(event)));
      }
    }
    writes.forEach(write -> await(write));
    store.markRecovered(segment);
  }

  private DomainKey domain(int number) {
    return domains
        .current()
        .of(number)
        .map(NamedDomain::domain)
        .orElseGet(() -> new DomainKey(number, false));
  }
}
