package gotourl.store.embedded.index;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Locale;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LetterCaseTest {

  @ParameterizedTest
  @ValueSource(
      strings = {
        "Menu",
        "MENU",
        "3aBcDe1",
        "dQw4w9WgXcQ",
        "Annual-Report-2026",
        "ANNUAL-GENERAL-MEETING",
        "annual-general-MEETING",
        "annualreport2026-Z",
        "annual-report-Of-The-year"
      })
  void aTypicalCodeIsRestoredFromItsFoldedForm(String code) {
    int letterCase = LetterCase.of(code, folded(code));
    assertThat(letterCase).isBetween(1, LetterCase.MASK);
    assertThat(LetterCase.apply(letterCase, folded(code))).isEqualTo(code);
  }

  @ParameterizedTest
  @ValueSource(strings = {"Über", "ÜBER", "AnnualGeneralMeetingOfMembers", "menu"})
  void otherCodesHaveNoCasePattern(String code) {
    assertThat(LetterCase.of(code, folded(code))).isEqualTo(LetterCase.NONE);
  }

  @Test
  void aCodeWhoseLengthChangesWhenFoldedHasNoCasePattern() {
    assertThat(LetterCase.of("☀️Sun", "☀sun")).isEqualTo(LetterCase.NONE);
  }

  @Test
  void aCasePatternAlwaysRestoresTheOriginalCode() {
    SplittableRandom random = IndexKeys.random(LetterCaseTest.class);
    for (int i = 0; i < 100_000; i++) {
      StringBuilder code = new StringBuilder();
      int capitals = random.nextInt(1, 20);
      for (int length = random.nextInt(1, 70); length > 0; length--) {
        char c = "abcdefghijklmnopqrstuvwxyz0123456789-_ü".charAt(random.nextInt(39));
        code.append(random.nextInt(capitals) == 0 ? Character.toUpperCase(c) : c);
      }
      String folded = folded(code.toString());
      int letterCase = LetterCase.of(code.toString(), folded);
      if (letterCase != LetterCase.NONE) {
        assertThat(LetterCase.apply(letterCase, folded)).isEqualTo(code.toString());
      }
    }
  }

  private static String folded(String code) {
    return code.toLowerCase(Locale.ROOT);
  }
}
