package gotourl.store.embedded.record;

import gotourl.access.ApiKey.SecretHash;
import gotourl.access.Credential;
import gotourl.access.CredentialLimits;
import gotourl.access.NewCredential;
import gotourl.access.Scope;
import gotourl.access.StoredCredential;
import gotourl.io.MalformedRecordException;
import gotourl.io.Varint;
import gotourl.link.LinkMetadata;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * Encodes and decodes the records of credentials (docs/internals/records.md, "Credentials"). No
 * other class knows their byte layout.
 *
 * <pre>
 *   secret  time | number | flags u8 | scopes u8 | hash 32 | [expires - time, zigzag] | quota
 *           | name | count | domains | count | tags          each text: bytes | UTF-8
 *   revoke  time | number
 *   use     time | number
 * </pre>
 */
public final class CredentialCodec {

  static final int SECRET = 7;
  static final int REVOKE = 8;
  static final int USE = 9;

  /** The minimum size of a revoke or use frame: checksum, length, kind, time and number. */
  static final int MIN_FRAME_BYTES = 4 + 1 + 1 + 1 + 1;

  private static final int OPERATORS = 1;
  private static final int EXPIRES = 2;
  private static final int FLAGS_KNOWN = OPERATORS | EXPIRES;

  private static final int CREATE = 1;
  private static final int READ = 2;
  private static final int WRITE = 4;
  private static final int ADMIN = 8;
  private static final int SCOPES_KNOWN = CREATE | READ | WRITE | ADMIN;

  /** An upper bound for the size of a credential record, excluding its strings. */
  private static final int MAX_FIXED_BYTES = 128;

  private static final int MAX_CHAR_BYTES = 4;

  private static final int MAX_LENGTH_BYTES = 2;

  private CredentialCodec() {}

  static boolean isCredential(int kind) {
    return kind >= SECRET && kind <= USE;
  }

  public static int maxBytes(NewCredential requested) {
    return maxBytes(requested.name(), requested.limits());
  }

  private static int maxBytes(String name, CredentialLimits limits) {
    int bytes = MAX_FIXED_BYTES + LinkMetadata.length(name) * MAX_CHAR_BYTES;
    for (Set<String> texts : List.of(limits.domains(), limits.tags())) {
      for (String text : texts) {
        bytes += MAX_LENGTH_BYTES + LinkMetadata.length(text) * MAX_CHAR_BYTES;
      }
    }
    return bytes;
  }

  static int maxBytes() {
    return MAX_FIXED_BYTES
        + NewCredential.MAX_NAME_LENGTH * MAX_CHAR_BYTES
        + NewCredential.MAX_LIMITED_TO
            * (2 * MAX_LENGTH_BYTES
                + (NewCredential.MAX_DOMAIN_LENGTH + NewCredential.MAX_TAG_LENGTH)
                    * MAX_CHAR_BYTES);
  }

  /** Writes a payload with times relative to {@code epochMillis}, and returns the frame's kind. */
  static int encode(ByteBuffer out, long epochMillis, JournalRecord.OfCredential record) {
    return switch (record) {
      case JournalRecord.Issued(StoredCredential stored) -> encodeSecret(out, epochMillis, stored);
      case JournalRecord.Revoked(int number, Instant time) -> {
        encodeTimeAndNumber(out, epochMillis, time, number);
        yield REVOKE;
      }
      case JournalRecord.Used(int number, Instant time) -> {
        encodeTimeAndNumber(out, epochMillis, time, number);
        yield USE;
      }
    };
  }

  private static void encodeTimeAndNumber(
      ByteBuffer out, long epochMillis, Instant time, int number) {
    Varint.writeZigzag(out, time.toEpochMilli() - epochMillis);
    Varint.write(out, number);
  }

