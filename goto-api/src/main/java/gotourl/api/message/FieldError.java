package gotourl.api.message;

import gotourl.json.InvalidValueException;
import java.util.ArrayList;
import java.util.List;

/**
 * An error in one field or parameter.
 *
 * @param field the name of the field, or its path if it is nested
 * @param reason the rest of a sentence that starts with the name, such as "must be a string"
 * @param code identifies the reason for clients that translate it; empty if the field says enough
 * @param value the part of the input or the limit that the code refers to; may be empty
 */
public record FieldError(String field, String reason, Kind kind, String code, String value) {

  enum Kind {
    /** The field is missing, unknown, repeated or of the wrong type. */
    SHAPE,
    /** The type is right, but the value is not allowed. */
    VALUE
  }

  /** The length at which field names are truncated in errors. Clients can send any length. */
  private static final int MAX_NAME_CHARS = 64;

  public static FieldError shape(String field, String reason) {
    return new FieldError(shown(field), reason, Kind.SHAPE, "", "");
  }

  public static FieldError value(String field, String reason) {
    return new FieldError(shown(field), reason, Kind.VALUE, "", "");
  }

  public static FieldError of(String field, InvalidValueException reason) {
    Kind kind = reason.isShape() ? Kind.SHAPE : Kind.VALUE;
    return new FieldError(shown(field), reason.reason(), kind, reason.code(), reason.value());
  }

  public ApiResponse response() {
    FieldErrors faults = new FieldErrors();
    faults.add(this);
    return faults.response();
  }

  private static String shown(String name) {
    if (name.length() <= MAX_NAME_CHARS) {
      return name;
    }
    boolean splits = Character.isHighSurrogate(name.charAt(MAX_NAME_CHARS - 1));
    return name.substring(0, splits ? MAX_NAME_CHARS - 1 : MAX_NAME_CHARS) + "…";
  }

  /** Collects all errors of a request, to report them together. */
  public static final class FieldErrors implements InvalidValueException.Errors {

    /** The maximum number of errors reported. No request object has this many fields. */
    public static final int MAX_LISTED = 32;

    private final List<FieldError> faults = new ArrayList<>();
    private boolean more;

    @Override
    public void add(String field, InvalidValueException reason) {
      add(of(field, reason));
    }

    public void add(FieldError fault) {
      if (faults.size() < MAX_LISTED) {
        faults.add(fault);
      } else {
        more = true;
      }
    }

    public boolean isEmpty() {
      return faults.isEmpty();
    }

    boolean isFull() {
      return faults.size() == MAX_LISTED;
    }

    public void throwIfAny() throws ApiException {
      if (!faults.isEmpty()) {
        throw new ApiException(response());
      }
    }

    /**
     * Returns the error response. The status is 400 if any error is of kind SHAPE, and 422
     * otherwise.
     */
    public ApiResponse response() {
      boolean shape = faults.stream().anyMatch(fault -> fault.kind() == FieldError.Kind.SHAPE);
      FieldError first = faults.getFirst();
      String detail =
          faults.size() > 1
              ? (more ? "More than " : "")
                  + faults.size()
                  + " fields are invalid. See \"errors\" for details."
              : first.field() + " " + first.reason() + (first.reason().endsWith(".") ? "" : ".");
      return Problem.of(shape ? Problem.INVALID : Problem.REFUSED, detail, faults);
    }
  }
}
