package gotourl.journal;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import gotourl.support.SimDisk;
import java.io.IOException;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class MalformedJournalTest {
  @Test
  void aHeaderWithANegativeOffsetIsDamaged() {
    SegmentHeader header = new SegmentHeader(1, new UUID(1, 2), 3, 4, 0, 5, -6, 7);

    assertThat(SegmentHeader.decode(header.encode()))
        .isEqualTo(new SegmentHeader.Decoded.Damaged());
  }

  @Test
  void aBackupRecordWithAnInvalidIdIsRefused() throws IOException {
    SimDisk disk = new SimDisk(1);
    new CopyRecord(new UUID(1, 2), 3, 4).write(disk);
    DiskFiles.write(
        disk, CopyRecord.FILE, new String(disk.bytes(CopyRecord.FILE), UTF_8).replace('-', '0'));

    assertThatThrownBy(() -> CopyRecord.read(disk)).isInstanceOf(CopyRefusedException.class);
  }
}
