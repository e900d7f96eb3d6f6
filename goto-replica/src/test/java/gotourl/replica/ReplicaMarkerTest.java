package gotourl.replica;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import gotourl.io.EmptyDirectory;
import gotourl.replica.ReplicaMarker.Phase;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests a marker that cannot create its temporary file, as on a full disk. */
class ReplicaMarkerTest {

  private final Path data;
  private final Path states;
  private final Path spare;

  ReplicaMarkerTest(@TempDir Path data) throws IOException {
    this.data = data;
    enter(Phase.RESTORED);
    Path markers = data.resolve(ReplicaMarker.DIRECTORY);
    states = markers.resolve(EmptyDirectory.names(markers).getFirst()).resolve("states");
    spare = states.resolveSibling("states.spare");
    Files.createDirectories(states.resolveSibling("states.tmp").resolve("obstacle"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"none", "after the link", "after the rename"})
  void itIsReplacedRepeatedlyEvenAfterACrash(String crash) throws IOException {
    if (!crash.equals("none")) {
      Files.createLink(states.resolveSibling("states.old"), states);
    }
    if (crash.equals("after the rename")) {
      Files.write(spare, Files.readAllBytes(states));
      Files.delete(states);
      Files.move(spare, states);
    }

    for (Phase phase : new Phase[] {Phase.SUPERSEDED, Phase.RESTORED, Phase.WRITING}) {
      String before = Files.readString(states);
      enter(phase);

      assertThat(Files.readString(states)).isEqualTo(phase + "\n\n");
      assertThat(Files.readString(spare)).isEqualTo(before);
    }
  }

  @Test
  void aFailureNamesTheDataDirectoryAndChangesNothing() throws IOException {
    Files.deleteIfExists(spare);
    Files.createDirectory(spare);

    assertThatThrownBy(() -> enter(Phase.WRITING))
        .hasMessageStartingWith("cannot write to the data directory " + data + ": ");
    assertThat(Files.readString(states)).isEqualTo("RESTORED\n\n");
  }

  private void enter(Phase phase) throws IOException {
    try (ReplicaMarker marker = ReplicaMarker.open(data, new ReplicaLocation.Bucket("b", ""))) {
      marker.enter(phase);
    }
  }
}
