package gotourl.api.endpoint;

import gotourl.audit.AuditAction;
import gotourl.audit.AuditLog.SignInMethod;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** What the audit log records for a route. {@link RouteAuditor} does the recording. */
sealed interface RouteAudit {

  /** Records the action with its target, and the differences that the request has caused in it. */
  record Change(AuditAction action, AuditSubject subject) implements RouteAudit {}

  /**
   * Records the action without a target.
   *
   * @param details the path variables and the fields of the request or response body to record
   */
  record Action(AuditAction action, List<String> details) implements RouteAudit {}

  /**
   * Records a successful or failed sign-in. A successful response must describe the new session.
   *
   * @param method selects the method by the request body
   */
  record SignIn(Function<Map<String, @Nullable Object>, SignInMethod> method)
      implements RouteAudit {

    /** A route that accepts several methods, each with its own field. */
    static final SignIn BY_FIELD = new SignIn(SignIn::methodOf);

    private static SignInMethod methodOf(Map<String, @Nullable Object> body) {
      if (body.get("invitation") != null) {
        return SignInMethod.INVITATION;
      }
      if (body.get("passkey") != null) {
        return SignInMethod.PASSKEY;
      }
      if (body.get("password") != null) {
        return SignInMethod.PASSWORD;
      }
      return body.get("token") != null ? SignInMethod.LINK : SignInMethod.KEY;
    }
  }

  /** The route needs no event, or its handler records events itself. */
  record Exempt(String reason) implements RouteAudit {}
}
