package gotourl.link;

import static gotourl.support.Keys.key;
import static org.assertj.core.api.Assertions.assertThat;

import gotourl.link.TextFilter.Fault;
import gotourl.link.TextFilter.Invalid;
import gotourl.link.url.BaseUrl;
import gotourl.link.url.ReadableUrl;
import gotourl.link.url.UrlPolicy;
import gotourl.support.CpuTime;
import gotourl.support.Seed;
import java.text.Normalizer;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class TextFilterTest {

  @Test
  void aTextIsFoundInCodeAndTargetButNotAcrossThem() {
    assertThat(isIn("ab", "xaBx", "http://t/")).isTrue();
    assertThat(isIn("Ab", "code", "http://t/xaB")).isTrue();
    assertThat(isIn("xhttp", "x", "http://t/")).isFalse();
    assertThat(isIn("aab", "aaab", "http://t/")).isTrue();
    assertThat(isIn("code", "cod", "http://t/")).isFalse();
  }

  /**
   * The ASCII codes of 'A' and 'a' differ in only one bit. So do those of '@' and '`', and of '['
   * and '{'. A search that simply ignored that bit would wrongly treat these pairs as equal too.
   */
  @Test
  void caseFoldingAffectsOnlyLetters() {
    for (char c = '!'; c < 0x7f; c++) {
      char wanted = c;
      Set<Character> found =
          IntStream.range('!', 0x7f)
              .mapToObj(other -> (char) other)
              .filter(other -> isIn("" + wanted, "9", "" + other))
              .collect(Collectors.toSet());
      Set<Character> same =
          c == '9'
              ? IntStream.range('!', 0x7f).mapToObj(i -> (char) i).collect(Collectors.toSet())
              : Set.of(Character.toLowerCase(c)).equals(Set.of(Character.toUpperCase(c)))
                  ? Set.of(c)
                  : Set.of(Character.toLowerCase(c), Character.toUpperCase(c));
      assertThat(found).isEqualTo(same);
    }
  }

  @Test
  void matchingIgnoresCaseInEveryScript() {
    assertThat(
            isInTitle(
                "\u043d\u043e\u0432\u043e\u0441\u0442\u0438",
                "\u041d\u043e\u0432\u043e\u0441\u0442\u0438 2026"))
        .isTrue();
    assertThat(
            isInTitle(
                "\u041d\u041e\u0412\u041e\u0421\u0422\u0418",
                "\u043d\u043e\u0432\u043e\u0441\u0442\u0438"))
        .isTrue();
    assertThat(isInTitle("\u00fcber", "\u00dcber uns")).isTrue();
    assertThat(isInTitle("\u00dcBER", "\u00fcber uns")).isTrue();
    assertThat(isInTitle("\u03bf\u03b4\u03cc\u03c2", "\u039f\u0394\u038c\u03a3"))
        .as("final sigma")
        .isTrue();
    assertThat(isInTitle("istanbul", "\u0130stanbul")).as("capital i with a dot").isTrue();
    assertThat(isInTitle("ISPARTA", "\u0131sparta")).as("small i without a dot").isTrue();
    assertThat(isInTitle("k", "\u0138")).as("another letter").isFalse();
    assertThat(isInTitle("cafe", "Caf\u00e9")).as("without its accent").isTrue();
  }

  @Test
  void matchingIgnoresUnicodeComposition() {
    String hangul = "\ud55c\uad6d\uc5b4";
    String vietnamese = "ti\u1ebfng vi\u1ec7t";
    for (String text :
        List.of("Caf\u00e9", hangul, vietnamese, "\u0130zmir", "\u30ac\u30a4\u30c9")) {
      String decomposed = Normalizer.normalize(text, Normalizer.Form.NFD);
      assertThat(decomposed).isNotEqualTo(text);
      assertThat(isInTitle(decomposed, text)).as(text).isTrue();
      assertThat(isInTitle(text, decomposed)).as(text).isTrue();
    }
    assertThat(isInTitle("VI\u00ca\u0323T", vietnamese)).as("as Windows writes it").isTrue();
  }

  @Test
  void notesAndTagsAreSearchedToo() {
    LinkMetadata metadata =
        new LinkMetadata(
            "", "For the Spring Fair", Tags.of(Set.of(TagName.ofStored("B\u00fccher"))));
    Link link = link("x", LinkContent.to("http://t/").withMetadata(metadata));
    assertThat(filter("spring fair").isMetBy(link)).isTrue();
    assertThat(filter("B\u00dcCH").isMetBy(link)).isTrue();
    assertThat(filter("autumn").isMetBy(link)).isFalse();
  }

  @Test
  void allWordsMustMatchInAnyOrderAndAnyField() {
    LinkMetadata metadata =
        new LinkMetadata(
            "Black Friday \u2013 post", "draft", Tags.of(Set.of(TagName.ofStored("Social"))));
    Link link = link("bf26", LinkContent.to("https://instagram.com/").withMetadata(metadata));
    for (String text :
        List.of(
            "black friday instagram",
            "post  BLACK",
            "social\u3000draft\tbf2 friday instagram.com",
            "/bf26/ black black")) {
      assertThat(filter(text).isMetBy(link)).as(text).isTrue();
    }
    assertThat(filter("black monday").isMetBy(link)).isFalse();
    assertThat(filter("ing sa").isIn(TagName.ofStored("Spring Sale"))).isTrue();
    assertThat(filter("sale spring").isIn(TagName.ofStored("Spring Sale"))).isFalse();
  }

  @Test
  void aTextWithTooManyWordsIsMatchedAsAPhrase() {
    List<String> words =
        IntStream.rangeClosed(0, TextFilter.MAX_WORDS).mapToObj(i -> "w" + i).toList();
    String title = String.join(" ", words);
    assertThat(isInTitle(title, title)).isTrue();
    assertThat(isInTitle(String.join(" ", words.reversed()), title)).isFalse();
    assertThat(isInTitle(String.join(" ", words.subList(1, words.size()).reversed()), title))
        .isTrue();
  }

  @Test
  @Tag("slow")
  void aLinkThatMatchesTheTextAsAPhraseAlwaysMatches() {
    List<String> parts =
        List.of(
            " ",
            " ",
            "\t",
            "\u00a0",
            "/",
            "/../",
            "?",
            "'",
            "%20",
            "%C4%B0",
            "i",
            "\u0130",
            "e",
            "\u0301",
            "\u200b",
            "\ufe0f",
            "a.example",
            ":443",
            "https://",
            "\u00fc");
    Random random = new Random(Seed.next("TextFilterTest"));
    int matches = 0;
    int rounds = Seed.rounds(5_000, 1_000_000);
    for (int round = 0; round < rounds; round++) {
      List<String> some = random.ints(6, 0, parts.size()).mapToObj(parts::get).toList();
      String stored = String.join("", some);
      String typed = String.join("", some.subList(random.nextInt(2), 3 + random.nextInt(4)));
      String target = ReadableUrl.serialise("https://a.example/" + stored).orElseThrow();
      LinkMetadata metadata = new LinkMetadata("", random.nextBoolean() ? "" : stored);
      Link link = link("x", LinkContent.to(target).withMetadata(metadata));
      for (String text : List.of(typed, typed.replace('\u0130', 'i'), "a.example/" + typed)) {
        if (SearchTerm.of(text).isMetBy(link, SearchText.of(link))) {
          matches++;
          assertThat(filter(text).isMetBy(link)).as("%s in %s", text, stored).isTrue();
        }
      }
    }
    assertThat(matches).isGreaterThan(rounds / 2);
  }

  /**
   * The stored target is normalized, but a search for the URL as the user typed it must find it.
   */
  @Test
  void aUrlIsFoundAsItWasEntered() {
    for (String given :
        List.of(
            "https://example.com/\u4ea7\u54c1",
            "https://M\u00fcnchen.example/",
            "https://m\u00fcnchen.example/stra\u00dfe?q=gr\u00fcn#\u00fc",
            "https://example.com/some path?it's",
            "https://example.com:443/a/../b",
            "https://EXAMPLE.com",
            "https://\u4f8b\u3048\u3002\u30c6\u30b9\u30c8/",
            "https://example.com/{id}?{id}",
            "https://example.com/Caf%C3%A9",
            "https://t.me/+AbCd")) {
      String target = accepted(given);
      assertThat(isIn(given, "x", target)).as(given).isTrue();
      assertThat(isIn("  " + given + "\u200b\n", "x", target))
          .as("blanks around " + given)
          .isTrue();
      assertThat(isIn(given.substring("https://".length()), "x", target)).as(given).isTrue();
      assertThat(isIn(target, "x", target)).as(target).isTrue();
    }
  }

  @Test
  void aPartOfAUrlIsFound() {
    String target =
        accepted(
            "https://m\u00fcnchen.example/wiki/\u041c\u043e\u0441\u043a\u0432\u0430/some path");
    for (String part :
        List.of(
            "m\u00fcnchen.example",
            "m\u00fcnchen",
            "\u043c\u043e\u0441\u043a\u0432",
            "Some Path",
            "/wiki/\u041c\u043e",
            "%20path",
            "xn--")) {
      assertThat(isIn(part, "x", target)).as(part).isTrue();
    }
    assertThat(isIn("m\u00fcnster", "x", target)).isFalse();
    assertThat(isIn("a/b", "x", "https://example.com/a%2Fb"))
        .as("an escaped slash is no slash")
        .isFalse();
  }

  @Test
  void aCodeIsFoundWithBlanksAndSlashesAroundIt() {
    for (String text :
        List.of("docs", " Docs\t", "/docs", "/docs/", "docs/", "docs+", "\u00a0docs ")) {
      assertThat(isIn(text, "docs", "http://t/")).as(text).isTrue();
    }
    assertThat(isIn("/docs/", "mydocs", "http://t/")).as("a part of a code").isFalse();
    assertThat(isIn(" ", "docs", "http://t/")).as("a blank").isFalse();
    assertThat(isInTitle(" ", "two words")).as("a blank").isTrue();
  }

  @Test
  void aTextThatNoLinkCanContainIsRefused() {
    assertThat(TextFilter.parse("")).isEqualTo(new Invalid(Fault.EMPTY));
    assertThat(TextFilter.parse("a\ud800")).isEqualTo(new Invalid(Fault.MALFORMED));
    assertThat(TextFilter.parse("a".repeat(8_192))).isInstanceOf(TextFilter.Valid.class);
    assertThat(TextFilter.parse("a".repeat(8_193))).isEqualTo(new Invalid(Fault.TOO_LONG));
  }

  /**
   * Unicode normalization takes quadratic time to reorder a run of combining marks. A search must
   * not become that slow because one note contains thousands of them.
   */
  @Test
  void aNoteWithManyCombiningMarksIsMatchedQuickly() {
    String marks = "\u0323\u0301".repeat(2_000);
    CpuTime cpu = CpuTime.start();
    assertThat(isIn("y" + marks, "x", "http://t/")).isFalse();
    Link link =
        link(
            "x",
            LinkContent.to("http://t/").withMetadata(new LinkMetadata("", "e" + marks + "nd")));
    for (int i = 0; i < 100; i++) {
      assertThat(filter("nd").isMetBy(link)).isTrue();
    }
    assertThat(cpu.elapsed()).isLessThan(Duration.ofSeconds(2));
  }

  private static String accepted(String url) {
    UrlPolicy policy =
        new UrlPolicy(new UrlPolicy.Options(BaseUrl.parse("localhost:3000"), Set.of()));
    return ((UrlPolicy.Accepted) policy.check(url)).target();
  }

  private static boolean isInTitle(String text, String title) {
    return filter(text)
        .isMetBy(link("x", LinkContent.to("http://t/").withMetadata(new LinkMetadata(title, ""))));
  }

  private static boolean isIn(String text, String code, String target) {
    return filter(text).isMetBy(link(code, LinkContent.to(target)));
  }

  private static TextFilter filter(String text) {
    return ((TextFilter.Valid) TextFilter.parse(text)).text();
  }

  private static Link link(String code, LinkContent content) {
    return new Link(0, 1, key(code), content, Instant.EPOCH, Instant.EPOCH);
  }

  @Test
  void theFormThatAWordHasAsAHostNameMatchesOnlyInUrls() {
    LinkContent titled =
        LinkContent.to("https://example.org/").withMetadata(new LinkMetadata("qqtm", ""));

    assertThat(filter("qq\u2122").isMetBy(link("x", titled))).isFalse();
    assertThat(filter("qq\u2122").isMetBy(link("x", LinkContent.to("https://qqtm.example/"))))
        .isTrue();
  }
}
