package gotourl.access;

import gotourl.text.Utf16;

/**
 * Identifies a user at an OpenID Connect provider or at the authenticating proxy.
 *
 * @param issuer the provider's issuer URL, or {@link #PROXY}
 * @param subject the provider's {@code sub} claim, or the normalized name that the proxy sends
 */
public record ExternalIdentity(String issuer, String subject) {

  /** The issuer of proxy users. It is not a URL, so no provider can have it. */
  public static final String PROXY = "proxy";

  /** The limit on each part. OpenID Connect Core sets the same limit on a subject. */
  public static final int MAX_LENGTH = 255;

  public ExternalIdentity {
    if (!isPart(issuer) || !isPart(subject)) {
      throw new IllegalArgumentException("an issuer or subject is empty or too long");
    }
  }

  /** Returns the identity for a valid name that the proxy has sent. */
  public static ExternalIdentity ofProxyUser(String name) {
    return new ExternalIdentity(PROXY, RemoteUser.normalize(name));
  }

  /** Returns whether a proxy user can have this subject. */
  public static boolean isProxySubject(String text) {
    return RemoteUser.whyInvalid(text).isEmpty() && RemoteUser.normalize(text).equals(text);
  }

  public static boolean isPart(String text) {
    return !text.isEmpty() && text.length() <= MAX_LENGTH && Utf16.isWellFormed(text);
  }

  public boolean isProxy() {
    return issuer.equals(PROXY);
  }
}
