package gotourl.link.service;

import static gotourl.concurrent.Blocking.await;
import static gotourl.support.Keys.key;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import gotourl.link.AddOptions;
import gotourl.link.Link;
import gotourl.link.LinkContent;
import gotourl.link.LinkMetadata;
import gotourl.support.MemoryStore;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class LinkWriterTest {

  private static final LinkContent PLAIN = LinkContent.to("http://b/");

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

  private Link find(String code) {
    return store.find(key(code)).toCompletableFuture().join().orElseThrow();
  }
}
