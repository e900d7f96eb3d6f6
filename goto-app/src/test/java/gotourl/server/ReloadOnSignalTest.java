package gotourl.server;

import static org.assertj.core.api.Assertions.assertThat;

import gotourl.http.SystemdNotifier;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ReloadOnSignalTest {

  private static final SystemdNotifier NOBODY = SystemdNotifier.at(null);

  @TempDir Path dir;
  private final List<String> seen = new ArrayList<>();

  @Test
  void aRequestCompletesAfterAllPartsReloadEvenIfOneFails() throws IOException {
    Path file = Files.createFile(dir.resolve("reload"));
    reload(
        new ReloadOnSignal.Part("one", () -> seen.add("one " + Files.exists(file))),
        new ReloadOnSignal.Part(
            "two",
            () -> {
              throw new IllegalStateException("of a test");
            }),
        new ReloadOnSignal.Part("three", () -> seen.add("three " + Files.exists(file))));
    assertThat(seen).containsExactly("one true", "three true");
    assertThat(file).doesNotExist();
  }

  @Test
  void aRequestThatComesDuringAReloadWaitsForTheNextOne() {
    Path file = dir.resolve("reload");
    reload(new ReloadOnSignal.Part("one", () -> create(file)));
    assertThat(file).exists();
    reload();
    assertThat(file).doesNotExist();
  }

  @Test
  void reloadsWithoutARuntimeDirectory() {
    for (ReloadRequest none : List.of(ReloadRequest.in(null), ReloadRequest.in(""))) {
      ReloadOnSignal.reload(
          List.of(new ReloadOnSignal.Part("one", () -> seen.add("one"))), NOBODY, none);
    }
    assertThat(seen).containsExactly("one", "one");
  }

  @Test
  void usesTheFirstOfSeveralDirectories() {
    assertThat(ReloadRequest.in("/run/a:/run/b").file()).isEqualTo(Path.of("/run/a/reload"));
  }

  private void reload(ReloadOnSignal.Part... parts) {
    ReloadOnSignal.reload(List.of(parts), NOBODY, ReloadRequest.in(dir.toString()));
  }

  private static void create(Path file) {
    try {
      Files.createFile(file);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
