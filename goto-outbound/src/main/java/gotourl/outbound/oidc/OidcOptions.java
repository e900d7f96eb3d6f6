package gotourl.outbound.oidc;

import gotourl.access.SignUpRules;
import gotourl.link.url.RequestUrl;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The provider, and this server's registration there.
 *
 * @param groupsClaim the claim with a user's groups, or empty if admins assign the groups
 * @param label the provider's name in the dashboard
 * @param trustsEmail whether an email address counts as verified, whatever the provider says
 * @param signsOut whether signing out of Goto also signs out at the provider
 */
public record OidcOptions(
    String issuer,
    String clientId,
    String clientSecret,
    List<String> scopes,
    Optional<String> groupsClaim,
    String label,
    SignUpRules rules,
    boolean trustsEmail,
    boolean readsUserInfo,
    boolean signsOut) {

  private static final Pattern LOOPBACK = Pattern.compile("localhost|\\[::1]|127(\\.\\d{1,3}){3}");

  /** Returns whether a URL may receive secrets: it uses HTTPS, or stays on this machine. */
  public static boolean isSecure(String url) {
    return RequestUrl.parse(url)
        .filter(parsed -> parsed.isSecure() || LOOPBACK.matcher(parsed.host()).matches())
        .isPresent();
  }

  /** Leaves out the secret, because this text may end up in a log. */
  @Override
  public String toString() {
    return "OidcOptions[issuer=" + issuer + ", clientId=" + clientId + "]";
  }
}
