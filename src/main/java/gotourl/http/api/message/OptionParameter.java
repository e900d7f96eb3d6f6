package gotourl.http.api.message;

import gotourl.json.JsonType;
import gotourl.text.OptionSpec;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The query parameter of an option that the API shares with a command. */
public record OptionParameter(OptionSpec option) implements RequestField {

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
              choices.isEmpty() ? JsonType.TEXT : JsonType.oneOf(choices, choice -> choice), usual);
    };
  }

  private static JsonType<?> withDefault(JsonType<?> type, @Nullable Object usual) {
    return usual == null ? type : type.withDefault(usual);
  }
}
