package gotourl.store.embedded.record;

import static gotourl.support.Keys.key;
import static org.assertj.core.api.Assertions.assertThat;

import gotourl.access.ApiKey.SecretHash;
import gotourl.access.Credential;
import gotourl.access.CredentialLimits;
import gotourl.access.Scope;
import gotourl.access.StoredCredential;
import gotourl.journal.SegmentHeader;
import gotourl.link.ApplyBase;
import gotourl.link.Link;
import gotourl.link.LinkContent;
import gotourl.link.LinkMetadata;
import gotourl.link.LinkSettings;
import gotourl.link.code.DomainKey;
import gotourl.link.code.LinkKey;
import gotourl.link.domain.Fallbacks;
import gotourl.link.domain.NamedDomain;
import gotourl.link.rule.Condition;
import gotourl.link.rule.Rule;
import gotourl.link.rule.Rules;
import gotourl.support.FormatDoc;
import gotourl.support.SampleBases;
import gotourl.support.TagCounts;
import gotourl.visitor.LanguageRange;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** Checks the store's payloads against the byte examples for docs/internals/records.md. */
class FormatDocTest {

  private static final Instant EPOCH = Instant.ofEpochMilli(1_700_000_000_000L);
  private static final SegmentHeader SEGMENT =
      new SegmentHeader(1, new UUID(0, 0), 9, 0, EPOCH.toEpochMilli(), 1000, 0, 0);

  private final ByteBuffer out = ByteBuffer.allocate(200);
  private final Map<String, String> expected = new LinkedHashMap<>();

