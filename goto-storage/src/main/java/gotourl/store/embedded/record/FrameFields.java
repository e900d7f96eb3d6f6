package gotourl.store.embedded.record;

import gotourl.io.MalformedRecordException;
import gotourl.io.Varint;
import gotourl.link.code.Accents;
import gotourl.owner.Owner;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.function.IntConsumer;

/**
 * Reads the texts and metadata of a {@link LinkFrame}. Unlike {@link LinkFrameCodec}, it does not
 * allocate, because indexing and searches read millions of frames. Not thread-safe.
 */
public final class FrameFields {

  /** A copy of the code with its length prefix, the fields with theirs, and the target. */
  private ByteBuffer in = ByteBuffer.allocate(0);

  private int codeEnd;
  private int titleAt;
  private int titleEnd;
  private int noteAt;
  private int noteEnd;
  private int externalIdAt;
  private int externalIdEnd;
  private int templateAt;
  private int templateEnd;
  private int otherCodesAt;
  private int otherCodesEnd;
  private int tagsAt;
  private int tagsEnd;
  private int ownerAt;
  private int ownerEnd;
  private int targetAt;
  private long importedVisits;
  private long author;

  private boolean isArchived;

  /** Locates the parts of a frame. Returns false if its fields are malformed. */
  public boolean read(LinkFrame frame) {
    if (frame.restBytes() > in.capacity()) {
      in = ByteBuffer.allocate(2 * frame.restBytes()).order(ByteOrder.LITTLE_ENDIAN);
    }
    frame.copyRest(in.clear());
    in.flip();
    codeEnd = 1 + Byte.toUnsignedInt(in.get());
    titleAt = titleEnd = noteAt = noteEnd = tagsAt = tagsEnd = ownerAt = ownerEnd = 0;
    templateAt = templateEnd = otherCodesAt = otherCodesEnd = externalIdAt = externalIdEnd = 0;
    importedVisits = 0;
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
    if (tag == LinkFrameCodec.IMPORTED_VISITS) {
      importedVisits = Varint.read(in);
    } else if (tag == LinkFrameCodec.AUTHOR) {
      author = Varint.read(in);
    } else if (tag == LinkFrameCodec.ARCHIVED) {
      isArchived = length == 1 && in.get() == 1;
    } else if (tag == LinkFrameCodec.TITLE) {
      titleAt = at;
      titleEnd = end;
    } else if (tag == LinkFrameCodec.NOTE) {
      noteAt = at;
      noteEnd = end;
    } else if (tag == LinkFrameCodec.EXTERNAL_ID) {
      externalIdAt = at;
      externalIdEnd = end;
    } else if (tag == LinkFrameCodec.TEMPLATE) {
      templateAt = at;
      templateEnd = end;
    } else if (tag == LinkFrameCodec.PREVIOUS_CODES) {
      otherCodesAt = at;
      otherCodesEnd = end;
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

  public long importedVisits() {
    return importedVisits;
  }

  public boolean isArchived() {
    return isArchived;
  }

  public int author() {
    return (int) author;
  }

  public String title() {
    return new String(in.array(), titleAt, titleEnd - titleAt, StandardCharsets.UTF_8);
  }

  String target() {
    return new String(in.array(), targetAt, in.limit() - targetAt, StandardCharsets.ISO_8859_1);
  }

  /** Hashes the owner with the store's secret seed, so that nobody can choose a collision. */
  public long ownerHash(LinkKeyHash hash) {
    return ownerHash(hash, in.array(), ownerAt, ownerEnd - ownerAt);
  }

  public static long ownerHash(LinkKeyHash hash, Owner owner) {
    byte[] text = owner.text().getBytes(StandardCharsets.UTF_8);
    return ownerHash(hash, text, 0, text.length);
  }

  private static long ownerHash(LinkKeyHash hash, byte[] text, int from, int count) {
    return count == 0 ? 0 : hash.of(0, text, from, count);
  }

  public void forEachTag(IntConsumer numbers) {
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
   * Returns whether a text that searches cover may have a character for which {@link
   * Accents#mayBeIn} is true, in UTF-8 or percent-encoded.
   */
  public boolean mayHaveAccents() {
    return mayHaveAccents(titleAt, titleEnd)
        || mayHaveAccents(targetAt, in.limit())
        || mayHaveAccents(1, codeEnd)
        || mayHaveAccents(noteAt, noteEnd)
        || mayHaveAccents(externalIdAt, externalIdEnd)
        || mayHaveAccents(templateAt, templateEnd)
        || mayHaveAccents(otherCodesAt, otherCodesEnd);
  }

  private boolean mayHaveAccents(int from, int to) {
    byte[] bytes = in.array();
    for (int at = skipPlain(from, to); at < to; at = skipPlain(at + 1, to)) {
      int lead = bytes[at] & 0xff;
      if (lead == '%' && at + 2 < to) {
        lead = Character.digit(bytes[at + 1], 16) << 4 | Character.digit(bytes[at + 2], 16);
      }
      if (Accents.mayStartWith(lead)) {
        return true;
      }
    }
    return false;
  }

  /** Skips the bytes that cannot start an accented character, but never the last few. */
  private int skipPlain(int from, int to) {
    int at = from;
    for (; at <= to - Long.BYTES; at += Long.BYTES) {
      long word = in.getLong(at);
      long starts = AccentSearch.percentSigns(word) | AccentSearch.leadBytes(word);
      if (starts != 0) {
        return at + Long.numberOfTrailingZeros(starts) / Byte.SIZE;
      }
    }
    return at;
  }

  /**
   * Returns whether the code, target, title, note or external ID contains this lowercase ASCII
   * text, ignoring the case of ASCII letters.
   */
  boolean contains(byte[] text) {
    return text.length == 0
        || contains(targetAt, in.limit(), text)
        || contains(titleAt, titleEnd, text)
        || contains(1, codeEnd, text)
        || contains(noteAt, noteEnd, text)
        || contains(externalIdAt, externalIdEnd, text);
  }

  private boolean contains(int from, int to, byte[] text) {
    byte[] bytes = in.array();
    for (int at = from; at <= to - text.length; at++) {
      if ((bytes[at] | 0x20) == (text[0] | 0x20) && isAt(at, text)) {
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
