package gotourl.webhook;

import static gotourl.support.Keys.key;
import static gotourl.webhook.WebhookBench.join;
import static gotourl.webhook.WebhookBench.settings;
import static java.util.concurrent.CompletableFuture.completedFuture;
import static org.assertj.core.api.Assertions.assertThat;

import gotourl.link.AddOptions;
import gotourl.link.DeletedRow;
import gotourl.link.Link;
import gotourl.link.LinkContent;
import gotourl.link.LinkStore;
import gotourl.link.code.LinkKey;
import gotourl.support.ForwardingStore;
import gotourl.support.LostWrite;
import gotourl.support.Seed;
import gotourl.support.SimDisk;
import gotourl.webhook.FakeReceiver.Request;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CountDownLatch;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests that every saved change gets an event, regardless of crashes and disk errors. */
@Tag("slow")
class EventDurabilityTest {
  private final WebhookBench bench = new WebhookBench();

  @AfterEach
  void close() {
    bench.close();
  }

  /**
   * Wraps a store so that its writes never complete, as if the process had died. The writes reach
   * the wrapped store only if {@code saves} is true.
   */
  private static LinkStore hanging(LinkStore store, boolean saves, CountDownLatch reached) {
    return new ForwardingStore(store) {
      private <T> CompletionStage<T> hang(Runnable write) {
        if (saves) {
          write.run();
        }
        reached.countDown();
        return new CompletableFuture<>();
      }

      @Override
      public CompletionStage<Added> add(LinkKey key, LinkContent content, AddOptions options) {
        return hang(() -> join(store.add(key, content, options)));
      }

      @Override
      public CompletionStage<Replaced> replace(LinkKey key, int version, LinkContent content) {
        return hang(() -> join(store.replace(key, version, content)));
      }

      @Override
      public CompletionStage<Moved> move(
          LinkKey key, int version, LinkKey to, LinkContent content, boolean keepsAlias) {
        return hang(() -> join(store.move(key, version, to, content, keepsAlias)));
      }

      @Override
      public CompletionStage<Removed> remove(LinkKey key, int version, List<DeletedRow> rows) {
        return hang(() -> join(store.remove(key, version, rows)));
      }
    };
  }

  private List<Request> crashDuringChanges(boolean areSaved) throws Exception {
    Stream.of("edited", "moved", "deleted", "taken").forEach(bench::add);
    bench.advance(Duration.ofMinutes(5));
    bench.subscribe(settings("/"));
    CountDownLatch reached = new CountDownLatch(6);
    bench.restart(store -> hanging(store, areSaved, reached), EventRetention.STANDARD);
    LinkContent content = LinkContent.to("https://example.org/new");
    var _ = bench.links().add(key("created"), content);
    var _ = bench.links().add(key("taken"), content);
    var _ = bench.links().replace(key("edited"), 1, content);
    var _ = bench.links().move(key("moved"), 1, key("there"), content, true);
    var _ = bench.links().remove(key("deleted"), 1);
    // Before a change is saved, the event log writes an intent record for it. The next three lines
    // make the log start a new segment, which must repeat the intent records of the five changes
    // above, because they are still in progress.
    join(bench.parts().log().publish(event()));
    bench.advance(EventLog.MAX_SEGMENT_AGE);
    var _ = bench.links().add(key("later"), content);
    reached.await();
    assertThat(bench.parts().files().segments()).hasSize(2);
    bench.crash(SimDisk::crash);
    return bench.deliver();
  }

  private static WebhookEvent event() {
    return WebhookEvent.of(
        WebhookEventType.TEST, "", Instant.EPOCH, WebhookEvent.NO_SUBJECT, List.of(), Map.of());
  }

  @Test
  void changesThatWereSavedButNotAcknowledgedGetTheirEvents() throws Exception {
    List<Request> requests = crashDuringChanges(true);
    assertThat(requests)
        .extracting(Request::summary)
        .containsExactlyInAnyOrder(
            "link.created created",
            "link.created later",
            "link.updated edited",
            "link.updated there",
            "link.deleted deleted");
    assertThat(requests)
        .filteredOn(request -> request.summary().equals("link.updated edited"))
        .extracting(request -> request.at("data.previous"))
        .containsExactly(Map.of("longUrl", "https://example.org/edited"));
  }

  @Test
  void changesThatWereNotSavedGetNone() throws Exception {
    assertThat(crashDuringChanges(false)).isEmpty();
  }

