package gotourl.link.service;

import static gotourl.concurrent.Blocking.await;
import static gotourl.support.Keys.key;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import gotourl.link.AddOptions;
import gotourl.link.ApplyBase;
import gotourl.link.Link;
import gotourl.link.LinkContent;
import gotourl.link.LinkMetadata;
import gotourl.link.TagName;
import gotourl.link.Tags;
import gotourl.support.MemoryStore;
import gotourl.support.SampleBases;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class LinkWriterTest {

  private static final LinkContent PLAIN = LinkContent.to("http://b/");
  private static final ApplyBase BASE = SampleBases.listed(1);

  private final MemoryStore store = new MemoryStore();
  private final LinkWriter writer = new LinkWriter(store, store);

  @BeforeEach
  void createLinkWithAlias() {
    LinkMetadata listing = LinkMetadata.EMPTY.withAliases(List.of("lunch"));
    await(writer.create(key("menu"), PLAIN.withMetadata(listing), AddOptions.DEFAULT));
  }

  @Test
  void aLinkAndAnAliasCannotOverwriteEachOther() {
    assertThatIllegalArgumentException().isThrownBy(() -> writer.replace(find("lunch"), PLAIN));
    assertThatIllegalArgumentException()
        .isThrownBy(() -> writer.replace(find("menu"), PLAIN.movedTo("lunch", true)));
  }

  @Test
  void newContentKeepsTheOtherCodes() {
    writer.replace(find("menu"), LinkContent.to("http://c/"));

    assertThat(find("menu").target()).isEqualTo("http://c/");
    assertThat(find("menu").isSuccessorOf(find("lunch"))).isTrue();
  }

  @Test
  void newAndEarlierContentKeepsTheCurrentBase() {
    Link link = addApplied();

    writer.replace(link, SampleBases.applied(LinkContent.to("http://c/"), ApplyBase.NONE));
    assertThat(base("docs")).isEqualTo(BASE);

    writer.revert(find("docs"), SampleBases.applied(PLAIN, SampleBases.listed(2)));
    assertThat(find("docs").target()).isEqualTo(PLAIN.target());
    assertThat(base("docs")).isEqualTo(BASE);
  }

  @Test
  void removingTheTagDropsTheBaseAndAnUndoDoesNotRestoreIt() {
    Link link = addApplied();

    writer.replace(link, link.withTags(Tags.NONE).content());
    assertThat(base("docs")).isEqualTo(ApplyBase.NONE);

    writer.revert(find("docs"), link.content());
    assertThat(base("docs")).isEqualTo(ApplyBase.NONE);
  }

  @Test
  void addingARenamedTagAgainDoesNotReviveTheBase() {
    addApplied();
    await(store.tags().rename(SampleBases.TAG, TagName.ofStored("other")));

    writer.replace(find("docs"), find("docs").withTags(SampleBases.TAGS).content());

    assertThat(base("docs")).isEqualTo(ApplyBase.NONE);
  }

  @Test
  void oneSaveCanAddTheTagAndABase() {
    writer.save(find("menu"), SampleBases.applied(find("menu").content(), BASE));

    assertThat(base("menu")).isEqualTo(BASE);
    assertThat(base("lunch")).isEqualTo(ApplyBase.NONE);
  }

  @Test
  void aLinkThatAnUndoTurnsIntoAnAliasLosesItsBase() {
    Link link = addApplied();

    writer.revert(link, link.content().movedTo("menu", true));

    assertThat(base("docs")).isEqualTo(ApplyBase.NONE);
  }

  private Link addApplied() {
    await(writer.create(key("docs"), SampleBases.applied(PLAIN, BASE), AddOptions.DEFAULT));
    return find("docs");
  }

  private ApplyBase base(String code) {
    return find(code).metadata().applyBase();
  }

  private Link find(String code) {
    return store.find(key(code)).toCompletableFuture().join().orElseThrow();
  }
}
