package gotourl.store.embedded.search;

import static gotourl.support.Keys.key;
import static org.assertj.core.api.Assertions.assertThat;

import gotourl.link.Link;
import gotourl.link.LinkStore;
import gotourl.link.code.LinkKey;
import gotourl.store.embedded.EmbeddedStore;
import gotourl.store.embedded.OpenException;
import gotourl.store.embedded.Retention;
import gotourl.store.embedded.search.ScanLoop.Search;
import gotourl.store.embedded.table.CheckpointFile;
import gotourl.support.SimDisk;
import java.io.IOException;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletionStage;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that all versions of a link are found, across segments and during compaction. */
class VersionHistoryTest {

  private static final LinkKey LINK = key("link");
  private static final String FILLING = "http://filling/" + "x".repeat(10_000);

  /** The segment size. It is large enough that searching one segment takes several steps. */
  private static final int SEGMENT_BYTES = 1 << 20;

  private static final Retention MANY = new Retention(Retention.DEFAULT.age(), 1000);

  private final SimDisk disk = new SimDisk(1);
  private int fillings;

  @Test
  void versionsOfOneSegmentAndOfManyAreAllFound() throws Exception {
    try (EmbeddedStore store = open()) {
      write(store, 30, 20);
      assertThat(disk.list()).hasSizeGreaterThan(5);
      assertWhole(SimStore.history(store, LINK), 30);
    }
  }

  @Test
  void aSearchInterruptedAfterEachStepResumesCorrectly() throws Exception {
    try (EmbeddedStore store = open()) {
      write(store, 30, 20);
      Search search = store.searches().historySearch(LINK);
      int steps = 1;
      for (; search.step(); steps++) {
        search.close();
      }
      assertWhole(((LinkStore.Page) search.page()).links(), 30);
      assertThat(steps).isBetween(10, 60);
      assertThat(disk.openNow()).isZero();
    }
  }

  @Test
  void segmentsCompactedDuringASearchAreReadAtTheirNewLocation() throws Exception {
    try (EmbeddedStore store = open()) {
      write(store, 30, 20);
      Search search = store.searches().historySearch(LINK);
      assertThat(search.step()).isTrue();
      assertThat(search.step()).isTrue();
      search.close();
      List<String> before = disk.list();
      // Purge the filler links while the search is paused. Compaction then rewrites the old
      // segments, which moves the versions that the search is looking for.
      for (int i = 0; i < fillings; i++) {
        save(store, store.purge(key("f" + i)));
      }
      for (int i = 0; i < 1_000; i++) {
        store.maintenance().maintainOnce();
      }
      assertThat(disk.list()).doesNotContainAnyElementsOf(segments(before));
      while (search.step()) {
        search.close();
      }
      assertWhole(((LinkStore.Page) search.page()).links(), 30);
    }
  }

  @Test
  void aDamagedFrameDoesNotHideVersionsBeyondIt() throws Exception {
    try (EmbeddedStore store = open()) {
      save(store, store.add(key("damaged"), FILLING));
      write(store, 5, 3);
    }
    byte[] bytes = disk.bytes("0000000000000001.seg");
    bytes[5_000] ^= 1;
    disk.plant("0000000000000001.seg", bytes);
    try (EmbeddedStore store = open()) {
      assertWhole(SimStore.history(store, LINK), 5);
    }
  }

  @Test
  void theHistoryIsLimitedToTheMaximumNumberOfVersions() throws Exception {
    try (EmbeddedStore store = open()) {
      write(store, VersionHistory.MAX_VERSIONS + 10, 0);
      List<Link> history = SimStore.history(store, LINK);
      assertThat(history).hasSize(VersionHistory.MAX_VERSIONS);
      assertThat(history.getLast().version()).isEqualTo(11);
    }
  }

  @Test
  void oneSearchFindsOneVersionOfEachOfManyLinks() throws Exception {
    try (EmbeddedStore store = open()) {
      Map<LinkKey, Integer> wanted = new HashMap<>();
      for (int i = 0; i < 10; i++) {
        LinkKey link = key("many" + i);
        wanted.put(link, 1 + i);
        save(store, store.add(link, "http://t/1"));
      }
      for (int version = 2; version <= 12; version++) {
        for (LinkKey link : wanted.keySet()) {
          save(store, store.replace(link, LinkStore.ANY_VERSION, "http://t/" + version));
        }
        for (int i = 0; i < 20 * (version % 3); i++) {
          save(store, store.add(key("f" + fillings++), FILLING));
        }
      }
      Search search = store.searches().earlierSearch(wanted);
      assertThat(search.step()).isTrue();
      assertThat(search.step()).isTrue();
      search.close();
      for (int i = 0; i < fillings; i++) {
        save(store, store.purge(key("f" + i)));
      }
      for (int i = 0; i < 1_000; i++) {
        store.maintenance().maintainOnce();
      }
      while (search.step()) {
        search.close();
      }
      assertThat(((LinkStore.Page) search.page()).links())
          .hasSize(10)
          .allSatisfy(link -> {
            assertThat(link.version()).isEqualTo(wanted.get(link.key()));
            assertThat(link.target()).isEqualTo("http://t/" + link.version());
          });
      assertThat(disk.openNow()).isZero();
    }
  }

