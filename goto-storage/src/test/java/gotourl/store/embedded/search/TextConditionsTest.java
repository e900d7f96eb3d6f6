package gotourl.store.embedded.search;

import static gotourl.support.Keys.key;
import static org.assertj.core.api.Assertions.assertThat;

import gotourl.link.Link;
import gotourl.link.LinkContent;
import gotourl.link.LinkFilter;
import gotourl.link.LinkMetadata;
import gotourl.link.LinkSettings;
import gotourl.link.LinkStore;
import gotourl.link.LinkStore.Total;
import gotourl.link.ListRequest;
import gotourl.link.TextFilter;
import gotourl.link.code.Accents;
import gotourl.link.code.DomainKey;
import gotourl.link.code.LinkKey;
import gotourl.link.url.PercentEncoding;
import gotourl.link.url.UrlTemplate;
import gotourl.store.embedded.EmbeddedStore;
import gotourl.support.Listings;
import gotourl.support.Seed;
import gotourl.support.SimDisk;
import java.text.Normalizer;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class TextConditionsTest {

  /**
   * Groups of characters that are hard to compare. They have several lower-case forms, change their
   * UTF-8 length, can be composed or ordered in several ways, or are escaped in URLs.
   */
  private static final List<String> HARD =
      List.of(
          "aAkKsSiI \u0130\u0131\u017f\u212a\u212b\u00e5\u00c5\u030a\u0307",
          "eE\u00e9\u00c9\u0301\u0323\u0302\u1ec7\u1ec6\u1eb9\u00ea\u0345",
          "\u03a3\u03c3\u03c2\u0399\u03b9\u1fbe\u0345\u1fb3\u1fbc\u03b1\u0301\u0390\u1fd3",
          "\u0432\u0412\u1c80\u0438\u0418\u0439\u0419\u0306\u043e\u041e\u1c82",
          "\ud55c\uae00\u1112\u1161\u11ab\ud558\u1100\u1173\u11af",
          "\u0915\u0958\u093c\u094d\u09c7\u09be\u09cb\u0e49\u0e38",
          "\u304b\u304c\u3099\u8c48\uf900\u6211\u10d0\u1c90\u0561\u0531",
          "sSeEaA \u00df\u1e9e\u00e6\u00c6\u00e9\u0301\u6211\ud83d\ude00",
          "kK\u212a\u1e31\u0301o\u043e\u1c82\u04e7\u0308\u0250\u2c6f;\u037e\u1e9b\u017f\u0307",
          "e%2F%cc%81\u0301\u00e9",
          "a/.%'\"<{}`^?&=+ \u00e9%C3%A9%20");

  private final Random random = new Random(Seed.next("TextConditionsTest"));

  @Test
  @Tag("slow")
  void aStoreFindsTheSameLinksAsTheFilter() throws Exception {
    for (int round = 0; round < Seed.rounds(20, 2_000); round++) {
      String letters = someLetters();
      try (EmbeddedStore store = SimStore.open(new SimDisk(1))) {
        fill(store, letters);
        List<Link> links = SimStore.links(store);
        for (int i = 0; i < 40; i++) {
          String typed = asSomeoneTypesIt(letters, text(letters, 3));
          LinkFilter filter =
              LinkFilter.of(
                  i % 8 == 0
                      ? new LinkFilter.WithPrefix("k" + typed)
                      : filter(typed).withOtherCodes(LinkFilter.ALL));
          List<Link> passing = links.stream().filter(filter::passes).toList();
          ListRequest all = ListRequest.first(ListRequest.Order.NEWEST, 1_000).withFilter(filter);
          assertThat(Listings.all(all, page -> SimStore.page(store, page)))
              .as(escaped(typed))
              .isEqualTo(passing);
          assertThat(SimStore.page(store, ListRequest.count(filter)).total())
              .as(escaped(typed))
              .contains(new Total(passing.size(), true));
        }
      }
    }
  }

  /** Adds links that have these letters in one of their texts, and edits or renames some. */
  private void fill(EmbeddedStore store, String letters) {
    int count = 200;
    for (int i = 0; i < count; i++) {
      var _ = store.add(key("n" + i), content(text(letters, 8)));
      store.saveOnce();
    }
    for (int i = 0; i < count / 4; i++) {
      LinkKey edited = key("n" + random.nextInt(count));
      var _ = store.replace(edited, LinkStore.ANY_VERSION, content(text(letters, 8)));
      store.saveOnce();
      if (LinkKey.parse(new DomainKey(DomainKey.DEFAULT_NUMBER, false), "k" + text(letters, 4))
          instanceof LinkKey.Valid(LinkKey code)) {
        var _ = store.add(code, content(""));
        store.saveOnce();
        if (random.nextBoolean()) {
          var _ = store.move(code, LinkStore.ANY_VERSION, key("m" + i), content(""), true);
          store.saveOnce();
        }
      }
    }
  }

  private String someLetters() {
    int kind = random.nextInt(HARD.size() + 2);
    return kind < HARD.size() ? HARD.get(kind) : someThatChange();
  }

  /**
   * Returns random characters that normalization changes, with their normalized and decomposed
   * forms.
   */
  private String someThatChange() {
    StringBuilder letters = new StringBuilder("a");
    while (letters.length() < 10) {
      int character = random.nextInt(random.nextBoolean() ? 0x3000 : 0x30000);
      if (Character.isDefined(character) && Character.getType(character) != Character.SURROGATE) {
        String text = Character.toString(character);
        String normal = TextFilter.normalize(text);
        if (!normal.equals(text)) {
          letters.append(text).append(normal);
          letters.append(Normalizer.normalize(text, Normalizer.Form.NFD));
        }
      }
    }
    return letters.toString();
  }

  private String text(String letters, int count) {
    int[] all = letters.codePoints().toArray();
    StringBuilder text = new StringBuilder();
    for (int i = 0; i < count; i++) {
      text.appendCodePoint(all[random.nextInt(all.length)]);
    }
    return text.toString();
  }

  /**
   * Returns part of the text in a random case and normal form, or occasionally an unrelated text.
   */
  private String asSomeoneTypesIt(String letters, String stored) {
    int count = stored.codePointCount(0, stored.length());
    int from = random.nextInt(count);
    int to = from + 1 + random.nextInt(count - from);
    String part =
        random.nextInt(10) == 0
            ? text(letters, 1 + random.nextInt(3))
            : stored.substring(
                stored.offsetByCodePoints(0, from), stored.offsetByCodePoints(0, to));
    String cased =
        switch (random.nextInt(4)) {
          case 0 -> part.toUpperCase(Locale.ROOT);
          case 1 -> part.toLowerCase(Locale.ROOT);
          default -> part;
        };
    return switch (random.nextInt(5)) {
      case 0 -> Normalizer.normalize(cased, Normalizer.Form.NFC);
      case 2 -> Accents.fold(cased).isEmpty() ? cased : Accents.fold(cased);
      case 1 -> Normalizer.normalize(cased, Normalizer.Form.NFD);
      default -> cased;
    };
  }

  private LinkContent content(String text) {
    LinkContent plain = LinkContent.to("https://t/");
    String path = "https://t/" + PercentEncoding.PATH.encode(text);
    return switch (random.nextInt(5)) {
      case 0 -> plain.withMetadata(new LinkMetadata(text, ""));
      case 1 -> plain.withMetadata(new LinkMetadata("", text));
      case 2 -> LinkContent.to(path);
      case 3 ->
          plain.withSettings(
              LinkSettings.NONE.withTemplate(Optional.of(new UrlTemplate(path + "/{1}"))));
      default -> LinkContent.to("https://t/?" + PercentEncoding.QUERY.encode(text));
    };
  }

  private static TextFilter filter(String text) {
    return ((TextFilter.Valid) TextFilter.parse(text)).text();
  }

  private static String escaped(String text) {
    StringBuilder escaped = new StringBuilder();
    text.codePoints()
        .forEach(c -> escaped.append(c < 0x80 ? Character.toString(c) : "\\u%04x".formatted(c)));
    return escaped.toString();
  }
}
