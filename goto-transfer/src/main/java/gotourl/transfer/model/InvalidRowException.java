package gotourl.transfer.model;

/**
 * Thrown when a row or a value of a source is invalid. Always caught within {@code transfer}, so it
 * has no stack trace.
 */
public final class InvalidRowException extends Exception {

  private final transient Diagnostic diagnostic;

  public InvalidRowException(String reason) {
    this(reason, Diagnostic.NONE);
  }

  public InvalidRowException(String reason, Diagnostic diagnostic) {
    super(reason, null, false, false);
    this.diagnostic = diagnostic;
  }

  public Diagnostic diagnostic() {
    return diagnostic;
  }

  public String reason() {
    return String.valueOf(getMessage());
  }
}
