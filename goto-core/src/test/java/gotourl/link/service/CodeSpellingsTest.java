package gotourl.link.service;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CodeSpellingsTest {

  @ParameterizedTest
  @ValueSource(
      strings = {
        "docs/",
        "docs.",
        "docs,",
        "docs;",
        "docs:",
        "docs!",
        "docs?",
        "docs)",
        "docs]",
        "docs}",
        "docs>",
        "docs\"",
        "docs'",
        "docs`",
        "docs”",
        "docs»",
        "docs’",
        "docs…",
        "docs。",
        "docs ",
        "docs\u00A0",
        "docs\u200B",
        "docs\uFEFF",
        "docs\u200E",
        "docs\u2060",
        "docs\n",
        "docs*",
        "docs_",
        "docs–",
        "/docs",
        "//docs/",
        "(docs)",
        "„docs“",
        " docs ",
        "docs/).",
        "docs.”"
      })
  void strayCharactersAroundACodeAreStripped(String path) {
    assertThat(CodeSpellings.of(path)).last().isEqualTo("docs");
  }

  @Test
  void strayCharactersAreStrippedOneAtATime() {
    assertThat(CodeSpellings.of("v1.).")).containsExactly("v1.)", "v1.", "v1");
  }

  @Test
  void thePreviewSuffixIsKept() {
    assertThat(CodeSpellings.of("docs+.")).containsExactly("docs+");
  }

  @ParameterizedTest
  @ValueSource(strings = {"docs", "a/b", "☀️", "👍🏽", "é", "c++", "100%"})
  void aCleanPathHasNoOtherSpelling(String path) {
    assertThat(CodeSpellings.of(path.replace("%", "")).stream().filter(each -> !each.equals(path)))
        .isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "/", "docs!!!!!!!!!!!!!!!!!"})
  void noSpellingIsOfferedIfNothingRemainsOrTooMuchWasAdded(String path) {
    assertThat(CodeSpellings.of(path)).isEmpty();
  }
}
