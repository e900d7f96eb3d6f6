package gotourl.journal;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.random.RandomGenerator;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * Repairs a journal whose losses were accepted. Each missing or damaged segment is replaced by a
 * compacted segment with the remaining frames. Conflicting files are kept under a name that the
 * journal ignores.
 *
 * <pre>
 * copy aside -> write the compacted segments -> delete the originals -> write the manifest
 * </pre>
 *
 * Each step is durable before the next one starts. After a crash in between, the operator may have
 * to accept the loss again, but nothing more is lost.
 */
record LossRepair(Disk disk, SegmentChain chain, List<RepairRange> ranges) {

  private static final int COPY_BYTES = 1 << 20;

  /**
   * A range of segment numbers to fill with a compacted segment.
   *
   * @param source the file whose frames are kept up to {@code sourceEnd}, or null if no frames
   *     survive
   */
  record RepairRange(
      long first,
      long number,
      long base,
      long previousEnd,
      int previousCheck,
      long continuedEnd,
      int continuedCheck,
      @Nullable SegmentFile source,
      long sourceEnd) {

    static RepairRange of(SegmentFile file, long end, long continuedEnd, int continuedCheck) {
      SegmentHeader header = file.header();
      return new RepairRange(
          header.first(),
          header.number(),
          header.base(),
          header.previousEnd(),
          header.previousCheck(),
          continuedEnd,
          continuedCheck,
          file,
          end);
    }
  }

  void run(UUID journal, int content, InstantSource clock, RandomGenerator random)
      throws IOException {
    List<String> replaced = new ArrayList<>(chain.misplaced());
    for (RepairRange range : ranges) {
      if (range.source != null) {
        replaced.add(range.source.name());
      }
    }
    for (String name : replaced) {
      copyAside(name);
    }
    for (RepairRange range : ranges) {
      fill(range, journal, content, clock, random);
    }
    for (String name : replaced) {
      disk.delete(name);
    }
    disk.sync();
    SegmentChain.read(disk, content).manifest().write(disk);
  }

  private void fill(
      RepairRange range, UUID journal, int content, InstantSource clock, RandomGenerator random)
      throws IOException {
    SegmentFile source = range.source;
    SegmentHeader header =
        new SegmentHeader(
            content,
            journal,
            range.number,
            random.nextLong(),
            source == null ? clock.millis() : source.header().epochMillis(),
            range.base,
            range.previousEnd,
            range.previousCheck,
            new SegmentHeader.Compacted(
                chain.maxGeneration() + 1,
                range.first,
                0,
                range.continuedEnd,
                range.continuedCheck));
    try (CompactedSegment segment = new CompactedSegment(header)) {
      if (source != null) {
        copyFrames(source, range.sourceEnd, segment);
      }
      segment.write(disk);
    }
  }

  private void copyFrames(SegmentFile source, long end, CompactedSegment to) throws IOException {
    try (Disk.Reader reader = disk.open(source.name())) {
      new SegmentScan(reader, source.header().salt(), end)
          .run((buffer, at, bytes, _) -> {
            ByteBuffer payload = Frame.payload(buffer, at, bytes);
            byte[] copy = new byte[payload.remaining()];
            payload.get(copy);
            to.append(Frame.kind(buffer, at), copy, copy.length);
          });
    }
  }

  /** Copies a file to a name derived from its checksum, so that a retry creates no second copy. */
  private void copyAside(String name) throws IOException {
    CRC32C crc = new CRC32C();
    long size;
    try (Disk.Reader reader = disk.open(name)) {
      size = reader.size();
      ByteBuffer chunk = ByteBuffer.allocate(COPY_BYTES);
      for (long at = 0; at < size; at += chunk.limit()) {
        chunk.clear();
        reader.read(chunk, at);
        crc.update(chunk.flip());
      }
    }
    DiskFiles.copy(disk, name, 0, size, asideName(name, crc.getValue()));
  }

  static String asideName(String name, long crc) {
    return name.replace(".seg", ".aside-%08x".formatted(crc));
  }
}
