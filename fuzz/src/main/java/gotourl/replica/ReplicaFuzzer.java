package gotourl.replica;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import gotourl.fuzz.CombinedTarget;
import gotourl.fuzz.FuzzTarget;
import gotourl.fuzz.InputParts;
import gotourl.io.EmptyDirectory;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;

/** The states, objects and names of a replica, and a data directory's record of it. */
final class ReplicaFuzzer extends CombinedTarget {
  private static final ReplicaLocation LOCATION = new ReplicaLocation.Directory(Path.of("unused"));
  private static final String SEGMENT = "0000000000000001.seg";
  private static final String OBJECT = "0".repeat(24);

  /** Larger replicas are valid, but slow to restore. */
  private static final long MAX_RESTORED_BYTES = 1 << 16;

  ReplicaFuzzer() throws IOException {
    this(
        Files.readAllBytes(
            Path.of("goto-storage/src/test/resources/golden/format-0-compacted", SEGMENT)));
  }

  private ReplicaFuzzer(byte[] segment) {
    super(new OfState(segment), new OfMarker(state(segment)), new OfPath());
  }

  private static ReplicaState state(byte[] segment) {
    List<ReplicaFile.Extent> extents = List.of(ReplicaFile.Extent.of(OBJECT, segment));
    return new ReplicaState(
        "0123456789",
        new UUID(1, 2),
        Instant.EPOCH,
        List.of(
            new ReplicaFile(SEGMENT, "1f", extents, "", "iUdP"),
            new ReplicaFile("audit/a.events", "", extents, "AAA", ""),
            new ReplicaFile("clicks/new/a", "", List.of(), "AA", "")),
        ReplicaState.STOPPED);
  }

  /** The JSON of a state, the name of its daily copy, and optionally the content of an object. */
  private static final class OfState implements FuzzTarget {
    private final byte[] segment;

    OfState(byte[] segment) {
      this.segment = segment;
    }

    @Override
    public List<byte[]> seeds() throws IOException {
      try (InputStream in =
          new GZIPInputStream(new ByteArrayInputStream(state(segment).encode()))) {
        byte[] json = in.readAllBytes();
        byte[] day = "2026-01-31".getBytes(UTF_8);
        return List.of(
            json,
            InputParts.join(List.of(json, day)),
            InputParts.join(List.of(json, day, Arrays.copyOf(segment, 300))));
      }
    }

    @Override
    public void check(byte[] input) throws IOException {
      List<byte[]> parts = InputParts.split(input);
      ByteArrayOutputStream head = new ByteArrayOutputStream();
      try (OutputStream out = new GZIPOutputStream(head)) {
        out.write(parts.getFirst());
      }
      FaultyStorage storage = new FaultyStorage();
      storage.put(Replica.HEAD, head.toByteArray());
      storage.put(
          Replica.STATES + (parts.size() > 1 ? new String(parts.get(1), UTF_8) : ""),
          head.toByteArray());
      storage.put(Replica.DATA + OBJECT, parts.size() > 2 ? parts.get(2) : segment);
      Replica replica = new Replica(LOCATION, storage, null);
      ReplicaState state;
      try {
        assertThat(ReplicaInspection.of(replica).days())
            .allMatch(day -> storage.objects.containsKey(Replica.STATES + day));
        state = replica.head().orElseThrow().state();
      } catch (DamagedObjectException | ReplicaException e) {
        return;
      }
      ReplicaState again = ReplicaState.decode(Replica.HEAD, state.encode());
      assertThat(again.encode()).isEqualTo(state.encode());
      // These assertions come before the restore, so that a fault cannot write to another
      // directory.
      for (ReplicaFile file : state.files()) {
        assertStaysInside(file.path());
        assertThat(file.extents())
            .allMatch(extent ->
                extent.object().matches("\\w+") && extent.size() <= ObjectStorage.MAX_BYTES);
      }
      if (state.files().stream().mapToLong(ReplicaFile::size).sum() <= MAX_RESTORED_BYTES) {
        Path directory = Files.createTempDirectory("replica");
        try {
          checkRestore(replica, state, directory);
        } finally {
          Machine.delete(directory);
        }
      }
    }

    private static void checkRestore(Replica replica, ReplicaState state, Path directory)
        throws IOException {
      try (ReplicaMarker marker = ReplicaMarker.open(directory, LOCATION)) {
        marker.adopt(state);
        marker.confirm(state, true);
      }
      try (ReplicaMarker marker = ReplicaMarker.open(directory, LOCATION)) {
        assertThat(marker.hasWritten(state)).isTrue();
        assertThat(marker.copyTime()).contains(state.time());
        Path backup = directory.resolve("backup");
        List<String> gaps;
        try {
          gaps = ReplicaDownload.to(backup, replica, replica.days().stream().findAny(), false);
          new LocalFiles(directory, replica).restore(state, false, List.of(), marker);
        } catch (IOException e) {
          assertThat(Replica.reason(e)).isNotBlank();
          return;
        }
        assertThat(gaps).isEmpty();
        for (ReplicaFile file : state.files()) {
          if (file.size() > 0) {
            assertThat(Files.readAllBytes(directory.resolve(file.path())))
                .hasSize((int) file.size())
                .isEqualTo(Files.readAllBytes(backup.resolve(file.path())));
          }
        }
      }
    }
  }

  /** The text of a marker. It is refused, or it stays readable after the next write. */
  private record OfMarker(ReplicaState state) implements FuzzTarget {
    @Override
    public List<byte[]> seeds() {
      return List.of(
          "WRITING\n%s 1f\n%s\ncopied %s 4294967702 %s\n"
              .formatted(SEGMENT, state.id(), state.origin(), state.time())
              .getBytes(UTF_8));
    }

    @Override
    public void check(byte[] input) throws IOException {
      Path data = Files.createTempDirectory("marker");
      try {
        ReplicaMarker.open(data, LOCATION).close();
        Path markers = data.resolve(ReplicaMarker.DIRECTORY);
        Files.write(
            markers.resolve(EmptyDirectory.names(markers).getFirst()).resolve("states"), input);
        try (ReplicaMarker marker = ReplicaMarker.open(data, LOCATION)) {
          var _ = marker.hasCopied(SEGMENT, 0, state);
          marker.beforeWriting(state, state);
        } catch (IOException e) {
          assertThat(e).hasMessageStartingWith("cannot read");
          return;
        }
        try (ReplicaMarker marker = ReplicaMarker.open(data, LOCATION)) {
          assertThat(marker.hasWritten(state)).isTrue();
        }
      } finally {
        Machine.delete(data);
      }
    }
  }

  /** A path on its own, because few mutations of a state reach it. */
  private static final class OfPath implements FuzzTarget {
    @Override
    public List<byte[]> seeds() {
      return Stream.of(SEGMENT, "manifest", "audit/a", "clicks/new/a.b", "clicks/..!/../a")
          .map(path -> path.getBytes(UTF_8))
          .toList();
    }

    @Override
    public void check(byte[] input) {
      // The regular expression gives the fuzzer no feedback, so each prefix is tried too.
      for (int end = 1; end <= Math.min(input.length, 64); end++) {
        String path = new String(input, 0, end, UTF_8);
        if (ReplicaFile.isPath(path)) {
          assertStaysInside(path);
        }
      }
    }
  }

  private static void assertStaysInside(String path) {
    assertThat(path.split("/", -1)).doesNotContain("", ".", "..");
  }
}
