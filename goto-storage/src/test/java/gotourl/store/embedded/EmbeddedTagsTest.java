package gotourl.store.embedded;

import static gotourl.support.Keys.key;
import static gotourl.support.TagCounts.name;
import static gotourl.support.TagCounts.tagged;
import static org.assertj.core.api.Assertions.assertThat;

import gotourl.link.LinkContent;
import gotourl.link.LinkStore;
import gotourl.link.LinkStore.Unsaved;
import gotourl.link.TagName;
import gotourl.link.TagStore;
import gotourl.link.TagStore.Tag;
import gotourl.link.Tags;
import gotourl.store.embedded.search.SimStore;
import gotourl.store.embedded.table.CheckpointFile;
import gotourl.support.SimDisk;
import gotourl.support.TagCounts;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** Tests tags in batches, across restarts and crashes, and at the limit on their number. */
class EmbeddedTagsTest {

  private static final int ANY = LinkStore.ANY_VERSION;

  private final SimDisk disk = new SimDisk(1);

  @Test
  void tagChangesInOneBatchAreCountedInOrder() throws Exception {
    EmbeddedStore store = SimStore.open(disk);
    store.add(key("a"), tagged("http://a/", "x", "y"));
    store.tags().delete(name("x"));
    store.add(key("b"), tagged("http://b/", "x"));
    store.replace(key("a"), ANY, tagged("http://a/", "y", "x", "z"));
    store.tags().rename(name("z"), name("Z2"));
    store.replace(key("a"), ANY, tagged("http://a/", "z2"));
    store.add(key("c"), tagged("http://c/", "z"));
    store.remove(key("b"), ANY);
    saveAll(store);
    assertThat(counts(store)).isEqualTo(Map.of("x", 0L, "y", 0L, "Z2", 1L, "z", 1L));
    disk.crash();
    assertThat(counts(SimStore.open(disk))).isEqualTo(counts(store));
  }

  @Test
  void outcomesUseTheSpellingFromEarlierInTheBatch() throws Exception {
    EmbeddedStore store = SimStore.open(disk);
    store.tags().create(name("news"));
    store.tags().rename(name("NEWS"), name("Shop"));
    CompletionStage<TagStore.Deleted> oldName = store.tags().delete(name("news"));
    CompletionStage<TagStore.Deleted> newName = store.tags().delete(name("SHOP"));
    saveAll(store);
    assertThat(oldName).isCompletedWithValue(new TagStore.NoSuchTag());
    TagStore.Gone gone = (TagStore.Gone) newName.toCompletableFuture().join();
    assertThat(gone.tag().name().text()).isEqualTo("Shop");
    assertThat(store.tags().all()).isEmpty();
  }

  @Test
  void aBatchThatIsRefusedLeavesNoTag() throws Exception {
    EmbeddedStore store = SimStore.open(disk);
    disk.capacity(disk.usedBytes());
    var refused = store.add(key("a"), tagged("http://a/", "x", "y".repeat(90)));
    saveAll(store);
    assertThat(refused.toCompletableFuture().join()).isInstanceOf(Unsaved.class);
    assertThat(store.tags().all()).isEmpty();
    disk.heal();
    store.add(key("a"), tagged("http://a/", "x"));
    saveAll(store);
    assertThat(counts(store)).isEqualTo(Map.of("x", 1L));
  }

  @Test
  void aCleanShutdownKeepsNamesAndCounts() throws Exception {
    EmbeddedStore store = SimStore.open(disk);
    store.add(key("a"), tagged("http://a/", "x", "Ä b"));
    store.add(key("b"), tagged("http://b/", "x"));
    String longest = "😀".repeat(TagName.MAX_CHARS);
    store.tags().rename(name("x"), name(longest));
    saveAll(store);
    store.close();
    disk.restart();
    EmbeddedStore again = SimStore.open(disk);
    assertThat(counts(again)).isEqualTo(Map.of(longest, 2L, "Ä b", 1L));
  }

