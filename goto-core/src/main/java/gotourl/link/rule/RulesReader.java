package gotourl.link.rule;

import gotourl.link.rule.Condition.ConditionText;
import gotourl.link.rule.Rule.RuleFault;
import gotourl.link.rule.Rule.RuleText;
import gotourl.link.rule.Rules.Invalid;
import gotourl.link.rule.Rules.Parsed;
import gotourl.link.rule.Rules.Valid;
import gotourl.link.url.UrlPolicy.Accepted;
import gotourl.link.url.UrlPolicy.Checked;
import gotourl.link.url.UrlPolicy.Refused;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.ToIntFunction;
import org.jspecify.annotations.Nullable;

/** Parses rules and collects all errors in them. */
public final class RulesReader {

  static final int MAX_FAULTS = 50;

  private static final int MAX_UTF_8_BYTES = 3;

  /**
   * The number of bytes that a journal frame reserves for the texts of rules and the expired URL.
   */
  private static final int MAX_STORED_BYTES = MAX_UTF_8_BYTES * Rules.MAX_CHARS;

  private final Function<String, Checked> targetCheck;
  private final Predicate<Condition> isExisting;
  private final boolean isStored;
  private final List<RuleFault> faults = new ArrayList<>();

  private RulesReader(
      Function<String, Checked> targetCheck, Predicate<Condition> isExisting, boolean isStored) {
    this.isExisting = isExisting;
    this.targetCheck = targetCheck;
    this.isStored = isStored;
  }

  /** Parses new rules and checks their targets with the given function. */
  public static Parsed parse(List<RuleText> texts, Function<String, Checked> targetCheck) {
    return parse(texts, targetCheck, _ -> false);
  }

  /**
   * Parses rules that may repeat stored conditions.
   *
   * @param isExisting whether a condition with {@linkplain OpeningHours ambiguous hours} has been
   *     saved before, and is therefore accepted. It is called for no other condition.
   */
  public static Parsed parse(
      List<RuleText> texts,
      Function<String, Checked> targetCheck,
      Predicate<Condition> isExisting) {
    return new RulesReader(targetCheck, isExisting, false).parse(texts);
  }

  /**
   * Parses stored rules. Length limits do not apply, as the stored form may exceed the input.
   * Neither does the URL policy, because the chosen target is checked on every redirect anyway.
   */
  public static Parsed read(List<RuleText> texts) {
    return new RulesReader(Accepted::new, _ -> true, true).parse(texts);
  }

  /** Returns whether rules with new targets are within the length limits of a request. */
  public static boolean fits(Rules rules) {
    return parse(rules.texts(), Accepted::new, _ -> true) instanceof Valid;
  }

  private void refuse(String place, String reason) {
    if (faults.size() < MAX_FAULTS) {
      faults.add(new RuleFault(place, reason));
    }
  }

  private void refuse(int rule, String part, String reason) {
    refuse("rules[" + rule + "]." + part, reason);
  }

  private Parsed parse(List<RuleText> texts) {
    if (texts.size() > Rules.MAX_RULES) {
      refuse("rules", "a link may have at most " + Rules.MAX_RULES + " rules");
    } else if (!isStored
        && length(texts, text -> text.codePointCount(0, text.length())) > Rules.MAX_CHARS) {
      refuse("rules", "must be at most " + Rules.MAX_CHARS + " characters long in total");
    }
    if (!faults.isEmpty()) {
      return new Invalid(List.copyOf(faults));
    }
    List<Rule> rules = new ArrayList<>(texts.size());
    for (int i = 0; i < texts.size(); i++) {
      Rule rule = rule(i, texts.get(i));
      if (rule != null) {
        rules.add(rule);
      }
    }
    if (!isStored && faults.isEmpty() && storedBytes(rules, texts) > MAX_STORED_BYTES) {
      refuse(
          "rules", "the rules are too long in total once their destinations are percent-encoded");
    }
    return faults.isEmpty() ? new Valid(new Rules(rules)) : new Invalid(List.copyOf(faults));
  }

  /** Returns whether valid rules leave room for other texts of this size. */
  public static boolean hasRoomFor(Rules rules, int bytes) {
    return storedBytes(rules.rules(), rules.texts()) + bytes <= MAX_STORED_BYTES;
  }

  /** Returns an upper bound for the size of the rules' texts. Targets are stored in ASCII. */
  private static long storedBytes(List<Rule> rules, List<RuleText> texts) {
    long conditions =
        length(texts, String::length)
            - texts.stream().mapToLong(rule -> rule.target().length()).sum();
    return MAX_UTF_8_BYTES * conditions
        + rules.stream().mapToLong(rule -> rule.target().length()).sum();
  }

  private static long length(List<RuleText> texts, ToIntFunction<String> measure) {
    long chars = 0;
    for (RuleText rule : texts) {
      chars += measure.applyAsInt(rule.target());
      for (ConditionText condition : rule.conditions()) {
        chars +=
            measure.applyAsInt(condition.type())
                + length(condition.name(), measure)
                + length(condition.value(), measure);
      }
    }
    return chars;
  }

  private static int length(@Nullable String text, ToIntFunction<String> measure) {
    return text == null ? 0 : measure.applyAsInt(text);
  }

  private @Nullable Rule rule(int place, RuleText text) {
    String target =
        switch (targetCheck.apply(text.target())) {
          case Accepted(String accepted) -> accepted;
          case Refused(String reason, _) -> {
            refuse(place, "target", reason);
            yield null;
          }
        };
    int count = text.conditions().size();
    if (count == 0) {
      refuse(
          place,
          "conditions",
          "a rule needs at least one condition; otherwise it would override all later "
              + "rules and the link's own destination");
    } else if (count > Rules.MAX_CONDITIONS) {
      refuse(
          place, "conditions", "a rule may have at most " + Rules.MAX_CONDITIONS + " conditions");
    }
    List<Condition> conditions = conditions(place, text);
    // Parsing continues after an invalid condition only to collect errors. The rule is never used.
    return target == null || conditions.isEmpty() ? null : new Rule(target, conditions);
  }

  private List<Condition> conditions(int place, RuleText text) {
    List<Condition> conditions = new ArrayList<>();
    for (int i = 0; i < Math.min(text.conditions().size(), Rules.MAX_CONDITIONS); i++) {
      int at = i;
      Condition condition =
          ConditionReader.read(
              text.conditions().get(i),
              isStored,
              isExisting,
              (part, reason) -> refuse(place, "conditions[" + at + "]." + part, reason));
      if (condition != null) {
        conditions.add(condition);
      }
    }
    return conditions;
  }
}
