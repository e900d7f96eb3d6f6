package gotourl.store.embedded.record;

import static org.assertj.core.api.Assertions.assertThat;

import gotourl.access.ExternalIdentity;
import gotourl.access.PackedUser;
import gotourl.access.User;
import gotourl.fuzz.FuzzTarget;
import gotourl.fuzz.InputParts;
import gotourl.io.MalformedRecordException;
import gotourl.journal.JournalInput;
import gotourl.journal.SegmentHeader;
import gotourl.link.AbTestStage;
import gotourl.link.DeletedRow;
import gotourl.link.IdempotencyKey;
import gotourl.link.Lineage;
import gotourl.link.Link;
import gotourl.link.LinkContent;
import gotourl.link.LinkSettings;
import gotourl.link.code.DomainKey;
import gotourl.link.code.LinkKey;
import gotourl.link.domain.DomainOption;
import gotourl.link.domain.NamedDomain;
import gotourl.store.embedded.repair.SegmentsTarget;
import gotourl.store.embedded.table.AuxiliaryTables;
import gotourl.support.RandomLinkContent;
import gotourl.support.SampleDomains;
import gotourl.support.SampleLinkFields;
import gotourl.support.SimDisk;
import gotourl.support.TestUsers;
import gotourl.text.Ascii;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Random;
import java.util.UUID;
import java.util.stream.IntStream;

/** A record's kind and payload. It survives a round trip, and all its readers agree. */
public final class RecordTarget implements FuzzTarget {
  private static final SegmentHeader SEGMENT =
      new SegmentHeader(RecordCodec.CONTENT, new UUID(0, 0), 9, 0, 1_700_000_000_000L, 1_000, 0, 0);
  private static final SegmentHeader COMPACTED =
      new SegmentHeader(RecordCodec.CONTENT, new UUID(0, 0), 9, 0, 1_800_000_000_000L, 7, 0, 0);
  private static final String TARGET = "https://example.org/";

  private final ByteBuffer out = ByteBuffer.allocate(1 << 18);

  /** Returns the kinds of record that the golden journals lack. */
  public static List<JournalRecord.Auxiliary> laterRecords() {
    Instant time = Instant.EPOCH;
    User.Builder user = TestUsers.limited(TestUsers.user(2, "a@example.org"), "a.example").next();
    user.secondFactor = Optional.of(TestUsers.SECOND_FACTOR);
    User external = TestUsers.external(3, new ExternalIdentity(TARGET, "b"));
    NamedDomain domain = NamedDomain.BLANK.withOptions(SampleDomains.ALL_OPTIONS);
    for (DomainOption option : DomainOption.ALL) {
      if (option.get(domain) instanceof String text && text.length() > 100) {
        domain = option.set(domain, text.substring(0, 100));
      }
    }
    return List.of(
        new JournalRecord.OfUser(1, 2, Optional.of(PackedUser.of(user.build())), time),
        new JournalRecord.OfUser(2, 3, Optional.of(PackedUser.of(external)), time),
        new JournalRecord.OfUser(3, 2, Optional.empty(), time),
        new JournalRecord.Document(1, "name", Optional.of("{}"), time),
        new JournalRecord.Document(2, "name", Optional.empty(), time),
        new JournalRecord.RowDeleted(1, new DeletedRow(-1, DeletedRow.NO_TIME), time),
        new JournalRecord.RowForgotten(1, time),
        new JournalRecord.DomainOptionsSet(0, domain.options(), time));
  }

  @Override
  public List<byte[]> seeds() throws IOException {
    List<byte[]> seeds = new ArrayList<>();
    for (SimDisk disk : SegmentsTarget.goldenJournals()) {
      InputParts.split(JournalInput.of(disk)).stream()
          .filter(part -> part[0] < 0)
          .forEach(seeds::add);
    }
    laterRecords().forEach(record -> seeds.add(encode(record)));
    LinkKey key = LinkKey.ofStored(new DomainKey(2, false), "code");
    Lineage lineage =
        new Lineage(
            1, List.of(2L), List.of(new AbTestStage(Instant.EPOCH, TARGET, Map.of("a", TARGET))));
    Random random = new Random(1);
    for (int i = 1; i < 20; i++) {
      LinkContent content =
          i == 1 ? SampleLinkFields.withAll() : RandomLinkContent.stored(random, TARGET);
      Link link =
          new Link(1_001, i, key, content, Instant.EPOCH, Instant.EPOCH).withLineage(lineage);
      seeds.add(
          encode(
              new JournalRecord.Put(
                  link,
                  0,
                  i % 2 == 0
                      ? VisitsField.write(i)
                      : RetryField.write(new IdempotencyKey(1, 2, 3)))));
    }
    seeds.add(
        encode(
            new JournalRecord.Tombstone(5, 2, key, Instant.EPOCH, 8, OptionalLong.of(6), false)));
    return seeds;
  }

