package gotourl.store.embedded.record;

import static gotourl.support.Keys.key;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import gotourl.io.MalformedRecordException;
import gotourl.io.Varint;
import gotourl.journal.SegmentHeader;
import gotourl.link.ImportOrigin;
import gotourl.link.Lineage;
import gotourl.link.Link;
import gotourl.link.LinkContent;
import gotourl.link.LinkMetadata;
import gotourl.link.LinkSettings;
import gotourl.link.LinkSettings.ExtraPath;
import gotourl.link.PasswordHash;
import gotourl.link.SocialPreview;
import gotourl.link.Tags;
import gotourl.link.code.DomainKey;
import gotourl.link.code.LinkKey;
import gotourl.link.rule.Condition.ConditionText;
import gotourl.link.rule.Rule.RuleText;
import gotourl.link.rule.Rules;
import gotourl.link.rule.RulesReader;
import gotourl.link.url.UrlPolicy;
import gotourl.link.url.UrlTemplate;
import gotourl.owner.Owner;
import gotourl.support.RandomLinkContent;
import gotourl.support.SampleBases;
import gotourl.support.Seed;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Arrays;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Random;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class RecordCodecTest {

  private static final Instant EPOCH = Instant.parse("2026-11-23T12:00:00Z");
  private static final SegmentHeader SEGMENT =
      new SegmentHeader(1, new UUID(0, 0), 9, 0, EPOCH.toEpochMilli(), 1000, 0, 0);

  private final ByteBuffer out = ByteBuffer.allocate(1 << 17);

  @Test
  void anAddIsReadBack() {
    assertReadBack(link(1000, 1, "abc", EPOCH, EPOCH), LinkFrameCodec.NO_BYTES);
    assertReadBack(
        link(1000 + (1 << 21), 1, "ünï/cödé", EPOCH.minusSeconds(7200), null),
        LinkFrameCodec.NO_BYTES);
  }

  @Test
  void aReplaceIsReadBack() {
    assertReadBack(
        link(3, 2, "abc", EPOCH.minusSeconds(1_000_000), EPOCH.plusMillis(5)),
        LinkFrameCodec.NO_BYTES);
    assertReadBack(
        link(5000, Integer.MAX_VALUE, "abc", EPOCH, EPOCH.plusMillis(5)), LinkFrameCodec.NO_BYTES);
  }

  @Test
  void settingsAndMetadataAreReadBack() {
    Random random = new Random(Seed.next("settingsAndMetadataAreReadBack"));
    for (int i = 0; i < 2_000; i++) {
      LinkContent draft = RandomLinkContent.stored(random, "http://example.org/");
      byte[] unknown = random.nextBoolean() ? LinkFrameCodec.NO_BYTES : new byte[] {9, 1, 7};
      assertReadBack(link(draft, 1), unknown);
      assertReadBack(link(draft, 2), unknown);
    }
  }

  @Test
  void theLargestLinkFitsInAFrame() {
    String title = "😀".repeat(LinkMetadata.MAX_TITLE_LENGTH);
    String note = "😀".repeat(LinkMetadata.MAX_NOTE_LENGTH);
    LinkSettings settings =
        LinkSettings.NONE
            .withEnabled(false)
            .withTrashed(true)
            .withValidSince(Optional.of(Instant.EPOCH))
            .withValidUntil(Optional.of(LinkSettings.MAX_TIME))
            .withForwardsQuery(true)
            .withRedirectStatus(308)
            .withCacheSeconds(LinkSettings.MAX_CACHE_SECONDS)
            .withCrawlable(true)
            .withPrivate(true)
            .withMaxVisits(Integer.MAX_VALUE)
            .withConfirmsVisit(true)
            .withExpiredUrl(Optional.of("http://a/"))
            .withPassword(Optional.of(new PasswordHash("pbkdf2-sha256$" + "x".repeat(114))))
            .withRules(longest())
            .withExtraPath(ExtraPath.APPEND)
            .withTemplate(
                Optional.of(
                    UrlTemplate.of("http://a/{1}" + "x".repeat(UrlTemplate.MAX_LENGTH - 12))))
            .withPreview(
                new SocialPreview(
                    "😀".repeat(SocialPreview.MAX_TITLE_LENGTH),
                    "😀".repeat(SocialPreview.MAX_DESCRIPTION_LENGTH),
                    "http://a/" + "x".repeat(SocialPreview.MAX_IMAGE_LENGTH - 9)));
    String target = "http://example.org/" + "x".repeat(UrlPolicy.MAX_TARGET_LENGTH - 19);
    List<String> codes =
        Collections.nCopies(LinkMetadata.MAX_PREVIOUS_CODES, "x".repeat(LinkKey.MAX_CODE_BYTES));
    LinkMetadata metadata =
        new LinkMetadata(title, note, Tags.NONE, Long.MAX_VALUE)
            .withAliases(codes)
            .withExternalId("x")
            .withApplyBase(
                SampleBases.UNLISTED) // LinkWriter takes its size from that of the rules.
            .withOwner(Owner.ofGroup("😀".repeat(Owner.MAX_GROUP_LENGTH)));
    LinkContent draft = new LinkContent(target, settings, metadata, Integer.MAX_VALUE);
    Lineage lineage =
        new Lineage(
            ImportOrigin.MAX_NUMBER,
            Collections.nCopies(Lineage.MAX_DELETED_CODES, ImportOrigin.MAX_NUMBER),
            List.of());
    assertReadBack(link(draft, 2).withLineage(lineage), LinkFrameCodec.NO_BYTES);

    // Add up the maximum sizes of the parts that the link above lacks. The size of the visits field
    // is counted twice, because it also stands in for the equally large domain field.
    int omittedParts =
        LinkKey.MAX_CODE_BYTES
            + Tags.MAX_COUNT * TagField.MAX_NUMBER_BYTES
            + RetryField.BYTES
            + 2 * VisitsField.MAX_BYTES;
    assertThat(out.limit() + omittedParts).isLessThan(out.capacity());
  }

  @Test
  void olderVersionsMayIgnoreASocialPreviewButRedirectsMayNot() {
    SocialPreview preview = new SocialPreview("a", "b", "http://a/");
    LinkContent draft =
        LinkContent.to("http://a/").withSettings(LinkSettings.NONE.withPreview(preview));
    int kind = put(link(draft, 1), LinkFrameCodec.NO_BYTES);
    LinkFrame frame = new LinkFrame().of(SEGMENT, kind, out.flip());

    assertThat(frame.hasOnlyMetadata()).isFalse();
    assertThat(frame.fields().write()).startsWith(20, 1, 'a', 21, 1, 'b', 22, 9, 'h');
  }

  @Test
  void rulesThatAReleaseHasWithheldAreReadAndThenWrittenAsOrdinaryRules() {
    RuleText rule =
        new RuleText("http://b/", List.of(new ConditionText("preferredLanguage", null, "de")));
    Rules rules = ((Rules.Valid) RulesReader.read(List.of(rule))).rules();
    String stored = "\1\11http://b/\1\21preferredLanguage\0\3de";
    for (boolean enabled : new boolean[] {true, false}) {
      // The flags say "disabled", and field 40 has 35 bytes.
      byte[] fields = ascii("\2\1\1\50\43" + (enabled ? "\1" : "\0") + stored);
      LinkSettings settings = LinkSettings.NONE.withEnabled(enabled).withRules(rules);

      LinkFrameCodec read = LinkFrameCodec.read(fields, 0, fields.length);

      assertThat(read.settings()).isEqualTo(settings);
      assertThat(read.write()).isEqualTo(ascii((enabled ? "" : "\2\1\1") + "\15\42" + stored));
      // Goto 0.1.0 sees this link as disabled. If a user enables it there, that version removes the
      // flags field, which is the first three bytes. The link must then be read as enabled, with
      // its rules intact.
      assertThat(LinkFrameCodec.read(fields, 3, fields.length - 3).settings())
          .isEqualTo(settings.withEnabled(true));
    }
  }

  private static byte[] ascii(String text) {
    return text.getBytes(StandardCharsets.US_ASCII);
  }

  @Test
  void aPrivateLinkThatAReleaseHasFlaggedAsDisabledKeepsItsState() {
    for (boolean enabled : new boolean[] {true, false}) {
      LinkSettings settings = LinkSettings.NONE.withEnabled(enabled);
      byte[] marked = {2, 1, 1, 27, 1, (byte) (enabled ? 1 : 0)};
      byte[] inDomain = {2, 1, 1, 28, 1, (byte) (enabled ? 1 : 0)};

      assertThat(LinkFrameCodec.read(marked, 0, marked.length).settings())
          .isEqualTo(settings.withIsPrivate(true));
      assertThat(LinkFrameCodec.read(inDomain, 0, inDomain.length).settings()).isEqualTo(settings);
    }
  }

  /** Returns the largest valid rules, made of characters that take three bytes in UTF-8. */
  private static Rules longest() {
    String target = "http://example.org/";
    int conditions = Rules.MAX_RULES * Rules.MAX_CONDITIONS;
    int others = Rules.MAX_RULES * target.length() + conditions * "query€".length();
    String value = "€".repeat((Rules.MAX_CHARS - others) / conditions);
    RuleText rule =
        new RuleText(
            target,
            Collections.nCopies(Rules.MAX_CONDITIONS, new ConditionText("query", "€", value)));
    return switch (RulesReader.read(Collections.nCopies(Rules.MAX_RULES, rule))) {
      case Rules.Valid(Rules rules) -> rules;
      case Rules.Invalid invalid -> throw new AssertionError(invalid.faults());
    };
  }

  @Test
  void invalidRulesAreRefused() {
    for (byte[] rules :
        new byte[][] {
          {1}, // a missing rule
          {33}, // too many rules
          {1, 1, 'x', 0}, // a rule without a condition
          {1, 1, 'x', 1, 1, 'y', 0, 0}, // an unknown condition
          {1, 1, 'x', 1, 5, 's', 'h', 'a', 'r', 'e', 0, 4, '1', '0', '1'}, // a share of 101 percent
          {1, 1, 'x', 1, 5, 's', 'h', 'a', 'r', 'e', 0, 9, '1'}, // a truncated value
          {1, 1, 'x', 9}, // too many conditions
          {0, 0}, // a trailing byte
        }) {
      byte[] fields = new byte[rules.length + 2];
      fields[0] = 13;
      fields[1] = (byte) rules.length;
      System.arraycopy(rules, 0, fields, 2, rules.length);
      out.clear();
      int kind = put(link(1000, 1, "abc", EPOCH, EPOCH), fields);
      assertThatThrownBy(() -> RecordCodec.decode(SEGMENT, kind, out.flip()))
          .as(HexFormat.of().formatHex(rules))
          .isInstanceOf(MalformedRecordException.class);
    }
  }

  @Test
  void aLinkWithoutSettingsUsesTheSharedEmptyInstance() {
    LinkContent noted =
        new LinkContent(
            "http://example.org/", LinkSettings.NONE, new LinkMetadata("a title", ""), 7);
    int kind = put(link(noted, 1), LinkFrameCodec.NO_BYTES);
    JournalRecord.Put read = (JournalRecord.Put) RecordCodec.decode(SEGMENT, kind, out.flip());
    assertThat(read.link().settings()).isSameAs(LinkSettings.NONE);
  }

  @Test
  void aPlainLinkHasNoFields() {
    assertThat(put(link(LinkContent.to("http://example.org/"), 1), LinkFrameCodec.NO_BYTES))
        .isEqualTo(RecordCodec.ADD);
  }

  @Test
  void invalidFieldsAreRefused() {
    for (byte[] fields :
        new byte[][] {
          {2, 1, 16}, // an unknown flag
          {2, 2, 1, 1}, // a trailing byte
          {2, 0}, // a missing value
          {2}, // a missing length
          {2, 2, 1}, // a truncated value
          {3, 1, 1}, // a time before 1970
          {3, 8, -2, -1, -1, -1, -1, -1, -1, 127}, // a time after the year 9999
          {5, 2, (byte) 0xb0, 2}, // status 304
          {5, 2, (byte) 0xad, 1}, // status 173
          {6, 5, -1, -1, -1, -1, 15}, // a cache time of more than a year
          {5, 2, (byte) 0x80, 0}, // a non-canonical varint
        }) {
      out.clear();
      int kind = put(link(1000, 1, "abc", EPOCH, EPOCH), fields);
      assertThatThrownBy(() -> RecordCodec.decode(SEGMENT, kind, out.flip()))
          .as("%s", HexFormat.of().formatHex(fields))
          .isInstanceOf(MalformedRecordException.class);
    }
  }

  @Test
  void fieldsThatThisVersionDoesNotKnowAreKept() {
    assertReadBack(link(1000, 1, "abc", EPOCH, EPOCH), new byte[] {9, 2, 1, 1, 77, 0});
    assertReadBack(link(1000, 2, "abc", EPOCH, EPOCH), new byte[] {9, 2, 1, 1, 77, 0});
  }

  @Test
  void theDomainIsReadBackWithEachFrameOfALink() {
    for (int number : new int[] {1, 127, 128, DomainTable.MAX_NUMBER}) {
      LinkKey key = key(new DomainKey(number, false), "abc");
      assertReadBack(
          new Link(1000, 1, key, "http://example.org/", EPOCH, EPOCH), LinkFrameCodec.NO_BYTES);
      assertReadBack(
          new Link(1000, 2, key, "http://example.org/", EPOCH, EPOCH), new byte[] {9, 1, 77});
      JournalRecord.Tombstone tombstone =
          new JournalRecord.Tombstone(
              17, 3, key, EPOCH.minusMillis(1), 2, OptionalLong.empty(), false);
      out.clear();
      int kind = RecordCodec.encodeTombstone(out, SEGMENT, tombstone);
      assertThat(RecordCodec.decode(SEGMENT, kind, out.flip())).isEqualTo(tombstone);
    }
  }

  @Test
  void anInvalidDomainIsRefused() {
    for (byte[] fields :
        new byte[][] {
          {1, 1, 0}, // domain number 0, the default, which must never be written
          {1, 0}, // a missing number
          {1}, // a missing length
          {1, 2, 5}, // a truncated value
          {1, 2, 5, 0}, // a trailing byte
          {1, 1, (byte) 0x80}, // an unterminated varint
          {1, 5, -1, -1, -1, -1, 7}, // a number above the limit
          {2, 1, 1, 1, 1, 5}, // a domain field that comes after another field
          {1, 1, 5, 1, 1, 5}, // a duplicate field
        }) {
      out.clear();
      int kind = put(link(1000, 1, "abc", EPOCH, EPOCH), fields);
      assertThatThrownBy(() -> RecordCodec.decode(SEGMENT, kind, out.flip()))
          .as("%s", HexFormat.of().formatHex(fields))
          .isInstanceOf(MalformedRecordException.class);
    }
  }

  @Test
  void aClaimOfAnUnknownSequenceIsRefused() {
    ByteBuffer claim = ByteBuffer.wrap(new byte[] {16, 1});
    assertThatThrownBy(() -> RecordCodec.decode(SEGMENT, RecordCodec.CLAIM, claim))
        .isInstanceOf(MalformedRecordException.class);
  }

  @Test
  void aTombstoneIsReadBack() {
    JournalRecord.Tombstone tombstone =
        new JournalRecord.Tombstone(
            17, 3, key("gone"), EPOCH.minusMillis(1), 2, OptionalLong.empty(), false);
    int kind = RecordCodec.encodeTombstone(out, SEGMENT, tombstone);
    assertThat(RecordCodec.decode(SEGMENT, kind, out.flip())).isEqualTo(tombstone);
  }

  @Test
  void aClaimIsReadBack() {
    JournalRecord.Claim claim = new JournalRecord.Claim(7, 1L << 40);
    int kind = RecordCodec.encodeClaim(out, claim);
    assertThat(RecordCodec.decode(SEGMENT, kind, out.flip())).isEqualTo(claim);
  }

  @Test
  void aPayloadCutAnywhereIsRefused() {
    int kind = put(link(1000, 2, "abcdefg", EPOCH, EPOCH), new byte[] {9, 2, 1, 1});
    int beforeTarget = out.position() - "http://example.org/".length();
    for (int bytes = 0; bytes < beforeTarget; bytes++) {
      ByteBuffer cut = out.duplicate().position(0).limit(bytes).slice();
      assertThatThrownBy(() -> RecordCodec.decode(SEGMENT, kind, cut))
          .isInstanceOf(MalformedRecordException.class);
    }
  }

  /**
   * A stored code is not validated when it is read, because the validation rules may have become
   * stricter since the link was saved. The test changes the stored code to the invalid "/bc".
   */
  @Test
  void aCodeIsReadAsItWasStored() {
    int kind = put(link(1000, 1, "abc", EPOCH, EPOCH), LinkFrameCodec.NO_BYTES);
    out.put(3, (byte) '/');
    JournalRecord.Put read = (JournalRecord.Put) RecordCodec.decode(SEGMENT, kind, out.flip());
    assertThat(read.link().key().code()).isEqualTo("/bc");
  }

  @Test
  void anUnknownKindIsRefused() {
    assertThatThrownBy(() -> RecordCodec.decode(SEGMENT, 63, ByteBuffer.allocate(20)))
        .isInstanceOf(MalformedRecordException.class)
        .hasMessage("kind 63 is unknown");
  }

  @Test
  void varintsHaveOneCanonicalEncoding() {
    Random random = new Random(1);
    for (int i = 0; i < 10_000; i++) {
      long value = random.nextLong() >> random.nextInt(64);
      out.clear();
      Varint.writeZigzag(out, value);
      assertThat(Varint.readZigzag(out.flip())).isEqualTo(value);
    }
    assertThatThrownBy(() -> Varint.read(ByteBuffer.wrap(new byte[] {(byte) 0x80, 0})))
        .isInstanceOf(MalformedRecordException.class);
    assertThatThrownBy(() ->
            Varint.read(
                ByteBuffer.wrap(
                    "\377\377\377\377\377\377\377\377\377\2"
                        .getBytes(StandardCharsets.ISO_8859_1))))
        .isInstanceOf(MalformedRecordException.class);
  }

  /**
   * The 16 bytes include what the journal adds to each frame: a four-byte checksum, a two-byte
   * length and a one-byte frame kind.
   */
  @Test
  void aPlainLinkCostsAtMost16BytesBeyondItsCodeAndTarget() {
    Instant last = EPOCH;
    for (long days = 0; !RecordCodec.outgrows(SEGMENT, last.toEpochMilli(), 1000); days++) {
      for (String code : new String[] {"a", "abcdefg", "x".repeat(255)}) {
        long highest = 1000 + (1L << 21) - 1;
        out.clear();
        put(link(highest, 1, code, last, last), LinkFrameCodec.NO_BYTES);
        int payload = out.position() - code.length() - "http://example.org/".length();
        assertThat(4 + 2 + 1 + payload).as("%s days, %s", days, code).isLessThanOrEqualTo(16);
      }
      last = last.plusSeconds(86_400);
    }
    assertThat(last).isAfter(EPOCH.plusSeconds(180 * 86_400));
    assertThat(RecordCodec.outgrows(SEGMENT, EPOCH.toEpochMilli(), 1000 + (1L << 21))).isTrue();
  }

  @Test
  void tagsAreReadBackByTheirNumbers() {
    int[] numbers = {1, 127, 128, Integer.MAX_VALUE - 1};
    LinkMetadata metadata = new LinkMetadata("", "", NumberedTags.of(numbers, new TagTable()));
    Link link =
        link(new LinkContent("http://a/", LinkSettings.NONE, metadata, LinkContent.NO_AUTHOR), 1);
    int kind = put(link, LinkFrameCodec.NO_BYTES);
    LinkFrame frame = new LinkFrame().of(SEGMENT, kind, out.flip());
    assertThat(frame.countedTags()).isEqualTo(numbers);
    assertThat(frame.fields().tags()).isEqualTo(numbers);
    JournalRecord.Put read = (JournalRecord.Put) RecordCodec.decode(SEGMENT, kind, out);
    assertThat(read.fields().write()).isEqualTo(frame.fields().write());
    assertThat(read.link().settings()).as("a plain link all the same").isSameAs(LinkSettings.NONE);
  }

  @Test
  void moreTagsThanALinkMayHaveAreNotRead() {
    byte[] block = new byte[2 + Tags.MAX_COUNT + 1];
    block[0] = 14;
    block[1] = (byte) (Tags.MAX_COUNT + 1);
    Arrays.fill(block, 2, block.length, (byte) 1);
    assertThatThrownBy(() -> LinkFrameCodec.read(block, 0, block.length))
        .isInstanceOf(MalformedRecordException.class);
    block[1] = Tags.MAX_COUNT;
    assertThat(LinkFrameCodec.read(block, 0, block.length - 1).tags()).hasSize(Tags.MAX_COUNT);
  }

  private void assertReadBack(Link link, byte[] fields) {
    out.clear();
    int kind = put(link, fields);
    JournalRecord.Put read = (JournalRecord.Put) RecordCodec.decode(SEGMENT, kind, out.flip());
    assertThat(read.link()).isEqualTo(link);
    assertThat(read.previousSegment()).isEqualTo(previous(link));
    assertThat(read.unknownFields()).isEqualTo(fields);
  }

  private int put(Link link, byte[] fields) {
    return RecordCodec.encodePut(out, SEGMENT, new JournalRecord.Put(link, previous(link), fields));
  }

  private static Link link(LinkContent draft, int version) {
    Instant changed = version == 1 ? EPOCH : EPOCH.plusMillis(5);
    return new Link(2000, version, key("abc"), draft, EPOCH, changed);
  }

  private static long previous(Link link) {
    return link.version() == 1 ? LinkFrame.NO_SEGMENT : SEGMENT.number() - 3;
  }

  private static Link link(
      long number,
      int version,
      String code,
      Instant created,
      @org.jspecify.annotations.Nullable Instant changed) {
    return new Link(
        number,
        version,
        key(code),
        "http://example.org/",
        created,
        changed == null ? created : changed);
  }
}
