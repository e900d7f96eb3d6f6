package gotourl.store.cassandra;

import static gotourl.support.Keys.key;
import static org.assertj.core.api.Assertions.assertThat;

import com.datastax.oss.driver.api.core.cql.SimpleStatement;
import gotourl.link.IdempotencyKey;
import gotourl.link.Link;
import gotourl.link.LinkContent;
import gotourl.link.LinkSettings;
import gotourl.link.LinkStore.Recalled;
import gotourl.link.rule.Condition.ConditionText;
import gotourl.link.rule.Rule.RuleText;
import gotourl.link.rule.Rules;
import gotourl.link.rule.RulesReader;
import gotourl.store.cassandra.table.LinkKeyState;
import gotourl.store.cassandra.table.LinkPartition;
import gotourl.store.cassandra.table.TagList;
import gotourl.support.SampleBases;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests reading and writing the partition that stores the link for one short code. */
@Tag("cluster")
class LinkPartitionTest {

  private static TestKeyspace keyspace;

  private final LinkPartition links = links(20);

  @BeforeAll
  static void connect() throws Exception {
    keyspace = new TestKeyspace();
  }

  @AfterAll
  static void disconnect() {
    keyspace.close();
  }

  private static LinkPartition links(int historyVersions) {
    return new LinkPartition(
        keyspace.session, Duration.ofDays(90), historyVersions, () -> TagList.EMPTY);
  }

  private static Link link(String code, long number, int version) {
    Instant now = Instant.ofEpochSecond(1_798_000_000);
    return new Link(
        number, version, key(code), LinkContent.to("http://" + version + "/"), now, now);
  }

  /**
   * Each server assigns link numbers from its own block, so a new link can have a lower number than
   * a deleted link that had the same code. Reading the code must still return the new link.
   */
  @Test
  void aLinkIsNotHiddenByARemovedOneWithAHigherNumber() {
    Link removed = link("hidden", 16, 1);
    UUID claim = UUID.randomUUID();
    assertThat(links.add(LinkKeyState.UNUSED, removed, 0, claim)).isTrue();
    assertThat(links.remove(links.read(removed.key()), removed, UUID.randomUUID())).isTrue();
    for (Link next : new Link[] {link("hidden", 3, 1), link("hidden", 3, 1)}) {
      assertThat(links.add(links.read(next.key()), next, 0, UUID.randomUUID())).isTrue();
      assertThat(links.read(next.key()).link()).isEqualTo(next);
      assertThat(links.versions(next.key(), next.number())).containsExactly(next);
      assertThat(links.wasApplied(next.key(), claim)).isTrue();
      assertThat(links.remove(links.read(next.key()), next, UUID.randomUUID())).isTrue();
      assertThat(links.read(next.key()).link()).isNull();
    }
  }

  /** During an upgrade, a server and a node can have prepared a query for different schemas. */
  @Test
  void readingALinkDoesNotDependOnTheOtherColumnsOfTheTable() {
    Link link = link("upgraded", 40, 1);
    assertThat(links.add(LinkKeyState.UNUSED, link, 0, UUID.randomUUID())).isTrue();
    LinkKeyState before = links.read(link.key());

    keyspace.session.define(List.of("ALTER TABLE links ADD IF NOT EXISTS added_later text"));
    try {
      assertThat(links.read(link.key())).isEqualTo(before);
      assertThat(links.versions(link.key(), link.number())).containsExactly(link);
    } finally {
      keyspace.session.define(List.of("ALTER TABLE links DROP IF EXISTS added_later"));
    }
  }

