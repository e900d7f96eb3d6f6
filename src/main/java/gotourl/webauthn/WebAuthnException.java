package gotourl.webauthn;

import java.util.Objects;

/** A response that is malformed or fails a check. The message never quotes the response. */
public final class WebAuthnException extends Exception {

  WebAuthnException(String reason) {
    super(reason);
  }

  WebAuthnException(String reason, Throwable cause) {
    super(reason, cause);
  }

  /** Returns what is wrong with the credential, such as "has a wrong signature". */
  public String reason() {
    return Objects.requireNonNull(getMessage());
  }
}
