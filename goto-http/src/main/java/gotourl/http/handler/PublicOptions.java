package gotourl.http.handler;

import gotourl.http.limit.ClientRateLimiter.Rate;
import gotourl.http.proxy.ManagementAccess;
import java.util.Optional;

/**
 * The settings that protect a server on the public internet.
 *
 * @param addLimit how many links one client may create anonymously, or empty for no limit
 * @param abuseContact the email address or URL for reports about links, or an empty string
 */
public record PublicOptions(
    ManagementAccess management, Optional<Rate> addLimit, String abuseContact) {

  public static final PublicOptions NONE =
      new PublicOptions(ManagementAccess.EVERYONE, Optional.empty(), "");
}
