package gotourl.http.handler;

import static java.nio.charset.StandardCharsets.UTF_8;

import gotourl.access.SignOnException;
import gotourl.access.SignOnException.Reason;
import gotourl.access.UserSessions;
import gotourl.audit.AuditLog;
import gotourl.audit.ExternalUserAudit;
import gotourl.http.limit.ClientRateLimiter;
import gotourl.http.limit.ClientRateLimiter.Rate;
import gotourl.http.message.Form;
import gotourl.http.message.HandlerResult;
import gotourl.http.message.Request;
import gotourl.http.message.Response;
import gotourl.http.message.StandardResponses;
import gotourl.http.message.Status;
import gotourl.outbound.oidc.ProviderLogout;
import io.netty.handler.codec.http.HttpMethod;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Serves the URL at which the provider ends sessions (OpenID Connect Back-Channel Logout). */
final class BackChannelLogout {

  static final String PATH = OidcPages.PREFIX + "backchannel-logout";

  /** Separate from the limit on sign-ins, so that neither can crowd out the other. */
  private static final int MAX_REQUESTS = 64;

  private static final Rate INVALID_TOKENS = new Rate(20, Duration.ofMinutes(1));

  private static final Response DONE = Response.empty(Status.OK).with("Cache-Control", "no-store");

  private static final Response INVALID =
      error(Status.BAD_REQUEST, "invalid_request", "The form needs one valid logout_token.");

  /** The specification requires this status for every failure. */
  private static final Response FAILED =
      error(Status.BAD_REQUEST, "temporarily_unavailable", "The logout failed. Try again.");

  private static final Response LIMITED =
      error(Status.TOO_MANY_REQUESTS, "temporarily_unavailable", "Too many tokens were invalid.")
          .with("Retry-After", Long.toString(INVALID_TOKENS.time().toSeconds()));

  private final ProviderLogout logout;
  private final UserSessions sessions;
  private final ExternalUserAudit audit;
  private final BlockingTasks tasks =
      new BlockingTasks("goto-oidc-logout", MAX_REQUESTS, StandardResponses.BUSY);
  private final ClientRateLimiter invalid =
      new ClientRateLimiter(Optional.of(INVALID_TOKENS), System::nanoTime);

  BackChannelLogout(ProviderLogout logout, UserSessions sessions, AuditLog audit) {
    this.logout = logout;
    this.sessions = sessions;
    this.audit = new ExternalUserAudit(audit);
  }

  HandlerResult answer(Request request) {
    if (!HttpMethod.POST.equals(request.method())) {
      return StandardResponses.POST_ONLY;
    }
    return invalid.waitNanos(request.client()) > 0 ? LIMITED : tasks.start(() -> accept(request));
  }

  private Response accept(Request request) {
    List<String> tokens =
        Stream.ofNullable(Form.bodyFields(request, form -> form))
            .flatMap(List::stream)
            .filter(field -> field.getKey().equals("logout_token"))
            .map(Map.Entry::getValue)
            .toList();
    try {
      logout.accept(
          tokens.size() == 1 ? tokens.getFirst() : "",
          sessions,
          user -> audit.signedOut(user, request.client().text()));
      return DONE;
    } catch (SignOnException e) {
      if (e.reason() != Reason.INVALID) {
        return FAILED;
      }
      return invalid.spend(request.client()) > 0 ? LIMITED : INVALID;
    }
  }

  private static Response error(Status status, String code, String description) {
    String json = "{\"error\":\"%s\",\"error_description\":\"%s\"}".formatted(code, description);
    return Response.of(status, "application/json", json.getBytes(UTF_8))
        .with("Cache-Control", "no-store");
  }
}