  /**
   * Checks the number of links per tag after two crashes. Before the first crash, links are added
   * that the checkpoint does not cover. Before the second, links are edited and deleted, and a tag
   * is renamed.
   */
  @Test
  void aCrashAfterACheckpointKeepsCountsExact() throws Exception {
    EmbeddedStore store = SimStore.open(disk);
    for (int i = 0; i < 20; i++) {
      store.add(key("old" + i), tagged("http://a/", "all", "t" + i % 3));
      saveAll(store);
    }
    maintain(store);
    assertThat(disk.list()).contains(CheckpointFile.NAME);
    for (int i = 0; i < 10; i++) {
      store.add(key("new" + i), tagged("http://a/", "all", "late"));
      saveAll(store);
    }
    store = crashAndOpen();
    assertThat(counts(store).get("all")).isEqualTo(30);
    for (int i = 0; i < 10; i++) {
      store.replace(key("old" + i), ANY, tagged("http://b/", "late"));
      store.replace(key("old" + i), ANY, "http://c/");
      store.remove(key("new" + i), ANY);
      saveAll(store);
    }
    store.tags().rename(name("all"), name("most"));
    saveAll(store);
    store = crashAndOpen();
    assertThat(counts(store)).containsEntry("most", 10L).containsEntry("late", 0L);
  }

  private EmbeddedStore crashAndOpen() throws Exception {
    disk.crash();
    EmbeddedStore store = SimStore.open(disk);
    TagCounts.assertExact(store, SimStore.links(store));
    return store;
  }

  @Test
  void theNumberOfTagsIsLimited() throws Exception {
    EmbeddedStore store = SimStore.open(disk);
    int made = 0;
    while (made < TagStore.MAX_TAGS) {
      List<TagName> names = new ArrayList<>();
      for (int i = 0; i < Tags.MAX_COUNT && made < TagStore.MAX_TAGS; i++) {
        names.add(name("t" + made++));
      }
      LinkContent draft = LinkContent.to("http://a/");
      store.add(key("k" + made), draft.withMetadata(draft.metadata().withTags(Tags.of(names))));
      saveAll(store);
    }
    assertThat(store.tags().all()).hasSize(TagStore.MAX_TAGS);
    assertTooMany(store, store.add(key("more"), tagged("http://a/", "t0", "more")));
    assertTooMany(store, store.replace(key("k50"), ANY, tagged("http://a/", "more", "t9")));
    assertThat(counts(store)).containsEntry("t0", 1L).doesNotContainKey("more");
    var added = store.add(key("known"), tagged("http://a/", "t0", "t65535"));
    store.tags().delete(name("t1"));
    var fits = store.add(key("fits"), tagged("http://a/", "more"));
    saveAll(store);
    assertThat(added.toCompletableFuture().join()).isInstanceOf(LinkStore.Saved.class);
    assertThat(fits.toCompletableFuture().join()).isInstanceOf(LinkStore.Saved.class);
  }

  private static void assertTooMany(EmbeddedStore store, CompletionStage<?> stage) {
    saveAll(store);
    assertThat(stage.toCompletableFuture().join())
        .isInstanceOfSatisfying(
            Unsaved.class,
            unsaved -> assertThat(unsaved.cause()).isEqualTo(Unsaved.Cause.TOO_MANY_TAGS));
  }

  private static void saveAll(EmbeddedStore store) {
    while (store.saveOnce()) {
      // Each call saves one batch of queued writes. Repeat until none are left.
    }
  }

  private static void maintain(EmbeddedStore store) {
    for (int turn = 0; turn < 20; turn++) {
      store.maintenance().maintainOnce();
      store.saveOnce();
    }
  }

  private static Map<String, Long> counts(EmbeddedStore store) {
    return store.tags().all().stream()
        .collect(Collectors.toMap(tag -> tag.name().text(), Tag::links));
  }
}
