package gotourl.store.embedded.table;

import static gotourl.support.Keys.key;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import gotourl.link.LinkFilter;
import gotourl.link.LinkStore;
import gotourl.link.ListRequest;
import gotourl.link.TextFilter;
import gotourl.store.embedded.EmbeddedStore;
import gotourl.store.embedded.Retention;
import gotourl.store.embedded.search.SimStore;
import gotourl.support.SimDisk;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SearchTextsTest {
  private static final int LINKS = 100;

  private @TempDir Path directory;
  private final SimDisk disk = new SimDisk(1);
  private final SimStore.TestClock clock = new SimStore.TestClock();
  private EmbeddedStore store;

  @BeforeEach
  void fill() throws Exception {
    open();
    for (int i = 0; i < LINKS; i++) {
      save(store.add(key("k" + i), "https://example.org/Secret-" + i + "-page"));
    }
  }

  @AfterEach
  void close() {
    store.close();
  }

  @Test
  void theFirstSearchCreatesTheFileAndARestartKeepsIt() throws Exception {
    assertThat(file()).doesNotExist();
    assertThat(count("secret")).isEqualTo(LINKS);

    store.close();
    open();

    assertThat(text()).contains("secret-7-page");
    assertThat(count("secret")).isEqualTo(LINKS);
  }

  @Test
  void aLargeStoreBuildsTheFileBeforeTheFirstSearch() throws Exception {
    store.maintenance().maintainOnce();
    assertThat(file()).doesNotExist();
    save(store.claim(LinkStore.NUMBERS, 100_000, 1));
    save(store.add(key("far"), "https://example.org/"));
    store.maintenance().maintainOnce();
    assertThat(file()).as("while links are added").doesNotExist();

    store.maintenance().maintainOnce();

    assertThat(text()).contains("secret-7-page");
  }

  @Test
  void aSweepErasesTheTextOfAnEarlierVersion() throws Exception {
    count("secret");
    save(store.replace(key("k7"), LinkStore.ANY_VERSION, "https://example.org/"));
    store.maintenance().enableSweeps();
    store.maintenance().maintainOnce();

    clock.now = clock.now.plus(Duration.ofDays(8));
    for (int i = 0; i < 100; i++) {
      store.maintenance().maintainOnce();
      store.saveOnce();
    }

    assertThat(text()).doesNotContain("secret-7-page");
  }

  @Test
  void aStartAfterACrashDeletesTheFile() throws Exception {
    count("secret");

    disk.crash();
    open();

    assertThat(file()).doesNotExist();
  }

  @Test
  void aStartDeletesAFileThatHasMissedAChange() throws Exception {
    count("secret");
    store.close();
    store = SimStore.open(disk);
    save(store.remove(key("k7"), LinkStore.ANY_VERSION));
    store.close();

    open();

    assertThat(file()).doesNotExist();
  }

  @Test
  void aCompletedPurgeHasErasedTheText() throws Exception {
    count("secret");

    save(store.purge(key("k7")));
    for (int i = 0; i < 100 && store.maintenance().isPurging(); i++) {
      store.maintenance().maintainOnce();
      store.saveOnce();
    }

    assertThat(store.maintenance().isPurging()).isFalse();
    assertThat(text()).doesNotContain("secret-7-page");
    assertThat(count("secret")).isEqualTo(LINKS - 1);
  }

  @Test
  void aBlockThatShrinksOrMovesLeavesNoOldText() throws Exception {
    count("secret");

    save(store.remove(key("k99"), LinkStore.ANY_VERSION));
    assertThat(count("secret")).isEqualTo(LINKS - 1);
    assertThat(text()).doesNotContain("secret-99-page");

    save(
        store.replace(
            key("k7"), LinkStore.ANY_VERSION, "https://example.org/" + "x".repeat(3_000)));
    assertThat(count("xxx")).isOne();
    assertThat(text()).doesNotContain("secret-7-page");
  }

  @Test
  void aDamagedFileIsBuiltAgain() throws Exception {
    count("secret");
    byte[] damaged = text().replace("secret", "public").getBytes(ISO_8859_1);

    Files.write(file(), damaged, StandardOpenOption.WRITE);
    assertThat(count("secret")).isEqualTo(LINKS);

    Files.write(file(), new byte[0]);
    assertThat(count("secret")).isEqualTo(LINKS);
    assertThat(text()).contains("secret-7-page");
  }

  @Test
  void aSearchWorksWithoutAPlaceForTheFile() {
    store.keepSearchTextIn(directory.resolve("missing"));

    assertThat(count("secret-7")).isEqualTo(11);
  }

  private long count(String words) {
    LinkFilter filter = LinkFilter.of(((TextFilter.Valid) TextFilter.parse(words)).text());
    return SimStore.page(store, ListRequest.count(filter)).total().orElseThrow().links();
  }

  private String text() throws IOException {
    return Files.readString(file(), ISO_8859_1);
  }

  private Path file() {
    return directory.resolve(SearchTexts.FILE);
  }

  private void open() throws Exception {
    store = SimStore.open(disk, 1 << 14, clock, new Retention(Duration.ZERO, 0));
    store.keepSearchTextIn(directory);
  }

  private void save(CompletionStage<?> write) {
    while (!write.toCompletableFuture().isDone()) {
      store.saveOnce();
    }
  }
}