  private static int encodeSecret(ByteBuffer out, long epochMillis, StoredCredential stored) {
    Credential credential = stored.credential();
    Instant expires = stored.expires();
    encodeTimeAndNumber(out, epochMillis, stored.created(), credential.number());
    out.put((byte) ((stored.isAdminSecret() ? OPERATORS : 0) | (expires == null ? 0 : EXPIRES)));
    out.put((byte) credential.scopes().stream().mapToInt(CredentialCodec::bit).sum());
    out.put(stored.hash().bytes());
    if (expires != null) {
      Varint.writeZigzag(out, expires.toEpochMilli() - stored.created().toEpochMilli());
    }
    Varint.write(out, credential.limits().creationsPerHour());
    RecordText.write(out, credential.name());
    writeTexts(out, credential.limits().domains());
    writeTexts(out, credential.limits().tags());
    return SECRET;
  }

  private static int bit(Scope scope) {
    return switch (scope) {
      case CREATE -> CREATE;
      case READ -> READ;
      case WRITE -> WRITE;
      case ADMIN -> ADMIN;
    };
  }

  /** Writes the strings in sorted order, so that equal sets have equal encodings. */
  private static void writeTexts(ByteBuffer out, Set<String> texts) {
    Varint.write(out, texts.size());
    new TreeSet<>(texts).forEach(text -> RecordText.write(out, text));
  }

  /** Reads the part of a payload that follows its time. */
  static JournalRecord.OfCredential decode(Instant time, int kind, ByteBuffer in) {
    long number = Varint.read(in);
    if (number < CredentialTable.MIN_NUMBER || number > CredentialTable.MAX_NUMBER) {
      throw new MalformedRecordException("invalid credential number " + number);
    }
    JournalRecord.OfCredential record =
        switch (kind) {
          case SECRET -> new JournalRecord.Issued(decodeSecret(in, time, (int) number));
          case REVOKE -> new JournalRecord.Revoked((int) number, time);
          case USE -> new JournalRecord.Used((int) number, time);
          default -> throw new IllegalArgumentException("unexpected frame kind " + kind);
        };
    if (in.hasRemaining()) {
      throw new MalformedRecordException("a credential has unknown fields");
    }
    return record;
  }

  private static StoredCredential decodeSecret(ByteBuffer in, Instant created, int number) {
    int flags = in.get() & 0xff;
    int scopes = in.get() & 0xff;
    if ((flags & ~FLAGS_KNOWN) != 0 || (scopes & ~SCOPES_KNOWN) != 0) {
      throw new MalformedRecordException("a credential has unknown fields");
    }
    byte[] hash = new byte[SecretHash.BYTES];
    in.get(hash);
    Instant expires = (flags & EXPIRES) == 0 ? null : readExpires(in, created);
    long quota = Varint.read(in);
    if (quota < CredentialLimits.NO_QUOTA || quota > NewCredential.MAX_CREATIONS) {
      throw new MalformedRecordException("invalid quota " + quota);
    }
    String name = RecordText.read(in);
    Set<String> domains = readTexts(in);
    Set<String> tags = readTexts(in);
    Credential credential =
        new Credential(
            number, name, scopes(scopes), new CredentialLimits(domains, tags, (int) quota));
    return new StoredCredential(
        credential, SecretHash.of(hash), (flags & OPERATORS) != 0, created, expires, null);
  }

  private static Instant readExpires(ByteBuffer in, Instant created) {
    return Instant.ofEpochMilli(created.toEpochMilli() + Varint.readZigzag(in));
  }

  private static Set<Scope> scopes(int bits) {
    Set<Scope> scopes = EnumSet.noneOf(Scope.class);
    for (Scope scope : Scope.values()) {
      if ((bits & bit(scope)) != 0) {
        scopes.add(scope);
      }
    }
    return scopes;
  }

  private static Set<String> readTexts(ByteBuffer in) {
    long count = Varint.read(in);
    if (count < 0 || count > NewCredential.MAX_LIMITED_TO) {
      throw new MalformedRecordException(
          "a credential has an invalid number of domains or tags: " + count);
    }
    Set<String> texts = new TreeSet<>();
    for (int i = 0; i < count; i++) {
      texts.add(RecordText.read(in));
    }
    return texts;
  }
}
