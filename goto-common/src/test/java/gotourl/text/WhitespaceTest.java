package gotourl.text;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class WhitespaceTest {

  @Test
  void spacesControlsAndFormatCharactersAreRemovedFromBothEnds() {
    String padded = "\uFEFF\u00A0\t a b\u200B\u3000\r\n";
    assertThat(Whitespace.trim(padded)).isEqualTo("a b");
    assertThat(Whitespace.trimUrl(padded)).isEqualTo("a b");
  }

  @Test
  void blankGlyphsArePartOfAShortCodeButNotOfAPastedUrl() {
    assertThat(Whitespace.trim("\u3164sale\u2800")).isEqualTo("\u3164sale\u2800");
    assertThat(Whitespace.trimUrl("\u3164sale\u2800")).isEqualTo("sale");
  }

  @Test
  void onlyAUrlKeepsAJoinerThatShapesItsLastLetter() {
    assertThat(Whitespace.trim("\u0D28\u0D4D\u200D")).isEqualTo("\u0D28\u0D4D");
    assertThat(Whitespace.trimUrl("\u0D28\u0D4D\u200D")).isEqualTo("\u0D28\u0D4D\u200D");
  }
}
