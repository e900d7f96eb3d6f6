package gotourl.transfer.model;

/** Thrown when an import or export fails; the message is meant for users. */
public final class TransferException extends RuntimeException {

  private final Diagnostic.Code code;

  public TransferException(String message) {
    this(message, Diagnostic.Code.NONE);
  }

  public TransferException(String message, Diagnostic.Code code) {
    super(message);
    this.code = code;
  }

  public TransferException(String message, Throwable cause) {
    super(message, cause);
    this.code =
        switch (cause) {
          case AmbiguousDateException _ -> Diagnostic.Code.AMBIGUOUS_DATE;
          case AmbiguousColumnsException _ -> Diagnostic.Code.AMBIGUOUS_COLUMNS;
          case InvalidTextException invalid -> invalid.code();
          default -> Diagnostic.Code.NONE;
        };
  }

  public Diagnostic.Code code() {
    return code;
  }
}
