package gotourl.api.link;

import static gotourl.json.JsonObject.Order.UNKNOWN_FIRST;
import static gotourl.json.JsonType.TEXT;

import gotourl.json.InvalidValueException;
import gotourl.json.JsonField;
import gotourl.json.JsonObject;
import gotourl.json.JsonType;
import gotourl.json.RequestValues;
import gotourl.link.field.LinkField;
import gotourl.link.rule.Condition;
import gotourl.link.rule.Condition.ConditionText;
import gotourl.link.rule.Rule;
import gotourl.link.rule.Rule.RuleFault;
import gotourl.link.rule.Rule.RuleText;
import gotourl.link.rule.Rules;
import gotourl.link.url.UrlPolicy;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The JSON form of a link's redirect rules. Each error includes the path of the invalid value. */
final class RuleJson {

  /** The name that {@link RuleFault} uses for the {@link #LONG_URL} field. */
  private static final String TARGET = "target";

  private static final JsonType<String> TEXT_OR_NULL =
      TEXT.parsedBy(
              json -> {
                if (json instanceof String text) {
                  return text;
                }
                throw InvalidValueException.shape("must be a string or null");
              })
          .orNull();

  private static final JsonField<String> LONG_URL =
      JsonField.of("longUrl", JsonType.TEXT.withLength(1, UrlPolicy.MAX_TARGET_LENGTH))
          .required()
          .ignoringNull();
  private static final JsonField<String> TYPE =
      JsonField.of("type", JsonType.oneOf(Condition.types().toArray(String[]::new)))
          .required()
          .ignoringNull();
  private static final JsonField<String> NAME =
      JsonField.of(
              "name",
              TEXT_OR_NULL,
              "The name of the query parameter for the type query, or a time zone such as Europe/Berlin for the type time.")
          .ignoringNull();
  private static final JsonField<String> VALUE = JsonField.of("value", TEXT_OR_NULL).ignoringNull();

  private static final JsonObject<ConditionText> CONDITION =
      new JsonObject<ConditionText>()
          .field(TYPE, ConditionText::type)
          .optional(NAME, ConditionText::name)
          .optional(VALUE.name(), TEXT.asOptional(), text -> Optional.ofNullable(text.value()));

  private static final JsonObject<Rule> RULE =
      new JsonObject<Rule>()
          .field(LONG_URL, Rule::target)
          .field(conditions(CONDITION.from(Condition::unambiguousText)), Rule::conditions);

  static final JsonType<Rules> RULES = rules(RULE).from(Rules::rules);

  private static final JsonField<List<ConditionText>> NEW_CONDITIONS =
      conditions(
          JsonObject.request(UNKNOWN_FIRST, TYPE, NAME, VALUE)
              .nested(
                  "must be an object with a type and a name or value",
                  RequestValues::new,
                  values ->
                      new ConditionText(
                          values.get(TYPE),
                          values.find(NAME).orElse(null),
                          values.find(VALUE).orElse(null))));

  static final JsonType<List<RuleText>> NEW_RULES =
      rules(
          JsonObject.request(UNKNOWN_FIRST, LONG_URL, NEW_CONDITIONS)
              .nested(
                  "must be an object with longUrl and conditions",
                  RequestValues::new,
                  values -> new RuleText(values.get(LONG_URL), values.get(NEW_CONDITIONS))));

  private RuleJson() {}

  private static <C> JsonField<List<C>> conditions(JsonType<C> condition) {
    return JsonField.of(
            "conditions",
            condition.list().with("minItems", 1).with("maxItems", Rules.MAX_CONDITIONS))
        .required()
        .ignoringNull();
  }

  private static <R> JsonType<List<R>> rules(JsonType<R> rule) {
    return rule.list("must be an array of rules")
        .orNull()
        .with("maxItems", Rules.MAX_RULES)
        .describe(
            "Redirect rules. The first rule whose conditions all match replaces the link's target.");
  }

  /** Reads rules. A JSON null means no rules. */
  static Rules read(@Nullable Object json, FieldValidation rules) throws InvalidValueException {
    if (json == null) {
      return Rules.NONE;
    }
    return switch (rules.rules(NEW_RULES.parse(json))) {
      case Rules.Valid(Rules valid) -> valid;
      case Rules.Invalid(List<RuleFault> faults) -> throw refused(faults);
    };
  }

  private static InvalidValueException refused(List<RuleFault> faults) {
    InvalidValueException.Nested errors = new InvalidValueException.Nested();
    for (RuleFault fault : faults) {
      String path = fault.place().substring(LinkField.RULES.label().length());
      errors.add(
          path.endsWith("." + TARGET)
              ? path.substring(0, path.length() - TARGET.length()) + LONG_URL.name()
              : path,
          InvalidValueException.value("is not allowed: " + fault.reason()));
    }
    return errors.toException();
  }
}
