package gotourl.store.audit;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import gotourl.audit.AuditChange;
import gotourl.audit.AuditEvent;
import gotourl.audit.AuditIds;
import gotourl.audit.AuditParty;
import gotourl.fuzz.FuzzTarget;
import gotourl.fuzz.InputParts;
import gotourl.json.JsonReader;
import gotourl.support.SimDisk;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * The lines of an audit file. A scan skips malformed ones, and still finds another file's event.
 */
public final class AuditTarget implements FuzzTarget {
  private static AuditEvent event(long second) {
    return new AuditEvent(
        AuditIds.at(Instant.ofEpochSecond(second)),
        "user.updated",
        AuditParty.user(2, "Ada"),
        "192.0.2.1",
        AuditParty.domain("a.example"),
        List.of(new AuditChange("name", "a", List.of(true))),
        Map.of("method", "password"),
        false);
  }

  @Override
  public List<byte[]> seeds() {
    return List.of((event(1).text() + "\n" + event(3).text()).getBytes(UTF_8));
  }

  @Override
  public void check(byte[] input) throws IOException {
    StringBuilder lines = new StringBuilder();
    new String(input, ISO_8859_1)
        .lines()
        .forEach(line ->
            lines.append(
                "%08x %s\n".formatted(InputParts.crc32c(line.getBytes(ISO_8859_1)), line)));
    SimDisk disk = new SimDisk(1);
    disk.plant(event(1).id() + ".events", lines.toString().getBytes(ISO_8859_1));
    disk.plant(event(2).id() + ".events", AuditLines.encode(event(2)));
    List<AuditEvent> events = new ArrayList<>();
    try (AuditFiles files = new AuditFiles(disk, () -> {}, Long.MAX_VALUE)) {
      files.scan(AuditIds.MIN, AuditIds.MAX, events::add);
    }
    assertThat(events.reversed().stream().map(AuditEvent::id).toList())
        .isSorted()
        .doesNotHaveDuplicates()
        .contains(event(2).id());
    for (AuditEvent event : events) {
      assertThat(AuditEvent.parse(JsonReader.read(event.text())).text()).isEqualTo(event.text());
    }
  }
}
