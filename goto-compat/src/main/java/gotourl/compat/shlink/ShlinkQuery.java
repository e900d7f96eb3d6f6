package gotourl.compat.shlink;

import gotourl.api.message.ApiException;
import gotourl.api.message.ApiRequest.Parameter;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/** The query parameters of a request. Unknown ones are ignored, and the last repetition counts. */
record ShlinkQuery(List<Parameter> parameters) {
  private static final Pattern ARRAY_INDEX = Pattern.compile("\\[\\d*]$");

  /** Returns a parameter's value, or empty if it is missing or blank. */
  Optional<String> text(String name) {
    return parameters.reversed().stream()
        .filter(parameter -> parameter.name().equals(name))
        .findFirst()
        .map(parameter -> parameter.value().strip())
        .filter(value -> !value.isEmpty());
  }

  /** Returns the values of {@code name[]}, {@code name[0]} and {@code name}. */
  List<String> list(String name) {
    return parameters.stream()
        .filter(parameter -> ARRAY_INDEX.matcher(parameter.name()).replaceFirst("").equals(name))
        .map(parameter -> parameter.value().strip())
        .filter(value -> !value.isEmpty())
        .toList();
  }

  /** Returns whether {@code name[]} or {@code name[0]} is present, even with a blank value. */
  boolean hasArray(String name) {
    return parameters.stream().anyMatch(parameter -> parameter.name().startsWith(name + "["));
  }

  /** Returns whether a parameter is present with any value except {@code false} and {@code 0}. */
  boolean flag(String name) {
    return parameters.stream().anyMatch(parameter -> parameter.name().equals(name))
        && text(name).filter(Set.of("false", "0")::contains).isEmpty();
  }

  int integer(String name, int fallback) throws ApiException {
    Optional<String> text = text(name);
    return text.isPresent() ? ShlinkBody.parseInteger(name, text.get()) : fallback;
  }

  Optional<String> oneOf(String name, Collection<String> allowed) throws ApiException {
    Optional<String> text = text(name);
    if (text.isPresent() && !allowed.contains(text.get())) {
      throw ShlinkProblem.invalid(name, "must be one of " + String.join(", ", allowed));
    }
    return text;
  }

  record Ordering(String field, boolean isDescending) {}

  /** Parses {@code orderBy}, such as {@code title-DESC}. A field alone sorts in ascending order. */
  Optional<Ordering> ordering(List<String> fields) throws ApiException {
    Optional<String> text = text("orderBy");
    if (text.isEmpty()) {
      return Optional.empty();
    }
    String field = text.get().replaceFirst("-(ASC|DESC)$", "");
    if (!fields.contains(field)) {
      throw ShlinkProblem.invalid(
          "orderBy", "must be one of " + String.join(", ", fields) + ", followed by -ASC or -DESC");
    }
    return Optional.of(new Ordering(field, text.get().endsWith("-DESC")));
  }

  /** Returns the parameters that all pages of one list have in common. */
  List<Parameter> withoutPage() {
    return parameters.stream().filter(parameter -> !parameter.name().equals("page")).toList();
  }
}
