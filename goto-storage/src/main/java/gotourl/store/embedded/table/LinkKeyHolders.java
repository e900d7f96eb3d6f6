package gotourl.store.embedded.table;

import gotourl.journal.FrameReader;
import gotourl.journal.Segments;
import gotourl.store.embedded.index.LinkKeyIndex;
import gotourl.store.embedded.record.LinkFrame;

/**
 * Finds the links that have a given short code, and reports the link with the expected number
 * separately from any other link. Two links can share a code during replay after a checkpoint, or
 * after damage. Only recovery uses this class.
 */
final class LinkKeyHolders implements LinkKeyIndex.Candidate {

  private static final byte[] NO_CODE = {};

  private final LinkKeyIndex index;
  private final FrameReader reader;
  private final LinkFrame frame = new LinkFrame();

  private int domain;
  private byte[] code = NO_CODE;
  private long number;
  private long own;
  private int ownVersion;
  private boolean ownHasFields;
  private long other;
  private long otherNumber;

  LinkKeyHolders(LinkKeyIndex index, Segments segments) {
    this.index = index;
    this.reader = new FrameReader(segments);
  }

  void lookUp(long hash, int wantedDomain, byte[] wanted, long wantedNumber) {
    domain = wantedDomain;
    code = wanted;
    number = wantedNumber;
    other = LinkKeyIndex.NONE;
    own = index.find(hash, this);
  }

  @Override
  public boolean isAt(long position) {
    if (!reader.read(position)
        || !LinkFrame.isLink(reader.kind())
        || !frame.of(reader).hasKey(domain, code, code.length)) {
      return false;
    }
    if (frame.number() != number) {
      other = position;
      otherNumber = frame.number();
      return false;
    }
    ownVersion = frame.version();
    ownHasFields = frame.fieldsBytes() > 0;
    return true;
  }

  /**
   * Returns the position of the link's newest frame, or {@link LinkKeyIndex#NONE} if it has none.
   */
  long own() {
    return own;
  }

  int ownVersion() {
    return ownVersion;
  }

  boolean ownHasFields() {
    return ownHasFields;
  }

  /**
   * Returns the position of another link with the same short code, or {@link LinkKeyIndex#NONE}.
   */
  long other() {
    return other;
  }

  long otherNumber() {
    return otherNumber;
  }
}
