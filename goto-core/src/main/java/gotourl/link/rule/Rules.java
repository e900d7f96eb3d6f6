package gotourl.link.rule;

import gotourl.link.rule.Condition.ConditionText;
import gotourl.link.rule.Rule.RuleFault;
import gotourl.link.rule.Rule.RuleText;
import gotourl.memory.Footprint;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;

/**
 * The redirect rules of a link, in order. The first matching rule chooses the target. If none
 * matches, the link's own target is used.
 */
public record Rules(List<Rule> rules) {

  /** The maximum number of rules per link. Each rule adds work to every redirect. */
  public static final int MAX_RULES = 32;

  /** The maximum number of conditions in a rule. Older releases cannot read more. */
  public static final int MAX_CONDITIONS = 8;

  /**
   * The maximum total length of all rules, including targets. It is half the request size limit.
   */
  public static final int MAX_CHARS = 32_768;

  public static final Rules NONE = new Rules(List.of());

  public sealed interface Parsed {}

  public record Valid(Rules rules) implements Parsed {}

  /** The rules are invalid. {@code faults} lists the first errors in order. */
  public record Invalid(List<RuleFault> faults) implements Parsed {}

  public Rules {
    rules = List.copyOf(rules);
    if (rules.size() > MAX_RULES) {
      throw new IllegalArgumentException(
          "a link may have at most " + MAX_RULES + " rules, not " + rules.size());
    }
  }

  /** Estimates the heap usage in bytes, which can exceed 1 MB with long lists of values. */
  public int footprint() {
    int bytes = 0;
    for (Rule rule : rules) {
      bytes += 2 * Footprint.OBJECT + rule.target().length();
      for (Condition condition : rule.conditions()) {
        bytes += condition.footprint();
      }
    }
    return bytes;
  }

  /** Returns the text form, which parses back to equal rules. */
  public List<RuleText> texts() {
    return rules.stream().map(Rule::text).toList();
  }

  public boolean contains(Condition condition) {
    return rules.stream().anyMatch(rule -> rule.conditions().contains(condition));
  }

  public boolean isEmpty() {
    return rules.isEmpty();
  }

  /** Returns the index of the first matching rule, or empty if none matches. */
  public OptionalInt first(Visit visit) {
    Visit ranked = withBestLanguage(visit);
    for (int index = 0; index < rules.size(); index++) {
      if (rules.get(index).holds(ranked, index)) {
        return OptionalInt.of(index);
      }
    }
    return OptionalInt.empty();
  }

  /**
   * Returns the visit in which only the best preferred language holds. A rule competes only if its
   * other conditions hold.
   */
  private Visit withBestLanguage(Visit visit) {
    Visit best = visit;
    for (int index = 0; index < rules.size(); index++) {
      Rule rule = rules.get(index);
      long rank = rule.languageRank(visit.visitor());
      if (rank > best.minLanguageRank() && rule.holds(best, index)) {
        best = new Visit(visit.visitor(), visit.link(), visit.at(), rank);
      }
    }
    return best;
  }

  /**
   * Returns the next time at which the result of a date or time condition can change, or {@link
   * Instant#MAX} if there is no such time.
   */
  public Instant nextChange(Instant now) {
    Instant next = Instant.MAX;
    for (Rule rule : rules) {
      for (Condition condition : rule.conditions()) {
        if (condition instanceof Condition.Between(Instant from, Instant until)) {
          next = sooner(next, from, now);
          next = sooner(next, until, now);
        } else if (condition instanceof Condition.During(WeeklyHours hours)) {
          next = sooner(next, hours.nextChange(now), now);
        }
      }
    }
    return next;
  }

  private static Instant sooner(Instant next, Instant other, Instant now) {
    return other.isAfter(now) && other.isBefore(next) ? other : next;
  }

  /**
   * Explains the decision of {@link #first} with the result and tested value of every condition.
   */
  public Explanation explain(Visit visit) {
    Visit ranked = withBestLanguage(visit);
    List<Explanation.OfRule> results = new ArrayList<>(rules.size());
    OptionalInt decisive = OptionalInt.empty();
    for (int index = 0; index < rules.size(); index++) {
      Rule rule = rules.get(index);
      boolean holds = rule.holds(ranked, index);
      if (holds && decisive.isEmpty()) {
        decisive = OptionalInt.of(index);
      }
      List<Explanation.OfCondition> conditions = new ArrayList<>(rule.conditions().size());
      for (Condition condition : rule.conditions()) {
        conditions.add(
            new Explanation.OfCondition(
                condition.unambiguousText(),
                condition.holds(ranked, index),
                condition.describeTestedValue(ranked, index)));
      }
      results.add(new Explanation.OfRule(rule.target(), holds, conditions));
    }
    return new Explanation(results, decisive);
  }

  /**
   * Explains which rule of a link chose the target, and why.
   *
   * @param rules the results of all rules in order, including those after the first match
   * @param decisive the index of the first matching rule, or empty if the link's own target is used
   */
  public record Explanation(List<OfRule> rules, OptionalInt decisive) {

    public Explanation {
      rules = List.copyOf(rules);
    }

    public record OfRule(String target, boolean holds, List<OfCondition> conditions) {

      public OfRule {
        conditions = List.copyOf(conditions);
      }
    }

    /**
     * The result of one condition. {@code fact} describes the tested value, without any IP address.
     */
    public record OfCondition(ConditionText condition, boolean holds, String fact) {}
  }
}