  @Test
  void everySavedVersionIsDeliveredThroughPowerFailures() throws IOException {
    long seed = Seed.next("EventDurabilityTest");
    Random random = new Random(seed);
    try (WebhookBench own = new WebhookBench(seed)) {
      own.subscribe(settings("/"));
      Set<String> saved = new HashSet<>();
      for (int round = 0; round < 60; round++) {
        own.disk.faultAfter(random.nextInt(25), SimDisk.Fault.CRASH);
        for (int i = 0; i < 30 && !own.disk.isDown(); i++) {
          LinkKey key = key("k" + random.nextInt(5));
          LinkContent content = LinkContent.to("https://example.org/" + round + "/" + i);
          Object outcome =
              join(own.store.find(key)).isPresent()
                  ? join(own.links().replace(key, LinkStore.ANY_VERSION, content))
                  : join(own.links().add(key, content));
          if (outcome instanceof LinkStore.Saved) {
            saved.add(content.target());
          }
        }
        own.crash(SimDisk::crash);
        if (random.nextBoolean()) {
          own.advance(Dispatcher.SAVE_INTERVAL);
          own.deliver();
        }
      }
      own.deliver();

      Map<Object, Set<Object>> idsByTarget =
          own.receiver.accepted().stream()
              .collect(
                  Collectors.groupingBy(
                      request -> String.valueOf(request.at("data.link.longUrl")),
                      Collectors.mapping(
                          request -> String.valueOf(request.at("id")), Collectors.toSet())));
      assertThat(saved).hasSizeGreaterThan(100);
      assertThat(idsByTarget.keySet()).containsExactlyInAnyOrderElementsOf(saved);
      assertThat(idsByTarget.values())
          .as("a repeated event keeps its ID")
          .allMatch(ids -> ids.size() == 1);
    }
  }

  @Test
  void aChangeIsRefusedIfItsEventCannotBeSaved() throws IOException {
    bench.subscribe(settings("/"));
    bench.disk.capacity(bench.disk.usedBytes());
    for (int i = 0; i < 5; i++) {
      assertThat(join(bench.links().add(key("a"), "https://example.org/")))
          .isInstanceOfSatisfying(
              LinkStore.Unsaved.class,
              unsaved -> assertThat(unsaved.cause()).isEqualTo(LinkStore.Unsaved.Cause.DISK));
    }
    assertThat(bench.store.size()).isZero();
    assertThat(bench.parts().log().failure()).isPresent();
    assertThat(bench.parts().files().segments()).isEmpty();

    bench.disk.capacity(Long.MAX_VALUE);
    bench.add("a");
    assertThat(bench.deliver()).extracting(Request::summary).containsExactly("link.created a");
    assertThat(bench.parts().log().failure()).isEmpty();
  }

  @Test
  void anImportIsReportedAsInterruptedAfterACrashButNotAfterAFailedWrite() throws IOException {
    Webhook webhook = bench.subscribe(settings("/"));
    EventLog log = bench.parts().log();
    WebhookEvent interrupted =
        WebhookEvent.of(
            WebhookEventType.IMPORT_FINISHED,
            "",
            Instant.EPOCH,
            WebhookEvent.NO_SUBJECT,
            List.of(webhook.id()),
            Map.of());
    join(log.begin(() -> new Intent.Fallback(interrupted, log.run()), 0));
    bench.disk.faultAfter(0, SimDisk.Fault.ERROR);
    bench.add("a");
    bench.deliverFor(Duration.ofSeconds(3), Dispatcher.SAVE_INTERVAL);
    assertThat(bench.receiver.requests()).extracting(Request::type).containsExactly("link.created");

    bench.crash(SimDisk::crash);
    assertThat(bench.deliver()).extracting(Request::type).containsExactly("import.finished");
  }

  @Test
  void aBurstOfLargeEditsWaitsInsteadOfBeingRefused() throws IOException {
    LinkContent large = LinkContent.to("https://example.org/" + "x".repeat(4_000));
    List<Link> links = IntStream.range(0, 2_000).mapToObj(i -> bench.add("k" + i, large)).toList();
    bench.subscribe(settings("/"));
    List<CompletionStage<LinkStore.Replaced>> edits =
        links.stream()
            .map(link -> bench.links().replace(link.key(), 1, "https://example.org/"))
            .toList();
    assertThat(edits)
        .allSatisfy(edit -> assertThat(join(edit)).isInstanceOf(LinkStore.Saved.class));
  }

  @Test
  void anUnconfirmedWriteGetsItsEventOnceItIsSettled() throws IOException {
    bench.subscribe(settings("/"));
    bench.restart(
        store ->
            new ForwardingStore(store) {
              @Override
              public CompletionStage<Added> add(
                  LinkKey key, LinkContent content, AddOptions options) {
                boolean isApplied = key.code().equals("applied");
                Link link =
                    isApplied
                        ? ((Saved) join(store.add(key, content, options))).link()
                        : new Link(9, 1, key, content, bench.now(), bench.now());
                return completedFuture(LostWrite.of(link, isApplied));
              }
            },
        EventRetention.STANDARD);
    join(bench.links().add(key("applied"), "https://example.org/"));
    join(bench.links().add(key("lost"), "https://example.org/"));
    assertThat(bench.deliver()).isEmpty();

    bench.parts().log().finishRemaining();
    join(bench.parts().log().publish(event()));
    assertThat(bench.deliver())
        .extracting(Request::summary)
        .containsExactly("link.created applied");
  }
}
