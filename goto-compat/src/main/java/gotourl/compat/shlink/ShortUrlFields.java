package gotourl.compat.shlink;

import static gotourl.compat.shlink.ShlinkJson.object;

import gotourl.api.message.ApiException;
import gotourl.json.JsonReader.Numeral;
import gotourl.link.LinkMetadata;
import gotourl.link.Tags;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Converts the editable fields of a short URL to the native API's link fields. */
final class ShortUrlFields {
  private static final Pattern SPACE = Pattern.compile("\\s");

  private ShortUrlFields() {}

  /**
   * Returns the fields that the body has. A null value clears a field.
   *
   * @param currentTags the tags that the link already has
   */
  static Map<String, @Nullable Object> read(ShlinkCall call, ShlinkBody body, List<?> currentTags)
      throws ApiException {
    Map<String, @Nullable Object> fields =
        object(
            "title", body.text("title").map(ShortUrlFields::truncated).orElse(null),
            "validSince", body.time("validSince").orElse(null),
            "validUntil", body.time("validUntil").orElse(null),
            "maxVisits", body.integer("maxVisits").orElse(null),
            "tags", tags(call, body, currentTags));
    fields.keySet().removeIf(name -> !body.has(name));
    if (body.fields().get("longUrl") != null) {
      fields.put("longUrl", body.requiredText("longUrl"));
    }
    for (String name : List.of("crawlable", "forwardQuery")) {
      body.flag(name).ifPresent(flag -> fields.put(name, flag));
    }
    return fields;
  }

  private static String truncated(String title) {
    int length = Math.min(LinkMetadata.length(title), LinkMetadata.MAX_TITLE_LENGTH);
    return title.substring(0, title.offsetByCodePoints(0, length));
  }

  /**
   * Returns the tags in Shlink's form: in lower case, with hyphens for spaces. An existing tag
   * keeps its spaces, or saving a link in a client would move it to a different tag.
   */
  static List<String> tags(ShlinkCall call, ShlinkBody body, List<?> currentTags)
      throws ApiException {
    Set<String> tags = new LinkedHashSet<>();
    Map<String, String> existing = null;
    for (Object item : body.array("tags")) {
      if (!(item instanceof String || item instanceof Numeral)) {
        throw ShlinkProblem.invalid("tags", "must be an array of strings");
      }
      String given = item.toString().strip();
      String tag = hyphenated(given).toLowerCase(Locale.ROOT);
      if (SPACE.matcher(given).find()) {
        existing = existing == null ? existingTags(call, currentTags) : existing;
        tag = existing.getOrDefault(given, tag);
      }
      if (!tag.isEmpty() && tags.add(tag) && tags.size() > Tags.MAX_COUNT) {
        throw ShlinkProblem.invalid("tags", "must have at most " + Tags.MAX_COUNT + " items");
      }
    }
    return List.copyOf(tags);
  }

  /** Returns the tags that the caller is known to be able to see, by their names in any case. */
  private static Map<String, String> existingTags(ShlinkCall call, List<?> currentTags) {
    Map<String, String> names = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
    call.client().access().tags().known().forEach(tag -> names.putIfAbsent(tag.text(), tag.text()));
    currentTags.stream().map(String::valueOf).forEach(tag -> names.putIfAbsent(tag, tag));
    return names;
  }

  static String hyphenated(String text) {
    return SPACE.matcher(text).replaceAll("-");
  }
}
