package gotourl.outbound.oidc;

import static java.nio.charset.StandardCharsets.UTF_8;

import gotourl.access.ApiKey.SecretHash;
import java.security.MessageDigest;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A sign-in in progress, which the browser keeps in a cookie.
 *
 * <p>The state, the nonce and the PKCE verifier are hashes of the whole cookie, as OpenID Connect
 * Core 15.5.2 suggests for the nonce. A modified cookie therefore matches no authorization request,
 * and the values in a URL do not reveal the cookie.
 *
 * @param seed a random value
 * @param returnPath where the browser goes afterward. It comes from the client, so check it.
 * @param remember whether the user has selected "Stay signed in"
 * @param ticket from {@link ProviderUsers#ticket} if an account is being connected, or empty
 */
public record SignInFlow(
    String seed, Instant expires, String returnPath, boolean remember, String ticket) {

  /** The time that a user has at the provider, which may include setting up a second factor. */
  public static final Duration LIFE = Duration.ofMinutes(15);

  /** Keeps the cookie below the 4,096 bytes that browsers store. */
  public static final int MAX_RETURN_PATH_LENGTH = 2_500;

  private static final Pattern FIELDS =
      Pattern.compile("(\\S+) (\\d{1,12}) (\\S+) (true|false) (\\S*)");

  /** Parses a cookie's value. Returns empty if it is malformed. */
  public static Optional<SignInFlow> parse(String cookie) {
    Matcher fields;
    try {
      fields = FIELDS.matcher(new String(Base64.getUrlDecoder().decode(cookie), UTF_8));
    } catch (IllegalArgumentException notBase64) {
      return Optional.empty();
    }
    if (!fields.matches()) {
      return Optional.empty();
    }
    return Optional.of(
        new SignInFlow(
            fields.group(1),
            Instant.ofEpochSecond(Long.parseLong(fields.group(2))),
            fields.group(3),
            Boolean.parseBoolean(fields.group(4)),
            fields.group(5)));
  }

  public String cookie() {
    String fields =
        seed + " " + expires.getEpochSecond() + " " + returnPath + " " + remember + " " + ticket;
    return encode(fields.getBytes(UTF_8));
  }

  /** Returns a short name that tells this flow from the browser's others, and is not secret. */
  public String id() {
    return derive("id").substring(0, 8);
  }

  /** Returns whether a callback with this {@code state} parameter belongs to this flow. */
  public boolean hasState(String state) {
    return MessageDigest.isEqual(state().getBytes(UTF_8), state.getBytes(UTF_8));
  }

  String state() {
    return derive("state");
  }

  String nonce() {
    return derive("nonce");
  }

  String verifier() {
    return derive("verifier");
  }

  private String derive(String purpose) {
    return encode(SecretHash.ofText(purpose + " " + cookie()).bytes());
  }

  private static String encode(byte[] bytes) {
    return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
  }

  /** Leaves out the secrets, because this text may end up in a log. */
  @Override
  public String toString() {
    return "SignInFlow[expires=" + expires + "]";
  }
}
