package gotourl.replica;

import static java.nio.charset.StandardCharsets.UTF_8;

import gotourl.json.JsonReader;
import gotourl.json.JsonTree;
import gotourl.replica.ReplicaFile.Extent;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;
import org.jspecify.annotations.Nullable;

/**
 * The list of all files in a replica at one time. See docs/internals/replica.md.
 *
 * @param id a random text that is new for each write, and tells its writer that the state is its
 *     own
 * @param time the state has every change to links that was acknowledged before this time
 * @param files the files, or none until the first upload is complete
 */
record ReplicaState(String id, UUID journal, Instant time, List<ReplicaFile> files) {

  static final int FORMAT = 1;

  /** Limits the decompressed text, which takes less than 1 MB for 100 million links. */
  private static final int MAX_TEXT_BYTES = 32 << 20;

  ReplicaState {
    files = List.copyOf(files);
  }

  Stream<String> objects() {
    return files.stream().flatMap(ReplicaFile::objects);
  }

  /** Returns the objects that are missing from a listing, or too short. */
  Stream<String> lostObjects(Map<String, Long> sizes) {
    return files.stream()
        .flatMap(file -> file.extents().stream())
        .filter(extent -> sizes.getOrDefault(extent.object(), 0L) < extent.size())
        .map(Extent::object);
  }

  byte[] encode() throws IOException {
    Map<String, Object> state = new LinkedHashMap<>();
    state.put("format", FORMAT);
    state.put("id", id);
    state.put("journal", journal.toString());
    state.put("time", time);
    state.put("files", files.stream().map(ReplicaState::json).toList());
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (OutputStream out = new GZIPOutputStream(bytes)) {
      out.write(JsonTree.write(state).getBytes(UTF_8));
    }
    return bytes.toByteArray();
  }

  private static Map<String, Object> json(ReplicaFile file) {
    List<Map<String, ?>> extents =
        file.extents().stream()
            .<Map<String, ?>>map(each ->
                Map.of("object", each.object(), "size", each.size(), "crc32c", each.checksum()))
            .toList();
    return Map.of(
        "path", file.path(), "identity", file.identity(), "extents", extents, "tail", file.tail());
  }

  /** Decodes the object with this key. */
  static ReplicaState decode(String key, byte[] bytes) throws IOException {
    Map<String, @Nullable Object> state;
    try (InputStream in = new GZIPInputStream(new ByteArrayInputStream(bytes))) {
      state = JsonReader.object(new String(in.readNBytes(MAX_TEXT_BYTES), UTF_8)).orElse(Map.of());
    } catch (IOException e) {
      throw new DamagedObjectException(key, "is damaged", e);
    }
    long format = JsonTree.count(state, "format");
    if (format > FORMAT) {
      throw ReplicaException.refused(
          "it has format %d, but this version of Goto supports formats up to %d"
              .formatted(format, FORMAT));
    }
    try {
      return new ReplicaState(
          JsonTree.text(state, "id"),
          UUID.fromString(JsonTree.text(state, "journal")),
          Instant.parse(JsonTree.text(state, "time")),
          JsonTree.objects(state.get("files")).stream().map(ReplicaState::file).toList());
    } catch (IllegalArgumentException | DateTimeException | ArithmeticException e) {
      throw new DamagedObjectException(key, "is not a valid state", e);
    }
  }

  private static ReplicaFile file(Map<String, @Nullable Object> file) {
    String path = JsonTree.text(file, "path");
    if (!ReplicaFile.isPath(path)) {
      throw new IllegalArgumentException("invalid path: " + path);
    }
    List<Extent> extents =
        JsonTree.objects(file.get("extents")).stream()
            .map(each ->
                new Extent(
                    JsonTree.text(each, "object"),
                    Math.toIntExact(JsonTree.count(each, "size")),
                    JsonTree.count(each, "crc32c")))
            .toList();
    return new ReplicaFile(
        path, JsonTree.text(file, "identity"), extents, JsonTree.text(file, "tail"));
  }
}
