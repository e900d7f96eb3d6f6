package gotourl.journal;

import gotourl.journal.ReplayListener.DamagedRange;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.NoSuchFileException;
import java.util.NavigableSet;
import java.util.Optional;

/**
 * Inspects segment files one by one, so that damage in one file does not affect the others. The
 * inspector modifies nothing, needs no lock, and can run while another process appends to the
 * journal.
 */
public final class SegmentInspector {

  /** Receives the frames and damaged ranges, in the order of files and offsets. */
  public interface Visitor {
    void segment(String file, SegmentHeader header);

    /** Receives a valid frame. The payload is only valid during the call. */
    void frame(String file, long offset, SegmentHeader segment, int kind, ByteBuffer payload);

    /** Receives a range that is unreadable or is not part of the journal. */
    void damage(DamagedRange damage);
  }

  private final Disk disk;
  private final Visitor visitor;

  public SegmentInspector(Disk disk, Visitor visitor) {
    this.disk = disk;
    this.visitor = visitor;
  }

  /** Inspects all segments, and reports any that disappear during the inspection. */
  public void inspectAll() throws IOException {
    NavigableSet<SegmentName> names = SegmentName.in(disk);
    for (SegmentName name : names) {
      try {
        inspectFile(name.file(), name.equals(names.last()), successor(name, names));
      } catch (NoSuchFileException | FileNotFoundException e) {
        visitor.damage(
            new DamagedRange(name.file(), 0, 0, "the file was deleted during the check"));
      }
    }
  }

  /** Inspects a whole file, regardless of its name. */
  public void inspectFile(String file) throws IOException {
    inspectFile(file, true, Optional.empty());
  }

  /** Returns the header of the next segment, which records the end of this one. */
  private Optional<SegmentHeader> successor(SegmentName name, NavigableSet<SegmentName> names)
      throws IOException {
    SegmentName next = names.higher(new SegmentName(name.number(), Long.MAX_VALUE));
    if (name.generation() != 0 || next == null) {
      return Optional.empty();
    }
    try (Disk.Reader reader = disk.open(next.file())) {
      return SegmentHeader.read(reader) instanceof SegmentHeader.Decoded.Valid valid
          ? Optional.of(valid.header()).filter(header -> header.first() == name.number() + 1)
          : Optional.empty();
    }
  }

  private void inspectFile(String file, boolean mayBeTorn, Optional<SegmentHeader> successor)
      throws IOException {
    try (Disk.Reader reader = disk.open(file)) {
      long size = reader.size();
      switch (SegmentHeader.read(reader)) {
        case SegmentHeader.Decoded.Damaged() ->
            visitor.damage(
                new DamagedRange(
                    file,
                    0,
                    size,
                    "both copies of the header are damaged, so no frame can be verified"));
        case SegmentHeader.Decoded.Newer(int format) ->
            visitor.damage(
                new DamagedRange(
                    file, 0, size, "format " + format + " requires a newer version of Goto"));
        case SegmentHeader.Decoded.Valid(SegmentHeader header, int damagedAt, _) -> {
          visitor.segment(file, header);
          if (damagedAt >= 0) {
            visitor.damage(
                new DamagedRange(
                    file,
                    damagedAt,
                    SegmentHeader.COPY_BYTES,
                    "this copy of the header is damaged"));
          }
          long end =
              successor
                  .filter(next -> next.journal().equals(header.journal()))
                  .map(SegmentHeader::previousEnd)
                  .orElse(size);
          SegmentHeader.Compacted compacted = header.compacted();
          long stop = Math.min(size, compacted == null ? end : compacted.end());
          new SegmentScan(reader, header.salt(), stop)
              .run(frames(file, header, mayBeTorn && compacted == null, size));
          if (stop < size) {
            visitor.damage(
                new DamagedRange(
                    file,
                    stop,
                    size - stop,
                    "trailing bytes after the end recorded in %s"
                        .formatted(compacted == null ? "the next segment" : "the header")));
          }
        }
      }
    }
  }

  private SegmentScan.Visitor frames(
      String file, SegmentHeader header, boolean mayBeTorn, long size) {
    return new SegmentScan.Visitor() {
      @Override
      public void frame(ByteBuffer buffer, int at, int bytes, long offset) {
        ByteBuffer payload = Frame.payload(buffer, at, bytes);
        visitor.frame(file, offset, header, Frame.kind(buffer, at), payload);
      }

      @Override
      public void damage(long from, long to) {
        String reason =
            mayBeTorn && to == size
                ? "incomplete frame, either torn by a crash or still being written"
                : "checksum mismatch";
        visitor.damage(new DamagedRange(file, from, to - from, reason));
      }
    };
  }
}
