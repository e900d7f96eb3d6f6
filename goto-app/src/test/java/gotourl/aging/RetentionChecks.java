package gotourl.aging;

import static gotourl.aging.Installation.REPLICA_DAYS;
import static gotourl.json.JsonTree.objects;
import static gotourl.json.JsonTree.text;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import gotourl.aging.Markers.Marker;
import gotourl.aging.Markers.Rule;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Base64;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.zip.GZIPInputStream;

/**
 * Checks that the files have every marker that must be kept, and none that must be erased. The
 * first half also proves that the search can see each kind of data.
 */
final class RetentionChecks {
  /** Hourly work runs only twice in a simulated day, and an erasure can take several rounds. */
  private static final int SLACK_DAYS = 2;

  private final Installation installation;
  private final Markers markers;
  private final Set<Marker> seen = new HashSet<>();
  private final Map<Rule, Integer> erased = new EnumMap<>(Rule.class);

  RetentionChecks(Installation installation, Markers markers) {
    this.installation = installation;
    this.markers = markers;
  }

  void check(LocalDate today) throws IOException {
    Path data = installation.data();
    Map<String, Path> inData = search(data);
    Map<String, Path> inReplica = searchReplica();
    Map<String, Path> inEvents = search(data.resolve("webhooks"));
    LocalDate due = today.minusDays(SLACK_DAYS);
    for (Marker marker : markers.all()) {
      if (marker.created.isBefore(today.minusDays(1)) && today.isBefore(marker.keptUntil)) {
        assertThat(inData.get(marker.text)).as("the file with %s", marker).isNotNull();
        assertThat(inReplica.get(marker.text)).as("the object with %s", marker).isNotNull();
        seen.add(marker);
      }
      if (marker.erasedBy.isBefore(due)) {
        requireAbsent(marker, inData);
      }
      if (marker.erasedBy.plusDays(REPLICA_DAYS + SLACK_DAYS).isBefore(due)) {
        requireAbsent(marker, inReplica);
        if (seen.remove(marker)) {
          erased.merge(marker.rule, 1, Integer::sum);
        }
      }
      if (marker.rule == Rule.CLICK_DAYS
          && marker.created.plusDays(Ledger.WEBHOOK_DAYS).isBefore(due)) {
        requireAbsent(marker, inEvents);
      }
    }
    assertThat(inEvents).as("markers in recent webhook events").isNotEmpty();
    assertThat(data.resolve("visitor-salt")).content().startsWith(today.toString());
    assertThat(Installation.files(installation.replica().resolve("states")))
        .hasSizeBetween(REPLICA_DAYS - 1, REPLICA_DAYS);
  }

  /** Returns how many markers were first found in both places, and later in neither. */
  Map<Rule, Integer> erased() {
    return erased;
  }

  private static void requireAbsent(Marker marker, Map<String, Path> found) {
    if (found.containsKey(marker.text)) {
      throw new AssertionError(found.get(marker.text) + " still has " + marker);
    }
  }

  /** Returns a file for each marker. It skips the jobs, which are limited by number, not by age. */
  private static Map<String, Path> search(Path directory) throws IOException {
    Map<String, Path> found = new HashMap<>();
    for (Path file : Installation.files(directory)) {
      if (!file.startsWith(directory.resolve("jobs"))) {
        Markers.findIn(read(file)).forEach(text -> found.put(text, file));
      }
    }
    return found;
  }

  /** Searches all objects, and the files of each state as in docs/internals/replica.md. */
  private Map<String, Path> searchReplica() throws IOException {
    Path replica = installation.replica();
    Map<String, Path> found = search(replica);
    List<Path> states = new ArrayList<>(Installation.files(replica.resolve("states")));
    states.add(replica.resolve("goto-replica"));
    Set<Map<?, ?>> searched = new HashSet<>();
    for (Path state : states) {
      try (InputStream in = new GZIPInputStream(Files.newInputStream(state))) {
        for (var file : objects(Client.parse(new String(in.readAllBytes(), UTF_8)).get("files"))) {
          if (searched.add(file)) {
            Markers.findIn(assemble(file)).forEach(text -> found.put(text, state));
          }
        }
      }
    }
    return found;
  }

  private byte[] assemble(Map<?, ?> file) throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    for (var extent : objects(file.get("extents"))) {
      Files.copy(installation.replica().resolve("data", text(extent, "object")), bytes);
    }
    bytes.writeBytes(Base64.getDecoder().decode(text(file, "tail")));
    return bytes.toByteArray();
  }

  private static byte[] read(Path file) throws IOException {
    try {
      return Files.readAllBytes(file);
    } catch (NoSuchFileException renamed) {
      return new byte[0];
    }
  }
}
