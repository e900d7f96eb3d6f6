package gotourl.link.service;

import static org.assertj.core.api.Assertions.assertThat;

import gotourl.link.Link;
import gotourl.link.LinkContent;
import gotourl.link.LinkFilter;
import gotourl.link.LinkSettings;
import gotourl.link.LinkStore;
import gotourl.link.Warning;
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

/** Tests the warnings about rules that a write of a link gets. */
class RuleWarningsTest {

  private static final ConditionText GERMANY = new ConditionText("country", null, "DE");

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
    ConditionText kept = new ConditionText("city", null, "Burgdorf, Hanover");
    ConditionText added = new ConditionText("city", null, "Ulm, Bonn");

    assertThat(warnings(rules(kept), rules(GERMANY, kept, added, added)))
        .singleElement()
        .extracting(Warning::message)
        .asString()
        .startsWith("Rule 3 seems to list")
        .endsWith(" Also check rule 4.");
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

  /** Returns one rule for each condition. */
  private static Rules rules(ConditionText... conditions) {
    List<RuleText> texts =
        Stream.of(conditions).map(each -> new RuleText("http://b/", List.of(each))).toList();
    return ((Rules.Valid) RulesReader.parse(texts, UrlPolicy.Accepted::new)).rules();
  }
}
