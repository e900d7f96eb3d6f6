package gotourl.link.rule;

import static java.nio.charset.StandardCharsets.UTF_8;

import gotourl.link.rule.Condition.ConditionText;
import gotourl.link.rule.Condition.PrefersLanguage;
import gotourl.link.url.UrlPolicy;
import gotourl.memory.Footprint;
import gotourl.visitor.LanguageRange;
import gotourl.visitor.Visitor;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.zip.CRC32C;

/**
 * A redirect rule: the target to use if every condition holds.
 *
 * @param target the target URL in ASCII, as {@link UrlPolicy} returned it
 */
public record Rule(String target, List<Condition> conditions) {

  public Rule {
    conditions = List.copyOf(conditions);
    if (conditions.isEmpty()) {
      throw new IllegalArgumentException("a rule must have at least one condition");
    }
  }

  /** Returns whether this rule sends a random share of all visitors to its target. */
  public boolean isAbTest() {
    return conditions.size() == 1 && conditions.getFirst() instanceof Condition.OfShare;
  }

  /** Returns whether all conditions hold. {@code place} is the rule's index within the link. */
  boolean holds(Visit visit, int place) {
    for (int i = 0; i < conditions.size(); i++) {
      if (!conditions.get(i).holds(visit, place)) {
        return false;
      }
    }
    return true;
  }

  /**
   * Returns how the visitor ranks this rule's preferred language, or {@link
   * LanguageRange#NOT_ACCEPTED} if the rule has none. Of several such conditions, which must all
   * hold, the lowest counts.
   */
  long languageRank(Visitor visitor) {
    long lowest = Long.MAX_VALUE;
    for (int i = 0; i < conditions.size(); i++) {
      if (conditions.get(i) instanceof PrefersLanguage(List<LanguageRange> ranges)) {
        lowest = Math.min(lowest, visitor.rank(ranges));
      }
    }
    return lowest == Long.MAX_VALUE ? LanguageRange.NOT_ACCEPTED : lowest;
  }

  /**
   * Returns an ID of eight hexadecimal digits, which is recorded with each click. It is derived
   * from the target and conditions, so it survives reordering, export and import.
   */
  public String id() {
    CRC32C crc = new CRC32C();
    update(crc, target);
    for (Condition condition : conditions) {
      ConditionText text = condition.text();
      update(crc, text.type());
      update(crc, Objects.requireNonNullElse(text.name(), ""));
      update(crc, Objects.requireNonNullElse(text.value(), ""));
    }
    return HexFormat.of().toHexDigits((int) crc.getValue());
  }

  private static void update(CRC32C crc, String text) {
    crc.update(text.getBytes(UTF_8));
    crc.update(0);
  }

  RuleText text() {
    return new RuleText(target, conditions.stream().map(Condition::text).toList());
  }

  /**
   * A validation error in a list of rules.
   *
   * @param place the path of the invalid field, such as {@code rules[0].conditions[1].value}
   * @param reason a message for users
   */
  public record RuleFault(String place, String reason) {}

  /** The text form of a rule, as it is sent in the API and stored. */
  public record RuleText(String target, List<ConditionText> conditions) {

    public RuleText {
      conditions = List.copyOf(conditions);
    }

    public int footprint() {
      int bytes = Footprint.of(target);
      for (ConditionText condition : conditions) {
        bytes += Footprint.of(condition.type());
        bytes += Footprint.of(Objects.requireNonNullElse(condition.name(), ""));
        bytes += Footprint.of(Objects.requireNonNullElse(condition.value(), ""));
      }
      return bytes;
    }
  }
}
