package gotourl.journal;

import java.io.IOException;
import java.security.SecureRandom;

/** Finishes a copy of a journal that has gaps. */
public final class DamagedCopy {

  private DamagedCopy() {}

  /**
   * Seals the last segment, so that a gap in it counts as damage and not as the torn end of the
   * journal. The copy is not marked as a backup, because an update would take the gaps for data. It
   * keeps the format of its source.
   */
  public static void finish(Disk disk) throws IOException {
    try (Disk.Reader file = disk.open(SegmentName.in(disk).last().file())) {
      if (SegmentHeader.read(file)
          instanceof SegmentHeader.Decoded.Valid(var last, _, int format)) {
        int[] check = {0};
        new SegmentScan(file, last.salt(), file.size())
            .run((buffer, at, _, _) -> check[0] = Frame.check(buffer, at));
        SegmentHeader next =
            new SegmentHeader(
                last.content(),
                last.journal(),
                last.number() + 1,
                new SecureRandom().nextLong(),
                last.epochMillis(),
                last.base(),
                file.size(),
                check[0]);
        try (Disk.Appender out = disk.create(next.fileName())) {
          out.append(next.encode(format));
          out.sync();
        }
      }
    }
    CopyDetector.end(disk);
  }
}
