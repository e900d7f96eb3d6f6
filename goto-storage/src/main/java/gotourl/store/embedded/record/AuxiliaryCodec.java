package gotourl.store.embedded.record;

import gotourl.access.PackedUser;
import gotourl.io.MalformedRecordException;
import gotourl.io.Varint;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.stream.IntStream;

/**
 * Encodes and decodes auxiliary records, which describe tags, domains, credentials, visits,
 * documents, users and deleted rows. Each payload begins with a zigzag-encoded time relative to the
 * segment's epoch. The rest of the payload does not depend on the segment.
 */
public final class AuxiliaryCodec {

  private AuxiliaryCodec() {}

  public static boolean isAuxiliary(int kind) {
    return CredentialCodec.isCredential(kind)
        || DomainCodec.isDomain(kind)
        || TagCodec.isTag(kind)
        || VisitCodec.isVisits(kind)
        || DocumentCodec.isDocument(kind)
        || UserCodec.isUser(kind)
        || DeletedRowCodec.isDeletedRow(kind);
  }

  public static int maxBytes() {
    return IntStream.of(
            CredentialCodec.maxBytes(),
            VisitCodec.maxBytes(),
            DomainCodec.maxBytes(),
            TagCodec.maxBytes(),
            DocumentCodec.maxBytes(),
            DeletedRowCodec.MAX_BYTES,
            UserCodec.maxBytes(PackedUser.MAX_BYTES))
        .max()
        .orElseThrow();
  }

  /** Writes a payload with times relative to {@code epochMillis}, and returns the frame's kind. */
  public static int encode(ByteBuffer out, long epochMillis, JournalRecord.Auxiliary record) {
    return switch (record) {
      case JournalRecord.OfCredential credential ->
          CredentialCodec.encode(out, epochMillis, credential);
      case JournalRecord.OfVisits visits -> VisitCodec.encode(out, epochMillis, visits);
      case JournalRecord.OfDomain domain -> DomainCodec.encode(out, epochMillis, domain);
      case JournalRecord.OfTag tag -> TagCodec.encode(out, epochMillis, tag);
      case JournalRecord.Document document -> DocumentCodec.encode(out, epochMillis, document);
      case JournalRecord.OfUser user -> UserCodec.encode(out, epochMillis, user);
      case JournalRecord.OfDeletedRow row -> DeletedRowCodec.encode(out, epochMillis, row);
    };
  }

  /**
   * Reads the payload of a frame for which {@link #isAuxiliary} is true.
   *
   * @throws MalformedRecordException if this version of Goto could not have written it
   */
  public static JournalRecord.Auxiliary decode(long epochMillis, int kind, ByteBuffer in) {
    Instant time = Instant.ofEpochMilli(epochMillis + Varint.readZigzag(in));
    return MalformedRecordException.decoding("the payload", () -> decode(time, kind, in));
  }

  private static JournalRecord.Auxiliary decode(Instant time, int kind, ByteBuffer in) {
    if (VisitCodec.isVisits(kind)) {
      return VisitCodec.decode(time, in);
    }
    if (DocumentCodec.isDocument(kind)) {
      return DocumentCodec.decode(time, kind, in);
    }
    if (UserCodec.isUser(kind)) {
      return UserCodec.decode(time, kind, in);
    }
    if (DeletedRowCodec.isDeletedRow(kind)) {
      return DeletedRowCodec.decode(time, kind, in);
    }
    if (TagCodec.isTag(kind)) {
      return TagCodec.decode(time, kind, in);
    }
    return DomainCodec.isDomain(kind)
        ? DomainCodec.decode(time, kind, in)
        : CredentialCodec.decode(time, kind, in);
  }

  /** Copies a payload from another segment, adjusting its time to the new epoch. */
  public static void encodeMoved(
      ByteBuffer out, long epochMillis, long fromEpochMillis, ByteBuffer in) {
    Varint.writeZigzag(out, fromEpochMillis + Varint.readZigzag(in) - epochMillis);
    out.put(in);
  }
}
