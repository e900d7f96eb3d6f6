package gotourl.store.embedded.table;

import static gotourl.support.Keys.key;
import static org.assertj.core.api.Assertions.assertThat;

import gotourl.link.AddOptions;
import gotourl.link.Link;
import gotourl.link.LinkContent;
import gotourl.link.LinkMetadata;
import gotourl.link.LinkSettings;
import gotourl.link.LinkStore.Added;
import gotourl.link.LinkStore.Existing;
import gotourl.link.LinkStore.Reuse;
import gotourl.link.LinkStore.Saved;
import gotourl.link.ReuseRule;
import gotourl.store.embedded.EmbeddedStore;
import gotourl.store.embedded.record.TagTable;
import gotourl.store.embedded.search.SimStore;
import gotourl.support.Seed;
import gotourl.support.SimDisk;
import gotourl.support.TagCounts;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Test;

/**
 * Tests the embedded store's index of links by target, which is used to find an identical link to
 * reuse. The store contract tests cover all other aspects of link reuse.
 */
class ReuseIndexTest {

  private static final AddOptions REUSING = new AddOptions(Optional.empty(), true);

  private final SimDisk disk = new SimDisk(1);

  private EmbeddedStore open() throws Exception {
    return SimStore.openWithReuse(disk);
  }

  private static Added saved(EmbeddedStore store, CompletionStage<Added> stage) {
    store.saveOnce();
    return stage.toCompletableFuture().join();
  }

  @Test
  void theIndexIsFilledInTheBackgroundAfterStartup() throws Exception {
    EmbeddedStore first = open();
    saved(first, first.add(key("a"), "http://a/"));
    first.close();
    EmbeddedStore store = open();
    assertThat(store.reuse()).isEqualTo(Reuse.FILLING);
    store.maintenance().maintainOnce();
    assertThat(store.reuse()).isEqualTo(Reuse.READY);
    assertThat(saved(store, store.add(key("b"), LinkContent.to("http://a/"), REUSING)))
        .isInstanceOfSatisfying(
            Existing.class, there -> assertThat(there.link().key()).isEqualTo(key("a")));
  }

  @Test
  void identicalLinksInOneBatchAreReused() throws Exception {
    EmbeddedStore store = open();
    LinkContent noted =
        new LinkContent("http://a/", LinkSettings.NONE, new LinkMetadata("a", ""), 3);
    var plain = store.add(key("a"), LinkContent.to("http://a/"), REUSING);
    var other = store.add(key("b"), noted, REUSING);
    var again = store.add(key("c"), noted.withoutAuthor(), REUSING);
    store.saveOnce();
    assertThat(plain.toCompletableFuture().join()).isInstanceOf(Saved.class);
    assertThat(other.toCompletableFuture().join()).isInstanceOf(Saved.class);
    assertThat(again.toCompletableFuture().join())
        .isInstanceOfSatisfying(
            Existing.class, there -> assertThat(there.link().key()).isEqualTo(key("b")));
  }

  @Test
  void tagsAreComparedByTheirNames() throws Exception {
    EmbeddedStore store = open();
    LinkContent tagged =
        LinkContent.to("http://a/")
            .withMetadata(LinkMetadata.EMPTY.withTags(TagCounts.tags("x", "y")));
    var made = store.add(key("a"), tagged, REUSING);
    var same = store.add(key("b"), tagged, REUSING);
    store.saveOnce();
    assertThat(made.toCompletableFuture().join()).isInstanceOf(Saved.class);
    assertThat(same.toCompletableFuture().join()).isInstanceOf(Existing.class);
    assertThat(saved(store, store.add(key("c"), tagged, REUSING))).isInstanceOf(Existing.class);
    assertThat(saved(store, store.add(key("d"), LinkContent.to("http://a/"), REUSING)))
        .isInstanceOf(Saved.class);
  }

  @Test
  void eachOfManyLinksWithOneTargetIsFoundAfterEditsAndARestart() throws Exception {
    EmbeddedStore first = open();
    int count = 5 * ReuseIndex.MAX_CANDIDATES;
    for (int i = 0; i < count; i++) {
      saved(first, first.add(key("k" + i), titled(-1)));
      var _ = first.replace(key("k" + i), 1, titled(i));
      first.saveOnce();
    }
    assertFindsAll(first, count);
    first.close();

    EmbeddedStore second = open();
    second.maintenance().maintainOnce();
    assertFindsAll(second, count);
  }

  @Test
  void randomRequestsInRandomBatchesCreateEachLinkOnce() throws Exception {
    Random random = new Random(Seed.next("ReuseIndexTest"));
    EmbeddedStore store = open();
    Set<LinkContent> seen = new HashSet<>();
    for (int batch = 0; batch < 300; batch++) {
      Map<CompletionStage<Added>, Boolean> isNew = new HashMap<>();
      for (int i = random.nextInt(10); i >= 0; i--) {
        LinkContent plain = titled(random.nextInt(20));
        LinkContent content =
            plain.withMetadata(
                plain
                    .metadata()
                    .withTags(TagCounts.tags("a" + random.nextInt(5), "b" + random.nextInt(5))));
        boolean reuses = random.nextInt(4) > 0;
        isNew.put(
            store.add(key(batch + "x" + i), content, reuses ? REUSING : AddOptions.DEFAULT),
            seen.add(content) || !reuses);
      }
      store.saveOnce();
      isNew.forEach((added, expected) ->
          assertThat(added.toCompletableFuture().join())
              .isInstanceOf(expected ? Saved.class : Existing.class));
    }
  }

  private static void assertFindsAll(EmbeddedStore store, int count) {
    for (int i = 0; i < count; i++) {
      assertThat(saved(store, store.add(key("x"), titled(i), REUSING)))
          .isInstanceOf(Existing.class);
    }
  }

  @Test
  void aLookupComparesFewLinks() {
    List<Long> compared = new ArrayList<>();
    ReuseIndex index =
        new ReuseIndex(
            new byte[16],
            new TagTable(),
            number -> {
              compared.add(number);
              return null;
            });
    for (int i = 0; i < 10_000; i++) {
      index.add(key("k" + i), titled(i), i);
    }

    assertThat(index.find(0, titled(5_000), ReuseRule.IDENTICAL)).isEmpty();
    assertThat(compared).contains(5_000L).hasSizeLessThan(2 * ReuseIndex.MAX_CANDIDATES);
  }

  private static LinkContent titled(int i) {
    return new LinkContent(
        "http://a/", LinkSettings.NONE, new LinkMetadata("title " + i, ""), LinkContent.NO_AUTHOR);
  }

  @Test
  void usesAboutTwelveBytesPerLink() throws Exception {
    ReuseIndex index = new ReuseIndex(new byte[16], new TagTable(), number -> (Link) null);
    int count = 1_000_000;
    for (int i = 0; i < count; i++) {
      index.add(key("a"), LinkContent.to("http://a/" + i), i);
    }
    assertThat(index.bytes() / (double) count).isBetween(8.0, 14.0);
  }
}
