package gotourl.http.api.message;

import gotourl.text.OptionSpec;
import java.util.List;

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

  private String type() {
    return switch (option.values()) {
      case OptionSpec.Switch _ -> Schemas.FLAG;
      case OptionSpec.Range(int min, int max, Integer usual) ->
          usual == null ? Schemas.integer(min, max) : Schemas.integer(min, max, usual);
      case OptionSpec.Text(String usual, List<String> choices) when choices.isEmpty() ->
          usual == null ? Schemas.TEXT : Schemas.text(usual);
      case OptionSpec.Text(String usual, List<String> choices) ->
          usual == null
              ? "{\"type\": \"string\", \"enum\": " + Schemas.array(choices) + "}"
              : Schemas.oneOf(choices, usual);
    };
  }
}
