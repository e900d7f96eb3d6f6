package gotourl.console;

import gotourl.json.JsonReader;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;

public final class JsonInput {

  private JsonInput() {}

  public static @Nullable Object parse(String text) throws CommandException {
    try {
      return JsonReader.read(text);
    } catch (JacksonException e) {
      throw new CommandException("invalid JSON: " + e.getOriginalMessage(), e);
    }
  }
}
