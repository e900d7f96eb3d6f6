package gotourl.audit;

import java.util.Locale;

/** How a person has tried to sign in. */
public enum SignInMethod {
  PASSWORD,
  KEY,
  LINK,
  INVITATION,
  PASSKEY,
  OIDC,
  PROXY;

  String label() {
    return name().toLowerCase(Locale.ROOT);
  }
}
