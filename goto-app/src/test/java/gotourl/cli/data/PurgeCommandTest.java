package gotourl.cli.data;

import static gotourl.support.Keys.key;
import static org.assertj.core.api.Assertions.assertThat;

import gotourl.cli.Main;
import gotourl.click.Click;
import gotourl.click.ClickStore;
import gotourl.console.ExitCode;
import gotourl.console.Terminal;
import gotourl.journal.SyncPolicy;
import gotourl.link.Domains;
import gotourl.link.LinkStore;
import gotourl.link.domain.Fallbacks;
import gotourl.link.domain.NamedDomain;
import gotourl.store.clicks.EmbeddedClicks;
import gotourl.store.embedded.EmbeddedStore;
import gotourl.store.embedded.OpenException;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PurgeCommandTest {

  @TempDir Path dir;

  private final ByteArrayOutputStream out = new ByteArrayOutputStream();
  private final ByteArrayOutputStream err = new ByteArrayOutputStream();

  @Test
  void noFileContainsTheLinkAfterThePurge() throws Exception {
    try (EmbeddedStore store = open()) {
      store.add(key("wicked"), "https://wicked.example/0").toCompletableFuture().join();
      store.add(key("good"), "https://good.example/").toCompletableFuture().join();
      store
          .replace(key("wicked"), LinkStore.ANY_VERSION, "https://wicked.example/1")
          .toCompletableFuture()
          .join();
    }
    assertThat(content()).contains("wicked", "good");
    assertThat(purge("wicked")).isEqualTo(ExitCode.DONE);
    assertThat(content()).doesNotContain("wicked").contains("good");
    assertThat(said(out)).containsExactly("purged wicked (in " + data() + ")");
    try (EmbeddedStore store = open()) {
      assertThat(store.peek(key("wicked"))).isEqualTo(LinkStore.Peek.Absent.ABSENT);
      assertThat(store.size()).isEqualTo(1);
      assertThat(store.maintenance().isPurging()).isFalse();
    }
  }

  @Test
  void theClicksOfTheLinkAreDeletedToo() throws Exception {
    try (EmbeddedStore store = open();
        EmbeddedClicks clicks = OfflineClicks.open(data())) {
      try (ClickStore.Import clicked = clicks.beginImport()) {
        for (String code : new String[] {"wicked", "good"}) {
          var _ = store.add(key(code), "https://example.org/").toCompletableFuture().join();
          long number = store.nextNumber() - 1;
          clicked.add(Click.withoutDetails(number, Instant.EPOCH));
        }
      }
    }
    assertThat(purge("wicked")).isEqualTo(ExitCode.DONE);
    try (EmbeddedClicks clicks = OfflineClicks.open(data())) {
      assertThat(clicks.count().total()).isEqualTo(1);
    }
  }

  @Test
  void otherLinksKeepTheirWholeHistory() throws Exception {
    try (EmbeddedStore store = open()) {
      store.add(key("wicked"), "https://wicked.example/").toCompletableFuture().join();
      store.add(key("good"), "https://good.example/first").toCompletableFuture().join();
      for (int i = 0; i < 40; i++) {
        for (String code : List.of("good", "wicked")) {
          String target = "https://" + code + ".example/" + i;
          store.replace(key(code), LinkStore.ANY_VERSION, target).toCompletableFuture().join();
        }
      }
    }
    assertThat(purge("wicked")).isEqualTo(ExitCode.DONE);
    assertThat(content()).doesNotContain("wicked").contains("good.example/first");
  }

  @Test
  void theSameCodeOfAnotherDomainStays() throws Exception {
    try (EmbeddedStore store = open()) {
      NamedDomain domain = domain(store, "d.example");
      store.add(key("a"), "https://default.example/").toCompletableFuture().join();
      store.add(key(domain.domain(), "a"), "https://other.example/").toCompletableFuture().join();
      domain(store, "e.example");
    }
    assertThat(purge("a", "-domain", "e.example")).isEqualTo(ExitCode.FAILED);
    assertThat(purge("a", "-domain", "f.example")).isEqualTo(ExitCode.FAILED);
    assertThat(purge("a", "-domain", "no domain")).isEqualTo(ExitCode.FAILED);
    assertThat(said(err))
        .containsExactly(
            "goto: the link a does not exist",
            "goto: the domain f.example does not exist",
            "goto: the domain no domain does not exist");
    assertThat(purge("https://other.example/a")).isEqualTo(ExitCode.FAILED);
    assertThat(said(err).getLast()).contains("is not a short URL of http://localhost:3000");
    assertThat(purge("a", "-domain", "D.Example.")).isEqualTo(ExitCode.DONE);
    assertThat(content()).doesNotContain("other.example").contains("default.example");
    assertThat(purge("http://localhost:3000/a")).as("by its short URL").isEqualTo(ExitCode.DONE);
    assertThat(content()).doesNotContain("default.example");
  }

  @Test
  void stopsWithTheReasonIfASegmentIsDamaged() throws Exception {
    try (EmbeddedStore store = open()) {
      for (String code : List.of("first", "damaged", "wicked")) {
        store.add(key(code), "https://" + code + ".example/").toCompletableFuture().join();
      }
    }
    Path segment = data().resolve("0000000000000001.seg");
    String bytes = Files.readString(segment, StandardCharsets.ISO_8859_1);
    Files.writeString(
        segment, bytes.replace("damaged.example", "eamaged.example"), StandardCharsets.ISO_8859_1);

    assertThat(purge("wicked")).isEqualTo(ExitCode.FAILED);
    assertThat(said(out)).isEmpty();
    assertThat(said(err).getLast())
        .startsWith("goto: wicked was deleted, but some of its data may still be on disk")
        .contains("0000000000000001.seg is damaged", "goto verify");
  }

  private static NamedDomain domain(EmbeddedStore store, String host) {
    return ((Domains.Saved)
            store.domains().create(host, false, Fallbacks.NONE).toCompletableFuture().join())
        .domain();
  }

  @Test
  void aMissingLinkCannotBePurged() throws Exception {
    assertThat(purge("nobody")).isEqualTo(ExitCode.FAILED);
    assertThat(Files.exists(data())).isFalse();
    open().close();
    assertThat(purge("nobody")).isEqualTo(ExitCode.FAILED);
    assertThat(purge("no//code")).isEqualTo(ExitCode.FAILED);
    assertThat(said(err))
        .satisfiesExactly(
            line -> assertThat(line).endsWith("is not a directory"),
            line -> assertThat(line).isEqualTo("goto: the link nobody does not exist"),
            line -> assertThat(line).startsWith("goto: no//code: a short code must not"));
  }

  private int purge(String code, String... options) {
    Terminal terminal =
        new Terminal(
            new PrintStream(out, true, StandardCharsets.UTF_8),
            new PrintStream(err, true, StandardCharsets.UTF_8));
    List<String> arguments = new ArrayList<>(List.of("purge", code, "-file", data().toString()));
    arguments.addAll(List.of(options));
    return Main.run(terminal, Map.of(), arguments.toArray(String[]::new));
  }

  private Path data() {
    return dir.resolve("data");
  }

  private EmbeddedStore open() throws OpenException {
    return EmbeddedStore.open(new EmbeddedStore.Options(data(), SyncPolicy.ALWAYS, 16, false));
  }

  /** Returns the concatenated content of all files in the data directory. */
  private String content() throws IOException {
    StringBuilder content = new StringBuilder();
    try (Stream<Path> files = Files.walk(data())) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        content.append(Files.readString(file, StandardCharsets.ISO_8859_1));
      }
    }
    return content.toString();
  }

  private static List<String> said(ByteArrayOutputStream bytes) {
    return bytes.toString(StandardCharsets.UTF_8).lines().toList();
  }
}
