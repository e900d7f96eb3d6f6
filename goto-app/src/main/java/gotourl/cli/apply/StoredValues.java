package gotourl.cli.apply;

import gotourl.api.message.ApiTypes;
import gotourl.api.message.ValueJson;
import gotourl.json.InvalidValueException;
import gotourl.json.JsonTree;
import gotourl.link.LinkMetadata;
import gotourl.link.LinkSettings;
import gotourl.link.field.LinkField;
import gotourl.link.field.ValueType;
import gotourl.link.rule.Condition.ConditionText;
import gotourl.link.rule.Rule.RuleText;
import gotourl.link.rule.Rules;
import gotourl.link.rule.RulesReader;
import gotourl.link.url.BaseUrl;
import gotourl.link.url.UrlPolicy;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Compares JSON values as the server would store them, with the server's own parsers. An invalid
 * value counts as a change, so that the server's dry run reports it.
 */
final class StoredValues {
  private static final BaseUrl NO_SERVER = BaseUrl.parse("https://goto.invalid");

  private StoredValues() {}

  /** Returns whether saving {@code wanted} would keep the stored value. Null is the default. */
  static boolean areSame(LinkField field, @Nullable Object wanted, @Nullable Object stored) {
    try {
      return Objects.equals(wanted, stored)
          || Objects.equals(normalized(field, wanted), normalized(field, stored));
    } catch (InvalidValueException invalid) {
      return false;
    }
  }

  private static @Nullable Object normalized(LinkField field, @Nullable Object json)
      throws InvalidValueException {
    if (field == LinkField.TAGS) {
      return Set.copyOf(ApiTypes.tags(json).names());
    }
    if (field == LinkField.RULES) {
      return json == null ? List.of() : rules(json);
    }
    Object value = json == null ? null : ValueJson.parse(field.type(), json);
    if (value instanceof String url
        && (field == LinkField.LONG_URL || field.type().format() == ValueType.Format.TARGET)) {
      value = target(url);
    }
    return field.isSimple()
        ? field.get(field.set(LinkSettings.NONE, value), field.set(LinkMetadata.EMPTY, value))
        : value;
  }

  /** Normalizes a URL of any scheme, because only the server knows which ones it allows. */
  static String target(String url) {
    UrlPolicy.Checked checked = check(url, Set.of());
    if (checked instanceof UrlPolicy.Refused refused && refused.fault() == UrlPolicy.Fault.SCHEME) {
      try {
        checked = check(url, Set.of(url.contains(":") ? url.strip().split(":", 2)[0] : "mailto"));
      } catch (IllegalArgumentException forbiddenScheme) {
        return url;
      }
    }
    return checked instanceof UrlPolicy.Accepted(String target) ? target : url;
  }

  private static UrlPolicy.Checked check(String url, Set<String> schemes) {
    return new UrlPolicy(new UrlPolicy.Options(NO_SERVER, schemes)).check(url);
  }

  private static List<RuleText> rules(Object json) throws InvalidValueException {
    List<RuleText> texts = new ArrayList<>();
    for (Map<String, @Nullable Object> rule : objects(json, "longUrl", "conditions")) {
      List<ConditionText> conditions = new ArrayList<>();
      for (var condition : objects(rule.get("conditions"), "type", "name", "value")) {
        conditions.add(
            new ConditionText(
                JsonTree.text(condition, "type"),
                text(condition, "name"),
                text(condition, "value")));
      }
      texts.add(new RuleText(JsonTree.text(rule, "longUrl"), conditions));
    }
    if (RulesReader.parse(texts, url -> new UrlPolicy.Accepted(target(url)), _ -> true)
        instanceof Rules.Valid(Rules rules)) {
      return rules.texts();
    }
    throw InvalidValueException.value("must be valid rules");
  }

  private static @Nullable String text(Map<String, @Nullable Object> object, String name) {
    return object.get(name) == null ? null : JsonTree.text(object, name);
  }

  private static List<Map<String, @Nullable Object>> objects(@Nullable Object json, String... names)
      throws InvalidValueException {
    List<Map<String, @Nullable Object>> objects = JsonTree.objects(json);
    if (json instanceof List<?> items
        && items.size() == objects.size()
        && objects.stream().allMatch(object -> Set.of(names).containsAll(object.keySet()))) {
      return objects;
    }
    throw InvalidValueException.shape("must be a list of objects with known fields");
  }
}
