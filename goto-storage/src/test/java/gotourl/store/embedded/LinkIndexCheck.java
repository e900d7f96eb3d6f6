package gotourl.store.embedded;

import static org.assertj.core.api.Assertions.assertThat;

import gotourl.link.Cursor;
import gotourl.link.Link;
import gotourl.link.LinkFilter;
import gotourl.link.LinkStore.Total;
import gotourl.link.LinkWithCodes;
import gotourl.link.ListRequest;
import gotourl.link.ListRequest.Order;
import gotourl.link.SearchRow;
import gotourl.link.TagName;
import gotourl.store.embedded.search.SimStore;
import gotourl.support.Listings;
import gotourl.support.RandomLinkContent;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** Checks what a store finds with its index against its decoded links. */
public final class LinkIndexCheck {
  private record Row(
      long number,
      List<Long> otherNumbers,
      long createdMillis,
      long importedVisits,
      Set<TagName> tags,
      List<String> texts) {}

  private LinkIndexCheck() {}

  /** Checks every row, and the links of each owner. */
  public static void assertExact(EmbeddedStore store) {
    assertExact(
        store,
        Stream.concat(
                Stream.of(LinkFilter.ALL),
                RandomLinkContent.OWNERS.stream()
                    .map(owner -> LinkFilter.of(new LinkFilter.OwnedBy(Set.of(owner)))))
            .toList());
  }

  public static void assertExact(EmbeddedStore store, List<LinkFilter> filters) {
    List<Link> links = SimStore.links(store);
    for (LinkFilter filter : filters) {
      List<Link> passing = links.stream().filter(filter::passes).toList();
      assertThat(SimStore.page(store, ListRequest.count(filter)).total())
          .as("%s", filter)
          .contains(new Total(passing.size(), true));
      assertThat(list(store, ListRequest.first(Order.OLDEST, 100).withFilter(filter)))
          .as("%s", filter)
          .isEqualTo(passing.reversed());
      assertThat(list(store, ListRequest.first(Order.CREATED, 100).withFilter(filter)))
          .as("%s", filter)
          .isEqualTo(passing.stream().sorted(Listings.BY_CREATION).toList());
      assertThat(rows(store, filter))
          .as("%s", filter)
          .isEqualTo(passing.stream().map(link -> row(store, link)).toList());
    }
  }

  private static List<Link> list(EmbeddedStore store, ListRequest first) {
    return Listings.all(first, page -> SimStore.page(store, page));
  }

  /** Returns the rows, newest first. The visitor ends a page after every seventh one. */
  private static List<Row> rows(EmbeddedStore store, LinkFilter filter) {
    List<Row> rows = new ArrayList<>();
    SearchRow.Visitor visitor =
        row -> {
          rows.add(
              new Row(
                  row.number(),
                  LongStream.of(row.otherNumbers()).boxed().toList(),
                  row.createdMillis(),
                  row.importedVisits(),
                  Set.copyOf(row.tags()),
                  Stream.of(SearchRow.Text.values()).map(row::text).toList()));
          return rows.size() % 7 != 0;
        };
    ListRequest first =
        new ListRequest(
            Cursor.start(Order.NEWEST),
            100,
            filter,
            ListRequest.MAX_BYTES,
            false,
            Optional.of(visitor));
    list(store, first).forEach(decoded -> rows.add(row(store, decoded)));
    return rows.stream().sorted(Comparator.comparingLong(Row::number).reversed()).toList();
  }

  private static Row row(EmbeddedStore store, Link link) {
    LinkWithCodes codes =
        LinkWithCodes.of(link, key -> store.find(key).toCompletableFuture().join());
    return new Row(
        link.number(),
        link.isCurrentCode() ? codes.otherNumbers().boxed().toList() : List.of(),
        link.created().toEpochMilli(),
        link.metadata().importedVisits(),
        Set.copyOf(link.metadata().tags().names()),
        List.of(link.key().code(), link.target(), link.metadata().title()));
  }
}
