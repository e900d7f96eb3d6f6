package gotourl.store.embedded;

import static gotourl.support.Keys.key;
import static org.assertj.core.api.Assertions.assertThat;

import gotourl.concurrent.Blocking;
import gotourl.link.Link;
import gotourl.link.LinkContent;
import gotourl.link.LinkSettings;
import gotourl.link.LinkStore;
import gotourl.link.LinkStore.Moved;
import gotourl.link.LinkStore.Peek;
import gotourl.link.LinkStore.Saved;
import gotourl.link.LinkStore.Unsaved;
import gotourl.link.field.LinkField;
import gotourl.link.service.LinkEdit;
import gotourl.link.service.LinkService;
import gotourl.link.service.VersionMatch;
import gotourl.link.url.BaseUrl;
import gotourl.link.url.UrlPolicy;
import gotourl.store.embedded.search.SimStore;
import gotourl.support.SimDisk;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Tests changes of short codes and aliases across power failures. */
class CodeChangeTest {

  private static final int SEEDS = 60;

  private static final LinkContent DRAFT =
      LinkContent.to("http://a/").withSettings(LinkSettings.NONE.withMaxVisits(5));

  @Test
  void afterACrashTheLinkExistsAndTheChangeCanBeRepeated() throws Exception {
    int torn = 0;
    for (long seed = 0; seed < SEEDS; seed++) {
      for (int operations = 0; operations < 4; operations++) {
        SimDisk disk = new SimDisk(seed);
        EmbeddedStore store = SimStore.open(disk);
        done(store, store.add(key("a"), DRAFT));
        done(store, move(store, "a", "b"));
        disk.faultAfter(operations, SimDisk.Fault.CRASH);
        boolean isSaved = done(store, move(store, "b", "c")) instanceof Saved;
        disk.crash();
        store = SimStore.open(disk);
        String at = "seed " + seed + ", operations " + operations;
        assertThat(current(store, "a").content().hasSameContentAs(DRAFT)).as(at).isTrue();
        assertThat(current(store, "b").content().hasSameContentAs(DRAFT)).as(at).isTrue();
        boolean isMoved = at(store, "b").settings().movedTo().isPresent();
        assertThat(isMoved || !isSaved).as(at).isTrue();
        if (!isMoved) {
          torn += store.peek(key("c")) instanceof Peek.Found ? 1 : 0;
          assertThat(done(store, move(store, "b", "c"))).as(at).isInstanceOf(Saved.class);
        }
        Link link = at(store, "c");
        assertThat(link.metadata().previousCodes()).as(at).containsExactly("a", "b");
        assertThat(current(store, "a")).as(at).isEqualTo(link);
        assertThat(current(store, "b")).as(at).isEqualTo(link);
      }
    }
    assertThat(torn).as("changes of which a part was left").isPositive();
  }

  @Test
  void aCrashLeavesEitherTheOldAliasesOrTheNewOnes() throws Exception {
    Set<List<String>> outcomes = new HashSet<>();
    for (long seed = 0; seed < 10; seed++) {
      for (int operations = 0; operations < 10; operations++) {
        SimDisk disk = new SimDisk(seed);
        EmbeddedStore store = SimStore.open(disk);
        done(store, store.add(key("a"), DRAFT));
        done(store, setAliases(store, "old"));
        disk.faultAfter(operations, SimDisk.Fault.CRASH);
        boolean isSaved = done(store, setAliases(store, "x", "y")) instanceof Saved;
        disk.crash();
        store = SimStore.open(disk);
        String at = "seed " + seed + ", operations " + operations;
        List<String> working = workingAliases(store);
        assertThat(working).as(at).isEqualTo(at(store, "a").metadata().aliases());
        assertThat(isSaved && working.contains("old")).as(at).isFalse();
        outcomes.add(working);
        done(store, setAliases(store, "x", "y"));
        assertThat(workingAliases(store)).as(at).containsExactly("x", "y");
      }
    }
    assertThat(outcomes).containsExactlyInAnyOrder(List.of("old"), List.of("x", "y"));
  }

  @Test
  void theQueueTakesHundredsOfMovesAndDeletionsOfLinksWithOtherCodes() throws Exception {
    EmbeddedStore store = SimStore.open(new SimDisk(1));
    List<String> codes = IntStream.range(0, 200).mapToObj(i -> "code" + i).toList();
    codes.forEach(code -> done(store, store.add(key(code), DRAFT)));

    assertThat(codes.stream().map(code -> move(store, code, "new" + code)).toList())
        .allSatisfy(moved -> assertThat(done(store, moved)).isInstanceOf(Saved.class));
    assertThat(
            codes.stream()
                .map(code -> store.remove(key("new" + code), LinkStore.ANY_VERSION))
                .toList())
        .allSatisfy(
            removed -> assertThat(done(store, removed)).isInstanceOf(LinkStore.Deleted.class));
  }

  private static CompletionStage<?> setAliases(EmbeddedStore store, String... aliases) {
    UrlPolicy policy = new UrlPolicy(new UrlPolicy.Options(BaseUrl.parse("go.test"), Set.of()));
    LinkEdit edit = LinkEdit.NONE.with(LinkField.ALIASES, List.of(aliases));
    return Blocking.start(
        () -> new LinkService(store, policy).changes().edit(key("a"), VersionMatch.ANY, edit));
  }

  private static List<String> workingAliases(EmbeddedStore store) {
    return Stream.of("old", "x", "y")
        .filter(code -> store.peekCurrent(key(code)).equals(store.peek(key("a"))))
        .toList();
  }

  @Test
  void allCodesAndVisitsSurviveARestart() throws Exception {
    SimDisk disk = new SimDisk(1);
    EmbeddedStore store = SimStore.open(disk);
    done(store, store.add(key("a"), DRAFT));
    done(store, store.countVisit(key("a"), at(store, "a").number()));
    done(store, move(store, "a", "b"));
    done(store, store.countVisit(key("b"), at(store, "b").number()));
    done(store, move(store, "b", "a"));
    Link link = at(store, "a");
    disk.crash();
    store = SimStore.open(disk);
    assertThat(at(store, "a")).isEqualTo(link);
    assertThat(current(store, "b")).isEqualTo(link);
    assertThat(store.visits(link.number())).isEqualTo(2);
  }

  private static CompletionStage<Moved> move(EmbeddedStore store, String from, String to) {
    Link link = at(store, from);
    return store.move(link.key(), link.version(), key(to), link.content(), true);
  }

  private static Link at(EmbeddedStore store, String code) {
    return ((Peek.Found) store.peek(key(code))).link();
  }

  private static Link current(EmbeddedStore store, String code) {
    return ((Peek.Found) store.peekCurrent(key(code))).link();
  }

  private static Object done(EmbeddedStore store, CompletionStage<?> stage) {
    while (!stage.toCompletableFuture().isDone()) {
      store.saveOnce();
    }
    Object outcome = stage.toCompletableFuture().join();
    return outcome instanceof Unsaved ? Optional.empty() : outcome;
  }
}
