package gotourl.link;

import static org.assertj.core.api.Assertions.assertThat;

import gotourl.link.code.Accents;
import gotourl.link.code.TextNormalizer;
import org.junit.jupiter.api.Test;

class SearchTextTest {

  @Test
  void theShortcutForLatinTextFoldsLikeAnyOtherText() {
    for (char c = 0; c < 0x300; c++) {
      String text = "a" + c;
      assertThat(SearchText.fold(text)).isEqualTo(Accents.fold(TextNormalizer.searchable(text)));
    }
  }
}
