package gotourl.api.link;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import gotourl.api.TestCall;
import gotourl.api.message.ApiException;
import gotourl.link.service.VersionMatch;
import java.util.Set;
import org.junit.jupiter.api.Test;

class EntityTagsTest {

  @Test
  void ifMatchIsParsedIntoVersions() throws ApiException {
    assertThat(ifMatch("")).isEqualTo(VersionMatch.ANY);
    assertThat(ifMatch("*")).isEqualTo(VersionMatch.ANY);
    assertThat(ifMatch("\"3\"")).isEqualTo(VersionMatch.of(Set.of(3)));
    assertThat(ifMatch("\"3\",\"4\" ,, \t\"5\",")).isEqualTo(VersionMatch.of(Set.of(3, 4, 5)));
    assertThat(ifMatch("\"a,b\", \"2\"")).isEqualTo(VersionMatch.of(Set.of(2)));
  }

  @Test
  void weakAndForeignTagsMatchNoVersion() throws ApiException {
    for (String value :
        new String[] {
          "W/\"3\"",
          "\"03\"",
          "\"+3\"",
          "\"-0\"",
          "\"\"",
          "\"3\u00e4\"",
          "\"99999999999\"",
          "\"\u00b3\""
        }) {
      assertThat(ifMatch(value)).as(value).isEqualTo(VersionMatch.of(Set.of()));
    }
    assertThat(ifMatch("W/\"3\", \"4\"")).isEqualTo(VersionMatch.of(Set.of(4)));
  }

  @Test
  void anInvalidTagListIsMalformed() {
    for (String value :
        new String[] {
          "3",
          "\"3",
          "3\"",
          "\"3\" \"4\"",
          "*, \"3\"",
          "\"3\",*",
          "w/\"3\"",
          "W/ \"3\"",
          ",",
          "\"3\";",
          "'3'",
          "\"3\"4"
        }) {
      assertThatThrownBy(() -> ifMatch(value)).as(value).isInstanceOf(ApiException.class);
    }
  }

  /**
   * A naive regular expression would backtrack catastrophically on these malformed If-Match
   * headers. The parser must reject them without doing so.
   */
  @Test
  void aLongMalformedHeaderIsRejectedInOnePass() {
    for (String value :
        new String[] {
          "\"".repeat(16_000), " ,".repeat(8_000), "W/".repeat(8_000), "\"a\" ".repeat(4_000)
        }) {
      assertThatThrownBy(() -> ifMatch(value)).isInstanceOf(ApiException.class);
    }
  }

  private static VersionMatch ifMatch(String value) throws ApiException {
    return EntityTags.ifMatch(new TestCall("GET", "links/a").header("If-Match", value));
  }
}
