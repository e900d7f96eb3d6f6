package gotourl.transfer.dryrun;

import gotourl.crypto.Sha256;
import gotourl.io.TemporaryFile;
import gotourl.link.ExternalId;
import gotourl.link.Link;
import gotourl.link.code.LinkKey;
import gotourl.link.field.LinkCodec;
import gotourl.link.service.SeparatorRules;
import gotourl.transfer.model.SeenCodes;
import gotourl.transfer.model.TransferException;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The links that a dry run has written. Each version is appended to a temporary file, and is found
 * through off-heap indexes, so the heap use is constant. Not thread-safe.
 */
final class LinkFile implements AutoCloseable {

  /** The last write to a code. {@code link} is the deleted version if {@code isDeleted}. */
  record Entry(Link link, boolean isDeleted) {

    Optional<Link> present() {
      return isDeleted ? Optional.empty() : Optional.of(link);
    }
  }

  /** The size of the write buffer. A small dry run fits into it, and needs no file. */
  private static final int BUFFER_BYTES = 256 << 10;

  /** The limit on spellings of one code, because a source can have millions of them. */
  private static final int MAX_SPELLINGS = 64;

  /** An entry starts with the length of the encoded link, and with whether it is deleted. */
  private static final int HEADER_BYTES = Integer.BYTES + 1;

  private final Path directory;
  private final ByteBuffer encoded = ByteBuffer.allocate(LinkCodec.MAX_BYTES);
  private final OffsetIndex byKey = new OffsetIndex();
  private final OffsetIndex byNumber = new OffsetIndex();

  /** The last entry that had each external ID. A later entry of its code may no longer have it. */
  private final OffsetIndex byExternalId = new OffsetIndex();

  /** The entries of the codes that differ from their canonical spelling, by that spelling. */
  private final OffsetIndex bySpelling = new OffsetIndex();

  /** The entries after {@link #fileBytes}. */
  private final ByteBuffer buffer = ByteBuffer.allocate(BUFFER_BYTES);

  private @Nullable FileChannel file;
  private long fileBytes;

  LinkFile(Path directory) {
    this.directory = directory;
  }

  void put(Entry entry) {
    long offset = append(entry);
    LinkKey key = entry.link.key();
    long number = entry.link.number();
    byKey.put(SeenCodes.hash(key), offset, at -> read(at).link.key().equals(key));
    byNumber.put(hash(number), offset, at -> read(at).link.number() == number);
    ExternalId.of(entry.link)
        .ifPresent(id -> byExternalId.put(hash(id), offset, at -> id.isOf(read(at).link)));
    LinkKey canonical = SeparatorRules.canonical(key);
    if (!canonical.equals(key)) {
      int[] others = {0};
      bySpelling.put(
          SeenCodes.hash(canonical),
          offset,
          at -> ++others[0] == MAX_SPELLINGS || read(at).link.key().equals(key));
    }
  }

  Optional<Entry> find(LinkKey key) {
    return find(byKey, SeenCodes.hash(key), link -> link.key().equals(key));
  }

  Optional<Entry> find(long number) {
    return find(byNumber, hash(number), link -> link.number() == number);
  }

  Optional<Link> find(ExternalId id) {
    return find(byExternalId, hash(id), id::isOf)
        .flatMap(entry -> find(entry.link.key()))
        .flatMap(Entry::present)
        .filter(id::isOf);
  }

  private Optional<Entry> find(OffsetIndex index, long hash, Predicate<Link> matches) {
    for (long offset : index.find(hash)) {
      Entry entry = read(offset);
      if (matches.test(entry.link)) {
        return Optional.of(entry);
      }
    }
    return Optional.empty();
  }

  /** Returns the written codes that may be spellings of this one, and its canonical spelling. */
  Set<LinkKey> spellings(LinkKey key) {
    LinkKey canonical = SeparatorRules.canonical(key);
    Set<LinkKey> keys = new HashSet<>(Set.of(canonical));
    bySpelling.find(SeenCodes.hash(canonical)).forEach(at -> keys.add(read(at).link.key()));
    return keys;
  }

  private static long hash(ExternalId id) {
    return Sha256.prefixOf(id.domain() + " " + id.text());
  }

  private static long hash(long number) {
    return number * 0x9E37_79B9_7F4A_7C15L;
  }

  private long append(Entry entry) {
    ByteBuffer link = LinkCodec.write(entry.link, encoded);
    if (buffer.remaining() < HEADER_BYTES + link.remaining()) {
      flush();
    }
    long offset = fileBytes + buffer.position();
    buffer.putInt(link.remaining()).put((byte) (entry.isDeleted ? 1 : 0)).put(link);
    return offset;
  }

  private void flush() {
    try {
      FileChannel to = file == null ? TemporaryFile.open(directory, "goto-dry-run") : file;
      file = to;
      ByteBuffer full = buffer.slice(0, buffer.position());
      while (full.hasRemaining()) {
        to.write(full, fileBytes + full.position());
      }
      fileBytes += buffer.position();
      buffer.clear();
    } catch (IOException e) {
      throw failure("write", e);
    }
  }

  private Entry read(long offset) {
    ByteBuffer header = read(offset, HEADER_BYTES);
    return new Entry(
        LinkCodec.read(read(offset + HEADER_BYTES, header.getInt())), header.get() == 1);
  }

  private ByteBuffer read(long offset, int length) {
    if (file == null || offset >= fileBytes) {
      return buffer.slice((int) (offset - fileBytes), length);
    }
    try {
      ByteBuffer bytes = ByteBuffer.allocate(length);
      while (bytes.hasRemaining()) {
        if (file.read(bytes, offset + bytes.position()) < 0) {
          throw new EOFException("it is too short");
        }
      }
      return bytes.flip();
    } catch (IOException e) {
      throw failure("read", e);
    }
  }

  private TransferException failure(String action, IOException e) {
    return new TransferException(
        "the dry run cannot %s its temporary file in %s: %s; free some space there, or choose another directory with GOTO_JAVA_OPTS=-Djava.io.tmpdir=DIR"
            .formatted(action, directory, e.getMessage()),
        e);
  }

  @Override
  public void close() {
    byKey.close();
    byNumber.close();
    byExternalId.close();
    bySpelling.close();
    try {
      if (file != null) {
        file.close();
      }
    } catch (IOException e) {
      throw failure("close", e);
    }
  }
}
