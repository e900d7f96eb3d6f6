package gotourl.api.endpoint;

import gotourl.access.Ownership;
import gotourl.access.UserTable;
import gotourl.api.message.ApiResponse;
import gotourl.api.message.Problem;
import gotourl.audit.AuditAction;
import gotourl.audit.AuditChange;
import gotourl.audit.AuditLog;
import gotourl.audit.AuditLog.SignInMethod;
import gotourl.audit.AuditParty;
import gotourl.audit.AuditTrail;
import gotourl.json.JsonTree;
import gotourl.link.TagName;
import gotourl.link.UnreachableException;
import gotourl.link.document.Share;
import gotourl.link.document.Shares;
import gotourl.owner.Owner;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Runs a route's handler, and records what the route has declared before the response is sent.
 *
 * <p>Concurrent changes of one resource can show up in each other's events. A lock would prevent
 * that, but would let a user delay the request that disables them.
 */
public final class RouteAuditor {

  interface Handler {
    ApiResponse handle() throws IOException;
  }

  /** Calls a GET route on behalf of another call. */
  public interface Router {
    ApiResponse get(RoutedCall call, List<String> path) throws IOException;
  }

  private final AuditLog audit;
  private final Supplier<UserTable> users;
  private final Router router;

  public RouteAuditor(AuditLog audit, Supplier<UserTable> users, Router router) {
    this.audit = audit;
    this.users = users;
    this.router = router;
  }

  ApiResponse run(RouteAudit declared, RoutedCall routed, Handler handler) throws IOException {
    AuditedCall call = routed.audited(path -> router.get(routed, path));
    try {
      return switch (declared) {
        case RouteAudit.Change change -> change(change, call, handler);
        case RouteAudit.Action action -> action(action, call, handler.handle());
        case RouteAudit.SignIn signIn -> signIn(signIn, call, handler.handle());
        case RouteAudit.Exempt _ -> handler.handle();
      };
    } finally {
      routed.changedShares().forEach(change -> recordShare(change, call));
    }
  }

  /** Describes the share too, because its ID means nothing once it is revoked. */
  private void recordShare(Shares.Change change, AuditedCall call) {
    Share share = change.before();
    Map<String, @Nullable Object> details = callerDetails(call);
    details.put("id", share.id());
    details.put("name", share.presentation().name());
    switch (share.subject()) {
      case Share.OfLink link -> details.put("shortCode", link.code());
      case Share.OfTag(TagName tag) -> details.put("tag", tag.text());
      case Share.OfCampaign(String name) -> details.put("utmCampaign", name);
      case Share.OfAllLinks _ -> {}
    }
    details.values().removeIf(""::equals);
    AuditAction action =
        change.after().isEmpty() ? AuditAction.SHARE_REVOKED : AuditAction.SHARE_UPDATED;
    List<AuditChange> changes =
        AuditChange.between(
            domainsOf(share), change.after().map(RouteAuditor::domainsOf).orElse(Map.of()));
    var _ = trail(call).tryRecord(action, null, changes, details);
  }

  private static Map<String, List<String>> domainsOf(Share share) {
    return Map.of("domains", share.domains().stream().sorted().toList());
  }

  private ApiResponse change(RouteAudit.Change declared, AuditedCall call, Handler handler)
      throws IOException {
    AuditSubject subject = declared.subject();
    String id =
        subject == AuditSubject.ACCOUNT
            ? Integer.toString(call.caller().orElseThrow().number())
            : call.variables().get(subject.identifier());
    if (id == null) {
      ApiResponse response = handler.handle();
      String created = JsonTree.text(AuditedCall.object(response.body()), subject.identifier());
      recordChange(declared, call, created, Map.of(), response);
      return response;
    }
    Map<String, @Nullable Object> before = subject.read(call, id);
    ApiResponse response = handler.handle();
    recordChange(declared, call, id, before, response);
    return response;
  }

  private void recordChange(
      RouteAudit.Change declared,
      AuditedCall call,
      String id,
      Map<String, @Nullable Object> before,
      ApiResponse response)
      throws IOException {
    if (!mayHaveChanged(response)) {
      return;
    }
    AuditSubject subject = declared.subject();
    Map<String, @Nullable Object> details = details(call, response);
    Map<String, @Nullable Object> after = before;
    if (subject == AuditSubject.SESSION) {
      details.put("browser", before.get("browser"));
      details.put("system", before.get("system"));
    } else if (!id.isEmpty()) {
      try {
        after = subject.read(call, id);
      } catch (UnreachableException e) {
        details.put("incomplete", true); // The change is saved, so the request must succeed.
      }
    }
    if (subject == AuditSubject.WEBHOOK
        && after.isEmpty()
        && !call.request().method().equals("DELETE")) {
      details.put("incomplete", true); // It cannot be read while its delivery state is unavailable.
      after = before;
    }
    if (subject == AuditSubject.WEBHOOK && call.request().method().equals("PATCH")) {
      after = AuditedWebhook.withHeaderChange(after, AuditedCall.object(call.request().body()));
    }
    List<AuditChange> changes = AuditChange.between(before, after);
    boolean isCertain = isSuccess(response) && !details.containsKey("incomplete");
    if (changes.isEmpty() && isCertain && call.request().method().equals("PATCH")) {
      return;
    }
    Map<String, @Nullable Object> state = after.isEmpty() ? before : after;
    if (subject == AuditSubject.WEBHOOK) {
      changes = changes.stream().map(AuditedWebhook::redact).toList();
      state = id.isEmpty() ? Map.of() : Map.of("id", id);
    }
    AuditParty target = state.isEmpty() ? null : party(subject, state);
    var _ = trail(call).tryRecord(declared.action(), target, changes, details);
  }

