package gotourl.support;

import gotourl.journal.Disk;
import gotourl.journal.ReplayListener.DamagedRange;
import gotourl.journal.SegmentHeader;
import gotourl.journal.SegmentInspector;
import java.io.IOException;
import java.nio.ByteBuffer;

/** All frames of all segments as they lie there, which must be whole. */
public final class Frames {

  /** Is told of each. */
  public interface Visitor {
    /**
     * A valid frame.
     *
     * @param payload valid during the call only
     */
    void frame(SegmentHeader segment, int kind, ByteBuffer payload);
  }

  private Frames() {}

  /** In the order of the journal. */
  public static void visit(Disk disk, Visitor visitor) throws IOException {
    new SegmentInspector(
            disk,
            new SegmentInspector.Visitor() {
              @Override
              public void segment(String file, SegmentHeader header) {}

              @Override
              public void frame(
                  String file, long offset, SegmentHeader segment, int kind, ByteBuffer payload) {
                visitor.frame(segment, kind, payload);
              }

              @Override
              public void damage(DamagedRange damage) {
                throw new AssertionError(damage);
              }
            })
        .inspectAll();
  }
}
