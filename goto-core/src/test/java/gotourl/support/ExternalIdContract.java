package gotourl.support;

import static gotourl.support.Keys.key;
import static org.assertj.core.api.Assertions.assertThat;

import gotourl.link.ExternalId;
import gotourl.link.Link;
import gotourl.link.LinkContent;
import gotourl.link.LinkFilter;
import gotourl.link.LinkMetadata;
import gotourl.link.LinkSettings;
import gotourl.link.LinkStore.Added;
import gotourl.link.LinkStore.ExternalIdTaken;
import gotourl.link.LinkStore.Saved;
import gotourl.link.LinkStore.Taken;
import gotourl.link.TextFilter;
import gotourl.link.code.DomainKey;
import gotourl.link.code.LinkKey;
import gotourl.link.domain.DomainOptions;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Tests external IDs. The test class of each storage engine inherits these tests. */
public abstract class ExternalIdContract extends OwnerContract {

  public static LinkContent withId(String id) {
    return LinkContent.to("http://a/").withMetadata(LinkMetadata.EMPTY.withExternalId(id));
  }

  private Optional<Link> holder(String id) {
    return join(store.find(new ExternalId(store.domain().number(), id)));
  }

  private Link moved(Link link, LinkKey to) {
    return ((Saved) join(store.move(link.key(), link.version(), to, link.content(), true))).link();
  }

  @Test
  void noWriteGivesALinkTheExternalIdOfAnother() {
    Link holder = added(store.add(key("a"), withId("x")));
    Link other = added(store.add(key("b"), withId("X")));
    var taken = new ExternalIdTaken(holder);

    assertThat(join(store.add(key("c"), withId("x")))).isEqualTo(taken);
    assertThat(join(store.replace(key("b"), 1, withId("x")))).isEqualTo(taken);
    assertThat(join(store.move(key("b"), 1, key("c"), withId("x"), true))).isEqualTo(taken);
    assertThat(join(store.add(key("b"), withId("x")))).isEqualTo(new Taken(other));
    assertThat(holder("x")).contains(holder);
    assertThat(holder("X")).contains(other);
    assertThat(join(store.findLatest(key("c")))).isEmpty();
  }

  @Test
  void anExternalIdIsFreeAfterAnEditOrAPermanentDeletion() {
    added(store.add(key("a"), withId("x")));
    Link trashed =
        saved(
            store.replace(
                key("a"), 1, withId("y").withSettings(LinkSettings.NONE.withTrashed(true))));
    assertThat(holder("x")).isEmpty();
    assertThat(holder("y")).contains(trashed);

    added(store.add(key("b"), withId("x")));
    join(store.remove(key("a"), ANY));
    join(store.purge(key("b")));
    assertThat(holder("x")).isEmpty();
    assertThat(added(store.add(key("c"), withId("x")))).isEqualTo(holder("x").orElseThrow());
    assertThat(added(store.add(key("a"), withId("y")))).isEqualTo(holder("y").orElseThrow());
  }

  @Test
  void aRequestWhoseCodeIsTakenLeavesItsExternalIdFree() {
    added(store.add(key("a"), "http://a/"));
    assertThat(join(store.add(key("a"), withId("x")))).isInstanceOf(Taken.class);

    assertThat(added(store.add(key("b"), withId("x")))).isEqualTo(holder("x").orElseThrow());
  }

  @Test
  void anExternalIdFollowsItsLinkToAnotherCodeAndBack() {
    Link renamed = moved(added(store.add(key("a"), withId("x"))), key("b"));
    assertThat(holder("x")).contains(renamed);

    Link back = moved(renamed, key("a"));
    assertThat(holder("x")).contains(back);

    join(store.remove(key("b"), ANY));
    assertThat(holder("x").map(Link::key)).contains(key("a"));
    assertThat(join(store.add(key("b"), withId("x")))).isInstanceOf(ExternalIdTaken.class);
  }

  @Test
  void eachDomainHasItsOwnExternalIds() {
    DomainKey shop = addDomain(false, DomainOptions.NONE);
    Link link = added(store.add(key("a"), withId("x")));
    Link inShop = added(store.add(in(shop, "b"), withId("x")));
    assertThat(join(store.move(key("a"), 1, in(shop, "a"), link.content(), true)))
        .isEqualTo(new ExternalIdTaken(inShop));

    join(store.purge(inShop.key()));
    Link arrived = moved(link, in(shop, "a"));

    assertThat(join(store.find(new ExternalId(shop.number(), "x")))).contains(arrived);
    assertThat(holder("x")).isEmpty();
  }

  @Test
  void onlyOneOfManyConcurrentLinksGetsAnExternalId() {
    List<CompletionStage<Added>> adds =
        IntStream.range(0, 6).mapToObj(i -> store.add(key("k" + i), withId("x"))).toList();

    List<Added> outcomes = adds.stream().map(ExternalIdContract::join).toList();

    Link winner = holder("x").orElseThrow();
    assertThat(outcomes)
        .containsOnlyOnce(new Saved(winner))
        .containsOnly(new Saved(winner), new ExternalIdTaken(winner));
  }

  @Test
  void aPrefixSelectsWholePartsOfExternalIds() {
    List<String> ids =
        List.of(
            "c_42",
            "c_42:a",
            "c_42:a:b",
            "c_42:ab",
            "c_421",
            "c_421:a",
            "C_42",
            "x:c_42",
            "é:1",
            "");
    for (int i = 0; i < ids.size(); i++) {
      added(store.add(key("k" + i), withId(ids.get(i))));
    }

    assertThat(idsOf(new ExternalId.Prefix("c_42")))
        .containsExactly("c_42", "c_42:a", "c_42:a:b", "c_42:ab");
    assertThat(idsOf(new ExternalId.Prefix("c_42:")))
        .containsExactly("c_42:a", "c_42:a:b", "c_42:ab");
    assertThat(idsOf(new ExternalId.Prefix("c_42:a"))).containsExactly("c_42:a", "c_42:a:b");
    assertThat(idsOf(new ExternalId.Prefix("C_42"))).containsExactly("C_42");
    assertThat(idsOf(new ExternalId.Prefix("é"))).containsExactly("é:1");
    assertThat(idsOf(((TextFilter.Valid) TextFilter.parse("_421")).text()))
        .containsExactly("c_421", "c_421:a");
    assertThat(idsOf(((TextFilter.Valid) TextFilter.parse("e:1")).text())).containsExactly("é:1");
  }

  private List<String> idsOf(LinkFilter.Condition condition) {
    return passing(condition).stream().map(link -> link.metadata().externalId()).toList();
  }
}
