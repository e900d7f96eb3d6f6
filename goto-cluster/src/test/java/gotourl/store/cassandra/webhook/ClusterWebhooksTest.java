package gotourl.store.cassandra.webhook;

import static gotourl.support.Keys.key;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import gotourl.link.AddOptions;
import gotourl.link.LinkContent;
import gotourl.link.LinkStore;
import gotourl.link.code.LinkKey;
import gotourl.link.url.BaseUrl;
import gotourl.link.url.RequestUrl;
import gotourl.store.cassandra.CassandraStore;
import gotourl.store.cassandra.TestStores;
import gotourl.store.cassandra.session.ClusterAddress;
import gotourl.support.CassandraKeyspaces;
import gotourl.support.Eventually;
import gotourl.support.ForwardingStore;
import gotourl.webhook.SecretHeader;
import gotourl.webhook.WebhookEventType;
import gotourl.webhook.WebhookFormat;
import gotourl.webhook.WebhookSender;
import gotourl.webhook.WebhookSettings;
import gotourl.webhook.Webhooks;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests webhooks on two servers that share a keyspace. */
@Tag("cluster")
class ClusterWebhooksTest {

  private static final WebhookSettings SETTINGS =
      new WebhookSettings(
          "https://receiver.example/",
          "",
          Set.of(WebhookEventType.LINK_CREATED),
          Set.of(),
          Set.of(),
          true);

  private static final class Receiver implements WebhookSender {

    private final Queue<String> bodies = new ConcurrentLinkedQueue<>();
    private volatile Map<String, String> lastHeaders = Map.of();
    private volatile int status = 204;

    @Override
    public Result post(RequestUrl url, Map<String, String> headers, byte[] body) {
      lastHeaders = headers;
      bodies.add(new String(body, UTF_8));
      return new Responded(status, "", Duration.ZERO);
    }

    boolean has(String code) {
      return bodies.stream().anyMatch(body -> body.contains("\"shortCode\":\"" + code + "\""));
    }

    @Override
    public void close() {}
  }

  /**
   * A store that saves the link with the code "interrupted" but never returns the result, as if the
   * server had died right after the write.
   */
  private static final class DyingStore extends ForwardingStore {

    DyingStore(LinkStore store) {
      super(store);
    }

    @Override
    public CompletionStage<Added> add(LinkKey key, LinkContent content, AddOptions options) {
      CompletionStage<Added> added = super.add(key, content, options);
      return key.code().equals("interrupted") ? new CompletableFuture<>() : added;
    }
  }

  @AfterEach
  void release() {
    CassandraKeyspaces.release();
  }

  private static Webhooks start(CassandraStore store, Receiver receiver) {
    Webhooks webhooks =
        new Webhooks(
            new DyingStore(store),
            BaseUrl.parse("https://go.example"),
            () ->
                new Webhooks.Resources(
                    new CassandraWebhooks(store.session()), receiver, InstantSource.system()),
            InstantSource.system());
    store.watchDocuments(webhooks::refresh);
    webhooks.start(_ -> {});
    return webhooks;
  }

  private static CompletableFuture<LinkStore.Added> add(Webhooks server, String code) {
    return server
        .recordingWrites()
        .add(key(code), LinkContent.to("https://example.org/"))
        .toCompletableFuture();
  }

  @Test
  void anotherServerSendsTheChatMessagesThatTheFirstCouldNot() throws Exception {
    ClusterAddress address = CassandraKeyspaces.empty(false);
    Receiver fromFirst = new Receiver();
    Receiver fromSecond = new Receiver();
    fromFirst.status = 500;
    WebhookSettings chat =
        new WebhookSettings(
            SETTINGS.url(),
            "",
            SETTINGS.events(),
            Set.of(),
            Set.of(),
            true,
            WebhookFormat.SLACK,
            new SecretHeader("X-Key", "hush"));
    try (CassandraStore firstStore = TestStores.open(address);
        CassandraStore secondStore = TestStores.open(address)) {
      try (Webhooks first = start(firstStore, fromFirst)) {
        var _ = first.administration().create(chat, Optional.empty());
        add(first, "one").join();
        add(first, "two").join();
        Eventually.until("the first server tries to send", () -> !fromFirst.bodies.isEmpty());
        add(first, "three").join();
      }
      try (Webhooks second = start(secondStore, fromSecond)) {
        second.refresh();
        Eventually.until(
            "the second server sends all messages",
            () ->
                Stream.of("one", "two", "three")
                    .allMatch(code -> fromSecond.bodies.toString().contains("/" + code + " →")));
        assertThat(fromSecond.lastHeaders).containsEntry("X-Key", "hush");
      }
    }
  }

  @Test
  void oneServerDeliversAllChangesAndAnotherTakesOver() throws Exception {
    ClusterAddress address = CassandraKeyspaces.empty(false);
    Receiver fromFirst = new Receiver();
    Receiver fromSecond = new Receiver();
    try (CassandraStore firstStore = TestStores.open(address);
        CassandraStore secondStore = TestStores.open(address)) {
      Webhooks second;
      try (Webhooks first = start(firstStore, fromFirst)) {
        var _ = first.administration().create(SETTINGS, Optional.empty());
        add(first, "one").join();
        Eventually.until("the first event is sent", () -> fromFirst.has("one"));

        second = start(secondStore, fromSecond);
        Eventually.until("the second server knows the webhook", () -> second.report().isPresent());
        add(second, "two").join();
        Eventually.until("the second server's event is sent", () -> fromFirst.has("two"));
        assertThat(fromSecond.bodies).isEmpty();

        var _ = add(first, "interrupted");
        Eventually.until(
            "the interrupted link is saved",
            () ->
                secondStore
                    .findLatest(key("interrupted"))
                    .toCompletableFuture()
                    .join()
                    .isPresent());
      }
      try (second) {
        add(second, "three").join();
        Eventually.until(
            "the second server sends the remaining events",
            () -> fromSecond.has("three") && fromSecond.has("interrupted"));
        assertThat(fromSecond.has("one")).as("repeated").isFalse();
        assertThat(fromFirst.has("interrupted")).isFalse();
      }
    }
  }
}
