package gotourl.webhook;

import static gotourl.support.Keys.key;
import static gotourl.webhook.WebhookBench.join;
import static gotourl.webhook.WebhookBench.settings;
import static org.assertj.core.api.Assertions.assertThat;

import gotourl.link.Domains;
import gotourl.link.Link;
import gotourl.link.LinkContent;
import gotourl.link.LinkMetadata;
import gotourl.link.LinkStore;
import gotourl.link.LinkWrites;
import gotourl.link.TagName;
import gotourl.link.Tags;
import gotourl.link.code.LinkKey;
import gotourl.link.domain.Fallbacks;
import gotourl.store.cassandra.CassandraStore;
import gotourl.store.embedded.EmbeddedStore;
import gotourl.support.SampleBases;
import gotourl.webhook.FakeReceiver.Request;
import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests which event each change to a link produces, and which webhooks receive that event. */
class LinkEventsTest {
  private final WebhookBench bench = new WebhookBench();

  @AfterEach
  void close() {
    bench.close();
  }

  @Test
  void withoutAWebhookNothingIsWritten() {
    bench.replace(bench.add("a"), LinkContent.to("https://example.org/new"));
    join(bench.links().remove(key("a"), LinkStore.ANY_VERSION));
    assertThat(bench.disk.operations()).isZero();
  }

  @Test
  void aNewLinkIsSentWithItsFields() throws IOException {
    bench.subscribe(settings("/hook"));
    bench.add("a", tagged("Shop"));

    Request request = bench.deliver().getFirst();
    assertThat(request.path()).isEqualTo("/hook");
    assertThat(request.type()).isEqualTo("link.created");
    assertThat(request.at("id")).isEqualTo(request.headers().get("webhook-id"));
    assertThat(request.at("timestamp")).isEqualTo("2026-01-31T12:00:00.000Z");
    assertThat(request.at("data.link.shortUrl")).isEqualTo("https://go.example/a");
    assertThat(request.at("data.link.tags")).isEqualTo(List.of("Shop"));
    assertThat(request.at("data.link.version")).isEqualTo(1L);
    assertThat(request.body()).contains("hasPassword").doesNotContain("\"password\"");
  }

  @Test
  void theEventsOfOneLinkArriveInOrder() throws IOException {
    bench.subscribe(settings("/"));
    Link edited = bench.replace(bench.add("a"), LinkContent.to("https://example.org/new"));
    Link trashed =
        bench.replace(edited, edited.content().withSettings(edited.settings().withTrashed(true)));
    bench.replace(trashed, edited.content());
    join(bench.links().purge(key("a"), LinkStore.ANY_VERSION));

    List<Request> requests = bench.deliver();
    assertThat(requests)
        .extracting(Request::type)
        .containsExactly(
            "link.created", "link.updated", "link.deleted", "link.updated", "link.deleted");
    assertThat(requests.get(1).at("data.previous"))
        .isEqualTo(Map.of("longUrl", "https://example.org/a"));
    assertThat(requests.get(2).at("data.permanent")).isEqualTo(false);
    assertThat(requests.get(3).at("data.previous")).isEqualTo(Map.of("state", "binned"));
    assertThat(requests.get(4).at("data.permanent")).isEqualTo(true);
    assertThat(requests).extracting(request -> request.at("id")).doesNotHaveDuplicates();
  }

  @Test
  void aNewCodeIsOneUpdate() throws IOException {
    Link link = bench.add("old");
    bench.subscribe(settings("/"));
    join(bench.links().move(link.key(), link.version(), key("new"), link.content(), true));

    assertThat(bench.deliver())
        .singleElement()
        .satisfies(request -> {
          assertThat(request.summary()).isEqualTo("link.updated new");
          assertThat(request.at("data.previous.shortCode")).isEqualTo("old");
        });
  }

  @Test
  void aNewApplyBaseHasNoEventAndIsInNone() throws IOException {
    Link link = bench.add("a", tagged("git"));
    bench.subscribe(settings("/"));
    Link based = bench.replace(link, link.content().withApplyBase(SampleBases.listed(1)));
    assertThat(bench.deliver()).isEmpty();

    bench.replace(
        based,
        based.content().withTarget("https://example.org/new").withApplyBase(SampleBases.listed(2)));

    Request request = bench.deliver().getFirst();
    assertThat(request.at("data.previous")).isEqualTo(Map.of("longUrl", link.target()));
    assertThat(request.body()).doesNotContainIgnoringCase("base");
  }

  @Test
  void refusedChangesAndAliasRecordsHaveNoEvents() throws IOException {
    Link link = bench.add("a");
    bench.subscribe(settings("/"));
    assertThat(join(bench.links().add(key("a"), "https://example.org/other")))
        .isInstanceOf(LinkStore.Taken.class);
    assertThat(join(bench.links().replace(key("a"), 7, "https://example.org/other")))
        .isInstanceOf(LinkStore.Stale.class);
    assertThat(join(bench.links().remove(key("none"), 1))).isInstanceOf(LinkStore.Missing.class);
    bench.add("alias", link.content().movedTo("a", true));
    join(bench.links().purge(key("alias"), 1));
    bench.replace(link, link.content());

    assertThat(bench.deliver()).isEmpty();
  }

