package gotourl.store.cassandra;

import static gotourl.support.Keys.key;
import static org.assertj.core.api.Assertions.assertThat;

import gotourl.link.AddOptions;
import gotourl.link.Link;
import gotourl.link.LinkContent;
import gotourl.link.LinkStore;
import gotourl.link.LinkStore.Existing;
import gotourl.link.LinkStore.Saved;
import gotourl.link.LinkStore.Taken;
import gotourl.link.LinkStore.Unsaved;
import gotourl.link.rule.Condition;
import gotourl.link.rule.Rule;
import gotourl.link.rule.Rules;
import gotourl.link.rule.RulesReader;
import gotourl.store.cassandra.session.ClusterAddress;
import gotourl.store.cassandra.session.ClusterException;
import gotourl.store.cassandra.session.TestSessions;
import gotourl.support.CassandraKeyspaces;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests which redirect rules a cluster accepts before the last step of its upgrade. */
@Tag("cluster")
class UnfinishedUpgradeTest {

  private static final LinkContent BY_CITY = withRule("city", null, "Munich");
  private static final AddOptions REUSING = new AddOptions(Optional.empty(), true);

  private final ClusterAddress address = CassandraKeyspaces.empty(false);
  private final CounterTables counters = new CounterTables(TestSessions.open(address));
  private final CassandraStore store;

  UnfinishedUpgradeTest() throws ClusterException {
    CassandraKeyspaces.run(address, "DELETE z_current FROM sequences WHERE scope = 0");
    store = TestStores.open(address, 1);
  }

  @AfterEach
  void close() {
    store.close();
    CassandraKeyspaces.release();
  }

  private static LinkContent withRule(String type, @Nullable String name, String value) {
    var rule =
        new Rule.RuleText("http://b/", List.of(new Condition.ConditionText(type, name, value)));
    LinkContent plain = LinkContent.to("http://a/");
    Rules rules = ((Rules.Valid) RulesReader.read(List.of(rule))).rules();
    return plain.withSettings(plain.settings().withRules(rules));
  }

  /** Sets the lease of a server of an earlier version. */
  private void lease(Instant until) {
    var seen = counters.read(9);
    assertThat(counters.save(seen, seen.next(UUID.randomUUID(), until, Map.of()), List.of()))
        .isTrue();
  }

  private static void assertSaved(CompletionStage<?> write) {
    assertThat(write.toCompletableFuture().join()).isInstanceOf(Saved.class);
  }

  private static void assertRefused(CompletionStage<?> write) {
    assertThat(write.toCompletableFuture().join())
        .isInstanceOfSatisfying(
            Unsaved.class, why -> assertThat(why.message()).contains("goto cluster init"));
  }

  @Test
  void aNewConditionIsRefusedOnlyWhileAnEarlierServerRuns() {
    assertSaved(store.add(key("plain"), "http://a/"));
    lease(Instant.now().plusSeconds(600));

    for (LinkContent content :
        List.of(
            BY_CITY,
            withRule("region", null, "Bavaria"),
            withRule("mainLanguage", null, "de"),
            withRule("time", "UTC", "mon-fri"))) {
      assertRefused(store.add(key("new"), content));
      assertRefused(store.replace(key("plain"), LinkStore.ANY_VERSION, content));
      assertRefused(store.move(key("plain"), LinkStore.ANY_VERSION, key("moved"), content, true));
    }
    assertSaved(store.add(key("known"), withRule("preferredLanguage", null, "de")));

    lease(CounterTables.RELEASED);
    assertSaved(store.add(key("new"), BY_CITY));
  }

  @Test
  void aRepeatedRequestFindsItsLink() {
    assertSaved(store.add(key("a"), BY_CITY));
    Link link = store.find(key("a")).toCompletableFuture().join().orElseThrow();
    lease(Instant.now().plusSeconds(600));

    assertThat(store.add(key("a"), BY_CITY).toCompletableFuture().join()).isInstanceOf(Taken.class);
    assertThat(store.add(key("b"), BY_CITY, REUSING).toCompletableFuture().join())
        .isEqualTo(new Existing(link));
    assertRefused(store.add(key("b"), withRule("city", null, "Berlin"), REUSING));
  }

  @Test
  void aLinkThatAlreadyHasSuchAConditionCanBeChanged() {
    assertSaved(store.add(key("a"), BY_CITY));
    lease(Instant.now().plusSeconds(600));

    assertSaved(store.replace(key("a"), LinkStore.ANY_VERSION, withRule("city", null, "Berlin")));
    assertSaved(store.move(key("a"), LinkStore.ANY_VERSION, key("b"), BY_CITY, true));
  }
}
