package gotourl.store.embedded.repair;

import static org.assertj.core.api.Assertions.assertThat;

import gotourl.fuzz.FuzzTarget;
import gotourl.io.EmptyDirectory;
import gotourl.io.MalformedRecordException;
import gotourl.journal.CopyRefusedException;
import gotourl.journal.CopyTime;
import gotourl.journal.JournalInput;
import gotourl.journal.ReplayListener;
import gotourl.journal.SegmentHeader;
import gotourl.journal.SegmentInspector;
import gotourl.link.Link;
import gotourl.store.embedded.EmbeddedStore;
import gotourl.store.embedded.OpenException;
import gotourl.store.embedded.index.NumberIndex;
import gotourl.store.embedded.record.LinkFrame;
import gotourl.store.embedded.search.SimStore;
import gotourl.support.SimDisk;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;

/** A journal is either refused, or the server starts with the links that verification finds. */
public final class SegmentsTarget implements FuzzTarget {
  public static final InstantSource CLOCK =
      InstantSource.fixed(Instant.parse("2027-01-01T00:00:00Z"));

  private static final Path GOLDEN = Path.of("goto-storage/src/test/resources/golden");

  /** Higher link numbers are valid, but a scan takes time in proportion to the highest one. */
  private static final long MAX_NUMBERS = 1 << 14;

  public static List<SimDisk> goldenJournals() throws IOException {
    List<SimDisk> disks = new ArrayList<>();
    for (String journal : new TreeSet<>(EmptyDirectory.names(GOLDEN))) {
      disks.add(new SimDisk(1));
      for (String name : EmptyDirectory.names(GOLDEN.resolve(journal))) {
        disks.getLast().plant(name, Files.readAllBytes(GOLDEN.resolve(journal).resolve(name)));
      }
    }
    return disks;
  }

  @Override
  public List<byte[]> seeds() throws IOException {
    List<byte[]> seeds = new ArrayList<>();
    for (SimDisk disk : goldenJournals()) {
      seeds.add(JournalInput.of(disk));
      seeds.add(JournalInput.damaged(seeds.getLast()));
    }
    return seeds;
  }

  @Override
  public void check(byte[] input) throws IOException {
    SimDisk disk = JournalInput.toDisk(input);
    try {
      assertThat(CopyTime.read(disk).orElse(Instant.EPOCH)).isEqualTo(Instant.EPOCH);
    } catch (CopyRefusedException e) {
      assertThat(e).message().isNotBlank();
    }
    HighestNumber highest = new HighestNumber();
    SegmentInspector inspector = new SegmentInspector(disk, highest);
    inspector.inspectAll();
    // That stops at the end which the next segment records, but recovery ignores a stale segment.
    for (String file : disk.list()) {
      inspector.inspectFile(file);
    }
    if (highest.number > MAX_NUMBERS) {
      return;
    }
    try (Snapshot verified = Snapshot.read(disk, _ -> {});
        EmbeddedStore store = SimStore.openAccepting(disk, CLOCK)) {
      assertThat(store.tables().links().byNumber().all().toList())
          .isEqualTo(verified.tables().links().byNumber().all().toList());
      for (Link link : SimStore.links(store)) {
        assertThat(link.number()).isLessThan(store.nextNumber());
        assertThat(link).isEqualTo(verified.tables().links().find(link.number()));
      }
    } catch (OpenException e) {
      assertThat(e).hasMessageContaining("identity records");
    } catch (IOException e) {
      JournalInput.assertRefusal(e);
    }
  }

  private static final class HighestNumber implements SegmentInspector.Visitor {
    long number;

    @Override
    public void frame(
        String file, long offset, SegmentHeader segment, int kind, ByteBuffer payload) {
      try {
        long next = LinkFrame.isLink(kind) ? new LinkFrame().number(segment, kind, payload) : 0;
        number = next > NumberIndex.MAX_NUMBER ? number : Math.max(number, next);
      } catch (MalformedRecordException _) {
        // Recovery reports this frame.
      }
    }

    @Override
    public void segment(String file, SegmentHeader header) {}

    @Override
    public void damage(ReplayListener.DamagedRange damage) {}
  }
}
