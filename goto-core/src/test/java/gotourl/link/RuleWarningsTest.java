package gotourl.link;

import static org.assertj.core.api.Assertions.assertThat;

import gotourl.link.DomainWarnings.Warning;
import gotourl.link.rule.Condition.ConditionText;
import gotourl.link.rule.KnownPlaces;
import gotourl.link.rule.Rule.RuleText;
import gotourl.link.rule.Rules;
import gotourl.link.rule.RulesReader;
import gotourl.link.url.BaseUrl;
import gotourl.link.url.UrlPolicy;
import gotourl.support.Keys;
import gotourl.support.MemoryStore;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the warnings about rules that a write of a link gets. */
class RuleWarningsTest {

  private static final ConditionText GERMANY = new ConditionText("country", null, "DE");

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          mon-fri 09:00-12:00,13:00-17:00 | mon-fri 09:00-12:00 and every day 13:00-17:00 | mon-fri 09:00-12:00,mon-fri 13:00-17:00
          Sat, Sun\u200310:00-14:00       | sat all day and sun 10:00-14:00               | sat 10:00-14:00,sun 10:00-14:00
          mon,wed,fri 9:00-10:00,sun      | mon all day and wed all day and fri 9:00-10:00 and sun all day | mon 9:00-10:00,wed 9:00-10:00,fri 9:00-10:00,sun
          sat,sun 8:00-9:00,20:00-21:00   | sat all day and sun 8:00-9:00 and every day 20:00-21:00 | sat 8:00-9:00,sat 20:00-21:00,sun 8:00-9:00,sun 20:00-21:00
          """)
  void openingHoursGetTheirReadingAndTheTextForTheOtherOne(
      String typed, String reading, String other) {
    assertThat(warnings(Rules.NONE, rules(time(typed))))
        .containsExactly(
            new Warning(
                "ambiguous-hours",
                "Rule 1 matches %s. To apply the hours to the listed days, write %s instead."
                    .formatted(reading, other)));
    assertThat(warnings(Rules.NONE, rules(time(other)))).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "mon-fri 11:00-14:30,sat",
        "sat,sun",
        "09:00-12:00,14:00-18:00",
        "09:00-12:00,sat 14:00-18:00",
        "mon-sun 09:00-12:00,14:00-18:00",
        "mon-fri 09:00-12:00,mon-sun 13:00-17:00",
        "sat 00:00-24:00,sun 10:00-14:00"
      })
  void clearHoursGetNoWarning(String typed) {
    assertThat(warnings(Rules.NONE, rules(time(typed)))).isEmpty();
  }

  @Test
  void aWarningStaysShortEnoughForAHeader() {
    ConditionText longest = time("mon,".repeat(31) + "tue 1:00-2:00" + ",3:00-4:00".repeat(32));

    assertThat(warnings(Rules.NONE, rules(longest, GERMANY, longest, longest)))
        .singleElement()
        .extracting(Warning::message)
        .asString()
        .hasSizeLessThan(300)
        .endsWith(" Also check rule 3 and rule 4.");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          city   | München, Berlin            | true
          city   | Frankfurt (Oder); Berlin   | true
          city   | 東京、大阪                 | true
          region | Bavaria or Hesse           | true
          region | Newfoundland and Labrador  | false
          city   | Biel/Bienne                | false
          city   | Or Yehuda                  | false
          city   | Berlin (Mitte, Tiergarten) | false
          """)
  void aListOfPlacesGetsAWarning(String type, String value, boolean warns) {
    assertThat(warnings(Rules.NONE, rules(new ConditionText(type, null, value))))
        .extracting(Warning::code)
        .isEqualTo(warns ? List.of("several-places") : List.of());
  }

  @Test
  void anEditWarnsOnlyOfTheConditionsThatItChanges() {
    ConditionText hours = time("sat,sun 10:00-14:00");
    ConditionText city = new ConditionText("city", null, "Burgdorf, Hanover");
    Rules stored = ((Rules.Valid) RulesReader.read(rules(hours, city).texts())).rules();

    assertThat(rules(hours, city)).isEqualTo(stored).hasSameHashCodeAs(stored);
    assertThat(warnings(stored, rules(city, hours, time("fri,sun 10:00-14:00"))))
        .singleElement()
        .asString()
        .contains("Rule 3 matches fri all day");
  }

  @Test
  void aNewRuleByCountryNeedsAServerThatKnowsCountries() {
    assertThat(warnings(KnownPlaces.NONE, Rules.NONE, rules(GERMANY)))
        .extracting(Warning::code)
        .containsExactly("needs-countries");
    assertThat(warnings(KnownPlaces.NONE, rules(GERMANY), rules(GERMANY))).isEmpty();
    assertThat(warnings(new KnownPlaces(true, () -> false), Rules.NONE, rules(GERMANY))).isEmpty();
  }

  @Test
  void aLinkThatAlsoNeedsCitiesGetsOnlyThatWarning() {
    Rules both = rules(GERMANY, new ConditionText("city", null, "Munich"));

    assertThat(warnings(KnownPlaces.NONE, Rules.NONE, both))
        .extracting(Warning::code)
        .containsExactly("needs-cities");
  }

  private static List<Warning> warnings(Rules before, Rules after) {
    return warnings(KnownPlaces.ALL, before, after);
  }

  private static List<Warning> warnings(KnownPlaces places, Rules before, Rules after) {
    var guard = new UrlGuard(new MemoryStore(), BaseUrl.parse("go.example"), LinkFilter.ALL, false);
    var _ = guard.edit(link(before), link(after), () -> new LinkStore.Saved(link(after)));
    return guard.warnings(places);
  }

  private static Link link(Rules rules) {
    LinkContent content =
        LinkContent.to("http://a/").withSettings(LinkSettings.NONE.withRules(rules));
    return new Link(1, 1, Keys.key("menu"), content, Instant.EPOCH, Instant.EPOCH);
  }

  private static ConditionText time(String value) {
    return new ConditionText("time", "UTC", value);
  }

  /** Returns one rule for each condition. */
  private static Rules rules(ConditionText... conditions) {
    List<RuleText> texts =
        Stream.of(conditions).map(each -> new RuleText("http://b/", List.of(each))).toList();
    return ((Rules.Valid) RulesReader.parse(texts, UrlPolicy.Accepted::new)).rules();
  }
}
