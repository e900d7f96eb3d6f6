package gotourl.store.embedded.table;

import static gotourl.support.Keys.key;
import static org.assertj.core.api.Assertions.assertThat;

import gotourl.link.AddOptions;
import gotourl.link.Domains;
import gotourl.link.ExternalId;
import gotourl.link.ImportOrigin;
import gotourl.link.Link;
import gotourl.link.LinkContent;
import gotourl.link.LinkFilter;
import gotourl.link.LinkMetadata;
import gotourl.link.LinkSettings;
import gotourl.link.LinkState;
import gotourl.link.LinkState.LinkStates;
import gotourl.link.LinkStore;
import gotourl.link.ListRequest;
import gotourl.link.TagName;
import gotourl.link.TargetHostFilter;
import gotourl.link.TextFilter;
import gotourl.link.code.DomainKey;
import gotourl.link.code.LinkKey;
import gotourl.link.domain.Fallbacks;
import gotourl.link.url.TargetHost;
import gotourl.store.embedded.EmbeddedStore;
import gotourl.store.embedded.LinkIndexCheck;
import gotourl.store.embedded.Retention;
import gotourl.store.embedded.search.SimStore;
import gotourl.support.RandomLinkContent;
import gotourl.support.RandomLinks;
import gotourl.support.Seed;
import gotourl.support.SimDisk;
import gotourl.support.TagCounts;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that the index selects, counts and describes links exactly as decoding them would. */
class LinkIndexTest {
  private static final int CODES = 60;
  private static final long MAX_MILLIS = 1_000;

  private final Random random = new Random(Seed.next("LinkIndexTest"));
  private final RandomLinks some = new RandomLinks(random);
  private final SimDisk disk = new SimDisk(1);
  private final SimStore.TestClock clock = new SimStore.TestClock();
  private final Path directory;
  private EmbeddedStore store;
  private final List<DomainKey> domains;

  LinkIndexTest(@TempDir Path directory) throws Exception {
    this.directory = directory;
    store = open();
    domains = List.of(store.domain(), addDomain());
  }

  @AfterEach
  void close() {
    store.close();
  }

  @Test
  @Tag("slow")
  void theIndexAgreesWithTheLinksAfterEveryChange() throws Exception {
    for (int i = 0; i < CODES; i++) {
      save(store.add(key("k" + i), content())); // Only a block with many links has a search text.
    }
    for (int step = 0; step < Seed.rounds(600, 20_000); step++) {
      change();
      LinkIndexCheck.assertExact(store, List.of(LinkFilter.ALL, filter(), filter(), some.search()));
    }
  }

  @Test
  void aLinkLosesTheNumberOfAnAliasThatHasBecomeALinkOfItsOwn() {
    LinkContent plain = LinkContent.to("https://example.org/");
    save(store.add(key("link"), withAlias(plain, "alias")));
    skipNumbers();
    save(store.add(key("alias"), plain.movedTo("link", true)));
    LinkIndexCheck.assertExact(store);

    save(store.replace(key("alias"), LinkStore.ANY_VERSION, plain));

    LinkIndexCheck.assertExact(store);
  }

  @Test
  void theFirstListAfterAStartIndexesOnlyTheBlocksThatTheCheckpointLacks() throws Exception {
    for (int i = 0; i < 20; i++) {
      save(store.add(key("k" + i), content()));
      skipNumbers();
    }
    LinkIndexCheck.assertExact(store, List.of(LinkFilter.ALL));
    assertThat(store.tables().links().searchIndex().needsCheckpoint(false)).isTrue();
    store.close();
    store = open();
    save(store.add(key("new"), content()));

    LinkIndexCheck.assertExact(store, List.of(LinkFilter.ALL));

    assertThat(store.tables().links().searchIndex().needsCheckpoint(false)).isFalse();
    assertThat(store.tables().links().searchIndex().needsCheckpoint(true)).isTrue();
  }

  @Test
  void aStoreOfTwentyThousandLinkNumbersIsIndexedBeforeItsFirstList() throws Exception {
    for (int i = 0; i < 20; i++) {
      save(store.add(key("k" + i), content()));
      skipNumbers();
    }
    LinkIndex index = store.tables().links().searchIndex();
    assertThat(index.bytes()).isZero();

    index.warmUp();

    assertThat(index.bytes()).isPositive();
  }

  @Test
  void changesAfterTheCheckpointOutdateItsRows() throws Exception {
    LinkContent plain = LinkContent.to("https://example.org/");
    save(store.add(key("link"), withAlias(plain, "alias")));
    skipNumbers();
    save(store.add(key("alias"), plain.movedTo("link", true)));
    save(store.add(key("secret"), plain));
    save(store.add(key("deleted"), plain));
    LinkIndexCheck.assertExact(store);
    store.maintenance().maintainOnce();

    save(store.replace(key("alias"), LinkStore.ANY_VERSION, plain));
    save(
        store.replace(
            key("secret"),
            LinkStore.ANY_VERSION,
            plain.withSettings(plain.settings().withPrivate(true))));
    save(store.remove(key("deleted"), LinkStore.ANY_VERSION));
    disk.crash();
    store = open();

    LinkIndexCheck.assertExact(
        store, List.of(LinkFilter.ALL, LinkFilter.of(new LinkFilter.Shareable())));
  }

