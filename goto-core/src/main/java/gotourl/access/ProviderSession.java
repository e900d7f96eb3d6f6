package gotourl.access;

import gotourl.crypto.Sha256;
import gotourl.visitor.UserAgent;
import java.time.Instant;
import java.util.HexFormat;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A session at the identity provider, as an ID token or a logout token names it.
 *
 * <p>A Goto session stores it as a suffix of the browser's operating system. Unlike a new field,
 * that text is accepted and preserved by the previous release, which may share the same data.
 *
 * @param tag a hash of the issuer and the {@code sid} claim, or empty if the token has no such
 *     claim
 * @param issued the time of the token, by the provider's clock
 */
public record ProviderSession(String tag, Instant issued) {

  private static final Pattern SUFFIX = Pattern.compile(" oidc:(-?\\d{1,16}):(\\p{XDigit}*)$");

  public static ProviderSession of(String issuer, @Nullable String sid, Instant issued) {
    boolean hasId = sid != null && !sid.isEmpty();
    return new ProviderSession(
        hasId ? HexFormat.of().toHexDigits(Sha256.prefixOf(issuer + " " + sid)) : "", issued);
  }

  /** Returns the browser of a new session that comes from this one, in its stored form. */
  public UserAgent mark(UserAgent browser) {
    return withSystem(browser, browser.system() + " oidc:" + issued.getEpochSecond() + ":" + tag);
  }

  /** Returns whether the stored operating system of a session says that it came from a provider. */
  static boolean isMarked(String system) {
    return SUFFIX.matcher(system).find();
  }

  /** Returns the {@link #tag} in the stored operating system of a session, or an empty string. */
  static String tagOf(String system) {
    Matcher origin = SUFFIX.matcher(system);
    return origin.find() ? origin.group(2) : "";
  }

  static UserAgent unmark(UserAgent stored) {
    return withSystem(stored, SUFFIX.matcher(stored.system()).replaceFirst(""));
  }

  private static UserAgent withSystem(UserAgent browser, String system) {
    return new UserAgent(browser.browser(), system, browser.device(), browser.isBot());
  }

  /**
   * Returns whether a logout token for this session ends a Goto session. It never ends one that
   * started later, so replaying it has no effect.
   *
   * @param system the stored operating system of the Goto session
   * @param isOfNamedUser whether the token names the user of the Goto session
   */
  boolean ends(String system, Instant started, boolean isOfNamedUser) {
    Matcher origin = SUFFIX.matcher(system);
    if (!origin.find()) {
      return isOfNamedUser && tag.isEmpty() && started.getEpochSecond() <= issued.getEpochSecond();
    }
    boolean canCompare = !tag.isEmpty() && !origin.group(2).isEmpty();
    return (canCompare ? tag.equals(origin.group(2)) : isOfNamedUser)
        && Long.parseLong(origin.group(1)) <= issued.getEpochSecond();
  }
}
