package gotourl.support;

import static gotourl.support.Keys.key;
import static org.assertj.core.api.Assertions.assertThat;

import gotourl.link.AbTestStage;
import gotourl.link.Edited;
import gotourl.link.Edited.NoSuchVersion;
import gotourl.link.Lineage;
import gotourl.link.Link;
import gotourl.link.LinkContent;
import gotourl.link.LinkSettings;
import gotourl.link.LinkStore;
import gotourl.link.LinkStore.Page;
import gotourl.link.LinkStore.Saved;
import gotourl.link.Removal;
import gotourl.link.Warning;
import gotourl.link.field.LinkField;
import gotourl.link.rule.Condition;
import gotourl.link.rule.Rule;
import gotourl.link.rule.Rules;
import gotourl.link.service.LinkChangeService;
import gotourl.link.service.LinkEdit;
import gotourl.link.service.VersionMatch;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Test;

/** Tests that a link keeps its ID, versions and clicks when its codes change or are deleted. */
public abstract class IdentityContract extends DomainMoveContract {

  @Test
  void aLinkThatTakesOverItsAliasKeepsItsIdentityAndItsVersions() {
    Link first = create("menu");
    change("menu", LinkEdit.NONE.with(LinkField.ALIASES, List.of("lunch")));
    retarget("menu", "http://b/");

    Link renamed = rename("menu", "lunch");

    assertThat(renamed.version()).isEqualTo(4);
    assertThat(renamed.id()).isEqualTo(first.id());
    assertThat(renamed.created()).isEqualTo(first.created());
    assertThat(versions("lunch")).containsExactly("4 lunch", "3 menu", "2 menu", "1 menu");
    assertThat(restore("lunch", 1))
        .isInstanceOfSatisfying(
            Saved.class,
            saved -> {
              assertThat(saved.link().key()).isEqualTo(key("lunch"));
              assertThat(saved.link().target()).isEqualTo("http://a/");
              assertThat(saved.link().id()).isEqualTo(first.id());
            });
  }

  @Test
  void theVersionsOfAPreviousCodeAreNotVersionsOfTheLink() {
    create("meun");
    rename("meun", "menu");
    for (boolean isEnabled : new boolean[] {false, true}) {
      await(
          store.replace(
              key("meun"), LinkStore.ANY_VERSION, withEnabled(current("meun"), isEnabled)));
    }

    Link back = rename("menu", "meun");

    assertThat(back.version()).isEqualTo(5);
    assertThat(versions("meun")).containsExactly("5 meun", "2 menu", "1 meun");
    assertThat(restore("meun", 3)).isEqualTo(new NoSuchVersion());
  }

  @Test
  void aLinkKeepsTheNumbersAndVersionsOfDeletedCodesThroughLaterChanges() {
    Link one = create("one");
    Link two = rename("one", "two");
    await(store.remove(key("one"), LinkStore.ANY_VERSION));
    Link three = rename("two", "three");
    await(store.purge(key("two")));
    Link four = rename("three", "four");
    Link other = create("one");

    assertThat(links().withCodes(four).numbers())
        .containsExactlyInAnyOrder(one.number(), two.number(), three.number(), four.number());
    assertThat(await(store.findClicked(one.number()))).contains(four);
    assertThat(await(store.findClicked(two.number()))).contains(four);
    assertThat(versions("four"))
        .containsExactly("6 four", "5 three", "4 three", "3 two", "2 two", "1 one");
    assertThat(other.id()).isNotEqualTo(four.id());
    assertThat(versions("one")).containsExactly("1 one");

    await(store.remove(key("four"), LinkStore.ANY_VERSION));

    assertThat(await(store.findClicked(one.number()))).isEmpty();
  }