  @Test
  void aVersionThatAReleaseHasWithheldIsReadAndLaterExpiresWhole() {
    RuleText rule =
        new RuleText("http://b/", List.of(new ConditionText("preferredLanguage", null, "de")));
    Rules rules = ((Rules.Valid) RulesReader.read(List.of(rule))).rules();
    for (boolean enabled : new boolean[] {true, false}) {
      LinkSettings settings = LinkSettings.NONE.withEnabled(enabled).withRules(rules);
      Link next = link("withheld-" + enabled, 1, 2);
      LinkContent content = LinkContent.to("http://a/").withSettings(settings);
      Link link = new Link(1, 1, next.key(), content, next.created(), next.changed());
      assertThat(links.add(LinkKeyState.UNUSED, link, 0, UUID.randomUUID())).isTrue();
      String where = " WHERE domain = 0 AND code = ? AND number = 1 AND version = 1";
      keyspace.session.run(
          SimpleStatement.newInstance(
              """
              UPDATE links SET disabled = true, withheld_enabled = ?, rules = null,
                withheld_private_domain = true, withheld_rules =
                [{target: 'http://b/', conditions: [{type: 'preferredLanguage', value: 'de'}]}]
              """
                  + where,
              enabled ? true : null,
              link.key().code()));
      LinkKeyState seen = links.read(link.key());
      assertThat(seen.link()).isEqualTo(link);

      assertThat(links.replace(seen, link, next, 0, UUID.randomUUID())).isTrue();

      assertThat(links.versions(link.key(), 1)).containsExactly(next, link);
      String select =
          "SELECT TTL(disabled), TTL(withheld_enabled), TTL(withheld_private_domain),"
              + " withheld_rules FROM links";
      assertThat(
              keyspace.session.run(SimpleStatement.newInstance(select + where, link.key().code())))
          .singleElement()
          .matches(
              row -> row.getInt(0) > 0 && row.getInt(1) > 0 && row.getInt(2) > 0 && row.isNull(3));
    }
  }

  /** A server of 0.9.0 does not know the column, so its time to live does not cover the base. */
  @Test
  void aBaseThatOutlivesItsVersionBelongsToNoOtherVersionOrLink() {
    Link plain = link("applied", 1, 1);
    Link link = plain.withContent(plain.content().withApplyBase(SampleBases.listed(1)));
    Link next = link("applied", 1, 2);
    assertThat(links.add(LinkKeyState.UNUSED, link, 0, UUID.randomUUID())).isTrue();
    assertThat(links.replace(links.read(link.key()), link, next, 0, UUID.randomUUID())).isTrue();
    assertThat(links.versions(link.key(), 1)).containsExactly(next, link);

    String where =
        " FROM links WHERE domain = 0 AND code = 'applied' AND number = 1 AND version = 1";
    keyspace.session.run(SimpleStatement.newInstance("DELETE target, created, changed" + where));
    assertThat(links.versions(link.key(), 1)).containsExactly(next);

    assertThat(links.remove(links.read(link.key()), next, UUID.randomUUID())).isTrue();
    assertThat(links.add(links.read(link.key()), plain, 0, UUID.randomUUID())).isTrue();
    assertThat(links.read(link.key()).link()).isEqualTo(plain);
  }

  @Test
  void aRepeatedlyReusedCodeRecordsEachClaimOnce() {
    for (int i = 0; i < 5; i++) {
      Link link = link("again", i, 1);
      assertThat(links.add(links.read(link.key()), link, 0, UUID.randomUUID())).isTrue();
      assertThat(links.remove(links.read(link.key()), link, UUID.randomUUID())).isTrue();
    }
    assertThat(
            keyspace.session.run(
                SimpleStatement.newInstance(
                    "SELECT claims FROM links WHERE domain = 0 AND code = 'again'")))
        .hasSize(5)
        .allSatisfy(row -> assertThat(row.getList("claims", UUID.class)).hasSize(1));
  }

