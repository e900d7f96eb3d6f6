package gotourl.store.embedded.table;

import gotourl.io.MalformedRecordException;
import gotourl.journal.FrameReader;
import gotourl.journal.Segments;
import gotourl.link.code.CodeBatch;
import gotourl.link.code.LinkKey;
import gotourl.store.embedded.index.LinkKeyIndex;
import gotourl.store.embedded.record.LinkFrame;
import gotourl.store.embedded.record.LinkKeyHash;
import gotourl.store.embedded.record.LinkKeyHash.HashedKey;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;

/**
 * Looks up the newest frame of a short code. The index only returns candidates, which are checked
 * against the journal. Not thread-safe.
 *
 * <p>After {@link #find} has returned true, {@link #frame} holds that frame until the next call.
 */
public final class Lookup implements LinkKeyIndex.Candidate {

  private static final Logger LOG = System.getLogger(Lookup.class.getName());

  private static final byte[] NO_CODE = {};

  private final LinkKeyIndex index;
  private final FrameReader reader;
  private final byte[] ascii = new byte[LinkKey.MAX_CODE_BYTES];
  private final LinkFrame frame = new LinkFrame();

  private long[] hashes = {};
  private long[] positions = {};
  private int domain;
  private byte[] code = NO_CODE;
  private int codeBytes;
  private long position = LinkKeyIndex.NONE;

  /** The position of an unreadable frame that may belong to the requested short code. */
  private long unreadable;

  Lookup(LinkKeyIndex index, Segments segments) {
    this.index = index;
    this.reader = new FrameReader(segments);
  }

  /**
   * Finds the newest frame of a short code. Returns false if there is none or it cannot be read.
   */
  public boolean find(HashedKey key) {
    domain = key.key().domain();
    code = key.code();
    codeBytes = code.length;
    return find(key.hash());
  }

  /** Like {@link #find(HashedKey)}, but does not allocate if the code is ASCII. */
  boolean find(LinkKey key, LinkKeyHash hash) {
    String text = key.code();
    if (text.length() > ascii.length) {
      return find(hash.of(key));
    }
    for (int i = 0; i < text.length(); i++) {
      char c = text.charAt(i);
      if (c >= 0x80) {
        return find(hash.of(key));
      }
      ascii[i] = (byte) c;
    }
    domain = key.domain();
    code = ascii;
    codeBytes = text.length();
    return find(hash.of(domain, code, 0, codeBytes));
  }

  /** Each step is a separate short loop, so that the CPU can run its iterations in parallel. */
  void prefetch(CodeBatch codes, LinkKeyHash hash) {
    int count = codes.size();
    if (hashes.length < count) {
      hashes = new long[count];
      positions = new long[count];
    }
    for (int i = 0; i < count; i++) {
      hashes[i] = hash.of(codes.domain(i), codes.bytes(), codes.start(i), codes.length(i));
    }
    index.guessPositions(hashes, positions, count);
    reader.prefetch(positions, count);
  }

  private boolean find(long hash) {
    long unreadableBefore;
    unreadable = LinkKeyIndex.NONE;
    do {
      unreadableBefore = unreadable;
      unreadable = LinkKeyIndex.NONE;
      position = index.find(hash, this);
      // Retry after an unreadable frame. The retry finds a frame that was moved during the read,
      // but fails again at the same position if the frame is damaged.
    } while (position == LinkKeyIndex.NONE
        && unreadable != LinkKeyIndex.NONE
        && unreadable != unreadableBefore);
    return position != LinkKeyIndex.NONE;
  }

  @Override
  public boolean isAt(long candidate) {
    try {
      if (reader.read(candidate) && LinkFrame.isLink(reader.kind())) {
        return frame.of(reader).hasKey(domain, code, codeBytes);
      }
    } catch (MalformedRecordException e) {
      LOG.log(Level.DEBUG, "a frame has a valid checksum but is not a valid link", e);
    }
    unreadable = candidate;
    return false;
  }

  /** Returns whether the last lookup failed because of a damaged frame. */
  boolean isDamaged() {
    return position == LinkKeyIndex.NONE && unreadable != LinkKeyIndex.NONE;
  }

  long damagedPosition() {
    return unreadable;
  }

  long position() {
    return position;
  }

  public LinkFrame frame() {
    return frame;
  }
}