  @Test
  void aCodeCanBeRotatedWithoutEndAndTheLinkKeepsTheNewestDeletedCodes() {
    List<Link> doors = new ArrayList<>(List.of(create("door0")));
    for (int i = 0; i < Lineage.MAX_DELETED_CODES + 2; i++) {
      doors.add(rename("door" + i, "door" + (i + 1)));
      LinkChangeService changes = links().changes();
      Removal removed =
          i % 2 == 0
              ? changes.remove(key("door" + i), VersionMatch.ANY)
              : changes.purge(key("door" + i), VersionMatch.ANY);

      assertThat(removed).isInstanceOf(LinkStore.Deleted.class);
      assertThat(((LinkStore.Deleted) removed).warnings(false))
          .extracting(Warning::code)
          .isEqualTo(i < Lineage.MAX_DELETED_CODES ? List.of() : List.of("clicks-dropped"));
    }

    Link link = current(doors.getLast().key().code());
    assertThat(link.id()).isEqualTo(doors.getFirst().id());
    assertThat(links().withCodes(link).numbers())
        .containsExactlyInAnyOrderElementsOf(doors.stream().skip(2).map(Link::number).toList());
    assertThat(await(store.findClicked(doors.get(1).number()))).isEmpty();
    assertThat(await(store.findClicked(doors.get(2).number()))).contains(link);
  }

  @Test
  void aLinkKeepsItsAbTestsThroughLaterChangesUpToALimit() {
    Link first = create("menu");
    Rule variant = new Rule("http://b/", List.of(new Condition.OfShare(5_000)));
    LinkContent tested =
        first.content().withSettings(LinkSettings.NONE.withRules(new Rules(List.of(variant))));
    Link begun = ((Saved) await(store.replace(key("menu"), LinkStore.ANY_VERSION, tested))).link();
    rename("menu", "lunch");
    LinkContent kept = current("lunch").content().withSettings(LinkSettings.NONE);
    Link ended = ((Saved) await(store.replace(key("lunch"), LinkStore.ANY_VERSION, kept))).link();
    retarget("lunch", "http://c/");

    assertThat(current("lunch").lineage().abTests())
        .containsExactly(
            new AbTestStage(begun.changed(), first.target(), Map.of(variant.id(), "http://b/")),
            new AbTestStage(ended.changed(), "", Map.of()));
    assertThat(current("menu").lineage().abTests()).isEmpty();

    String longest = "http://d/" + "x".repeat(AbTestStage.MAX_BYTES - 80);
    await(
        store.replace(
            key("lunch"),
            LinkStore.ANY_VERSION,
            kept.withTarget(longest).withSettings(tested.settings())));

    assertThat(current("lunch").lineage().abTests())
        .extracting(AbTestStage::target)
        .containsExactly("", longest);
  }

  @Test
  void aLinkKeepsTheClicksOfARemovedAlias() {
    create("menu");
    change("menu", LinkEdit.NONE.with(LinkField.ALIASES, List.of("lunch")));
    long alias = current("lunch").number();

    Link link = change("menu", LinkEdit.NONE.with(LinkField.ALIASES, List.of()));

    assertThat(await(store.findLatest(key("lunch")))).isEmpty();
    assertThat(links().withCodes(link).numbers()).contains(alias);
    assertThat(await(store.findClicked(alias))).contains(link);
  }

  private static LinkContent withEnabled(Link code, boolean isEnabled) {
    return code.content().withSettings(code.settings().withEnabled(isEnabled));
  }

  private Link create(String code) {
    return ((Saved) await(store.add(key(code), "http://a/"))).link();
  }

  private Link current(String code) {
    return await(store.findLatest(key(code))).orElseThrow();
  }

  private Link change(String code, LinkEdit edit) {
    return ((Saved) links().changes().edit(key(code), VersionMatch.ANY, edit)).link();
  }

  private void retarget(String code, String target) {
    change(code, LinkEdit.NONE.with(LinkField.LONG_URL, target));
  }

  private Link rename(String from, String to) {
    return change(from, LinkEdit.NONE.withCode(Optional.of(new LinkEdit.NewCode(to, true))));
  }

  private Edited restore(String code, int version) {
    return links().changes().restore(key(code), VersionMatch.ANY, version, LinkContent.NO_AUTHOR);
  }

  private List<String> versions(String code) {
    Page page = (Page) await(links().history(key(code)));
    return page.links().stream().map(each -> each.version() + " " + each.key().code()).toList();
  }

  private static <T> T await(CompletionStage<T> stage) {
    return stage.toCompletableFuture().join();
  }
}