  @Test
  void aLaterSearchSkipsThePartsOfASegmentThatHaveOtherLinks() throws Exception {
    try (EmbeddedStore store = SimStore.open(disk, 16 << 20, InstantSource.system(), MANY)) {
      int links = 4_000;
      for (int i = 0; i < links; i++) {
        save(store, store.add(key("f" + i), "http://t/" + i + "/" + "x".repeat(1_000)));
      }
      List<Integer> steps = new ArrayList<>();
      for (int i : List.of(links - 1, links - 2, links / 2, 0)) {
        save(store, store.replace(key("f" + i), 1, "http://new/"));
        Search search = store.searches().earlierSearch(Map.of(key("f" + i), 1));
        int count = 1;
        for (; search.step(); count++) {
          search.close();
        }
        steps.add(count);
        assertThat(((LinkStore.Page) search.page()).links())
            .singleElement()
            .matches(link -> link.target().startsWith("http://t/" + i + "/"));
      }
      assertThat(steps.get(1)).isLessThan(steps.getFirst() / 2);
    }
  }

  private static List<String> segments(List<String> files) {
    // The last segment is skipped, because it is the active one.
    return files.stream()
        .filter(file -> file.endsWith(".seg"))
        .sorted()
        .toList()
        .reversed()
        .stream()
        .skip(1)
        .toList();
  }

  @Test
  void findsEveryVersionAfterEachStepOfAMerge() throws Exception {
    int versions = 3;
    for (int start = 1; start <= 8; start++) {
      try (EmbeddedStore store = open()) {
        if (start == 1) {
          write(store, 1, 0);
        } else if (start <= versions) {
          save(store, store.replace(LINK, LinkStore.ANY_VERSION, "http://t/" + start));
        } else {
          save(store, store.add(key("other" + start), "http://other/"));
        }
      }
    }
    try (EmbeddedStore store = open()) {
      save(store, store.add(key("last"), "http://other/"));
      maintainAndRead(store, versions);
      assertThat(segments(disk.list())).as("the eight small segments were merged").hasSize(1);
    }
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3})
  void findsEveryVersionDuringPurgesCompactionsAndRestarts(long seed) throws Exception {
    Random random = new Random(seed);
    int versions = 1;
    try (EmbeddedStore store = open()) {
      write(store, versions, 0);
    }
    for (int start = 0; start < 20; start++) {
      if (random.nextBoolean() && disk.list().contains(CheckpointFile.NAME)) {
        disk.remove(CheckpointFile.NAME);
      }
      try (EmbeddedStore store = open()) {
        assertReadable(store, versions);
        if (random.nextInt(3) == 0) {
          save(store, store.replace(LINK, LinkStore.ANY_VERSION, "http://t/" + ++versions));
        }
        save(store, store.add(key("other" + start), "http://other/"));
        if (random.nextInt(3) == 0) {
          save(store, store.purge(key("other" + start)));
        }
        maintainAndRead(store, versions);
      }
    }
  }

  /**
   * Runs maintenance, and checks the link's history after each round. The maintenance thread is not
   * running, so each round performs only one step of a compaction.
   */
  private static void maintainAndRead(EmbeddedStore store, int versions) {
    for (int round = 0; round < 20 || store.maintenance().isPurging(); round++) {
      assertThat(round).isLessThan(1_000);
      store.maintenance().maintainOnce();
      assertReadable(store, versions);
    }
  }

  private static void assertReadable(EmbeddedStore store, int versions) {
    assertWhole(SimStore.history(store, LINK), versions);
    Search first = store.searches().earlierSearch(Map.of(LINK, 1));
    while (first.step()) {
      first.close();
    }
    assertThat(((LinkStore.Page) first.page()).links())
        .extracting(Link::target)
        .containsExactly("http://t/1");
  }

  private EmbeddedStore open() throws IOException, OpenException {
    return SimStore.open(disk, SEGMENT_BYTES, InstantSource.system(), MANY);
  }

  /**
   * Writes the given number of versions of the link. Before each edit, it adds {@code between}
   * filler links to spread the versions out.
   */
  private void write(EmbeddedStore store, int versions, int between) {
    save(store, store.add(LINK, "http://t/1"));
    for (int version = 2; version <= versions; version++) {
      for (int i = 0; i < between; i++) {
        save(store, store.add(key("f" + fillings++), FILLING));
      }
      save(store, store.replace(LINK, LinkStore.ANY_VERSION, "http://t/" + version));
    }
  }

  private static <O> void save(EmbeddedStore store, CompletionStage<O> stage) {
    store.saveOnce();
    assertThat(stage.toCompletableFuture().join()).isNotInstanceOf(LinkStore.Unsaved.class);
  }

  private static void assertWhole(List<Link> history, int versions) {
    assertThat(history)
        .extracting(Link::target)
        .containsExactlyElementsOf(
            IntStream.range(0, versions).mapToObj(i -> "http://t/" + (versions - i)).toList());
  }
}
