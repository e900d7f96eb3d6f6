package gotourl.link.ranking;

import static org.assertj.core.api.Assertions.assertThat;

import gotourl.access.ApiKey;
import gotourl.click.Click;
import gotourl.click.Click.Campaign;
import org.junit.jupiter.api.Test;

class UrlTextTest {

  private static String path(String raw) {
    return UrlText.path(raw, ApiKey::appearsIn);
  }

  @Test
  void campaignValuesAreDecodedAndTrimmedButKeepTheirCase() {
    assertThat(UrlText.campaignValue("+Spring%20Sale+2026%0A")).isEqualTo("Spring Sale 2026");
    assertThat(UrlText.campaignValue("Fr%C3%BChling")).isEqualTo("Frühling");
    assertThat(UrlText.campaignValue("Fr\u00c3\u00bchling+1")).isEqualTo("Frühling 1");
    assertThat(UrlText.campaignValue("50%")).isEqualTo("50%");
  }

  @Test
  void controlCharactersAndInvalidBytesAreReplaced() {
    assertThat(UrlText.campaignValue("a%00b%1Bc%C2%85d%FFe"))
        .isEqualTo("a\ufffdb\ufffdc\ufffdd\ufffde");
    assertThat(path("a%0Db%FF")).isEqualTo("a\ufffdb\ufffd");
  }

  @Test
  void longValuesAreTruncatedBetweenCharacters() {
    String almost = "x".repeat(Campaign.MAX_CHARS - 1);
    assertThat(UrlText.campaignValue(almost + "yz")).isEqualTo(almost + "y");
    assertThat(UrlText.campaignValue(almost + "%F0%9F%98%80")).isEqualTo(almost);
    assertThat(path("%E4%BA%A7".repeat(200))).isEqualTo("产".repeat(Click.MAX_PATH_CHARS));
  }

  @Test
  void aPathKeepsItsPlusSignsAndEndsAtAnEscapedQueryOrFragment() {
    assertThat(path("c++/a%20b")).isEqualTo("c++/a b");
    assertThat(path("docs%3Ftoken=abc")).isEqualTo("docs");
    assertThat(path("docs%23token=abc")).isEqualTo("docs");
  }

  @Test
  void aPathWithAnApiKeyIsDropped() {
    String key = "goto_0123456789abcdefghijklmnopqrstuvwxyz";
    assertThat(ApiKey.appearsIn(key)).isTrue();
    assertThat(path(key)).isEmpty();
    assertThat(path("api/links&key=" + key)).isEmpty();
  }

  @Test
  void parametersThatWereAppendedByMistakeAreNotStored() {
    assertThat(path("docs&email=jane@example.com")).isEqualTo("docs");
    assertThat(path("docs;jsessionid=ABC")).isEqualTo("docs");
    assertThat(path("q&a")).isEqualTo("q&a");
    assertThat(UrlText.campaignValue("spring?email=jane@example.com")).isEqualTo("spring");
    assertThat(UrlText.campaignValue("why%3F")).isEqualTo("why?");
  }
}
