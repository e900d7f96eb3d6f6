package gotourl.compat.shlink;

import static gotourl.compat.shlink.ShlinkJson.object;

import gotourl.access.Scope;
import gotourl.api.message.ApiException;
import gotourl.api.message.ApiResponse;
import gotourl.compat.NativeReply;
import gotourl.json.JsonTree;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Reads and replaces the redirect rules of a short URL. */
final class RedirectRulesResource {
  private static final String RULES = "redirectRules";

  private RedirectRulesResource() {}

  static ApiResponse show(ShlinkCall call) throws ApiException {
    return shown(ShortUrlName.of(call).read(call));
  }

  /** Omits the rules that Shlink cannot express. The others keep their priority. */
  private static ApiResponse shown(NativeReply link) {
    List<Object> shown = new ArrayList<>();
    int priority = 0;
    for (Map<String, @Nullable Object> rule : rules(link)) {
      priority++;
      Optional<List<Object>> conditions = ShlinkConditions.fromNative(conditions(rule));
      if (conditions.isPresent()) {
        shown.add(
            object(
                "longUrl",
                rule.get("longUrl"),
                "priority",
                priority,
                "conditions",
                conditions.get()));
      }
    }
    return ShlinkJson.ok(object("defaultLongUrl", link.json().get("longUrl"), RULES, shown));
  }

  static ApiResponse replace(ShlinkCall call) throws ApiException {
    call.client().require(Scope.WRITE);
    ShortUrlName name = ShortUrlName.of(call);
    NativeReply link = name.read(call);
    List<Map<String, @Nullable Object>> current =
        rules(link).stream().flatMap(rule -> conditions(rule).stream()).toList();
    if (ShlinkConditions.fromNative(current).isEmpty()) {
      throw ShlinkProblem.invalid(
          RULES,
          "cannot be replaced, because this link has rules that Shlink clients cannot show. Edit"
              + " its rules in Goto's dashboard");
    }
    List<Object> rules = new ArrayList<>();
    for (ShlinkBody rule : call.body().objects(RULES)) {
      List<Object> conditions = new ArrayList<>();
      for (ShlinkBody condition : rule.objects("conditions")) {
        conditions.add(ShlinkConditions.toNative(condition, current));
      }
      rules.add(object("longUrl", rule.requiredText("longUrl"), "conditions", conditions));
    }
    return shown(
        name.check(
            name.send(call, "PATCH", ShortUrlName.ifUnchanged(link), object("rules", rules))));
  }

  private static List<Map<String, @Nullable Object>> rules(NativeReply link) {
    return JsonTree.objects(link.json().get("rules"));
  }

  private static List<Map<String, @Nullable Object>> conditions(
      Map<String, @Nullable Object> rule) {
    return JsonTree.objects(rule.get("conditions"));
  }
}
