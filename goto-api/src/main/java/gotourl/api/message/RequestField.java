package gotourl.api.message;

import gotourl.api.message.FieldError.FieldErrors;
import gotourl.json.InvalidValueException;
import gotourl.json.JsonType;
import gotourl.text.OptionSpec;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A query parameter or a request header. An enum lists all parameters of one kind of request, in
 * order. Parsing, the access log and the OpenAPI document use these enums.
 */
public interface RequestField {

  /** The error for a parameter that may only appear once. */
  String REPEATED = "appears more than once";

  String CURSOR_DESCRIPTION =
      "The value of \"next\" from the previous response. Omit it to start at the beginning.";

  /** The name and documentation of a parameter. Only the schema of its type is used. */
  record Spec(String name, String description, JsonType<?> type) implements RequestField {

    @Override
    public Spec spec() {
      return this;
    }
  }

  /** Parses the value of a parameter, and stores it in a query. */
  interface Setter<Q> {
    void set(String text, Q query) throws InvalidValueException;
  }

  /** A parameter that has its own {@link Setter}. */
  interface OfQuery<Q> extends RequestField {
    Setter<Q> setter();
  }

  interface Reader<P> {
    void read(P parameter, String text) throws InvalidValueException, ApiException;
  }

  Spec spec();

  default String label() {
    return spec().name();
  }

  /** Parses the value of an integer parameter, whose schema must have a minimum and a maximum. */
  default int integer(String text) throws InvalidValueException {
    int min = keyword("minimum");
    int max = keyword("maximum");
    if (text.matches("[0-9]{1,9}")) {
      int number = Integer.parseInt(text);
      if (number >= min && number <= max) {
        return number;
      }
    }
    throw InvalidValueException.shape("must be an integer from " + min + " to " + max);
  }

  /** Returns the value of an integer parameter, or the default in its schema. */
  static <P extends RequestField> int integer(
      Map<P, String> texts, P parameter, FieldErrors faults) {
    RequestField field = parameter;
    String text = texts.get(parameter);
    if (text != null) {
      try {
        return field.integer(text);
      } catch (InvalidValueException reason) {
        reason.addTo(field.label(), faults);
      }
    }
    return field.keyword("default");
  }

  private int keyword(String name) {
    return ((Number) Objects.requireNonNull(spec().type().schema().get(name), name)).intValue();
  }

  /** Reads the known query parameters, and collects errors for invalid and unknown ones. */
  static <P extends RequestField> void read(
      ApiRequest call, Collection<P> known, FieldErrors faults, Reader<P> reader)
      throws ApiException {
    for (ApiRequest.Parameter parameter : AccessDenied.parameters(call)) {
      String name = parameter.name();
      try {
        P declared =
            known.stream()
                .filter(each -> each.label().equals(name))
                .findFirst()
                .orElseThrow(() -> InvalidValueException.shape("is unknown"));
        reader.read(declared, parameter.value());
      } catch (InvalidValueException reason) {
        reason.addTo(name, faults);
      }
    }
  }

  /** Reads the query parameters into a query. Only an array may appear more than once. */
  static <Q> void readInto(
      Q query, ApiRequest call, Collection<? extends OfQuery<Q>> known, FieldErrors faults)
      throws ApiException {
    Set<RequestField> seen = new HashSet<>();
    read(
        call,
        known,
        faults,
        (parameter, text) -> {
          requireOnce(seen.add(parameter) || parameter.spec().type().schema().containsKey("items"));
          parameter.setter().set(text, query);
        });
  }

  /** Reads the query parameters as strings. Each may appear only once. */
  static <P extends RequestField> Map<P, String> texts(
      ApiRequest call, Collection<P> known, FieldErrors faults) throws ApiException {
    Map<P, String> texts = new HashMap<>();
    read(call, known, faults, (parameter, text) -> requireOnce(texts.put(parameter, text) == null));
    return texts;
  }

  /** Returns the value of a boolean parameter, which defaults to false. */
  static <P extends RequestField> boolean flag(
      Map<P, String> texts, P parameter, FieldErrors faults) {
    String text = texts.getOrDefault(parameter, "false");
    if (!text.equals("true") && !text.equals("false")) {
      faults.add(FieldError.shape(parameter.label(), "must be true or false"));
    }
    return text.equals("true");
  }

  /**
   * Returns the value of a text filter, or an empty string if it is missing. An empty value is an
   * error, because an unset shell variable would otherwise select everything.
   */
  static <P extends RequestField> String filter(
      Map<P, String> texts, P parameter, FieldErrors faults) {
    String text = texts.getOrDefault(parameter, "").strip();
    if (text.isEmpty() && texts.containsKey(parameter)) {
      faults.add(FieldError.shape(parameter.label(), "must not be empty"));
    }
    return text;
  }

  static void requireOnce(boolean isFirst) throws InvalidValueException {
    if (!isFirst) {
      throw InvalidValueException.shape(REPEATED);
    }
  }

  /** The query parameter of an option that the API shares with a command. */
  record OptionParameter(OptionSpec option) implements RequestField {

    public static List<OptionParameter> of(List<OptionSpec> options) {
      return options.stream().map(OptionParameter::new).toList();
    }

    @Override
    public String label() {
      return option.parameter();
    }

    @Override
    public Spec spec() {
      return new Spec(label(), option.description(), type());
    }

    private JsonType<?> type() {
      return switch (option.values()) {
        case OptionSpec.Switch _ -> JsonType.FLAG.withDefault(false);
        case OptionSpec.Range(int min, int max, Integer usual) ->
            withDefault(JsonType.integer(min, max), usual);
        case OptionSpec.Text(String usual, List<String> choices) ->
            withDefault(
                choices.isEmpty() ? JsonType.TEXT : JsonType.oneOf(choices, choice -> choice),
                usual);
      };
    }

    private static JsonType<?> withDefault(JsonType<?> type, @Nullable Object usual) {
      return usual == null ? type : type.withDefault(usual);
    }
  }
}