  @Override
  public void check(byte[] input) {
    JournalRecord record;
    try {
      record = decode(input);
      if (record instanceof JournalRecord.Put put) {
        assertThat(VisitsField.find(put.unknownFields())).isNotNegative();
      }
    } catch (MalformedRecordException e) {
      readMalformed(input);
      return;
    }
    switch (record) {
      case JournalRecord.Put put -> {
        checkInPlace(input, put.link());
        if (Ascii.isAscii(put.link().target())
            && isUtf8(put.link().key().code() + put.link().metadata().otherCodes())) {
          checkRoundTrip(put);
        }
      }
      case JournalRecord.Tombstone tombstone when !isUtf8(tombstone.key().code()) -> {}
      case JournalRecord.StoreIdentity identity ->
          assertThat(encode(identity)).containsSequence(identity.secret());
      case JournalRecord.Auxiliary auxiliary -> checkAuxiliary(auxiliary);
      default -> assertThat(decode(encode(record))).isEqualTo(record);
    }
  }

  /** Replacement characters can make a code longer than a writer allows. */
  private static boolean isUtf8(String codes) {
    return codes.indexOf(0xfffd) < 0;
  }

  private void checkAuxiliary(JournalRecord.Auxiliary record) {
    AuxiliaryTables tables = new AuxiliaryTables();
    tables.apply(record);
    for (JournalRecord.Auxiliary each : tables.records()) {
      assertThat(encode(decode(encode(each)))).isEqualTo(encode(each));
    }
    // The identity of the store decides whether the default domain folds case.
    if (!(record instanceof JournalRecord.DomainSet set && set.domain().isDefault())) {
      assertThat(decode(encode(record))).isEqualTo(record);
    }
    if (record instanceof JournalRecord.OfUser stored) {
      stored
          .user()
          .map(PackedUser::unpack)
          .ifPresent(user -> assertThat(PackedUser.of(user).unpack()).isEqualTo(user));
    }
  }

  private void checkRoundTrip(JournalRecord.Put put) {
    JournalRecord.Put again = (JournalRecord.Put) decode(encode(put));
    assertThat(again.link().content()).isEqualTo(put.link().content());
    assertThat(again.link().lineage()).isEqualTo(put.link().lineage());
    assertThat(again.unknownFields()).isEqualTo(put.unknownFields());
    assertThat(encode(again)).isEqualTo(encode(put));
    assertThat(put.fields().write().length).isLessThanOrEqualTo(put.fields().maxBytes());
  }

  private void checkInPlace(byte[] input, Link link) {
    LinkFrame frame = new LinkFrame();
    assertThat(frame.number(SEGMENT, kind(input), payload(input))).isEqualTo(link.number());
    frame = frame.of(SEGMENT, kind(input), payload(input));
    if (frame.hasOnlyMetadata()) {
      assertThat(link.settings()).isEqualTo(LinkSettings.NONE);
    }
    if (!frame.hasSeveralCodes()) {
      assertThat(link.metadata().otherCodes()).isEmpty();
    }
    int[] tags = frame.fields().tags();
    assertThat(frame.countedTags()).isEqualTo(link.settings().trashed() ? new int[0] : tags);

    FrameFields fields = new FrameFields();
    assertThat(fields.read(frame)).isTrue();
    assertThat(fields.importedVisits()).isEqualTo(link.metadata().importedVisits());
    assertThat(fields.isArchived()).isEqualTo(link.metadata().archived());
    assertThat(link.isCurrentCode() || frame.mayBeOtherCode()).isTrue();
    assertThat(fields.author()).isEqualTo(link.author());
    IntStream.Builder visited = IntStream.builder();
    fields.forEachTag(visited);
    assertThat(visited.build().toArray()).containsExactlyInAnyOrder(tags);
    assertThat(fields.title()).isEqualTo(link.metadata().title());

    int kind = RecordCodec.encodeMoved(out.clear(), COMPACTED, frame);
    assertThat(((JournalRecord.Put) RecordCodec.decode(COMPACTED, kind, out.flip())).link())
        .isEqualTo(link);
  }

  /** A link with malformed fields stays in the index, where redirects and searches find it. */
  private static void readMalformed(byte[] input) {
    try {
      if (LinkFrame.isLink(kind(input))) {
        LinkFrame frame = new LinkFrame().of(SEGMENT, kind(input), payload(input));
        var _ = frame.hasOnlyMetadata();
        var _ = new FrameFields().read(frame);
        var _ = frame.countedTags();
      }
    } catch (MalformedRecordException e) {
      assertThat(e.getMessage()).isNotBlank();
    }
  }

  private static int kind(byte[] input) {
    return input[0] & 0x7f;
  }

  private static ByteBuffer payload(byte[] input) {
    return ByteBuffer.wrap(InputParts.rest(input));
  }

  private static JournalRecord decode(byte[] input) {
    return RecordCodec.decode(SEGMENT, kind(input), payload(input));
  }

  private byte[] encode(JournalRecord record) {
    out.clear();
    int kind =
        switch (record) {
          case JournalRecord.StoreIdentity identity ->
              RecordCodec.encodeBirth(out, SEGMENT, identity, Instant.EPOCH);
          case JournalRecord.Claim claim -> RecordCodec.encodeClaim(out, claim);
          case JournalRecord.Put put -> RecordCodec.encodePut(out, SEGMENT, put);
          case JournalRecord.Tombstone tombstone ->
              RecordCodec.encodeTombstone(out, SEGMENT, tombstone);
          case JournalRecord.Purge purge -> RecordCodec.encodePurge(out, SEGMENT, purge);
          case JournalRecord.Auxiliary other ->
              AuxiliaryCodec.encode(out, SEGMENT.epochMillis(), other);
        };
    return InputParts.tagged(kind, out.flip());
  }
}
