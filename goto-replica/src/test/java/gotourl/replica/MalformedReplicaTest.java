package gotourl.replica;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import gotourl.io.EmptyDirectory;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MalformedReplicaTest {
  private static final String STATE =
      """
      {"format":1,"id":"abc","journal":"0-0-0-0-0","time":"2026-01-01T00:00:00Z","files":[
        {"path":"manifest","tail":"AAAA","extents":[{"object":"000000000000000000000000","size":7}]}]}
      """;

  @TempDir private Path directory;

  private final FaultyStorage storage = new FaultyStorage();
  private final Replica replica = new Replica(new ReplicaLocation.Bucket("a", ""), storage, null);

  private void store(String state) throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (OutputStream out = new GZIPOutputStream(bytes)) {
      out.write(state.getBytes(UTF_8));
    }
    storage.put(Replica.HEAD, bytes.toByteArray());
  }

  @ParameterizedTest
  @CsvSource({":1, :1.5", "abc, a c", "2026, +1000000000", "AAAA, A!", ":7, :0", ":7, :2000000000"})
  void aStateWithAnInvalidValueIsDamaged(String valid, String invalid) throws IOException {
    store(STATE.replace(valid, invalid));

    assertThatThrownBy(replica::head).isInstanceOf(DamagedObjectException.class);
  }

  @Test
  void aStateWithoutSegmentsIsNotRestored() throws IOException {
    store(STATE);

    assertThatThrownBy(() -> ReplicaDownload.to(directory, replica, Optional.empty(), false))
        .hasMessageContaining("no links");
  }

  @Test
  void anObjectWhoseNameIsNotAValidDateIsIgnored() throws IOException {
    storage.put(Replica.STATES + "2026-02-30", new byte[0]);

    assertThat(replica.days()).isEmpty();
  }

  @Test
  void aMarkerWithAnInvalidSegmentIsRefused() throws IOException {
    ReplicaMarker.open(directory, replica.location()).close();
    Path markers = directory.resolve(ReplicaMarker.DIRECTORY);
    Files.writeString(
        markers.resolve(EmptyDirectory.names(markers).getFirst(), "states"), "WRITING\nx.seg 1\n");

    assertThatThrownBy(() -> ReplicaMarker.open(directory, replica.location()).close())
        .hasMessageContaining("invalid segment");
  }
}