  @ParameterizedTest
  @ValueSource(
      ints = {1, BlockRevisions.KEPT - 1, BlockRevisions.KEPT, 3 * BlockRevisions.KEPT + 1})
  void anyNumberOfChangesBetweenTwoSearchesIsSeen(int changes) {
    for (int i = 0; i < 2 * changes; i++) {
      save(store.add(key("k" + i), content()));
    }
    LinkIndexCheck.assertExact(store);

    for (int i = 0; i < changes; i++) {
      save(store.replace(key("k" + 2 * i), LinkStore.ANY_VERSION, content()));
    }
    save(store.add(key("last"), content()));

    LinkIndexCheck.assertExact(store);
  }

  @Test
  void blocksThatShareARevisionKeepTheirOwnChanges() {
    save(store.add(key("near"), content()));
    save(store.claim(LinkStore.NUMBERS, 1 << 22, 1));
    save(store.add(key("far"), content()));
    for (String code : List.of("near", "far", "near")) {
      save(store.replace(key(code), LinkStore.ANY_VERSION, content()));
      LinkIndexCheck.assertExact(store, List.of(LinkFilter.ALL));
    }
  }

  @Test
  void theMemoryOfPurgedLinksIsReleasedAndTheOthersStayIndexed() throws Exception {
    List<Long> numbers = new ArrayList<>();
    for (String code : List.of("purged", "kept", "alone", "last")) {
      numbers.add(store.nextNumber());
      save(store.add(key(code), content()));
      if (!code.equals("purged")) {
        save(store.claim(LinkStore.NUMBERS, store.nextNumber() + (1 << 19), 1));
      }
    }
    LinkIndexCheck.assertExact(store, List.of(LinkFilter.ALL));
    save(store.purge(key("purged"), LinkStore.ANY_VERSION));
    save(store.purge(key("alone"), LinkStore.ANY_VERSION));

    for (int round = 0; round < 50; round++) {
      store.maintenance().maintainOnce();
    }

    assertThat(numbers)
        .map(store.releasedNumbers()::isReleased)
        .containsExactly(true, false, true, false);
    LinkIndexCheck.assertExact(store, List.of(LinkFilter.ALL));
    store.close();
    store = open();
    assertThat(SimStore.links(store))
        .map(link -> link.key().code())
        .containsExactly("last", "kept");
  }

  @Test
  void aPrefixMatchesInAnyCaseAndScript() {
    List<String> codes =
        List.of("k", "Ks", "ks1", "\u017fk", "sK", "\u00e4\u00d6", "\u00c4\u00f6", "a\ud83d\ude00");
    codes.forEach(code -> save(store.add(LinkKey.ofStored(store.domain(), code), some.content())));

    LinkIndexCheck.assertExact(
        store,
        codes.stream()
            .flatMap(code ->
                IntStream.rangeClosed(1, code.length()).mapToObj(end -> code.substring(0, end)))
            .map(prefix -> LinkFilter.of(new LinkFilter.WithPrefix(prefix)))
            .toList());
  }

  @Test
  void indexingABlockAgainReusesItsMemory() {
    for (int i = 0; i < 300; i++) {
      save(store.add(key("k" + i), some.content()));
    }
    ListRequest count = ListRequest.count(LinkFilter.PRIMARY_CODES);
    SimStore.page(store, count);
    LinkIndex index = store.tables().links().searchIndex();
    long bytes = index.bytes();

    for (int i = 0; i < 1_000; i++) {
      index.changed(0);
      SimStore.page(store, count);
    }

    assertThat(index.bytes()).isPositive().isEqualTo(bytes);
  }

  private void change() throws Exception {
    clock.now = clock.now.plusSeconds(1);
    LinkKey code = someKey();
    switch (random.nextInt(20)) {
      case 0, 1, 2, 3 -> add(code, content());
      case 4, 5 -> {
        // The alias is a second write, which may never happen.
        String alias = someKey().code();
        add(code, alias.equals(code.code()) ? content() : withAlias(content(), alias));
        if (!alias.equals(code.code()) && random.nextInt(5) > 0) {
          add(code.withCode(alias), content().movedTo(code.code(), random.nextBoolean()));
        }
      }
      case 6, 7, 8 -> save(store.replace(code, LinkStore.ANY_VERSION, content()));
      case 9, 10 -> rename(code);
      case 11, 12 -> save(store.remove(code, LinkStore.ANY_VERSION));
      case 13 -> save(store.purge(code));
      case 14 -> save(store.tags().rename(someTag(), someTag()));
      case 15 -> save(store.tags().delete(someTag()));
      case 16, 17, 18 -> {
        store.maintenance().maintainOnce();
        store.saveOnce();
      }
      default -> {
        if (random.nextBoolean()) {
          store.close();
        }
        disk.crash();
        store = open();
      }
    }
  }

