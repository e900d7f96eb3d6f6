package gotourl.store.embedded;

import gotourl.io.MalformedRecordException;
import gotourl.io.Varint;
import gotourl.link.code.Accents;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.function.IntConsumer;

/**
 * Reads the parts of a {@link LinkFrame} that filters test. Unlike {@link LinkFrameCodec}, it does
 * not allocate, because a search tests millions of frames. Not thread-safe.
 */
final class FrameFields {

  /** A copy of the code with its length prefix, the fields with theirs, and the target. */
  private ByteBuffer in = ByteBuffer.allocate(0);

  private int codeEnd;
  private int titleAt;
  private int titleEnd;
  private int noteAt;
  private int noteEnd;
  private int tagsAt;
  private int tagsEnd;
  private int ownerAt;
  private int ownerEnd;
  private int targetAt;
  private long flags;
  private long author;
  private boolean hasMovedTo;
  private boolean isArchived;

  /**
   * Locates the parts of a frame. Returns false if its fields are malformed.
   *
   * @param payloadBytes the size of the payload that the frame was parsed from
   */
  boolean read(LinkFrame frame, int payloadBytes) {
    if (payloadBytes > in.capacity()) {
      in = ByteBuffer.allocate(2 * payloadBytes);
    }
    frame.copyRest(in.clear());
    in.flip();
    codeEnd = 1 + Byte.toUnsignedInt(in.get());
    titleAt = titleEnd = noteAt = noteEnd = tagsAt = tagsEnd = ownerAt = ownerEnd = 0;
    flags = 0;
    hasMovedTo = false;
    isArchived = false;
    author = LinkFrameCodec.NONE.author();
    in.position(codeEnd);
    try {
      boolean hasFields = (frame.frameKind() & RecordCodec.HAS_FIELDS) != 0;
      int fieldsBytes = hasFields ? (int) Varint.read(in) : 0;
      targetAt = in.position() + fieldsBytes;
      while (in.position() < targetAt) {
        readField();
      }
      return true;
    } catch (MalformedRecordException malformed) {
      return false;
    }
  }

  private void readField() {
    long tag = Varint.read(in);
    long length = Varint.read(in);
    int at = in.position();
    if (length < 0 || length > targetAt - at) {
      throw new MalformedRecordException("a field is truncated");
    }
    int end = at + (int) length;
    if (tag == LinkFrameCodec.FLAGS) {
      flags = Varint.read(in);
    } else if (tag == LinkFrameCodec.AUTHOR) {
      author = Varint.read(in);
    } else if (tag == LinkFrameCodec.MOVED_TO) {
      hasMovedTo = true;
    } else if (tag == LinkFrameCodec.ARCHIVED) {
      isArchived = length == 1 && in.get() == 1;
    } else if (tag == LinkFrameCodec.TITLE) {
      titleAt = at;
      titleEnd = end;
    } else if (tag == LinkFrameCodec.NOTE) {
      noteAt = at;
      noteEnd = end;
    } else if (tag == LinkFrameCodec.OWNER) {
      ownerAt = at;
      ownerEnd = end;
    } else if (tag == LinkFrameCodec.TAGS) {
      tagsAt = at;
      tagsEnd = end;
      while (in.position() < end) {
        Varint.read(in); // Fail here rather than in countTags.
      }
    }
    in.position(end);
  }

  boolean isTrashed() {
    return (flags & LinkFrameCodec.TRASHED) != 0;
  }

  boolean isArchived() {
    return isArchived;
  }

  /** An older version of Goto makes such a code a separate link by clearing the disabled flag. */
  boolean isOtherCode() {
    return hasMovedTo && (flags & LinkFrameCodec.DISABLED) != 0;
  }

  int author() {
    return (int) author;
  }

  /**
   * Returns whether the link has one of these owners.
   *
   * @param sorted the owners' texts in UTF-8, sorted by {@link Arrays#compare(byte[], byte[])}
   */
  boolean hasOwner(byte[][] sorted) {
    int low = 0;
    int high = sorted.length - 1;
    while (low <= high) {
      int middle = (low + high) >>> 1;
      byte[] owner = sorted[middle];
      int order = Arrays.compare(owner, 0, owner.length, in.array(), ownerAt, ownerEnd);
      if (order == 0) {
        return true;
      } else if (order < 0) {
        low = middle + 1;
      } else {
        high = middle - 1;
      }
    }
    return false;
  }

  void forEachTag(IntConsumer numbers) {
    in.position(tagsAt);
    while (in.position() < tagsEnd) {
      numbers.accept((int) Varint.read(in));
    }
  }

  /** Returns how many of these sorted tag numbers the link has. */
  int countTags(int[] sorted) {
    int count = 0;
    in.position(tagsAt);
    while (in.position() < tagsEnd) {
      if (Arrays.binarySearch(sorted, (int) Varint.read(in)) >= 0) {
        count++;
      }
    }
    return count;
  }

  /**
   * Returns whether the frame may have a character for which {@link Accents#mayBeIn} is true, in
   * UTF-8 or percent-encoded.
   */
  boolean mayHaveAccents() {
    byte[] bytes = in.array();
    for (int i = 1; i < in.limit() - 1; i++) {
      int lead = bytes[i] & 0xff;
      if (lead == '%' && i + 2 < in.limit()) {
        lead = Character.digit(bytes[i + 1], 16) << 4 | Character.digit(bytes[i + 2], 16);
      } else if (bytes[i + 1] >= 0) {
        continue;
      }
      if ((lead >= 0xC3 && lead <= 0xD3) || lead == 0xE1) {
        return true;
      }
    }
    return false;
  }

  boolean hasAsciiCode() {
    for (int i = 1; i < codeEnd; i++) {
      if (in.get(i) < 0) {
        return false;
      }
    }
    return true;
  }

  /** Returns whether the code starts with this lowercase ASCII text, ignoring case. */
  boolean codeStartsWith(byte[] text) {
    return 1 + text.length <= codeEnd && isAt(1, text);
  }

  /**
   * Returns whether the code, target, title or note contains this lowercase ASCII text, ignoring
   * the case of ASCII letters.
   */
  boolean contains(byte[] text) {
    return contains(targetAt, in.limit(), text)
        || contains(titleAt, titleEnd, text)
        || contains(1, codeEnd, text)
        || contains(noteAt, noteEnd, text);
  }

  private boolean contains(int from, int to, byte[] text) {
    byte[] bytes = in.array();
    for (int at = from; at <= to - text.length; at++) {
      int end = at + text.length;
      // A non-ASCII character after the text could be an accent that changes its last letter.
      if (isAt(at, text) && (end == to || bytes[end] >= 0)) {
        return true;
      }
    }
    return false;
  }

  private boolean isAt(int at, byte[] text) {
    byte[] bytes = in.array();
    for (int i = 0; i < text.length; i++) {
      byte b = bytes[at + i];
      if ((b >= 'A' && b <= 'Z' ? b | 0x20 : b) != text[i]) {
        return false;
      }
    }
    return true;
  }
}
