package gotourl.webhook;

import static gotourl.webhook.WebhookBench.join;
import static gotourl.webhook.WebhookBench.settings;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import gotourl.click.Click;
import gotourl.link.Domains;
import gotourl.link.Link;
import gotourl.link.LinkContent;
import gotourl.link.LinkMetadata;
import gotourl.link.TagName;
import gotourl.link.Tags;
import gotourl.link.code.LinkKey;
import gotourl.link.domain.Fallbacks;
import gotourl.webhook.FakeReceiver.Request;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests that clicks are sent in batches, and that each is counted once. */
class ClickBatcherTest {
  private final WebhookBench bench = new WebhookBench();

  @AfterEach
  void close() {
    bench.close();
  }

  private void click(Link link, int times) {
    for (int i = 0; i < times; i++) {
      bench
          .parts()
          .clicks()
          .collector()
          .addAll(
              List.of(Click.at(link.number(), bench.now()).country("DE").visitor(4711).build()));
    }
  }

  private static List<Map<?, ?>> entries(List<Request> requests) {
    return requests.stream()
        .flatMap(request -> ((List<?>) requireNonNull(request.at("data.clicks"))).stream())
        .<Map<?, ?>>map(entry -> (Map<?, ?>) entry)
        .toList();
  }

  private static long count(List<Request> requests) {
    return entries(requests).stream()
        .mapToLong(entry -> (Long) requireNonNull(entry.get("count")))
        .sum();
  }

  @Test
  void aBatchHasTheDetailsOfEachClickButNoVisitorId() throws IOException {
    bench.subscribe(settings("/", WebhookEventType.LINK_CLICKED));
    click(bench.add("a"), 3);
    bench.parts().clicks().flush(false);

    List<Request> requests = bench.deliver();
    assertThat(requests).extracting(Request::type).containsExactly("link.clicked");
    assertThat(entries(requests))
        .extracting(entry -> entry.get("shortUrl") + " " + entry.get("country"))
        .containsExactly(
            "https://go.example/a DE", "https://go.example/a DE", "https://go.example/a DE");
    assertThat(requests.getFirst().body()).doesNotContain("visitor");
  }

  @Test
  void aFloodIsCountedExactlyInSmallBatches() throws IOException {
    bench.subscribe(settings("/", WebhookEventType.LINK_CLICKED));
    List<Link> links = IntStream.range(0, 1_000).mapToObj(i -> bench.add("k" + i)).toList();
    for (int second = 0; second < ClickCollector.SECONDS_PER_TALLY; second++) {
      links.forEach(link -> click(link, 20));
      bench.parts().clicks().flush(false);
    }

    List<Request> requests = bench.deliver();
    assertThat(count(requests)).isEqualTo(600_000);
    assertThat(entries(requests))
        .filteredOn(entry -> entry.containsKey("country"))
        .hasSize(ClickCollector.MAX_DETAILS);
    assertThat(requests)
        .allSatisfy(request -> assertThat(request.body().length()).isLessThan(100_000));
  }

  @Test
  void whenAFloodEndsItsCountsAreSentAndDetailsReturn() throws IOException {
    bench.subscribe(settings("/", WebhookEventType.LINK_CLICKED));
    Link link = bench.add("a");
    click(link, 10_000);
    bench.parts().clicks().flush(false);
    assertThat(count(bench.deliver())).isEqualTo(ClickCollector.MAX_DETAILS);

    bench.parts().clicks().flush(false);
    assertThat(count(bench.deliver())).isEqualTo(10_000 - ClickCollector.MAX_DETAILS);

    click(link, 1);
    bench.parts().clicks().flush(false);
    assertThat(entries(bench.deliver()))
        .singleElement()
        .matches(entry -> "DE".equals(entry.get("country")));
  }

  @Test
  void aFullCollectorStillCountsTheLinksThatItHas() {
    ClickCollector collector = new ClickCollector();
    IntStream.range(0, ClickCollector.MAX_DETAILS)
        .forEach(_ -> collector.addAll(List.of(Click.withoutDetails(0, bench.now()))));
    IntStream.rangeClosed(0, ClickCollector.MAX_LINKS)
        .forEach(link -> collector.addAll(List.of(Click.withoutDetails(link, bench.now()))));
    collector.addAll(List.of(Click.at(7, bench.now()).isBot(true).build()));

    assertThat(collector.dropped()).isEqualTo(1);
    assertThat(collector.take(false))
        .hasSize(ClickCollector.MAX_DETAILS + ClickCollector.MAX_LINKS)
        .contains(new ClickCollector.Clicks(7, bench.now(), 2, 1, null));
  }

  @Test
  void eachWebhookGetsTheClicksThatPassItsFilters() throws IOException {
    TagName shop = TagName.ofStored("shop");
    bench.subscribe(settings("/all", WebhookEventType.LINK_CLICKED));
    bench.subscribe(
        new WebhookSettings(
            "https://receiver.example/shop",
            "",
            Set.of(WebhookEventType.LINK_CLICKED),
            Set.of(),
            Set.of(shop),
            true));
    click(bench.add("a"), 2);
    click(
        bench.add(
            "b",
            LinkContent.to("https://example.org/")
                .withMetadata(new LinkMetadata("", "", Tags.of(List.of(shop))))),
        1);
    bench.parts().clicks().flush(false);

    assertThat(bench.deliver())
        .extracting(request -> request.path() + " " + count(List.of(request)))
        .containsExactlyInAnyOrder("/all 3", "/shop 1");
  }

  @Test
  void theClicksOfALinkThatHasJustMovedGoToItsNewDomain() throws IOException {
    var saved =
        (Domains.Saved) join(bench.store.domains().create("b.example", false, Fallbacks.NONE));
    for (String domain : List.of("DEFAULT", "b.example")) {
      bench.subscribe(
          new WebhookSettings(
              "https://receiver.example/" + domain,
              "",
              Set.of(WebhookEventType.LINK_CLICKED),
              Set.of(domain),
              Set.of(),
              true));
    }
    Link link = bench.add("old");
    click(link, 1);
    LinkKey key = LinkKey.ofStored(saved.domain().domain(), "new");
    LinkContent content =
        LinkContent.to("https://example.org/new")
            .withMetadata(
                LinkMetadata.EMPTY.withPreviousCodes(List.of(key.referenceTo(link.key()))));
    join(bench.links().move(link.key(), link.version(), key, content, true));
    bench.parts().clicks().flush(false);

    assertThat(bench.deliver()).extracting(Request::path).containsExactly("/b.example");
  }

  @Test
  void clicksWaitWhileTheDiskIsFull() throws IOException {
    bench.subscribe(settings("/", WebhookEventType.LINK_CLICKED));
    Link link = bench.add("a");
    click(link, 2);
    bench.disk.capacity(bench.disk.usedBytes());
    assertThatThrownBy(() -> bench.parts().clicks().flush(false))
        .hasCauseInstanceOf(IOException.class);

    click(link, 1);
    bench.disk.capacity(Long.MAX_VALUE);
    bench.parts().clicks().flush(false);
    assertThat(count(bench.deliver())).isEqualTo(3);
  }
}
