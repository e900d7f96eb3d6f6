package gotourl.link.rule;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.within;

import gotourl.link.rule.Condition.ConditionText;
import gotourl.link.rule.Condition.OfShare;
import gotourl.link.rule.Rule.RuleText;
import gotourl.link.rule.Rules.Explanation;
import gotourl.link.rule.Rules.Explanation.OfCondition;
import gotourl.link.rule.Rules.Valid;
import gotourl.visitor.CountryLookup;
import gotourl.visitor.ShareSalt;
import gotourl.visitor.Visitor;
import gotourl.visitor.VisitorFactory;
import java.net.InetAddress;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RulesTest {

  private static final String IPHONE =
      "Mozilla/5.0 (iPhone; CPU iPhone OS 18_6 like Mac OS X) AppleWebKit/605.1.15 (KHTML, like"
          + " Gecko) Version/26.0 Mobile/15E148 Safari/604.1";
  private static final String LINUX =
      "Mozilla/5.0 (X11; Linux x86_64; rv:144.0) Gecko/20100101 Firefox/144.0";
  private static final Instant NOON = Instant.parse("2026-11-26T12:00:00Z");

  private final VisitorFactory visitors =
      new VisitorFactory(address -> address == null ? null : "DE", ShareSalt.random());
  private final Visitor german =
      visitors.of(IPHONE, "de-CH,de;q=0.9,en;q=0.5", InetAddress.ofLiteral("192.0.2.7"), "a=1&b");
  private final Visitor french =
      visitors.of(LINUX, "fr,de;q=0", InetAddress.ofLiteral("2001:db8::7"), "");

  @Test
  void withoutRulesTheDefaultTargetApplies() {
    assertThat(Rules.NONE.isEmpty()).isTrue();
    assertThat(Rules.NONE.first(occasion(german))).isEmpty();
    assertThat(Rules.NONE.texts()).isEmpty();
  }

  @Test
  void theFirstMatchingRuleWins() {
    Rules rules =
        rules(
            rule("https://a.example/", on("device", "android")),
            rule("https://b.example/", on("language", "de")),
            rule("https://c.example/", on("device", "mobile")));
    assertThat(target(rules, german)).contains("https://b.example/");
    assertThat(target(rules, french)).isEmpty();
  }

  @Test
  void allConditionsOfARuleMustHold() {
    Rules both = rules(rule("https://a.example/", on("device", "ios"), on("language", "en")));
    assertThat(target(both, german)).contains("https://a.example/");
    Rules oneNot =
        rules(
            rule("https://a.example/", on("device", "ios"), on("language", "fr")),
            rule("https://b.example/", on("language", "it"), on("device", "ios")));
    assertThat(target(oneNot, german)).isEmpty();
  }

  @Test
  void oneValueOfAListIsEnough() {
    assertHolds(german, on("device", "windows, mobile"), on("browser", "edge,safari"));
    assertHolds(german, on("language", "fr,de"), on("country", "at, de ,CH"));
    assertHolds(german, on("address", "10.0.0.0/8,192.0.2.0/24"));
    assertFails(german, on("device", "desktop,android"));
    assertFails(german, on("browser", "edge,chrome"));
    assertFails(german, on("language", "fr,de-AT"));
    assertFails(german, on("country", "AT,CH"));
    assertFails(german, on("address", "10.0.0.0/8,::/0"));
  }

  @Test
  void deviceAndBrowserComeFromTheUserAgent() {
    assertHolds(french, on("device", "linux"), on("device", "desktop"), on("browser", "firefox"));
    assertFails(french, on("device", "mobile"));
    assertFails(french, on("browser", "safari"));
    assertHolds(visitors.of("", "", null, ""), on("browser", "other"));
  }

  @Test
  void aLanguageIsAcceptedWithAWeightAboveZero() {
    assertHolds(german, on("language", "de-CH"), on("language", "en"));
    assertFails(french, on("language", "de"));
  }

  @Test
  void aParameterConditionChecksPresenceAndOptionallyTheValue() {
    assertHolds(german, parameter("a", null), parameter("a", "1"), parameter("b", ""));
    assertHolds(german, parameter("b", null));
    assertFails(german, parameter("a", ""));
    assertFails(german, parameter("a", "2"));
    assertFails(german, parameter("c", null));
    assertFails(french, parameter("a", null));
  }

  @Test
  void countryAndAddressConditionsFailWithoutAnIpAddress() {
    Visitor nowhere = visitors.of(IPHONE, "de", null, "");
    assertFails(nowhere, on("country", "DE"));
    assertFails(nowhere, on("address", "0.0.0.0/0,::/0"));
  }

  @Test
  void aDateRangeIncludesItsStartButNotItsEnd() {
    Condition day = condition(on("date", "2026-11-26T12:00:00Z/2026-11-27T12:00:00Z"));
    assertThat(day.holds(at(NOON.minusNanos(1)), 0)).isFalse();
    assertThat(day.holds(at(NOON), 0)).isTrue();
    assertThat(day.holds(at(NOON.plusSeconds(86_399)), 0)).isTrue();
    assertThat(day.holds(at(NOON.plusSeconds(86_400)), 0)).isFalse();
    Condition since = condition(on("date", "2026-11-26T13:00:00+01:00/.."));
    assertThat(since.holds(at(NOON.minusNanos(1)), 0)).isFalse();
    assertThat(since.holds(at(Instant.MAX.minusNanos(1)), 0)).isTrue();
    Condition before = condition(on("date", "../2026-11-26T12:00:00Z"));
    assertThat(before.holds(at(Instant.MIN), 0)).isTrue();
    assertThat(before.holds(at(NOON), 0)).isFalse();
  }

  @Test
  void aShareMatchesItsPercentageOfVisitorsConsistently() {
    Rules rules =
        rules(
            rule("https://a.example/", on("share", "20")),
            rule("https://b.example/", on("share", "50")));
    int[] led = new int[3];
    int count = 20_000;
    for (int i = 0; i < count; i++) {
      InetAddress address = InetAddress.ofLiteral("10." + (i >> 8) + "." + (i & 0xFF) + ".1");
      Optional<String> target = target(rules, visitors.of(IPHONE, "", address, ""));
      assertThat(target(rules, visitors.of(IPHONE, "de", address, "x"))).isEqualTo(target);
      led[target.map(t -> t.startsWith("https://a") ? 0 : 1).orElse(2)]++;
    }
    // The first rule should match 20% of the visitors, and the second rule half of the remaining
    // 80%. The tolerance is at least six standard deviations, so chance does not fail the test.
    assertThat((double) led[0] / count).isCloseTo(0.2, within(0.0213));
    assertThat((double) led[1] / count).isCloseTo(0.4, within(0.0213));
  }

  @Test
  void theUpperBoundOfAShareIsExclusive() {
    int draw = german.share(7, 0);
    assertThat(new OfShare(draw).holds(occasion(german), 0)).isFalse();
    assertThat(new OfShare(draw + 1).holds(occasion(german), 0)).isTrue();
  }

  @Test
  void aShareOf0MatchesNoVisitorAnd100MatchesAll() {
    for (int i = 0; i < 1_000; i++) {
      InetAddress address = InetAddress.ofLiteral("10.0." + (i >> 8) + "." + (i & 0xFF));
      Visitor visitor = visitors.of("", "", address, "");
      assertFails(visitor, on("share", "0"));
      assertHolds(visitor, on("share", "100"));
    }
  }

  @Test
  void anExplanationMatchesTheDecisionAndGivesAReasonPerCondition() {
    Rules rules =
        rules(
            rule("https://a.example/", on("device", "android"), on("browser", "safari")),
            rule("https://b.example/", on("language", "de"), on("country", "DE")),
            rule("https://c.example/", on("date", "../2026-01-01T00:00:00Z")),
            rule("https://d.example/", on("browser", "safari")));
    Explanation explanation = rules.explain(occasion(german));
    assertThat(explanation.decisive()).hasValue(1);
    assertThat(explanation.rules().stream().map(Explanation.OfRule::target))
        .containsExactly(
            "https://a.example/", "https://b.example/", "https://c.example/", "https://d.example/");
    assertThat(explanation.rules().stream().map(Explanation.OfRule::holds))
        .containsExactly(false, true, false, true);
    assertThat(explanation.rules().stream().flatMap(rule -> rule.conditions().stream()))
        .containsExactly(
            new OfCondition(on("device", "android"), false, "the device is ios"),
            new OfCondition(on("browser", "safari"), true, "the browser is safari"),
            new OfCondition(
                on("language", "de"), true, "the visitor accepts one of these languages"),
            new OfCondition(on("country", "DE"), true, "the country is DE"),
            new OfCondition(
                on("date", "../2026-01-01T00:00:00Z"),
                false,
                "the time is 2026-11-26T12:00:00.000Z"),
            new OfCondition(on("browser", "safari"), true, "the browser is safari"));
    assertThat(rules.explain(occasion(french)).decisive()).isEmpty();
  }

  @Test
  void anExplanationContainsNoIpAddress() {
    Rules rules =
        rules(
            rule(
                "https://a.example/",
                on("address", "192.0.2.0/24"),
                on("share", "50"),
                parameter("a", null)),
            rule("https://b.example/", on("address", "10.0.0.0/8"), on("language", "it")));
    Explanation explanation = rules.explain(occasion(german));
    assertThat(explanation.toString()).doesNotContain("192.0.2.7");
    List<String> facts = new ArrayList<>();
    explanation.rules().forEach(rule -> rule.conditions().forEach(c -> facts.add(c.fact())));
    assertThat(facts.get(0)).isEqualTo("the IP address is in one of these ranges");
    assertThat(facts.get(1)).matches("the visitor is at percentile [0-9]{1,2}(\\.[0-9]{1,2})?");
    assertThat(facts.get(2)).isEqualTo("the query has this parameter");
    assertThat(facts.get(3)).isEqualTo("the IP address is in none of these ranges");
    assertThat(facts.get(4)).isEqualTo("the visitor accepts none of these languages");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          fr-FR,fr;q=0.9,en;q=0.7 | fr
          en;q=0.7, FR ; Q=0.8    | fr
          fr,en                   | fr
          en,fr                   | en
          fr-CA,fr;q=0.9          | fr-CA
          fr,fr-CA;q=0.9          | fr
          en-GB,fr;q=0.9,en;q=0.8 | en
          de,en;q=0.001           | en
          it,nb;q=0.9,en;q=0.8    | nn,nb
          fr-CA;q=0,fr;q=0.1      | fr
          fr-CH,fr;q=0,en;q=0.1   | en
          de,en;q=0,*;q=0.1       |
          fry,eng                 |
          ''                      |
          """)
  void theLanguageThatTheVisitorRanksHighestWinsInAnyOrder(
      String header, @Nullable String expected) {
    List<String> languages = List.of("en", "fr", "fr-CA", "nn,nb");
    for (List<String> order : List.of(languages, languages.reversed())) {
      Rules rules =
          rules(
              order.stream().map(each -> rule(page(each), prefers(each))).toArray(RuleText[]::new));
      Visitor visitor = speaking(header);
      assertThat(target(rules, visitor))
          .isEqualTo(Optional.ofNullable(expected).map(RulesTest::page));
      assertThat(rules.explain(occasion(visitor)).decisive())
          .isEqualTo(rules.first(occasion(visitor)));
    }
  }

  @Test
  void aPreferredLanguageCompetesOnlyIfItsOtherConditionsHold() {
    Rules rules =
        rules(
            rule(page("en"), prefers("en")),
            rule(page("de-android"), prefers("de"), on("device", "android")),
            rule(page("de-ios"), prefers("de"), on("device", "ios")),
            rule(page("de-mobile"), prefers("de"), on("device", "mobile")));
    assertThat(target(rules, german)).contains(page("de-ios"));
    assertThat(target(rules, speaking("de,en;q=0.5"))).contains(page("en"));
  }

  @Test
  void otherRulesKeepTheirPlaceAmongPreferredLanguages() {
    Rules rules =
        rules(
            rule(page("en"), prefers("en")),
            rule(page("any-it"), on("language", "it")),
            rule(page("fr"), prefers("fr")));
    assertThat(target(rules, speaking("fr,it;q=0.1,en;q=0.5"))).contains(page("any-it"));
    assertThat(target(rules, speaking("it,en;q=0.5"))).contains(page("en"));
  }

  @Test
  void theLowestOfSeveralPreferredLanguagesInARuleCounts() {
    Rules rules =
        rules(rule(page("both"), prefers("de"), prefers("fr")), rule(page("en"), prefers("en")));
    assertThat(target(rules, speaking("de,fr,en"))).contains(page("both"));
    assertThat(target(rules, speaking("de,en,fr"))).contains(page("en"));
    assertThat(target(rules, speaking("de"))).isEmpty();
  }

  @Test
  void theExplanationSaysWhyALanguageLost() {
    Rules rules =
        rules(
            rule(page("en"), prefers("en")),
            rule(page("fr"), prefers("fr")),
            rule(page("de"), prefers("de")));
    assertThat(rules.explain(occasion(german)).rules())
        .flatExtracting(Explanation.OfRule::conditions)
        .containsExactly(
            new OfCondition(
                prefers("en"), false, "the visitor prefers the language of another rule"),
            new OfCondition(prefers("fr"), false, "the visitor accepts none of these languages"),
            new OfCondition(prefers("de"), true, "the visitor prefers one of these languages"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          en         | de-DE,de;q=0.9,en-US;q=0.8,en;q=0.7 | false
          en         | de,en-US;q=0.9                      | true
          en         | en;q=0.899                          | false
          en         | *                                   | false
          en-GB      | en,en-US                            | false
          en-GB      | EN_gb                               | true
          zh-Hans-CN | zh-Hans-SG                          | true
          """)
  void aMainLanguageMatchesTheBrowsersThatItMatchesInShlink(
      String language, String header, boolean holds) {
    assertThat(condition(on("mainLanguage", language)).holds(occasion(speaking(header)), 0))
        .isEqualTo(holds);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          en    | de,en-US;q=0.9,en;q=0.8 | false
          de    | de,en-US;q=0.9,en;q=0.8 | true
          de    | DE-ch,fr;q=0.9          | true
          de-CH | de,de-CH;q=0.9          | false
          es,ca | ca,es;q=0.9             | true
          en    | de,en                   | false
          en    | de;q=0.5,en;q=0.8       | true
          en    | ,en                     | true
          en    | en;q=0                  | false
          en    | *                       | false
          en    | ''                      | false
          """)
  void aFirstLanguageMatchesOnlyTheLanguageThatTheBrowserRanksHighest(
      String language, String header, boolean holds) {
    assertThat(condition(on("firstLanguage", language)).holds(occasion(speaking(header)), 0))
        .isEqualTo(holds);
  }

  @Test
  void aPlaceMatchesInAnyCaseUnlessAProxyReportsAnotherCountry() {
    assertHolds(inZurich("CH"), on("city", "ZÜRICH"), on("region", "zurich"));
    assertFails(inZurich("DE"), on("city", "Zürich"));
    assertFails(german, on("city", "unknown"));
  }

  private Visitor inZurich(String reportedCountry) {
    var lookup =
        CountryLookup.UNKNOWN.given(
            reportedCountry, _ -> new CountryLookup.Location("CH", "Zurich", "Zürich"));
    return new VisitorFactory(lookup, visitors.salt()).of(LINUX, "", null, "");
  }

  private Visitor speaking(String header) {
    return visitors.of(LINUX, header, null, "");
  }

  private static ConditionText prefers(String languages) {
    return on("preferredLanguage", languages);
  }

  private static String page(String name) {
    return "https://a.example/" + name;
  }

  @Test
  void rulesAreLimitedInNumberAndNeedACondition() {
    Rule rule = new Rule("https://a.example/", List.of(condition(on("device", "ios"))));
    assertThat(new Rules(Collections.nCopies(Rules.MAX_RULES, rule)).rules())
        .hasSize(Rules.MAX_RULES);
    assertThatIllegalArgumentException()
        .isThrownBy(() -> new Rules(Collections.nCopies(Rules.MAX_RULES + 1, rule)));
    assertThatIllegalArgumentException()
        .isThrownBy(() -> new Rule("https://a.example/", List.of()));
  }

  @Test
  void theIdThatStoredClicksReferToNeverChanges() {
    Rule rule = new Rule("https://example.org/", List.of(new Condition.WithParameter("a", "b")));

    assertThat(rule.id()).isEqualTo("1fed7d1c");
  }

  @Test
  void onlyAShareOfAllVisitorsIsAnAbTest() {
    Condition half = new Condition.OfShare(5_000);
    Condition german = new Condition.InCountry(List.of("DE"));

    assertThat(new Rule("https://example.org/", List.of(half)).isAbTest()).isTrue();
    assertThat(new Rule("https://example.org/", List.of(half, german)).isAbTest()).isFalse();
  }

  private void assertHolds(Visitor visitor, ConditionText... texts) {
    for (ConditionText text : texts) {
      assertThat(condition(text).holds(occasion(visitor), 0)).as("%s", text).isTrue();
    }
  }

  private void assertFails(Visitor visitor, ConditionText text) {
    assertThat(condition(text).holds(occasion(visitor), 0)).as("%s", text).isFalse();
  }

  private Visit at(Instant at) {
    return new Visit(german, 7, at);
  }

  private static Visit occasion(Visitor visitor) {
    return new Visit(visitor, 7, NOON);
  }

  private static Optional<String> target(Rules rules, Visitor visitor) {
    OptionalInt first = rules.first(occasion(visitor));
    return first.isPresent()
        ? Optional.of(rules.rules().get(first.getAsInt()).target())
        : Optional.empty();
  }

  private static Condition condition(ConditionText text) {
    return rules(rule("https://a.example/", text)).rules().getFirst().conditions().getFirst();
  }

  private static Rules rules(RuleText... texts) {
    return switch (RulesReader.read(List.of(texts))) {
      case Valid(Rules rules) -> rules;
      case Rules.Invalid invalid -> throw new AssertionError(invalid.faults());
    };
  }

  private static RuleText rule(String target, ConditionText... conditions) {
    return new RuleText(target, List.of(conditions));
  }

  private static ConditionText on(String type, String value) {
    return new ConditionText(type, null, value);
  }

  private static ConditionText parameter(String name, @Nullable String value) {
    return new ConditionText("query", name, value);
  }
}
