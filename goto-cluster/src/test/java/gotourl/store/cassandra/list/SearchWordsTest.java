package gotourl.store.cassandra.list;

import static org.assertj.core.api.Assertions.assertThat;

import gotourl.link.SearchTerm;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SearchWordsTest {

  private static String joined(List<String> words) {
    return String.join(" ", words);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          Q3: Summer-Sale (summer!) | q3 summer sale
          A\u0308PFEL ΟΔΟΣ          | äpfel οδοσ
          東京のiPhone発表           | 東 京 の iphone 発 表
          go🚀live ❤️               | go 🚀 live ❤
          हिन्दी समाचार                | हिन्दी समाचार
          -- / !                    | ''
          """)
  void splitsAText(String text, String words) {
    assertThat(joined(SearchWords.ofText(text))).isEqualTo(words);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          www.example.com         | example
          my-shop.example.co.uk   | my shop example co
          xn--bcher-kva.example   | bücher
          xn--.example            | xn
          intranet                | intranet
          a.b.c.d.e.f.g.h.i.j.com | c d e f g h i j
          """)
  void splitsAHost(String host, String words) {
    assertThat(joined(SearchWords.ofHost(host))).isEqualTo(words);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          HTTPS://me@www.Example.com.:8443/docs?a=b.c | example
          http://intranet/wiki                        | intranet
          www.exam                                    | exam
          docs.example.c                              | docs example
          example.                                    | example
          Bücher.example/neu                          | bücher
          docs/install.md                             | docs install md
          .net                                        | net
          https://                                    | ''
          """)
  void takesOnlyTheHostOfATermThatLooksLikeAUrl(String term, String words) {
    assertThat(joined(SearchWords.ofTerm(SearchTerm.of(term)))).isEqualTo(words);
  }
}
