package gotourl.link.rule;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;

/**
 * Warns of valid conditions that probably do not mean what the user intended. The warnings are
 * ASCII without quotation marks, because they are sent in headers.
 *
 * @param before the link's previous rules, whose conditions get no warning
 */
public record RuleWarnings(Rules entered, Rules before) {

  /** Slashes and "and" are missing, because many real names have them. */
  private static final Pattern SEPARATOR = Pattern.compile("[,;|\n，；、]| or ");

  /** Returns a warning if a city or region looks like a list. A few real names do, too. */
  public Optional<String> severalPlaces() {
    return find(condition ->
        (condition instanceof Condition.InCity || condition instanceof Condition.InRegion)
                && isList(String.valueOf(condition.text().value()))
            ? "seems to list several places, but a city or region matches only as one whole name. Unless the statistics show this name, add a separate rule for each place."
            : "");
  }

  private static boolean isList(String name) {
    return SEPARATOR.matcher(name.replaceAll("\\([^()]*\\)", "")).find();
  }

  /** Returns a warning if a time condition was entered in the notation of {@link OpeningHours}. */
  public Optional<String> ambiguousHours() {
    return find(condition ->
        condition instanceof Condition.During(WeeklyHours hours) ? hours.ambiguity() : "");
  }

  /** Explains the doubt about the first rule that has one, and names the others. */
  private Optional<String> find(Function<Condition, String> doubt) {
    String first = "";
    List<String> others = new ArrayList<>();
    for (int i = 0; i < entered.rules().size(); i++) {
      Optional<String> found =
          entered.rules().get(i).conditions().stream()
              .filter(condition -> !doubt.apply(condition).isEmpty() && isNew(condition))
              .findFirst()
              .map(doubt);
      if (found.isPresent() && first.isEmpty()) {
        first = "Rule " + (i + 1) + " " + found.get();
      } else if (found.isPresent()) {
        others.add("rule " + (i + 1));
      }
    }
    String rest = others.isEmpty() ? "" : " Also check " + String.join(" and ", others) + ".";
    return first.isEmpty() ? Optional.empty() : Optional.of(first + rest);
  }

  private boolean isNew(Condition condition) {
    return before.rules().stream().noneMatch(rule -> rule.conditions().contains(condition));
  }
}
