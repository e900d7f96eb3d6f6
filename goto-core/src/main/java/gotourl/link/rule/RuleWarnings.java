package gotourl.link.rule;

import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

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
    List<String> numbers =
        IntStream.range(0, entered.rules().size())
            .filter(i -> entered.rules().get(i).conditions().stream().anyMatch(this::isNewList))
            .mapToObj(i -> Integer.toString(i + 1))
            .toList();
    if (numbers.isEmpty()) {
      return Optional.empty();
    }
    String others = String.join(" and rule ", numbers.subList(1, numbers.size()));
    return Optional.of(
        "Rule "
            + numbers.getFirst()
            + " seems to list several places, but a city or region matches only as one whole name. Unless the statistics show this name, add a separate rule for each place."
            + (others.isEmpty() ? "" : " Also check rule " + others + "."));
  }

  private boolean isNewList(Condition condition) {
    return (condition instanceof Condition.InCity || condition instanceof Condition.InRegion)
        && isList(String.valueOf(condition.text().value()))
        && !before.contains(condition);
  }

  private static boolean isList(String name) {
    return SEPARATOR.matcher(name.replaceAll("\\([^()]*\\)", "")).find();
  }
}
