package gotourl.replica;

import static java.nio.charset.StandardCharsets.UTF_8;

import gotourl.crypto.Sha256;
import gotourl.io.HostName;
import gotourl.journal.Journal;
import gotourl.journal.JournalFiles;
import gotourl.json.JsonReader;
import gotourl.json.JsonTree;
import gotourl.replica.ReplicaFile.Extent;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.nio.file.Path;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.Base64;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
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
 * @param writer see {@link #writerOf}. It is {@link #STOPPED} in a server's last state, and empty
 *     in the states of version 0.5.0.
 */
record ReplicaState(String id, UUID journal, Instant time, List<ReplicaFile> files, String writer) {

  static final String STOPPED = "stopped";

  private static final int ORIGIN_DIGITS = 8;

  static final int FORMAT = 1;

  /** Limits the decompressed text, which takes less than 1 MB for 100 million links. */
  private static final int MAX_TEXT_BYTES = 32 << 20;

  ReplicaState {
    files = List.copyOf(files);
  }

  /** Returns the start of the ID, which each state inherits. A recreated replica has another. */
  String origin() {
    return id.substring(0, Math.min(ORIGIN_DIGITS, id.length()));
  }

  /** Identifies a directory on this machine. A cloned machine has another hardware address. */
  static String writerOf(Path data) throws IOException {
    String writer = HostName.read() + "\n" + data.toRealPath();
    return HexFormat.of().toHexDigits(Sha256.prefixOf(writer + hardwareAddress()));
  }

  private static String hardwareAddress() {
    try {
      for (NetworkInterface each :
          NetworkInterface.networkInterfaces()
              .sorted(Comparator.comparingInt(NetworkInterface::getIndex))
              .toList()) {
        byte[] address = each.getHardwareAddress();
        if (address != null) {
          return HexFormat.of().formatHex(address);
        }
      }
      return "";
    } catch (SocketException unknown) {
      return UUID.randomUUID().toString(); // It matches no other writer.
    }
  }

  /** Returns whether the writer may be running, given that the caller has locked this directory. */
  boolean mayHaveOtherWriter(Path data) throws IOException {
    return !writer.equals(STOPPED) && !writer.equals(writerOf(data));
  }

  List<ReplicaFile> files(boolean onlyJournal) {
    return files.stream().filter(file -> !onlyJournal || file.isOfJournal()).toList();
  }

  Optional<ReplicaFile> lastSegmentWithFrames() {
    return files.reversed().stream()
        .filter(file -> Journal.isSegment(file.path()) && JournalFiles.hasFrames(file.size()))
        .findFirst();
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
    state.put("writer", writer);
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
        "path",
        file.path(),
        "identity",
        file.identity(),
        "extents",
        extents,
        "tail",
        file.tail(),
        "start",
        file.start());
  }

  /** Decodes the object with this key. */
  static ReplicaState decode(String key, byte[] bytes) throws IOException {
    Map<String, @Nullable Object> state;
    try (InputStream in = new GZIPInputStream(new ByteArrayInputStream(bytes))) {
      state = JsonReader.object(new String(in.readNBytes(MAX_TEXT_BYTES), UTF_8)).orElse(Map.of());
    } catch (IOException e) {
      throw new DamagedObjectException(key, "is damaged", e);
    }
    try {
      long format = JsonTree.count(state, "format");
      if (format > FORMAT) {
        throw ReplicaException.refused(
            "it has format %d, but this version of Goto supports formats up to %d"
                .formatted(format, FORMAT));
      }
      String id = JsonTree.text(state, "id");
      if (!id.matches("\\w+")) {
        throw new IllegalArgumentException("invalid ID: " + id);
      }
      Instant time = Instant.parse(JsonTree.text(state, "time"));
      var _ = time.toEpochMilli(); // This throws if the time is out of range.
      return new ReplicaState(
          id,
          UUID.fromString(JsonTree.text(state, "journal")),
          time,
          JsonTree.objects(state.get("files")).stream().map(ReplicaState::file).toList(),
          JsonTree.text(state, "writer"));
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
        path,
        JsonTree.text(file, "identity"),
        extents,
        base64(file, "tail"),
        base64(file, "start"));
  }

  private static String base64(Map<String, @Nullable Object> file, String name) {
    var _ = Base64.getDecoder().decode(JsonTree.text(file, name));
    return JsonTree.text(file, name);
  }
}
