package gotourl.store.webhook;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import gotourl.fuzz.FuzzTarget;
import gotourl.fuzz.InputParts;
import gotourl.journal.Disk;
import gotourl.support.SimDisk;
import gotourl.webhook.WebhookStore;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/** Webhook records followed by garbage. All records are found, whatever the chunk size is. */
public final class EventFramesTarget implements FuzzTarget {
  @Override
  public List<byte[]> seeds() {
    byte[] record = "record".getBytes(UTF_8);
    return List.of(
        InputParts.join(
            List.of(
                record,
                new byte[4_070],
                record,
                InputParts.bytes(EventFrames.encode(List.of(record))))));
  }

  @Override
  public void check(byte[] input) throws IOException {
    List<byte[]> parts = InputParts.split(input);
    List<byte[]> records =
        parts.stream().limit(parts.size() - 1).filter(part -> part.length > 0).toList();
    ByteBuffer frames = EventFrames.encode(records);
    SimDisk disk = new SimDisk(1);
    disk.plant(
        "events",
        ByteBuffer.allocate(frames.limit() + parts.getLast().length)
            .put(frames)
            .put(parts.getLast())
            .array());
    for (int chunkBytes : new int[] {1, 4_096}) {
      List<byte[]> read = new ArrayList<>();
      try (Disk.Reader file = disk.open("events")) {
        for (long at = 0; at < file.size(); ) {
          WebhookStore.Chunk chunk = EventFrames.read(file, "events", at, file.size(), chunkBytes);
          chunk.records().forEach(record -> read.add(record.bytes()));
          assertThat(chunk.next()).isBetween(at + 1, file.size());
          at = chunk.next();
        }
      }
      assertThat(InputParts.join(read.subList(0, records.size())))
          .isEqualTo(InputParts.join(records));
    }
  }
}
