package gotourl.link.rule;

import static org.assertj.core.api.Assertions.assertThat;

import gotourl.link.rule.Condition.ConditionText;
import gotourl.link.rule.Rule.RuleFault;
import gotourl.link.rule.Rule.RuleText;
import gotourl.link.rule.Rules.Invalid;
import gotourl.link.rule.Rules.Valid;
import gotourl.link.url.BaseUrl;
import gotourl.link.url.UrlPolicy;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class RulesReaderTest {

  private static final String TARGET = "https://example.com/";
  private static final ConditionText IOS = on("device", "ios");

  private final UrlPolicy policy =
      new UrlPolicy(new UrlPolicy.Options(BaseUrl.parse("localhost:3000"), Set.of()));

  @Test
  void printedRulesParseToTheSameRules() {
    List<ConditionText> conditions =
        List.of(
            on("device", "android,ios,mobile,windows,macos,linux,chromeos,desktop"),
            on("browser", "chrome,firefox,safari,edge,opera,samsung,other"),
            on("language", "de,de-CH,zh-Hant-TW"),
            on("country", "DE,AT,XK"),
            on("address", "10.0.0.0/8,192.0.2.1,2001:db8::/32"),
            parameter("a b", null),
            parameter("ä", "ö & ,"),
            parameter("x", ""),
            on("date", "2026-11-26T12:00:00Z/2026-11-27T12:00:00.123Z"),
            on("date", "2026-11-26T12:00:00Z/.."),
            on("date", "../2026-11-26T12:00:00Z"),
            on("share", "0"),
            on("share", "0.01"),
            on("share", "12.5"),
            on("share", "33.33"),
            on("share", "100"));
    for (ConditionText condition : conditions) {
      Rules rules = valid(rule(TARGET, condition));
      assertThat(rules.texts()).containsExactly(rule(TARGET, condition));
      assertThat(RulesReader.read(rules.texts())).isEqualTo(new Valid(rules));
    }
  }

  @Test
  void equivalentSpellingsArePrintedInCanonicalForm() {
    assertPrinted(on("device", " IOS , Android"), on("device", "ios,android"));
    assertPrinted(on("browser", "Firefox"), on("browser", "firefox"));
    assertPrinted(on("language", "DE-ch"), on("language", "de-CH"));
    assertPrinted(on("country", "de"), on("country", "DE"));
    assertPrinted(
        on("date", " 2026-11-26T13:00:00+01:00 / .. "), on("date", "2026-11-26T12:00:00Z/.."));
    assertPrinted(on("share", "025.50"), on("share", "25.5"));
    assertPrinted(on("share", "5.05"), on("share", "5.05"));
    assertPrinted(on("share", "5.5"), on("share", "5.5"));
  }

  /**
   * Rules are stored in their printed form, which can be longer than the input. If that form were
   * rejected, a link could be saved successfully but then fail to load.
   */
  @Test
  void acceptedRulesAreReadBackEvenIfTheirPrintedFormIsLonger() {
    String addresses =
        IntStream.range(0, ConditionReader.MAX_VALUES)
            .mapToObj(i -> "1::" + Integer.toHexString(i) + ":1:1")
            .collect(Collectors.joining(","));
    Rules blocks = valid(rule(TARGET, on("address", addresses)));
    assertThat(RulesReader.read(blocks.texts())).isEqualTo(new Valid(blocks));
    String date = "2026-11-26T12:00Z/2026-11-27T12:00Z";
    int others = (TARGET + "date" + date + "query" + "x").length();
    ConditionText filling = parameter("x", "y".repeat(Rules.MAX_CHARS / Rules.MAX_RULES - others));
    RuleText longest = rule(TARGET, on("date", date), filling);
    Rules rules = valid(Collections.nCopies(Rules.MAX_RULES, longest).toArray(RuleText[]::new));
    assertThat(RulesReader.read(rules.texts())).isEqualTo(new Valid(rules));
  }

  @Test
  void aRuleTargetIsValidatedLikeAnyOtherTarget() {
    assertThat(valid(rule("HTTPS://Example.COM", IOS)).rules().getFirst().target())
        .isEqualTo("https://example.com/");
    assertFaults(
        List.of(
            rule("javascript:alert(1)", IOS),
            rule(TARGET, IOS),
            rule("http://localhost:3000/x", IOS),
            rule("", IOS)),
        "rules[0].target: URLs that start with javascript: are not allowed. Use http:// or https://.",
        "rules[2].target: The URL points to this server, which would cause a redirect loop.",
        "rules[3].target: The URL is empty. Enter a URL that starts with http:// or https://.");
  }

  @Test
  void aStoredTargetIsNotValidatedAgain() {
    assertThat(RulesReader.read(List.of(rule("mailto:a@example.com", IOS))))
        .isInstanceOf(Valid.class);
  }

  @Test
  void allErrorsAreReportedAtOnceWithTheirPositions() {
    assertFaults(
        List.of(
            rule("x", on("colour", "red"), IOS, on("country", "DE,UK,ZZ")),
            rule(TARGET, IOS),
            rule(TARGET, parameter("", null), new ConditionText("device", "x", null)),
            rule(TARGET)),
        "rules[0].target: The URL is incomplete. It must start with http:// or https://.",
        "rules[0].conditions[0].type: \"colour\" is not a condition type; use one of device, browser,"
            + " language, preferredLanguage, country, address, query, date, share, time, city, region, mainLanguage, firstLanguage",
        "rules[0].conditions[2].value: \"UK\" is not an ISO 3166 country code (for example, DE)",
        "rules[0].conditions[2].value: \"ZZ\" is not an ISO 3166 country code (for example, DE)",
        "rules[2].conditions[0].name: the name of the query parameter is missing",
        "rules[2].conditions[1].name: must not be set for the condition type device",
        "rules[2].conditions[1].value: the value is missing",
        "rules[3].conditions: a rule needs at least one condition; otherwise it would"
            + " override all later rules and the link's own destination");
  }

  @Test
  void anInvalidValueIsReportedWithTheValidOptions() {
    assertValueFault(
        on("device", "tablet"), "\"tablet\" is not a known device; use one of android, ios,");
    assertValueFault(on("device", "ios,"), "\"\" is not a known device");
    assertValueFault(on("device", ""), "\"\" is not a known device");
    assertValueFault(
        on("browser", "lynx"), "\"lynx\" is not a known browser; use one of chrome, firefox,");
    assertValueFault(
        on("language", "de_AT"),
        "\"de_AT\" is not a valid language tag (for example, de or de-CH)");
    assertValueFault(on("country", "Germany"), "\"Germany\" is not an ISO 3166 country code");
    assertValueFault(on("address", "10.0.0.1/8"), "has host bits set");
    assertValueFault(
        on("address", "localhost"), "not an IP address or a CIDR range (for example, 10.0.0.0/8)");
    for (String share : List.of("", "-1", "100.01", "101", "1.234", "1.", ".5", "5%", "1e1", "٥")) {
      assertValueFault(
          on("share", share), "is not a percentage from 0 to 100, such as 25 or 33.33");
    }
  }

  @Test
  void anInvalidDateIsReportedWithTheReason() {
    String two = "two timestamps separated by a slash";
    assertValueFault(on("date", "2026-11-26T12:00:00Z"), two);
    assertValueFault(on("date", "../2026-11-26T12:00:00Z/.."), two);
    assertValueFault(on("date", "../.."), "must have at least one timestamp");
    for (String moment :
        List.of(
            "2026-11-26",
            "2026-11-26T12:00:00",
            "2026-02-30T00:00:00Z",
            "now",
            "",
            "+10000-01-01T00:00:00Z",
            "-0001-01-01T00:00:00Z")) {
      assertValueFault(
          on("date", moment + "/.."), "is not a valid timestamp (expected 2026-01-31T12:00:00Z)");
    }
    assertValueFault(
        on("date", "2026-11-26T12:00:00Z/2026-11-26T12:00:00Z"), "must end after it starts");
    assertFaults(
        List.of(rule(TARGET, on("date", "x/y"))),
        "rules[0].conditions[0].value: \"x\" is not a valid timestamp (expected 2026-01-31T12:00:00Z)",
        "rules[0].conditions[0].value: \"y\" is not a valid timestamp (expected 2026-01-31T12:00:00Z)");
  }

  @Test
  void everyLengthIsLimited() {
    String value = "1".repeat(ConditionReader.MAX_VALUE_CHARS);
    String name = "n".repeat(ConditionReader.MAX_NAME_CHARS);
    valid(rule(TARGET, parameter(name, value)));
    assertValueFault(parameter("n", value + "1"), "must be at most 1024 characters long");
    assertFaults(
        List.of(rule(TARGET, parameter(name + "n", ""))),
        "rules[0].conditions[0].name: must be at most 128 characters long");
    String values = "DE,".repeat(ConditionReader.MAX_VALUES - 1);
    valid(rule(TARGET, on("country", values + "DE")));
    assertValueFault(on("country", values + "DE,DE"), "must have at most 64 values");

    ConditionText[] most =
        Collections.nCopies(Rules.MAX_CONDITIONS, IOS).toArray(new ConditionText[0]);
    RuleText rule = rule(TARGET, most);
    valid(Collections.nCopies(Rules.MAX_RULES, rule).toArray(new RuleText[0]));
    assertFaults(
        Collections.nCopies(Rules.MAX_RULES + 1, rule), "rules: a link may have at most 32 rules");
    assertFaults(
        List.of(new RuleText(TARGET, Collections.nCopies(Rules.MAX_CONDITIONS + 1, IOS))),
        "rules[0].conditions: a rule may have at most 8 conditions");
    assertFaults(
        Collections.nCopies(5, rule(TARGET + "a".repeat(8_000), IOS)),
        "rules: must be at most 32768 characters long in total");
  }

  @Test
  void theNumberAndLengthOfErrorsAreLimited() {
    ConditionText bad = on("country", "ZZ,".repeat(ConditionReader.MAX_VALUES - 1) + "ZZ");
    assertThat(faults(Collections.nCopies(20, rule(TARGET, bad)))).hasSize(RulesReader.MAX_FAULTS);
    assertThat(
            faults(List.of(rule(TARGET, on("x".repeat(9_000), ""), on("device", "y".repeat(900))))))
        .allMatch(fault -> fault.reason().length() < 250);
  }

  @Test
  void malformedUnicodeIsRefused() {
    assertValueFault(parameter("a", "\uD800"), "must be well-formed Unicode text");
    assertFaults(
        List.of(rule(TARGET, parameter("\uDC00", null))),
        "rules[0].conditions[0].name: must be well-formed Unicode text");
  }

  private void assertPrinted(ConditionText written, ConditionText printed) {
    assertThat(valid(rule(TARGET, written)).texts()).containsExactly(rule(TARGET, printed));
  }

  private void assertValueFault(ConditionText condition, String reason) {
    assertThat(faults(List.of(rule(TARGET, condition))))
        .as("%s", condition)
        .first()
        .satisfies(fault -> {
          assertThat(fault.place()).isEqualTo("rules[0].conditions[0].value");
          assertThat(fault.reason()).contains(reason);
        });
  }

  private void assertFaults(List<RuleText> texts, String... faults) {
    assertThat(faults(texts).stream().map(fault -> fault.place() + ": " + fault.reason()))
        .containsExactly(faults);
  }

  private List<RuleFault> faults(List<RuleText> texts) {
    return switch (RulesReader.parse(texts, policy::check)) {
      case Valid valid -> throw new AssertionError(valid.rules());
      case Invalid(List<RuleFault> faults) -> faults;
    };
  }

  private Rules valid(RuleText... texts) {
    return switch (RulesReader.parse(List.of(texts), policy::check)) {
      case Valid(Rules rules) -> rules;
      case Invalid invalid -> throw new AssertionError(invalid.faults());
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
