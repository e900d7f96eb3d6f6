package gotourl.link.rule;

import static org.assertj.core.api.Assertions.assertThat;

import gotourl.link.rule.Condition.ConditionText;
import gotourl.link.rule.Rule.RuleFault;
import gotourl.link.rule.Rule.RuleText;
import gotourl.link.url.UrlPolicy;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class OpeningHoursTest {

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          mon-fri 09:00-12:00,13:00-17:00 | mon-fri 09:00-12:00,mon-fri 13:00-17:00 | mon-fri 09:00-12:00,mon-sun 13:00-17:00
          Sat, Sun\u200310:00-14:00       | sat 10:00-14:00,sun 10:00-14:00         | sat 00:00-24:00,sun 10:00-14:00
          mon-fri, 09:00-17:00            | mon-fri 09:00-17:00                     | mon-fri 00:00-24:00,mon-sun 09:00-17:00
          mon,fri 9:00-10:00,sun          | mon 9:00-10:00,fri 9:00-10:00,sun       | mon 00:00-24:00,fri 09:00-10:00,sun 00:00-24:00
          sat,sun 8:00-9:00,20:00-21:00   | sat 8:00-9:00,sat 20:00-21:00,sun 8:00-9:00,sun 20:00-21:00 | sat 00:00-24:00,sun 08:00-09:00,mon-sun 20:00-21:00
          """)
  void ambiguousHoursAreRefusedWithAValueForEachReading(
      String typed, String usual, String literal) {
    assertThat(fault(typed).place()).isEqualTo("rules[0].conditions[0].value");
    assertThat(fault(typed).reason()).contains("write " + usual + " ", " " + literal + " ");
    assertThat(parse(usual)).isInstanceOf(Rules.Valid.class);
    assertThat(parse(literal)).isEqualTo(RulesReader.read(texts(typed)));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "mon-fri 11:00-14:30,sat",
        "sat,sun",
        "09:00-12:00,14:00-18:00",
        "09:00-12:00,sat 14:00-18:00",
        "18:00-08:00,sat-sun",
        "mon-sun 09:00-12:00,14:00-18:00",
        "sat,sun 00:00-24:00"
      })
  void clearHoursAreAccepted(String typed) {
    assertThat(parse(typed)).isInstanceOf(Rules.Valid.class);
  }

  @Test
  void noValueIsSuggestedThatHasTooManyWindows() {
    assertThat(fault("mon,".repeat(31) + "tue 1:00-2:00" + ",3:00-4:00".repeat(32)).reason())
        .hasSizeLessThan(300);
  }

  @Test
  void storedHoursDoNotPreventNewTargets() {
    Rules stored = ((Rules.Valid) RulesReader.read(texts("sat,sun 10:00-14:00"))).rules();

    assertThat(RulesReader.fits(stored)).isTrue();
  }

  private static RuleFault fault(String value) {
    return ((Rules.Invalid) parse(value)).faults().getFirst();
  }

  private static Rules.Parsed parse(String value) {
    return RulesReader.parse(texts(value), UrlPolicy.Accepted::new);
  }

  private static List<RuleText> texts(String value) {
    return List.of(new RuleText("http://b/", List.of(new ConditionText("time", "UTC", value))));
  }
}