  @Test
  void payloadsMatchTheDocumentedFormat() throws IOException {
    byte[] secret = HexFormat.of().parseHex("a0a1a2a3a4a5a6a7a8a9aaabacadaeaf");
    row(
        "1 birth, case-insensitive",
        RecordCodec.encodeBirth(
            out, SEGMENT, new JournalRecord.StoreIdentity(true, secret), EPOCH));
    row(
        "2 claim of sequence 7 up to 128",
        RecordCodec.encodeClaim(out, new JournalRecord.Claim(7, 128)));
    Link added =
        new Link(1002, 1, key("abc"), "http://a/", EPOCH.plusMillis(3), EPOCH.plusMillis(3));
    row(
        "3 add of `abc` → `http://a/`, number 1002, +3 ms",
        RecordCodec.encodePut(
            out,
            SEGMENT,
            new JournalRecord.Put(added, LinkFrame.NO_SEGMENT, LinkFrameCodec.NO_BYTES)));
    LinkKey ofDomain = key(new DomainKey(5, false), "abc");
    Link there = new Link(1002, 1, ofDomain, "http://a/", EPOCH.plusMillis(3), EPOCH.plusMillis(3));
    row(
        "67 that add with the field domain = 5",
        RecordCodec.encodePut(
            out,
            SEGMENT,
            new JournalRecord.Put(there, LinkFrame.NO_SEGMENT, LinkFrameCodec.NO_BYTES)));
    LinkSettings settings =
        LinkSettings.NONE
            .withEnabled(false)
            .withValidUntil(Optional.of(Instant.ofEpochMilli(1_800_000_000_000L)))
            .withRedirectStatus(301)
            .withCacheSeconds(3600);
    Link limited =
        new Link(
            1002,
            1,
            key("abc"),
            new LinkContent("http://a/", settings, new LinkMetadata("A", ""), 2),
            EPOCH.plusMillis(3),
            EPOCH.plusMillis(3));
    row(
        "67 that add, disabled, valid until 2027-01-15T08:00:00Z, with status 301, cached for an hour, with the title `A`, by credential 2",
        RecordCodec.encodePut(
            out,
            SEGMENT,
            new JournalRecord.Put(limited, LinkFrame.NO_SEGMENT, LinkFrameCodec.NO_BYTES)));
    ApplyBase base = SampleBases.listed(7).savedAloneAfter(added);
    row(
        "67 that add with an apply base of the tag `git`, listed, with the checksum 7 for its code, saved alone as version 2",
        RecordCodec.encodePut(
            out,
            SEGMENT,
            new JournalRecord.Put(
                added.withContent(added.content().withApplyBase(base)),
                LinkFrame.NO_SEGMENT,
                LinkFrameCodec.NO_BYTES)));
    Rules rules =
        new Rules(
            List.of(
                new Rule(
                    "http://b/",
                    List.of(
                        new Condition.InLanguage(List.of(LanguageRange.parse("de"))),
                        new Condition.OfShare(5_000)))));
    Link ruled =
        new Link(
            1002,
            1,
            key("abc"),
            new LinkContent(
                "http://a/",
                LinkSettings.NONE.withRules(rules),
                LinkMetadata.EMPTY,
                LinkContent.NO_AUTHOR),
            EPOCH.plusMillis(3),
            EPOCH.plusMillis(3));
    row(
        "67 that add with a rule to `http://b/` for German and 50 %",
        RecordCodec.encodePut(
            out,
            SEGMENT,
            new JournalRecord.Put(ruled, LinkFrame.NO_SEGMENT, LinkFrameCodec.NO_BYTES)));
    LinkMetadata tagged =
        new LinkMetadata("", "", NumberedTags.of(new int[] {1, 200}, new TagTable()));
    row(
        "67 that add with the tags 1 and 200",
        RecordCodec.encodePut(
            out,
            SEGMENT,
            new JournalRecord.Put(
                new Link(
                    1002,
                    1,
                    key("abc"),
                    new LinkContent("http://a/", LinkSettings.NONE, tagged, LinkContent.NO_AUTHOR),
                    EPOCH.plusMillis(3),
                    EPOCH.plusMillis(3)),
                LinkFrame.NO_SEGMENT,
                LinkFrameCodec.NO_BYTES)));
    LinkContent moved = LinkContent.to("http://a/");
    row(
        "68 replace that turns `abc` into a redirecting previous code of `xyz`, version 2",
        RecordCodec.encodePut(
            out,
            SEGMENT,
            new JournalRecord.Put(
                new Link(1002, 2, key("abc"), moved.movedTo("xyz", true), EPOCH, EPOCH),
                SEGMENT.number(),
                LinkFrameCodec.NO_BYTES)));
    row(
        "68 the link `xyz` from the same change, number 1003",
        RecordCodec.encodePut(
            out,
            SEGMENT,
            new JournalRecord.Put(
                new Link(
                    1003,
                    2,
                    key("xyz"),
                    moved.withMetadata(LinkMetadata.EMPTY.withPreviousCodes(List.of("abc"))),
                    EPOCH,
                    EPOCH),
                LinkFrame.NO_SEGMENT,
                LinkFrameCodec.NO_BYTES)));
    Link replaced =
        new Link(999, 2, key("é"), "http://b/", EPOCH.minusMillis(1), EPOCH.plusMillis(64));
    row(
        "4 replace of `é` → `http://b/`, number 999, version 2, previous version one segment back, created at -1 ms, +64 ms",
        RecordCodec.encodePut(
            out,
            SEGMENT,
            new JournalRecord.Put(replaced, SEGMENT.number() - 1, LinkFrameCodec.NO_BYTES)));
    row(
        "5 remove of `abc`, number 1002, version 3, previous version in the same segment",
        RecordCodec.encodeTombstone(
            out,
            SEGMENT,
            new JournalRecord.Tombstone(
                1002, 3, key("abc"), EPOCH, SEGMENT.number(), OptionalLong.empty(), false)));
    row(
        "69 that remove, of domain 5",
        RecordCodec.encodeTombstone(
            out,
            SEGMENT,
            new JournalRecord.Tombstone(
                1002, 3, ofDomain, EPOCH, SEGMENT.number(), OptionalLong.empty(), false)));
    row(
        "6 purge of number 999, +64 ms",
        RecordCodec.encodePurge(out, SEGMENT, new JournalRecord.Purge(999, EPOCH.plusMillis(64))));
    byte[] hash = HexFormat.of().parseHex("b0b1b2b3b4b5b6b7".repeat(4));
    CredentialLimits limits = new CredentialLimits(Set.of("go.example"), Set.of("b", "a"), 300);
    Credential shop = new Credential(1, "shop", Set.of(Scope.CREATE, Scope.READ), limits);
    Credential admin = new Credential(2, "admin", Set.of(Scope.ADMIN), CredentialLimits.NONE);
    Instant soon = EPOCH.plusMillis(64);
    row(
        "7 secret of the credential 1, +3 ms, create and read, expires at +64 ms, 300 an hour, `shop`, domain `go.example`, tags `a` and `b`",
        encode(
            new StoredCredential(
                shop, SecretHash.of(hash), false, EPOCH.plusMillis(3), soon, null)));
    row(
        "7 secret of the credential 2, the operator's, `admin`",
        encode(new StoredCredential(admin, SecretHash.of(hash), true, EPOCH, null, null)));
    row(
        "8 revoke of the credential 2",
        CredentialCodec.encode(out, EPOCH.toEpochMilli(), new JournalRecord.Revoked(2, EPOCH)));
    row(
        "9 use of the credential 200, +64 ms",
        CredentialCodec.encode(out, EPOCH.toEpochMilli(), new JournalRecord.Used(200, soon)));
    row(
        "10 visits of the link 1002, 3 of them, +64 ms",
        VisitCodec.encode(out, EPOCH.toEpochMilli(), new JournalRecord.Visited(1002, 3, soon)));
    row(
        "10 visits in doubt for links below 1002",
        VisitCodec.encode(out, EPOCH.toEpochMilli(), new JournalRecord.VisitsInDoubt(1002, EPOCH)));
    row(
        "11 name of the tag 1, +3 ms, `shop`",
        TagCodec.encode(
            out,
            EPOCH.toEpochMilli(),
            new JournalRecord.TagNamed(1, TagCounts.name("shop"), EPOCH.plusMillis(3), 0)));
    row(
        "12 delete of the tag 200",
        TagCodec.encode(out, EPOCH.toEpochMilli(), new JournalRecord.TagDeleted(200, EPOCH)));
    Fallbacks fallbacks =
        Fallbacks.NONE.withUnknown(Optional.of("http://a/")).withExpiredIsGone(true);
    row(
        "13 domain 5, `d.example`, case-insensitive, unknown codes redirect to `http://a/`, expired links return 410, +3 ms",
        encode(
            new JournalRecord.DomainSet(
                new NamedDomain(new DomainKey(5, true), "d.example", fallbacks),
                EPOCH.plusMillis(3))));
    row(
        "13 the default domain, whose base URL redirects to `http://b/`",
        encode(
            new JournalRecord.DomainSet(
                NamedDomain.ofDefault(DomainKey.ofDefault(true))
                    .withFallbacks(Fallbacks.NONE.withBase(Optional.of("http://b/"))),
                EPOCH)));
    row("14 removal of domain 5", encode(new JournalRecord.DomainRemoved(5, EPOCH)));

    assertThat(FormatDoc.examples("records.txt")).isEqualTo(expected);
  }

  private int encode(StoredCredential kept) {
    return CredentialCodec.encode(out, EPOCH.toEpochMilli(), new JournalRecord.Issued(kept));
  }

  private int encode(JournalRecord.OfDomain domain) {
    return DomainCodec.encode(out, EPOCH.toEpochMilli(), domain);
  }

  private void row(String what, int kind) {
    assertThat(what).startsWith(kind + " ");
    byte[] bytes = new byte[out.position()];
    out.flip().get(bytes);
    out.clear();
    expected.put(what, FormatDoc.hex(bytes));
  }
}
