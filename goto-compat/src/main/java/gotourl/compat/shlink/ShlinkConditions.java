package gotourl.compat.shlink;

import static gotourl.compat.shlink.ShlinkJson.object;

import gotourl.api.message.ApiException;
import gotourl.json.JsonTree;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Converts the conditions of redirect rules between Shlink's form and the native one. */
final class ShlinkConditions {
  private static final Set<String> BROWSERS =
      Set.of("chrome", "firefox", "edge", "safari", "opera");

  /** An IPv4 address whose last parts are wildcards, such as {@code 10.1.*.*}. */
  private static final Pattern WILDCARDS = Pattern.compile("(\\d+\\.){0,3}\\*(\\.\\*){0,3}");

  private static final String OPEN_END = "..";

  private ShlinkConditions() {}

  /** Returns the conditions in Shlink's form, or empty if any of them has none. */
  static Optional<List<Object>> fromNative(List<Map<String, @Nullable Object>> conditions) {
    List<Object> all = new ArrayList<>();
    for (Map<String, @Nullable Object> condition : conditions) {
      List<Object> converted = fromNative(condition);
      if (converted.isEmpty()) {
        return Optional.empty();
      }
      all.addAll(converted);
    }
    return Optional.of(all);
  }

  private static List<Object> fromNative(Map<String, @Nullable Object> condition) {
    String type = JsonTree.text(condition, "type");
    String value = JsonTree.text(condition, "value");
    if (type.equals("query")) {
      String kind =
          condition.get("value") == null
              ? "any-value-query-param"
              : value.isEmpty() ? "valueless-query-param" : "query-param";
      return List.of(shlink(kind, condition.get("name"), value.isEmpty() ? null : value));
    }
    if (value.contains(",") && !type.equals("city")) {
      return List.of();
    }
    return switch (type) {
      case "device" -> List.of(shlink(type, null, value));
      case "browser" -> BROWSERS.contains(value) ? List.of(shlink(type, null, value)) : List.of();
      case "language", "preferredLanguage", "mainLanguage", "firstLanguage" ->
          List.of(shlink("language", null, value));
      case "country" -> List.of(shlink("geolocation-country-code", null, value));
      case "city" -> List.of(shlink("geolocation-city-name", null, value));
      case "address" -> List.of(shlink("ip-address", null, value));
      case "date" -> {
        String[] ends = value.split("/", 2);
        yield Stream.concat(date("after-date", ends[0]), date("before-date", ends[1])).toList();
      }
      default -> List.of();
    };
  }

  private static Stream<Object> date(String type, String time) {
    return time.equals(OPEN_END)
        ? Stream.empty()
        : Stream.of(shlink(type, null, ShlinkJson.time(Instant.parse(time))));
  }

  private static Object shlink(String type, @Nullable Object key, @Nullable String value) {
    return object("type", type, "matchKey", key, "matchValue", value);
  }

  /**
   * Converts a condition, and leaves most of the validation to the native API.
   *
   * @param current the native conditions that the link has now
   */
  static Object toNative(ShlinkBody condition, List<Map<String, @Nullable Object>> current)
      throws ApiException {
    String type = condition.requiredText("type");
    return switch (type) {
      case "device" -> own(type, singleValue(condition));
      case "browser" -> own(type, browser(singleValue(condition)));
      case "language" -> language(singleValue(condition).replace('_', '-'), current);
      case "geolocation-country-code" -> own("country", singleValue(condition));
      case "geolocation-city-name" -> own("city", condition.requiredText("matchValue"));
      case "ip-address" -> own("address", cidr(singleValue(condition)));
      case "before-date" -> own("date", OPEN_END + "/" + time(condition));
      case "after-date" -> own("date", time(condition) + "/" + OPEN_END);
      case "query-param" -> query(condition, condition.requiredText("matchValue"));
      case "any-value-query-param" -> query(condition, null);
      case "valueless-query-param" -> query(condition, "");
      default -> throw ShlinkProblem.invalid("type", "\"" + type + "\" is not supported");
    };
  }

  private static Object own(String type, String value) {
    return object("type", type, "value", value);
  }

  private static Object query(ShlinkBody condition, @Nullable String value) throws ApiException {
    return object("type", "query", "name", condition.requiredText("matchKey"), "value", value);
  }

  /**
   * Goto has four conditions for languages. One that the link already has keeps its type. A new one
   * has Shlink's meaning, unless it must be ranked against the link's preferred languages.
   */
  private static Object language(String language, List<Map<String, @Nullable Object>> current) {
    boolean isRanked =
        current.stream().anyMatch(each -> "preferredLanguage".equals(each.get("type")));
    return Stream.of("language", "preferredLanguage", "mainLanguage", "firstLanguage")
        .map(type -> own(type, language))
        .filter(each -> current.stream().anyMatch(each::equals))
        .findFirst()
        .orElse(own(isRanked ? "preferredLanguage" : "mainLanguage", language));
  }

  private static String singleValue(ShlinkBody condition) throws ApiException {
    String value = condition.requiredText("matchValue");
    if (value.contains(",")) {
      throw ShlinkProblem.invalid("matchValue", "must be a single value");
    }
    return value;
  }

  private static String browser(String name) throws ApiException {
    if (!BROWSERS.contains(name)) {
      throw ShlinkProblem.invalid("matchValue", "must be chrome, firefox, edge, safari or opera");
    }
    return name;
  }

  private static Instant time(ShlinkBody condition) throws ApiException {
    return DateRange.parseTime("matchValue", condition.requiredText("matchValue"));
  }

  private static String cidr(String address) {
    if (!WILDCARDS.matcher(address).matches()) {
      return address;
    }
    long wildcards = address.chars().filter(c -> c == '*').count();
    return address.replace('*', '0') + "/" + (Integer.SIZE - Byte.SIZE * wildcards);
  }
}
