package gotourl.access;

import java.time.Instant;
import org.bouncycastle.util.encoders.Base32;

/** An authenticator app that has been given a secret in Base32. */
public record AuthenticatorApp(String secret) {

  public String codeAt(Instant time) {
    return Totp.code(Base32.decode(secret), Totp.stepAt(time));
  }
}
