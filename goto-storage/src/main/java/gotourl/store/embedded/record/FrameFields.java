package gotourl.store.embedded.record;

import gotourl.io.MalformedRecordException;
import gotourl.io.Varint;
import gotourl.owner.Owner;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.function.IntConsumer;

/**
 * Reads the title and metadata of a {@link LinkFrame}. Unlike {@link LinkFrameCodec}, it does not
 * allocate, because indexing and searches read millions of frames. Not thread-safe.
 */
public final class FrameFields {

  /** A copy of the code with its length prefix, the fields with theirs, and the target. */
  private ByteBuffer in = ByteBuffer.allocate(0);

  private int titleAt;
  private int titleEnd;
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
    int codeEnd = 1 + Byte.toUnsignedInt(in.get());
    titleAt = titleEnd = tagsAt = tagsEnd = ownerAt = ownerEnd = 0;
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
    } else if (tag == LinkFrameCodec.OWNER) {
      ownerAt = at;
      ownerEnd = end;
    } else if (tag == LinkFrameCodec.TAGS) {
      tagsAt = at;
      tagsEnd = end;
      while (in.position() < end) {
        Varint.read(in); // Fail here rather than in forEachTag.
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
}
