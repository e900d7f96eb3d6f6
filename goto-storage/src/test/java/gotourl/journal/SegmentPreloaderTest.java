package gotourl.journal;

import static org.assertj.core.api.Assertions.assertThat;

import gotourl.journal.ReplayListener.DamagedRange;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

class SegmentPreloaderTest {

  @TempDir Path directory;

  @Test
  void intactSegmentsReportNoDamage() throws IOException {
    assertThat(damages(segments())).isEmpty();
  }

  /** Between two steps, compaction can drop a segment and give its ordinal to a new one. */
  @Test
  void aSegmentThatReplacesAHalfReadOneIsNotDamaged() throws IOException {
    Segments segments = segments().segments;
    List<DamagedRange> damages = new ArrayList<>();
    SegmentPreloader ahead = new SegmentPreloader(segments, damages::add);
    assertThat(ahead.read(10_000)).isTrue();

    segments.set(0, segments.view(2));

    assertThat(ahead.read(1_000_000)).isFalse();
    assertThat(damages).isEmpty();
  }

  /** An unreadable page must be reported as damage instead of crashing the process. */
  @Test
  @EnabledOnOs(value = OS.LINUX, disabledReason = "relies on how Linux treats a truncated mapping")
  void anUnreadablePageIsReported() throws IOException {
    TextJournal journal = segments();
    // Reading a mapped page past the end of its file fails in the same way as reading a bad sector.
    String file = SegmentHeader.fileName(1);
    try (FileChannel channel =
        FileChannel.open(directory.resolve(file), StandardOpenOption.WRITE)) {
      channel.truncate(20_000);
    }
    assertThat(damages(journal))
        .first()
        .satisfies(damage -> {
          assertThat(damage.file()).isEqualTo(file);
          assertThat(damage.reason()).isEqualTo("part of this range cannot be read from the disk");
        });
    assertThat(damages(journal)).extracting(DamagedRange::file).containsOnly(file);
  }

  /** Returns a reopened journal that has several memory-mapped segments. */
  private TextJournal segments() throws IOException {
    FileDisk disk = FileDisk.open(directory);
    TextJournal journal = TextJournal.open(disk, 50_000, 1);
    for (int i = 0; i < 50; i++) {
      journal.append(i + "x".repeat(5_000));
    }
    journal.journal.close();
    return TextJournal.open(disk, 50_000, 1);
  }

  private static List<DamagedRange> damages(TextJournal journal) {
    List<DamagedRange> damages = new ArrayList<>();
    SegmentPreloader ahead = new SegmentPreloader(journal.segments, damages::add);
    int pieces = 0;
    while (ahead.read(10_000)) {
      pieces++;
    }
    assertThat(pieces).isGreaterThan(10);
    return damages;
  }
}
