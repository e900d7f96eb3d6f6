package gotourl.link.document;

import gotourl.json.JsonReader;
import gotourl.json.JsonTree;
import gotourl.link.DocumentStore;
import gotourl.text.Utf16;
import java.text.Normalizer;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A named set of UTM parameters. Names are compared case-insensitively.
 *
 * @param values the values of those {@link #PARAMETERS} that are set
 */
public record UtmTemplate(String name, Map<String, String> values) {

  /** The parameter names, without the prefix {@code utm_}. */
  public static final List<String> PARAMETERS =
      List.of("source", "medium", "campaign", "term", "content");

  public static final String NAME = "name";
  public static final int MAX_NAME_LENGTH = 100;
  public static final int MAX_VALUE_LENGTH = 200;

  static final String PREFIX = "utm-template/";

  public UtmTemplate {
    values = Map.copyOf(values);
  }

  /** Returns whether a text is one non-blank line of at most {@code maxLength} code points. */
  public static boolean isLine(String text, int maxLength) {
    return !text.isBlank()
        && text.codePointCount(0, text.length()) <= maxLength
        && Utf16.isWellFormed(text)
        && text.chars().noneMatch(Character::isISOControl);
  }

  /** Returns the stored templates, sorted by name. */
  public static List<UtmTemplate> all(DocumentStore documents) {
    return documents.withPrefix(PREFIX).values().stream()
        .flatMap(body -> parse(body).stream())
        .toList();
  }

  /** Returns the name of the document that holds the template with this name. */
  public static String documentName(String name) {
    return PREFIX + Normalizer.normalize(name, Normalizer.Form.NFC).toLowerCase(Locale.ROOT);
  }

  static Optional<UtmTemplate> parse(String body) {
    Map<String, String> values = new LinkedHashMap<>(JsonReader.stringMembers(body));
    String name = values.getOrDefault(NAME, "");
    values.keySet().retainAll(PARAMETERS);
    boolean isValid =
        isLine(name, MAX_NAME_LENGTH)
            && values.values().stream().allMatch(value -> isLine(value, MAX_VALUE_LENGTH));
    return isValid ? Optional.of(new UtmTemplate(name, values)) : Optional.empty();
  }

  /** Returns the JSON members, with null for each parameter that is not set. */
  public Map<String, @Nullable Object> members() {
    Map<String, @Nullable Object> members = new LinkedHashMap<>();
    members.put(NAME, name);
    PARAMETERS.forEach(parameter -> members.put(parameter, values.get(parameter)));
    return members;
  }

  public String body() {
    return JsonTree.write(members());
  }
}
