package gotourl.store.embedded;

import gotourl.journal.Batch;
import gotourl.journal.Journal;
import gotourl.journal.Save;
import gotourl.journal.Save.Refusal;
import gotourl.journal.SaveLoop;
import gotourl.journal.SegmentHeader;
import gotourl.journal.Segments;
import gotourl.journal.SyncPolicy;
import gotourl.store.embedded.record.LinkKeyHash;
import gotourl.store.embedded.record.RecordCodec;
import gotourl.store.embedded.table.CheckpointFile;
import gotourl.store.embedded.table.Recovery;
import gotourl.store.embedded.table.StoreTables;
import gotourl.store.embedded.table.TableReplay;
import gotourl.support.SimDisk;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.InstantSource;
import java.util.Random;

/** Appends arbitrary frames with valid checksums to a journal. */
public final class ArbitraryFrames {

  private ArbitraryFrames() {}

  /** A frame to append. */
  public interface Frame {
    /** Writes the payload, and returns the frame's kind. */
    int write(ByteBuffer out, SegmentHeader segment);
  }

  /** Appends the frames and deletes the checkpoint. No store may be open on the disk. */
  public static void append(SimDisk disk, Frame... frames) throws IOException {
    InstantSource clock = InstantSource.system();
    Random random = new Random(7);
    try (Segments segments = new Segments()) {
      StoreTables tables = new StoreTables(segments, LinkKeyHash.random(random));
      Journal journal =
          Journal.open(
              disk,
              Journal.Options.of(RecordCodec.CONTENT, SyncPolicy.ALWAYS),
              segments,
              new TableReplay(new Recovery(tables, line -> {}), tables, clock, null),
              clock,
              random);
      SaveLoop loop = new SaveLoop(journal, new SaveLoop.Options(1, 1 << 20), () -> {});
      loop.submit(new Frames(frames));
      loop.saveOnce();
      journal.close();
    }
    if (disk.list().contains(CheckpointFile.NAME)) {
      disk.remove(CheckpointFile.NAME);
    }
  }

  private static final class Frames extends Save {
    private final Frame[] frames;

    Frames(Frame[] frames) {
      super(1 << 16);
      this.frames = frames;
    }

    @Override
    protected void decide(Batch batch) {
      ByteBuffer payload = ByteBuffer.allocate(1 << 12);
      for (Frame frame : frames) {
        int kind = frame.write(payload.clear(), batch.segment());
        batch.append(kind, payload.array(), payload.position());
      }
    }

    @Override
    protected void publish() {}

    @Override
    protected void acknowledge() {}

    @Override
    protected void refuse(Refusal refusal) {
      throw new AssertionError(refusal);
    }

    @Override
    protected void fail(RuntimeException defect) {
      throw defect;
    }
  }
}
