package gotourl.store.embedded.search;

import static gotourl.support.Keys.key;
import static org.assertj.core.api.Assertions.assertThat;

import gotourl.link.Cursor;
import gotourl.link.Link;
import gotourl.link.LinkFilter;
import gotourl.link.LinkFilter.CreatedBetween;
import gotourl.link.LinkStore.Page;
import gotourl.link.ListRequest;
import gotourl.link.ListRequest.Order;
import gotourl.link.TextFilter;
import gotourl.store.embedded.table.FrameSource;
import gotourl.support.Listings;
import gotourl.support.Seed;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.assertj.core.api.Assertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class PageScanTest {

  /** Lower-case and upper-case letters, both ASCII and non-ASCII. */
  private static final String LETTERS = "abcAB\u00e4\u00c4";

  private final Random random = new Random(Seed.next("PageScanTest"));

  @Test
  @Tag("long")
  void aScanMatchesAReferenceList() {
    for (int round = 0; round < Seed.rounds(12, 3_000); round++) {
      FrameSource source = someLinks();
      for (int i = 0; i < 10; i++) {
        LinkFilter filter = someFilter();
        List<Link> passing = source.links.values().stream().filter(filter::passes).toList();
        int limit = 1 + random.nextInt(random.nextBoolean() ? 10 : 1_000);
        assertThat(all(source, Order.OLDEST, filter, limit)).isEqualTo(passing);
        assertThat(all(source, Order.NEWEST, filter, limit)).isEqualTo(passing.reversed());
      }
    }
  }

  @Test
  void aTextWithoutMatchesNeedsNoDecodingEvenAfterEdits() {
    FrameSource source = new FrameSource();
    for (int number = 0; number < 5_000; number++) {
      source.put(link(number, 1, "http://t/" + number));
    }
    for (int i = 0; i < 1_000; i++) {
      source.put(link(random.nextInt(4_000), 2, "http://edited/"));
    }
    assertThat(all(source, Order.NEWEST, text("nothing-like-this"), 10)).isEmpty();
    assertThat(source.decoded).isZero();
    assertThat(all(source, Order.OLDEST, text("/4321"), 10)).hasSize(1);
    assertThat(source.decoded).isOne();
  }

  @Test
  void bothTextsMustMatchBeforeAFrameIsDecoded() {
    FrameSource source = new FrameSource();
    for (int number = 0; number < 5_000; number++) {
      source.put(link(number, 1, "http://everywhere/" + number));
    }
    LinkFilter filter = both(text("http://everywhere/"), text("/4321"));
    assertThat(all(source, Order.NEWEST, filter, 10)).hasSize(1);
    assertThat(source.decoded).isOne();
  }

  @Test
  void aCommonWordWithARareOneNeedsAlmostNoDecoding() {
    for (String words : List.of("everywhere 4321", "4321 everywhere", "everywhere/ /4321")) {
      FrameSource source = new FrameSource();
      for (int number = 0; number < 5_000; number++) {
        source.put(link(number, 1, "http://everywhere/" + number));
      }
      assertThat(all(source, Order.NEWEST, text(words), 10)).hasSize(1);
      assertThat(source.decoded).isOne();
    }
  }

  @Test
  void aTimeRangeWithoutLinksNeedsNoDecoding() {
    FrameSource source = new FrameSource();
    for (int number = 0; number < 5_000; number++) {
      source.put(link(number, 1, "http://t/" + number));
    }
    LinkFilter late = LinkFilter.of(new CreatedBetween(Instant.ofEpochMilli(10), Instant.MAX));
    assertThat(all(source, Order.NEWEST, late, 10)).isEmpty();
    assertThat(source.decoded).isZero();
    LinkFilter nine = LinkFilter.of(new CreatedBetween(Instant.ofEpochMilli(9), Instant.MAX));
    assertThat(all(source, Order.OLDEST, both(nine, text("http")), 1_000)).hasSize(500);
    assertThat(source.decoded).isEqualTo(500);
  }

  @Test
  void aFewLinksAreDecodedWithoutReadingTheirTexts() {
    FrameSource source = new FrameSource();
    for (int number = 0; number < TextConditions.MIN_ROWS - 1; number++) {
      source.put(link(number, 1, "http://t/" + number));
    }
    source.meanwhile = () -> Assertions.fail("the texts were read");
    assertThat(all(source, Order.NEWEST, text("t/3"), 10)).hasSize(1);
  }

  @Test
  void aLinkThatIsTooLongForTheSearchTextIsDecoded() {
    FrameSource source = new FrameSource();
    for (int number = 0; number < 100; number++) {
      source.put(link(number, 1, "http://t/" + "x".repeat(number < 2 ? 5_000 : 1) + "/" + number));
    }
    assertThat(all(source, Order.NEWEST, text("x/0"), 10)).hasSize(1);
    assertThat(source.decoded).isEqualTo(2);
  }

  @Test
  void anInterruptedScanResumesFromItsCursor() {
    FrameSource source = someLinks();
    for (Order order : List.of(Order.NEWEST, Order.OLDEST)) {
      List<Link> links =
          Listings.all(
              ListRequest.first(order, 1_000).withFilter(text("a")),
              listing -> {
                PageScan scan = new PageScan(source, listing);
                scan.step();
                return scan.page();
              });
      assertThat(links).isEqualTo(all(source, order, text("a"), 1_000));
    }
  }

  @Test
  void aCursorBeyondTheEndIsHarmless() {
    FrameSource source = new FrameSource();
    source.put(link(3, 1, "http://t/"));
    assertThat(
            page(source, new ListRequest(new Cursor(Order.OLDEST, Long.MAX_VALUE), 10, text("t"))))
        .isEqualTo(new Page(List.of(), java.util.Optional.empty()));
    assertThat(
            page(source, new ListRequest(new Cursor(Order.NEWEST, 4_000), 10, text("t"))).links())
        .hasSize(1);
  }

  /** Returns random links, with deletions, edits and gaps in the numbers. */
  private FrameSource someLinks() {
    FrameSource source = new FrameSource();
    long number = random.nextInt(3);
    List<Long> numbers = new ArrayList<>();
    for (int i = random.nextInt(4_000); i >= 0; i--) {
      source.put(link(number, 1, "http://" + word() + "/" + word()));
      numbers.add(number);
      number += random.nextInt(500) == 0 ? 1 + random.nextInt(5_000) : 1;
    }
    for (int i = random.nextInt(1 + numbers.size() / 2); i > 0; i--) {
      long changed = numbers.get(random.nextInt(numbers.size()));
      if (random.nextInt(3) == 0) {
        source.remove(changed);
      } else if (source.links.containsKey(changed)) {
        source.put(link(changed, 2, "http://" + word() + "/" + word()));
      }
    }
    if (source.links.isEmpty()) {
      source.put(link(0, 1, "http://t/"));
    }
    return source;
  }

  private LinkFilter someFilter() {
    LinkFilter.Condition text = text(word()).conditions().getFirst();
    return switch (random.nextInt(9)) {
      case 6, 7 -> text(word() + " " + word() + " " + word().charAt(0));
      case 8 -> text(word() + "/../" + word() + " /../" + word());
      case 5 -> both(text(word()), someFilter());
      case 0 -> LinkFilter.ALL;
      case 1 -> LinkFilter.of(text, text(word()).conditions().getFirst());
      case 2 ->
          LinkFilter.of(new CreatedBetween(Instant.ofEpochMilli(random.nextInt(9)), Instant.MAX));
      default -> LinkFilter.of(text);
    };
  }

  private String word() {
    StringBuilder word = new StringBuilder();
    for (int i = 1 + random.nextInt(6); i > 0; i--) {
      word.append(LETTERS.charAt(random.nextInt(LETTERS.length())));
    }
    return word.toString();
  }

  private static LinkFilter both(LinkFilter one, LinkFilter other) {
    List<LinkFilter.Condition> conditions = new ArrayList<>(one.conditions());
    conditions.addAll(other.conditions());
    return new LinkFilter(conditions);
  }

  private static LinkFilter text(String text) {
    return LinkFilter.of(((TextFilter.Valid) TextFilter.parse(text)).text());
  }

  private static Link link(long number, int version, String target) {
    return link("k\u00e4" + number, number, version, target);
  }

  private static Link link(String code, long number, int version, String target) {
    Instant created = Instant.ofEpochMilli(number % 10);
    return new Link(number, version, key(code), target, created, created);
  }

  private static List<Link> all(FrameSource source, Order order, LinkFilter filter, int limit) {
    return Listings.all(
        ListRequest.first(order, limit).withFilter(filter),
        listing -> {
          Page page = page(source, listing);
          assertThat(page.links()).hasSizeLessThanOrEqualTo(limit);
          return page;
        });
  }

  private static Page page(FrameSource source, ListRequest listing) {
    PageScan scan = new PageScan(source, listing);
    while (scan.step()) {
      // Each call does one step of the scan. Repeat until the page is complete.
    }
    return scan.page();
  }
}