  private AuditParty party(AuditSubject subject, Map<String, @Nullable Object> state) {
    int number = (int) JsonTree.count(state, "number");
    String name = JsonTree.text(state, "name");
    return switch (subject) {
      case USER, ACCOUNT -> AuditParty.user(number, name);
      case KEY -> AuditParty.key(number, name);
      case DOMAIN -> AuditParty.domain(name);
      case WEBHOOK -> AuditParty.webhook(JsonTree.text(state, "id"));
      case SESSION ->
          users.get().packed(number).isPresent()
              ? AuditParty.user(number, name)
              : AuditParty.key(number, name);
    };
  }

  private ApiResponse action(RouteAudit.Action declared, AuditedCall call, ApiResponse response) {
    if (mayHaveChanged(response)) {
      Map<String, @Nullable Object> fields =
          new HashMap<>(AuditedCall.object(call.request().body()));
      fields.putAll(isSuccess(response) ? AuditedCall.object(response.body()) : Map.of());
      fields.putAll(call.variables());
      fields.keySet().retainAll(declared.details());
      fields.values().removeIf(Objects::isNull);
      if (declared.action() == AuditAction.USER_LINKS_HANDED_OVER) {
        addUserName(call, fields, "from");
        addUserName(call, fields, "to");
      }
      fields.putAll(details(call, response));
      trail(call).record(declared.action(), null, fields);
    }
    return response;
  }

  /** Records the name of the user that a field refers to, because the user may be deleted later. */
  private void addUserName(AuditedCall call, Map<String, @Nullable Object> fields, String field) {
    String text = JsonTree.text(fields, field);
    Optional<Owner> id =
        (text.equals("me") ? call.caller().map(each -> each.ownership().user()) : Owner.parse(text))
            .filter(Owner::isUser);
    id.flatMap(users.get()::withId)
        .or(() -> users.get().withEmail(text))
        .map(user -> user.profile().name())
        .or(() -> id.flatMap(audit::nameOfDeleted))
        .ifPresent(name -> fields.put(field + "Name", name));
  }

  private ApiResponse signIn(RouteAudit.SignIn declared, AuditedCall call, ApiResponse response) {
    boolean isRejected = response.status() == 401 || response.status() == 429;
    if (!isRejected && !isSuccess(response)) {
      return response;
    }
    if (isRejected && hasType(response, Problem.CODE_REQUIRED)) {
      return response; // This is the first step of an ordinary sign-in with a second factor.
    }
    Map<String, @Nullable Object> body = AuditedCall.object(call.request().body());
    SignInMethod method = declared.method().apply(body);
    String ip = call.request().clientIp();
    if (isRejected) {
      audit.signInFailed(claimedAccount(body), method, ip);
    } else {
      audit.signedIn(party(AuditSubject.SESSION, AuditedCall.object(response.body())), method, ip);
    }
    return response;
  }

  /** Returns the user with the email address in a request. The typed text is never recorded. */
  private @Nullable AuditParty claimedAccount(Map<String, @Nullable Object> body) {
    return body.get("email") instanceof String email
        ? users
            .get()
            .withEmail(email)
            .map(user -> AuditParty.user(user.number(), user.profile().name()))
            .orElse(null)
        : null;
  }

  private AuditTrail trail(AuditedCall call) {
    AuditParty actor = call.caller().map(AuditParty::of).orElse(AuditParty.ANONYMOUS);
    return audit.by(actor, call.request().clientIp());
  }

  private static Map<String, @Nullable Object> details(AuditedCall call, ApiResponse response) {
    Map<String, @Nullable Object> details = callerDetails(call);
    if (!isSuccess(response)) {
      details.put("unconfirmed", true);
    }
    return details;
  }

  private static Map<String, @Nullable Object> callerDetails(AuditedCall call) {
    Map<String, @Nullable Object> details = new HashMap<>();
    if (call.usesApiKey() && !call.caller().orElseThrow().ownership().equals(Ownership.NONE)) {
      details.put("personalKey", true);
    }
    return details;
  }

  private static boolean isSuccess(ApiResponse response) {
    return response.status() / 100 == 2;
  }

  private static boolean mayHaveChanged(ApiResponse response) {
    return isSuccess(response) || hasType(response, Problem.OUTCOME_UNKNOWN);
  }

  private static boolean hasType(ApiResponse response, Problem problem) {
    return JsonTree.text(AuditedCall.object(response.body()), "type").equals(problem.type());
  }
}