  @Test
  void keepsTheConfiguredNumberOfEarlierVersions() {
    for (int kept : new int[] {0, 1, 3}) {
      LinkPartition some = links(kept);
      Link link = link("kept" + kept, 7, 1);
      UUID claim = UUID.randomUUID();
      assertThat(some.add(LinkKeyState.UNUSED, link, 0, claim)).isTrue();
      for (int version = 2; version <= 6; version++) {
        Link next = link("kept" + kept, 7, version);
        assertThat(some.replace(some.read(link.key()), link, next, 0, UUID.randomUUID())).isTrue();
        // A server that has stalled may ask much later whether its write was applied. That must be
        // known as long as the written version is in the history, and also if no history is kept.
        boolean isKept = kept == 0 || version <= kept + 1;
        assertThat(some.wasApplied(link.key(), claim)).isEqualTo(isKept);
        link = next;
      }
      assertThat(some.versions(link.key(), link.number()))
          .as("%d earlier ones", kept)
          .hasSize(1 + kept);
      assertThat(some.versions(link.key(), link.number()).getFirst()).isEqualTo(link);
    }
  }

  @Test
  void theRetentionOfAVersionStartsWhenItIsReplaced() throws Exception {
    Link link = link("dated", 7, 1);
    assertThat(links.add(LinkKeyState.UNUSED, link, 0, UUID.randomUUID())).isTrue();
    int[] left = new int[4];
    for (int version = 2; version <= 3; version++) {
      Link next = link("dated", 7, version);
      assertThat(links.replace(links.read(link.key()), link, next, 0, UUID.randomUUID())).isTrue();
      link = next;
      left[version] =
          keyspace
              .session
              .run(
                  SimpleStatement.newInstance(
                      "SELECT TTL(target) AS remaining FROM links"
                          + " WHERE domain = 0 AND code = 'dated' AND number = 7 AND version = 1"))
              .one()
              .getInt("remaining");
      if (version == 2) {
        // The test really has to sleep to see the remaining TTL decrease, because Cassandra uses
        // the system clock.
        Thread.sleep(2_000);
      }
    }
    assertThat(left[2]).isBetween((int) Duration.ofDays(89).toSeconds(), 90 * 86_400);
    assertThat(left[3]).as("a later change does not prolong it").isLessThan(left[2]);
  }

  @Test
  void onlyTheRequestThatHoldsAnIdempotencyKeyCreatesALink() {
    IdempotencyKeys retries = new IdempotencyKeys(keyspace.session, links);
    IdempotencyKey retry = new IdempotencyKey(1, 2, 3);
    Link slow = link("slow", 1, 1);
    UUID first = UUID.randomUUID();
    UUID second = UUID.randomUUID();
    assertThat(retries.claim(retry, slow, first)).isInstanceOf(Recalled.Unknown.class);
    // Simulates a client that retries on a second server before the first server has created the
    // link. The retry takes over the idempotency key, so the first server's write must fail.
    assertThat(retries.claim(retry, link("other", 2, 1), second))
        .isInstanceOf(Recalled.Unknown.class);
    assertThat(links.add(LinkKeyState.UNUSED, slow, 0, first)).isFalse();
    UUID head = links.readSerial(slow.key()).head();
    assertThat(retries.renew(retry, first, head)).isFalse();
    assertThat(retries.renew(retry, second, null)).isTrue();
  }

  @Test
  void aRequestThatContinuesWithAnotherHeadKeepsItsIdempotencyKey() {
    IdempotencyKeys retries = new IdempotencyKeys(keyspace.session, links);
    IdempotencyKey retry = new IdempotencyKey(4, 5, 6);
    Link link = link("reused", 1, 1);
    assertThat(links.add(LinkKeyState.UNUSED, link, 0, UUID.randomUUID())).isTrue();
    assertThat(links.remove(links.read(link.key()), link, UUID.randomUUID())).isTrue();
    UUID first = UUID.randomUUID();
    assertThat(retries.claim(retry, link, first)).isInstanceOf(Recalled.Unknown.class);
    LinkKeyState now = links.readSerial(link.key());
    assertThat(retries.renew(retry, first, now.head())).isTrue();
    UUID second = UUID.randomUUID();
    assertThat(retries.claim(retry, link("other", 2, 1), second))
        .isInstanceOf(Recalled.Unknown.class);
    assertThat(links.add(now, link, 0, first)).as("another request has the key now").isFalse();
  }
}
