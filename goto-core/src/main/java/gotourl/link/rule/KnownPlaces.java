package gotourl.link.rule;

import gotourl.link.rule.Rule.RuleText;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/** What a server can tell about where its visitors are. A new database can add or remove cities. */
public record KnownPlaces(boolean countries, BooleanSupplier cities) {

  public static final KnownPlaces ALL = new KnownPlaces(true, () -> true);
  public static final KnownPlaces NONE = new KnownPlaces(false, () -> false);

  /** Returns a warning if one of these rules cannot match, because it needs the country. */
  public Optional<String> countryWarning(List<RuleText> rules) {
    return !countries && has(rules, ConditionKind.COUNTRY)
        ? Optional.of(
            "rules by country match only if the server has -geoip, -geoip-url or -country-header")
        : Optional.empty();
  }

  /** Returns a warning if one of these rules cannot match, because it needs the city or region. */
  public Optional<String> cityWarning(List<RuleText> rules) {
    return (has(rules, ConditionKind.CITY) || has(rules, ConditionKind.REGION))
            && !cities.getAsBoolean()
        ? Optional.of(
            "rules by city or region match only if the server has a city database in -geoip or -geoip-url")
        : Optional.empty();
  }

  private static boolean has(List<RuleText> rules, ConditionKind kind) {
    return rules.stream()
        .flatMap(rule -> rule.conditions().stream())
        .anyMatch(condition -> condition.type().equals(kind.label()));
  }
}