  @Test
  void aWebhookGetsOnlyItsEventsAndOnlyThoseSinceItWasEnabled() throws IOException {
    bench.subscribe(settings("/all"));
    Link link = bench.add("a");
    bench.subscribe(settings("/late"));
    bench.subscribe(settings("/deleted", WebhookEventType.LINK_DELETED));
    Webhook off = bench.subscribe(settings("/off").withEnabled(false));
    bench.replace(link, link.content().withSettings(link.settings().withTrashed(true)));
    bench.save(off.withSettings(settings("/off")));

    assertThat(bench.deliver())
        .extracting(request -> request.path() + " " + request.type())
        .containsExactlyInAnyOrder(
            "/all link.created",
            "/all link.deleted",
            "/late link.deleted",
            "/deleted link.deleted");
  }

  @Test
  void aTagFilterAlsoGetsTheChangeThatRemovesTheTag() throws IOException {
    bench.subscribe(
        new WebhookSettings(
            "https://receiver.example/",
            "",
            WebhookEventType.DEFAULTS,
            Set.of(),
            Set.of(TagName.ofStored("shop")),
            true));
    bench.add("other", tagged("blog"));
    Link untagged = bench.replace(bench.add("a", tagged("SHOP")), tagged("blog"));
    bench.replace(untagged, tagged("news"));

    assertThat(bench.deliver())
        .extracting(Request::summary)
        .containsExactly("link.created a", "link.updated a");
  }

  @Test
  void aDomainFilterNamesTheDefaultDomainByItsKeyword() throws IOException {
    for (String domain : List.of("DEFAULT", "other.example")) {
      bench.subscribe(
          new WebhookSettings(
              "https://receiver.example/" + domain,
              "",
              WebhookEventType.DEFAULTS,
              Set.of(domain),
              Set.of(),
              true));
    }
    bench.add("a");
    assertThat(bench.deliver()).extracting(Request::path).containsExactly("/DEFAULT");
  }

  @Test
  void aDomainFilterHidesOtherDomainsWhenALinkMoves() throws IOException {
    var saved =
        (Domains.Saved) join(bench.store.domains().create("b.example", false, Fallbacks.NONE));
    Link link = bench.add("old");
    bench.subscribe(settings("/all"));
    for (String domain : List.of("DEFAULT", "b.example")) {
      bench.subscribe(
          new WebhookSettings(
              "https://receiver.example/" + domain,
              "",
              WebhookEventType.DEFAULTS,
              Set.of(domain),
              Set.of(),
              true));
    }
    LinkKey key = LinkKey.ofStored(saved.domain().domain(), "new");
    LinkContent content =
        LinkContent.to("https://example.org/new")
            .withMetadata(
                LinkMetadata.EMPTY.withPreviousCodes(List.of(key.referenceTo(link.key()))));
    join(bench.links().move(link.key(), link.version(), key, content, true));
    join(bench.links().purge(key, LinkStore.ANY_VERSION));

    Map<String, List<Request>> requests =
        bench.deliver().stream().collect(Collectors.groupingBy(Request::path));
    assertThat(requests.get("/all"))
        .hasSize(2)
        .allSatisfy(request -> assertThat(request.body()).contains("DEFAULT:old", "b.example/new"));
    assertThat(requests.get("/b.example"))
        .allSatisfy(request -> assertThat(request.body()).doesNotContain("old", "go.example"))
        .extracting(Request::summary)
        .containsExactlyInAnyOrder("link.updated new", "link.deleted new");
    assertThat(requests.get("/DEFAULT"))
        .allSatisfy(request -> assertThat(request.body()).doesNotContain("new", "b.example"))
        .extracting(Request::summary)
        .containsExactly("link.deleted old");
  }

  @Test
  void aWebhookForDeletionsAloneIsToldWhenALinkLeavesItsDomains() throws IOException {
    var saved =
        (Domains.Saved) join(bench.store.domains().create("b.example", false, Fallbacks.NONE));
    Link link = bench.add("old");
    bench.subscribe(
        new WebhookSettings(
            "https://receiver.example/",
            "",
            Set.of(WebhookEventType.LINK_DELETED),
            Set.of("DEFAULT"),
            Set.of(),
            true));

    LinkKey key = LinkKey.ofStored(saved.domain().domain(), "new");
    join(bench.links().move(link.key(), link.version(), key, link.content(), true));

    assertThat(bench.deliver()).extracting(Request::summary).containsExactly("link.deleted old");
  }

  @Test
  void everyWriteMethodThatAnEngineImplementsIsRecorded() {
    Set<String> recorded = signatures(RecordingWrites.class);
    for (Class<?> engine : List.of(EmbeddedStore.class, CassandraStore.class)) {
      Set<String> needed = signatures(engine);
      needed.retainAll(signatures(LinkWrites.class));
      assertThat(recorded).containsAll(needed);
    }
  }

  private static Set<String> signatures(Class<?> type) {
    return Stream.of(type.getDeclaredMethods())
        .map(method -> method.getName() + List.of(method.getParameterTypes()))
        .collect(Collectors.toCollection(HashSet::new));
  }

  private static LinkContent tagged(String tag) {
    return LinkContent.to("https://example.org/")
        .withMetadata(new LinkMetadata("", "", Tags.of(List.of(TagName.ofStored(tag)))));
  }
}
