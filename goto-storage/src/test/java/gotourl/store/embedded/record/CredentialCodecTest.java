package gotourl.store.embedded.record;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import gotourl.access.ApiKey;
import gotourl.access.Credential;
import gotourl.access.CredentialLimits;
import gotourl.access.NewCredential;
import gotourl.access.Scope;
import gotourl.access.StoredCredential;
import gotourl.io.MalformedRecordException;
import gotourl.io.Varint;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.Random;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class CredentialCodecTest {

  private static final Instant MADE = Instant.parse("2026-11-23T12:00:00.123Z");
  private static final long EPOCH = MADE.toEpochMilli() - 5_000;

  private final ByteBuffer out = ByteBuffer.allocate(CredentialCodec.maxBytes());

  @Test
  void anApiKeyIsReadBack() {
    assertReadBack(kept("shop", Set.of(Scope.CREATE), CredentialLimits.NONE, false, null));
    assertReadBack(
        kept("é 🙂", EnumSet.allOf(Scope.class), CredentialLimits.NONE, true, MADE.plusMillis(1)));
    assertReadBack(
        kept(
            "x",
            Set.of(Scope.READ, Scope.WRITE),
            new CredentialLimits(Set.of("a.example", "b.example"), Set.of("t", "ü"), 1_000_000),
            false,
            MADE.minusSeconds(1)));
  }

  @Test
  void theLargestApiKeyFits() {
    CredentialLimits limits =
        new CredentialLimits(
            names(NewCredential.MAX_DOMAIN_LENGTH), names(NewCredential.MAX_TAG_LENGTH), 1);
    NewCredential grant =
        new NewCredential(
            "😀".repeat(NewCredential.MAX_NAME_LENGTH),
            Set.of(Scope.READ),
            limits,
            NewCredential.MAX_EXPIRES);
    assertThat(grant.faults(MADE)).isEmpty();
    assertReadBack(kept(grant.name(), grant.scopes(), limits, true, grant.expires()));
    assertThat(out.limit()).isLessThan(CredentialCodec.maxBytes(grant));
    assertThat(CredentialCodec.maxBytes(grant)).isLessThanOrEqualTo(CredentialCodec.maxBytes());
  }

  @Test
  void revocationsAndUsesAreReadBack() {
    assertReadBack(new JournalRecord.Revoked(1, MADE));
    assertReadBack(new JournalRecord.Used(CredentialTable.MAX_NUMBER, MADE.minusSeconds(9_000)));
  }

  @Test
  void aRecordMovedToAnotherEpochDecodesTheSame() {
    JournalRecord.Issued issued =
        new JournalRecord.Issued(
            kept("s", Set.of(Scope.READ), CredentialLimits.NONE, false, MADE.plusSeconds(9)));
    int kind = CredentialCodec.encode(out, EPOCH, issued);
    ByteBuffer moved = ByteBuffer.allocate(CredentialCodec.maxBytes());
    AuxiliaryCodec.encodeMoved(moved, EPOCH + 777, EPOCH, out.flip());
    assertThat(AuxiliaryCodec.decode(EPOCH + 777, kind, moved.flip())).isEqualTo(issued);
  }

  @Test
  void aRecordTruncatedAnywhereIsRefused() {
    CredentialLimits limits = new CredentialLimits(Set.of("a.example"), Set.of("t"), 5);
    int kind =
        CredentialCodec.encode(
            out,
            EPOCH,
            new JournalRecord.Issued(kept("name", Set.of(Scope.READ), limits, false, MADE)));
    int whole = out.position();
    for (int end = 0; end < whole; end++) {
      assertRefused(kind, ByteBuffer.wrap(out.array(), 0, end));
    }
  }

  @Test
  void trailingBytesAndUnknownFlagsAreRefused() {
    int kind =
        CredentialCodec.encode(
            out,
            EPOCH,
            new JournalRecord.Issued(
                kept("name", Set.of(Scope.READ), CredentialLimits.NONE, false, null)));
    int whole = out.position();
    assertRefused(kind, ByteBuffer.wrap(out.array(), 0, whole + 1));
    int flagsAt = 3; // The flags follow a two-byte time and a one-byte number.
    for (int at : new int[] {flagsAt, flagsAt + 1}) {
      out.array()[at] ^= (byte) 0x80;
      assertRefused(kind, ByteBuffer.wrap(out.array(), 0, whole));
      out.array()[at] ^= (byte) 0x80;
    }
    assertThat(AuxiliaryCodec.decode(EPOCH, kind, ByteBuffer.wrap(out.array(), 0, whole)))
        .isInstanceOf(JournalRecord.Issued.class);
  }

  @Test
  void anInvalidCredentialNumberIsRefused() {
    for (long number : new long[] {0, CredentialTable.MAX_NUMBER + 1L, -1}) {
      ByteBuffer payload = ByteBuffer.allocate(20);
      Varint.writeZigzag(payload, 0);
      Varint.write(payload, number);
      assertRefused(CredentialCodec.REVOKE, payload.flip());
    }
  }

  private static void assertRefused(int kind, ByteBuffer payload) {
    assertThatThrownBy(() -> AuxiliaryCodec.decode(EPOCH, kind, payload))
        .isInstanceOf(MalformedRecordException.class);
  }

  private void assertReadBack(StoredCredential kept) {
    assertReadBack(new JournalRecord.Issued(kept));
  }

  private void assertReadBack(JournalRecord.OfCredential record) {
    int kind = CredentialCodec.encode(out.clear(), EPOCH, record);
    assertThat(CredentialCodec.isCredential(kind)).isTrue();
    assertThat(AuxiliaryCodec.decode(EPOCH, kind, out.flip())).isEqualTo(record);
  }

  private static Set<String> names(int length) {
    Set<String> names = new HashSet<>();
    for (int i = 0; i < NewCredential.MAX_LIMITED_TO; i++) {
      names.add("😀".repeat(length - 1) + (char) ('a' + i));
    }
    return names;
  }

  private static StoredCredential kept(
      String name,
      Set<Scope> scopes,
      CredentialLimits limits,
      boolean isOperators,
      @Nullable Instant expires) {
    return new StoredCredential(
        new Credential(7, name, scopes, limits),
        ApiKey.random(new Random(1)).hash(),
        isOperators,
        MADE,
        expires,
        null);
  }
}
