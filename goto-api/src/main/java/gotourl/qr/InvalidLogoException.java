package gotourl.qr;

/** Thrown if a file cannot be used as a logo. */
public final class InvalidLogoException extends Exception {

  private final String reason;

  InvalidLogoException(String reason) {
    super(reason, null, false, false);
    this.reason = reason;
  }

  /** Returns what is wrong and how to fix it, in full sentences. */
  public String reason() {
    return reason;
  }

  static InvalidLogoException damaged(String reason) {
    return new InvalidLogoException(
        "The logo is a damaged PNG file: " + reason + ". Export the image again.");
  }
}
