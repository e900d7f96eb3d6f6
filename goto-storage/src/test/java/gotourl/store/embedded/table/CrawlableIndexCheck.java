package gotourl.store.embedded.table;

import static org.assertj.core.api.Assertions.assertThat;

import gotourl.link.Link;
import gotourl.link.domain.NamedDomain;
import gotourl.store.embedded.EmbeddedStore;
import java.util.List;
import java.util.stream.Stream;

/** Checks a store's index of crawlable links against its links. */
public final class CrawlableIndexCheck {

  private CrawlableIndexCheck() {}

  /** Checks the index against {@code links}, which must be all links of the store, newest first. */
  public static void assertExact(EmbeddedStore store, List<Link> links) {
    for (NamedDomain domain : store.domains().current().all()) {
      List<Link> expected =
          links.stream()
              .filter(link -> link.key().domain() == domain.number() && link.settings().crawlable())
              .toList();
      assertThat(store.tables().secondary().crawlable().newestFirst(domain.number()).toArray())
          .as("crawlable in domain " + domain.number())
          .containsExactly(expected.stream().mapToLong(Link::number).toArray());
      assertThat(store.hasCrawlable(domain.number())).isEqualTo(!expected.isEmpty());
      try (Stream<Link> found = store.crawlable(domain.number())) {
        assertThat(found).containsExactlyElementsOf(expected);
      }
    }
  }
}
