package gotourl.journal;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import gotourl.fuzz.InputParts;
import gotourl.support.SimDisk;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.zip.CRC32C;

/** Converts between the files of a journal and an input whose parts have no checksums. */
public final class JournalInput {
  // The first byte of a part is one of these, or the kind of a frame.
  private static final int HEADER = 0x7f;
  private static final int MANIFEST = 0x7e;
  private static final int BACKUP = 0x7d;
  private static final int GARBAGE = 0x7c;

  /** Damages the previous frame. */
  private static final int FLIP = 0x7b;

  private static final int HEADER_BYTES = SegmentHeader.COPY_BYTES - Integer.BYTES;

  private JournalInput() {}

  public static byte[] of(SimDisk disk) throws IOException {
    List<byte[]> parts = new ArrayList<>();
    for (SegmentName name : SegmentName.in(disk)) {
      try (Disk.Reader file = disk.open(name.file())) {
        SegmentHeader header = ((SegmentHeader.Decoded.Valid) SegmentHeader.read(file)).header();
        parts.add(InputParts.tagged(HEADER, header.encode().limit(HEADER_BYTES)));
        new SegmentScan(file, header.salt(), file.size())
            .run((buffer, at, bytes, _) ->
                parts.add(
                    InputParts.tagged(
                        Frame.kind(buffer, at) | Frame.SYNCED_BEFORE,
                        Frame.payload(buffer, at, bytes))));
        CopyRecord.of(header).write(disk);
      }
    }
    parts.add(InputParts.tagged(BACKUP, ByteBuffer.wrap(disk.bytes(CopyRecord.FILE))));
    String text = DiskFiles.read(disk, Manifest.NAME);
    if (text != null) {
      parts.add(
          InputParts.tagged(
              MANIFEST, ISO_8859_1.encode(text.substring(0, text.indexOf("check ")))));
    }
    return InputParts.join(parts);
  }

  /** Returns the input with a damaged frame in the middle, and a torn write at the end. */
  public static byte[] damaged(byte[] input) {
    List<byte[]> parts = new ArrayList<>(InputParts.split(input));
    parts.add(parts.size() / 2, new byte[] {FLIP});
    parts.add(new byte[] {GARBAGE, 1, 2, 3});
    return InputParts.join(parts);
  }

  public static SimDisk toDisk(byte[] input) throws IOException {
    SimDisk disk = new SimDisk(1);
    Map<String, ByteBuffer> segments = new HashMap<>();
    ByteBuffer out = ByteBuffer.allocate(2 * input.length + SegmentHeader.BYTES).position(1);
    long salt = 0;
    for (byte[] part : InputParts.split(input)) {
      if (part.length == 0) {
        continue;
      }
      byte[] rest = InputParts.rest(part);
      switch (part[0]) {
        case HEADER -> {
          byte[] copy = Arrays.copyOf(rest, HEADER_BYTES);
          out = ByteBuffer.allocate(out.capacity()).order(ByteOrder.LITTLE_ENDIAN);
          out.put(copy).putInt(InputParts.crc32c(copy)).put(copy).putInt(InputParts.crc32c(copy));
          String name = SegmentHeader.fileName(segments.size() + 1);
          if (SegmentHeader.decode(out) instanceof SegmentHeader.Decoded.Valid valid) {
            assertThat(SegmentHeader.decode(valid.header().encode())).isEqualTo(valid);
            salt = valid.header().salt();
            name =
                segments.containsKey(valid.header().fileName()) ? name : valid.header().fileName();
          }
          segments.put(name, out);
        }
        case MANIFEST ->
            disk.plant(
                Manifest.NAME,
                "%scheck %08x\n"
                    .formatted(new String(rest, ISO_8859_1), InputParts.crc32c(rest))
                    .getBytes(ISO_8859_1));
        case BACKUP -> {
          disk.plant(CopyRecord.FILE, rest);
          CopyTime.write(disk, Instant.EPOCH);
        }
        case GARBAGE -> out.put(rest);
        case FLIP -> out.put(out.position() - 1, (byte) (out.get(out.position() - 1) ^ 1));
        default -> {
          byte[] frame = new byte[Frame.MAX_OVERHEAD + rest.length];
          out.put(
              frame,
              0,
              Frame.encode(
                  frame,
                  part[0],
                  rest,
                  rest.length,
                  Frame.mask(salt, out.position()),
                  new CRC32C()));
        }
      }
    }
    segments.forEach((name, bytes) -> disk.plant(name, InputParts.bytes(bytes.flip())));
    return disk;
  }

  /** Asserts that this is the error with which a journal refuses to open. */
  public static void assertRefusal(IOException e) {
    assertThat(e).isInstanceOf(BrokenJournalException.class);
  }
}
