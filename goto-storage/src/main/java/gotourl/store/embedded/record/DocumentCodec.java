package gotourl.store.embedded.record;

import gotourl.io.MalformedRecordException;
import gotourl.io.Varint;
import gotourl.link.DocumentStore;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.Optional;

/**
 * Encodes and decodes the records of documents (docs/internals/records.md, "Documents").
 *
 * <pre>
 * document          time | revision | name | body
 * document deleted  time | revision | name
 * </pre>
 */
public final class DocumentCodec {

  private static final int SET = 15;
  private static final int DELETE = 16;

  private static final int MAX_UTF_8_BYTES = 3;

  /** An upper bound for the combined size of the time, the revision and both lengths. */
  private static final int MAX_NUMBERS_BYTES = 10 + 10 + 3 + 3;

  private DocumentCodec() {}

  static boolean isDocument(int kind) {
    return kind == SET || kind == DELETE;
  }

  static int maxBytes() {
    return maxBytes(DocumentStore.MAX_DOCUMENT_CHARS);
  }

  /** Returns the maximum size of a payload whose name and body have this length together. */
  public static int maxBytes(int chars) {
    return MAX_NUMBERS_BYTES + chars * MAX_UTF_8_BYTES;
  }

  /** Writes a payload with times relative to {@code epochMillis}, and returns the frame's kind. */
  static int encode(ByteBuffer out, long epochMillis, JournalRecord.Document record) {
    Varint.writeZigzag(out, record.time().toEpochMilli() - epochMillis);
    Varint.write(out, record.revision());
    RecordText.write(out, record.name());
    record.body().ifPresent(body -> RecordText.write(out, body));
    return record.body().isPresent() ? SET : DELETE;
  }

  /** Reads the part of a payload that follows its time. */
  static JournalRecord.Document decode(Instant time, int kind, ByteBuffer in) {
    long revision = Varint.read(in);
    String name = RecordText.read(in);
    Optional<String> body = kind == SET ? Optional.of(RecordText.read(in)) : Optional.empty();
    if (in.hasRemaining()) {
      throw new MalformedRecordException("a document has unknown fields");
    }
    if (revision < 0 || !DocumentStore.isValid(name, body.orElse(""))) {
      throw new MalformedRecordException("a document is invalid");
    }
    return new JournalRecord.Document(revision, name, body, time);
  }
}
