package gotourl.json;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Thrown for an invalid value during parsing. The caller adds the field's name. */
public final class InvalidValueException extends Exception {

  /** Receives the errors of fields, each with the field's name or path. */
  public interface Errors {
    void add(String field, InvalidValueException reason);
  }

  /** Collects the errors in the parts of a value, by relative paths such as "[0].name". */
  public static final class Nested implements Errors {
    private final List<Map.Entry<String, InvalidValueException>> parts = new ArrayList<>();

    @Override
    public void add(String path, InvalidValueException reason) {
      parts.add(Map.entry(path, reason));
    }

    public boolean isEmpty() {
      return parts.isEmpty();
    }

    public InvalidValueException toException() {
      return new InvalidValueException("", false, "", "", parts);
    }
  }

  private final String reason;
  private final boolean isShape;
  private final String code;
  private final String value;

  /** The errors in nested values, or an empty list if the value itself is invalid. */
  private final transient List<Map.Entry<String, InvalidValueException>> parts;

  private InvalidValueException(
      String reason,
      boolean isShape,
      String code,
      String value,
      List<Map.Entry<String, InvalidValueException>> parts) {
    super(null, null, false, false);
    this.reason = reason;
    this.isShape = isShape;
    this.code = code;
    this.value = value;
    this.parts = parts;
  }

  /** Creates an exception for a field that is missing, unknown, repeated or of the wrong type. */
  public static InvalidValueException shape(String reason) {
    return new InvalidValueException(reason, true, "", "", List.of());
  }

  /** Creates an exception for a value that has the right type, but is not allowed. */
  public static InvalidValueException value(String reason) {
    return value(reason, "", "");
  }

  /**
   * Creates an exception that clients can translate.
   *
   * @param code identifies the reason, and must never change
   * @param value the part of the input or the limit that the code refers to
   */
  public static InvalidValueException value(String reason, String code, String value) {
    return new InvalidValueException(reason, false, code, value, List.of());
  }

  /** Reports this error, or each of its nested errors, for a field. */
  public void addTo(String field, Errors errors) {
    if (parts.isEmpty()) {
      errors.add(field, this);
    }
    parts.forEach(part -> part.getValue().addTo(field + part.getKey(), errors));
  }

  /** Returns the rest of a sentence that starts with the field's name. */
  public String reason() {
    return reason;
  }

  public boolean isShape() {
    return isShape;
  }

  public String code() {
    return code;
  }

  public String value() {
    return value;
  }
}
