package gotourl.transfer.model;

import tools.jackson.core.JacksonException;
import tools.jackson.core.exc.StreamConstraintsException;
import tools.jackson.core.exc.UnexpectedEndOfInputException;

public final class JsonFault {

  private JsonFault() {}

  public static String message(JacksonException fault) {
    return switch (fault) {
      case StreamConstraintsException _ ->
          "the JSON is nested too deeply or contains a value that is too long";
      case UnexpectedEndOfInputException _ -> "the JSON ends unexpectedly";
      default -> {
        int column = fault.getLocation() == null ? 0 : fault.getLocation().getColumnNr();
        yield "invalid JSON" + (column > 0 ? " at character " + column : "");
      }
    };
  }
}
