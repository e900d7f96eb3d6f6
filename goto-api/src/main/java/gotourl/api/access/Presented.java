package gotourl.api.access;

import gotourl.access.ApiKey;
import gotourl.access.RemoteUser;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * What a request offers to identify its sender.
 *
 * @param key the API key, which is not validated yet, or empty
 * @param session the session token, or empty
 * @param proxyUser the user whom a trusted proxy names
 */
public record Presented(String key, String session, Optional<RemoteUser> proxyUser) {

  public static final Presented NOTHING = new Presented("", "", Optional.empty());

  /** The maximum length of the Authorization header. API keys are much shorter than this. */
  private static final int MAX_HEADER_CHARS = 512;

  private static final Pattern BEARER =
      Pattern.compile("bearer +([A-Za-z0-9._~+/-]+=*)", Pattern.CASE_INSENSITIVE);

  /** Returns the token in an Authorization header, or an empty string if it is not "Bearer KEY". */
  public static String keyIn(String header) {
    if (header.isEmpty() || header.length() > MAX_HEADER_CHARS) {
      return "";
    }
    Matcher bearer = BEARER.matcher(header);
    return bearer.matches() ? bearer.group(1) : "";
  }

  /**
   * Returns whether a token may be one that the proxy has added, and is then ignored. One with the
   * form of an API key never is, because its client does not expect to act as the proxy's user.
   */
  public static boolean isProxyToken(String token, Optional<RemoteUser> proxyUser) {
    return proxyUser.isPresent() && !ApiKey.appearsIn(token);
  }

  public boolean isEmpty() {
    return key.isEmpty() && session.isEmpty() && proxyUser.isEmpty();
  }

  /** Returns a fixed text, so that logging this by accident cannot reveal a key. */
  @Override
  public String toString() {
    return "credentials";
  }
}