  private void add(LinkKey code, LinkContent content) {
    if (random.nextInt(20) == 0) {
      skipNumbers();
    }
    ImportOrigin origin = ImportOrigin.at(Instant.ofEpochMilli(random.nextLong(MAX_MILLIS)));
    save(
        random.nextBoolean()
            ? store.add(code, content)
            : store.add(code, content, AddOptions.from(origin)));
  }

  private void rename(LinkKey code) {
    LinkKey to = someKey();
    if (!to.equals(code)
        && store.peek(code) instanceof LinkStore.Peek.Found(Link link)
        && link.isCurrentCode()) {
      save(store.move(code, LinkStore.ANY_VERSION, to, link.content(), random.nextBoolean()));
    }
  }

  /** Makes the next link begin a block of its own. */
  private void skipNumbers() {
    save(store.claim(LinkStore.NUMBERS, store.nextNumber() + IndexBlock.ROWS, 1));
  }

  private LinkContent content() {
    LinkContent content = some.content();
    LinkMetadata metadata =
        content
            .metadata()
            .withArchived(random.nextInt(4) == 0)
            .withExternalId(
                random.nextBoolean()
                    ? ""
                    : pick(List.of("shop:", "Shöp:1:", "shops")) + random.nextInt())
            .withImportedVisits(
                random.nextBoolean() ? 0 : random.nextLong() >>> (1 + random.nextInt(63)));
    return content
        .withMetadata(metadata)
        .withSettings(
            random.nextBoolean()
                ? content.settings()
                : RandomLinkContent.of(random, content.target()).settings());
  }

  private static LinkContent withAlias(LinkContent content, String alias) {
    return content.withMetadata(content.metadata().withOtherCodes(List.of(alias), List.of(alias)));
  }

  private LinkFilter filter() {
    LinkFilter.Condition condition = condition();
    LinkFilter filter =
        LinkFilter.of(random.nextInt(3) == 0 ? new LinkFilter.Not(condition) : condition);
    return switch (random.nextInt(4)) {
      case 0 -> filter.and(some.filter(MAX_MILLIS));
      case 1 -> filter.and(some.search());
      default -> filter;
    };
  }

  private LinkFilter.Condition condition() {
    Instant time = Instant.ofEpochMilli(random.nextLong(LinkSettings.MAX_TIME.toEpochMilli()));
    LinkState[] states = LinkState.values();
    LinkStates now = new LinkStates(time, number -> (int) (number % 4) << 28);
    return switch (random.nextInt(18)) {
      case 15 ->
          new TargetHostFilter(new TargetHost(pick(List.of("example.org", "example.com", "t"))));
      case 16 -> new ExternalId.Prefix(pick(List.of("shop", "shop:", "Shöp:1")));
      case 17 ->
          ((TextFilter) some.search().conditions().getFirst())
              .withOtherCodes(LinkFilter.of(new LinkFilter.OfDomain(pick(domains).number())));
      case 0 -> new LinkFilter.Archived(random.nextBoolean());
      case 1 -> new LinkFilter.MarkedPrivate();
      case 2 -> new LinkFilter.Shareable();
      case 3 -> new LinkFilter.OtherCode();
      case 4 -> new LinkFilter.WithSeveralCodes();
      case 5 -> new LinkFilter.WithEarlierVisits();
      case 6 -> new LinkFilter.WithImportedVisits(1L << random.nextInt(63));
      case 7 -> new LinkFilter.OfDomain(pick(domains).number());
      case 8 -> new LinkFilter.Overdue(clock.now.minusSeconds(random.nextInt(100)), time);
      case 9, 10 -> new LinkFilter.InState(Set.of(pick(List.of(states))), now);
      case 11 ->
          new LinkFilter.AtLimit(Set.of(pick(List.of(LinkState.EXPIRED, LinkState.USED_UP))), now);
      default -> pick(some.filter(MAX_MILLIS).conditions());
    };
  }

  private LinkKey someKey() {
    return key(pick(domains), "k" + random.nextInt(CODES));
  }

  private TagName someTag() {
    return TagCounts.name("t" + random.nextInt(6));
  }

  private <T> T pick(List<T> values) {
    return values.get(random.nextInt(values.size()));
  }

  private DomainKey addDomain() {
    return ((Domains.Saved) save(store.domains().create("shop.example", false, Fallbacks.NONE)))
        .domain()
        .domain();
  }

  /** Opens a store with small segments and no history, so that compaction moves links often. */
  private EmbeddedStore open() throws Exception {
    EmbeddedStore opened = SimStore.open(disk, 1 << 14, clock, new Retention(Duration.ZERO, 0));
    opened.keepSearchTextIn(directory);
    return opened;
  }

  private <T> T save(CompletionStage<T> write) {
    while (!write.toCompletableFuture().isDone()) {
      store.saveOnce();
    }
    return write.toCompletableFuture().join();
  }
}
