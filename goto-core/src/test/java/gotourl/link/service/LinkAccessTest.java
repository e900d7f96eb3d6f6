package gotourl.link.service;

import static gotourl.concurrent.Blocking.await;
import static org.assertj.core.api.Assertions.assertThat;

import gotourl.link.Link;
import gotourl.link.LinkContent;
import gotourl.link.LinkFilter;
import gotourl.link.LinkMetadata;
import gotourl.link.code.DomainKey;
import gotourl.link.code.LinkKey;
import gotourl.owner.OwnerRules;
import gotourl.support.MemoryStore;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Test;

class LinkAccessTest {

  private final List<LinkKey> lookups = new ArrayList<>();
  private final MemoryStore store =
      new MemoryStore() {
        @Override
        public CompletionStage<Optional<Link>> findLatest(LinkKey key) {
          lookups.add(key);
          return find(key);
        }
      };

  @Test
  void aDomainLimitNeedsNoLookupForACodeInTheDomainOfItsLink() {
    LinkKey old = LinkKey.ofStored(new DomainKey(DomainKey.DEFAULT_NUMBER, false), "old");
    LinkKey key = LinkKey.ofStored(new DomainKey(DomainKey.DEFAULT_NUMBER, false), "new");
    LinkContent content = LinkContent.to("https://example.org/");
    var _ = await(store.add(old, content));
    var metadata = LinkMetadata.EMPTY.withPreviousCodes(List.of(key.referenceTo(old)));
    var _ = await(store.move(old, 1, key, content.withMetadata(metadata), true));
    Link code = await(store.find(old)).filter(each -> !each.isCurrentCode()).orElseThrow();
    LinkFilter limit = LinkFilter.of(new LinkFilter.OfDomain(old.domain()));
    lookups.clear();

    assertThat(new LinkAccess(store, store, limit, OwnerRules.UNCHECKED).visible(code)).isPresent();
    assertThat(lookups).isEmpty();
  }
}
