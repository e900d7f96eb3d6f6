package gotourl.link.ranking;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import gotourl.click.ClickStore;
import gotourl.click.ClickStore.UnsupportedQueryException;
import gotourl.link.LinkFilter;
import gotourl.link.code.LinkKey;
import gotourl.link.service.LinkService;
import gotourl.link.url.BaseUrl;
import gotourl.link.url.UrlPolicy;
import gotourl.support.MemoryClicks;
import gotourl.support.MemoryStore;
import java.util.Set;
import org.junit.jupiter.api.Test;

class LinkSelectionLimitTest {

  private final MemoryStore store = new MemoryStore();
  private final LinkService links =
      new LinkService(
          store, new UrlPolicy(new UrlPolicy.Options(BaseUrl.parse("goto.example"), Set.of())));

  private void add(String code) {
    var _ =
        store.add(
            ((LinkKey.Valid) LinkKey.parse(store.domain(), code)).key(), "https://example.org/");
  }

  private LinkSelection.Outcome select() {
    return new LinkSelection(
            links, new LinkClicks(links, new MemoryClicks(true)), _ -> {}, _ -> true)
        .few(LinkFilter.ALL);
  }

  @Test
  void aClusterRefusesToSelectMoreLinksThanItCanRead() {
    for (int i = 0; i < ClickStore.MAX_CLUSTER_LINKS; i++) {
      add("link" + i);
    }
    assertThat(select()).isInstanceOf(LinkSelection.Selected.class);

    add("one-too-many");

    assertThatThrownBy(this::select).isInstanceOf(UnsupportedQueryException.class);
  }
}
