package gotourl.http.api;

import gotourl.access.Scope;
import gotourl.audit.AuditAction;
import gotourl.http.api.audit.AuditSubject;
import gotourl.http.api.audit.RouteAudit;
import gotourl.http.api.audit.RouteAuditor;
import gotourl.http.api.message.AccessDenied;
import gotourl.http.api.message.ApiException;
import gotourl.http.api.message.ApiResponse;
import gotourl.http.api.message.Problem;
import gotourl.http.api.message.RequestField;
import gotourl.http.api.message.RequestField.Spec;
import gotourl.http.api.message.StreamingApiRequest;
import gotourl.http.api.openapi.Operation;
import gotourl.http.api.openapi.Operation.Content;
import gotourl.http.api.openapi.Operation.ResponseHeader;
import gotourl.http.api.openapi.Operation.Success;
import gotourl.http.api.route.PathPattern;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.BiPredicate;
import org.jspecify.annotations.Nullable;

/**
 * A route of the native API. Its setters are only called while the route table is built.
 *
 * @param <F> the feature, whose resources the handlers and guards call
 */
final class ApiRoute<F> {

  /** The tags of the OpenAPI document, in the order in which it lists them. */
  enum Section {
    LINKS("Links"),
    CLICKS("Clicks"),
    SHARES("Shares"),
    UTM_TEMPLATES("UTM templates"),
    TAGS("Tags"),
    OWNERS("Owners"),
    DOMAINS("Domains"),
    TRANSFER("Transfer"),
    JOBS("Jobs"),
    WEBHOOKS("Webhooks"),
    API_KEYS("API keys"),
    USERS("Users"),
    ACCOUNT("Account"),
    PASSKEYS("Passkeys"),
    SESSIONS("Sessions"),
    SERVER("Server");

    private final String label;

    Section(String label) {
      this.label = label;
    }
  }

  /** Handles a request and returns a complete response, without streaming. */
  interface Handler<F> {
    ApiResponse handle(F api, RoutedCall call) throws ApiException, IOException;
  }

  /** Handles a request by streaming the response. */
  interface StreamHandler<F> {
    void handle(F api, RoutedCall call, StreamingApiRequest stream)
        throws ApiException, IOException;
  }

  /** Handles a streamed request body. Returns the response, or null if it was already streamed. */
  interface UploadHandler<F> {
    @Nullable ApiResponse handle(F api, RoutedCall call, StreamingApiRequest stream)
        throws ApiException, IOException;
  }

  /** Throws if the request must be rejected. */
  interface Guard<F> {
    void check(F api, RoutedCall call) throws ApiException;
  }

  enum Streaming {
    /** A file download. Errors abort it, so that a partial file does not look complete. */
    FILE,
    /**
     * Both the request and the response are streams of rows. An error is reported in the last row.
     */
    ROWS,
    /** The response is a stream of occasional events. An error is reported in the last event. */
    EVENTS
  }

  private final String method;
  private final PathPattern path;
  private final String id;
  private final Section section;
  private final String summary;
  private final List<RequestField> query = new ArrayList<>();
  private final List<Spec> headers = new ArrayList<>();
  private final List<Content> body = new ArrayList<>();
  private final List<Success> successes = new ArrayList<>();
  private final Set<Problem> problems = EnumSet.noneOf(Problem.class);
  private String description = "";
  private boolean isPublic;
  private @Nullable Scope scope;
  private Guard<F> guard = (_, _) -> {};
  private Guard<F> pathGuard = (_, _) -> {};
  private @Nullable RouteAudit audit;
  private @Nullable Handler<F> handler;
  private @Nullable Streaming streaming;
  private @Nullable UploadHandler<F> streamHandler;
  private BiPredicate<String, String> streamCondition = (_, _) -> true;

  ApiRoute(String method, String path, String id, Section section, String summary) {
    this.method = method;
    this.path = PathPattern.of(path);
    this.id = id;
    this.section = section;
    this.summary = summary;
  }

  ApiRoute<F> describe(String description) {
    this.description = description;
    return this;
  }

  ApiRoute<F> anonymous() {
    this.isPublic = true;
    return this;
  }

  ApiRoute<F> needs(Scope scope) {
    this.scope = scope;
    return this;
  }

  /** Sets a check on the requested resource, which runs before the scope is checked. */
  ApiRoute<F> guard(Guard<F> guard) {
    this.guard = guard;
    return this;
  }

  /** Adds a check that runs for every method on this path, even for an unsupported one. */
  ApiRoute<F> pathGuard(Guard<F> pathGuard) {
    this.pathGuard = pathGuard;
    return this;
  }

  /** Records each successful request in the audit log, with the fields that it has changed. */
  ApiRoute<F> audit(AuditAction action, AuditSubject subject) {
    return audit(new RouteAudit.Change(action, subject));
  }

  /** Records each successful request in the audit log, with these request or response fields. */
  ApiRoute<F> audit(AuditAction action, String... details) {
    return audit(new RouteAudit.Action(action, List.of(details)));
  }

  /** Declares that the route table records nothing for this route, and why. */
  ApiRoute<F> auditExempt(String reason) {
    return audit(new RouteAudit.Exempt(reason));
  }

  /** Records each successful or failed sign-in. The response must describe the new session. */
  ApiRoute<F> auditSignIn() {
    return audit(RouteAudit.SignIn.BY_FIELD);
  }

  /** Sets what the audit log records for the requests that are not streamed. */
  private ApiRoute<F> audit(RouteAudit audit) {
    this.audit = audit;
    return this;
  }

  @Nullable RouteAudit declaredAudit() {
    return audit;
  }

  /** Declares query parameters. Their parser must report unknown names and invalid values. */
  ApiRoute<F> query(RequestField... parameters) {
    return query(List.of(parameters));
  }

  ApiRoute<F> query(Collection<? extends RequestField> parameters) {
    query.addAll(parameters);
    return this;
  }

  ApiRoute<F> headers(Spec... headers) {
    this.headers.addAll(List.of(headers));
    return this;
  }

  ApiRoute<F> body(Content... content) {
    body.addAll(List.of(content));
    return this;
  }

  /** Declares a successful response with a JSON body. */
  ApiRoute<F> returns(int status, String schema, ResponseHeader... headers) {
    return returns(status, List.of(Content.json(schema)), headers);
  }

  /** Declares a successful response without a body. */
  ApiRoute<F> returns(int status, ResponseHeader... headers) {
    return returns(status, List.of(), headers);
  }

  ApiRoute<F> returns(int status, List<Content> content, ResponseHeader... headers) {
    successes.add(new Success(status, content, List.of(headers)));
    return this;
  }

  /** Declares error types in addition to those implied by the route's scope and request body. */
  ApiRoute<F> problems(Problem... problems) {
    this.problems.addAll(List.of(problems));
    return this;
  }

  ApiRoute<F> streams(Streaming streaming, StreamHandler<F> handler) {
    this.streaming = streaming;
    this.streamHandler =
        (api, call, stream) -> {
          handler.handle(api, call, stream);
          return null;
        };
    return this;
  }

  void upload(UploadHandler<F> handler) {
    this.streaming = Streaming.FILE;
    this.streamHandler = handler;
  }

  /**
   * Streams only the requests whose {@code Content-Type} and {@code Accept} headers pass a test.
   */
  ApiRoute<F> streamsIf(BiPredicate<String, String> streamCondition) {
    this.streamCondition = streamCondition;
    return this;
  }

  /** Sets the handler of the requests that are not streamed, which include all HEAD requests. */
  void handler(Handler<F> handler) {
    this.handler = handler;
  }

  String method() {
    return method;
  }

  PathPattern path() {
    return path;
  }

  Section section() {
    return section;
  }

  boolean isPublic() {
    return isPublic;
  }

  boolean needsAdmin() {
    return scope == Scope.ADMIN;
  }

  List<RequestField> queryParameters() {
    return Collections.unmodifiableList(query);
  }

  @Nullable Streaming streaming() {
    return streaming;
  }

  boolean isStreamed(String requestMethod, String contentType, String accept) {
    return streaming != null
        && method.equals(requestMethod)
        && streamCondition.test(contentType, accept);
  }

  void checkPath(F api, RoutedCall call) throws ApiException {
    pathGuard.check(api, call);
  }

  ApiResponse handle(F api, RoutedCall call, RouteAuditor auditor)
      throws ApiException, IOException {
    check(api, call);
    Handler<F> target = Objects.requireNonNull(handler, "the route is always streamed");
    if (audit == null) {
      return target.handle(api, call);
    }
    return auditor.run(
        audit,
        call,
        () -> {
          try {
            return target.handle(api, call);
          } catch (ApiException refused) {
            return refused.response();
          }
        });
  }

  @Nullable ApiResponse stream(F api, RoutedCall call, StreamingApiRequest stream)
      throws ApiException, IOException {
    check(api, call);
    return Objects.requireNonNull(streamHandler, "the route is never streamed")
        .handle(api, call, stream);
  }

  private void check(F api, RoutedCall call) throws ApiException {
    guard.check(api, call);
    if (scope != null) {
      call.require(scope);
    }
    if (query.isEmpty()) {
      AccessDenied.requireNoParameters(call);
    }
  }

  Operation operation() {
    List<Spec> parameters = new ArrayList<>();
    if (path.variables().contains(RoutedCall.SHORT_CODE)) {
      parameters.add(RoutedCall.DOMAIN);
    }
    query.forEach(parameter -> parameters.add(parameter.spec()));
    Set<Problem> all = EnumSet.of(Problem.MALFORMED, Problem.INVALID);
    all.addAll(problems);
    if (!isPublic) {
      all.add(Problem.UNAUTHENTICATED);
    }
    if (scope != null) {
      all.add(Problem.NOT_FOUND);
    }
    if (scope == Scope.CREATE || scope == Scope.WRITE) {
      all.add(Problem.FORBIDDEN);
    }
    if (!body.isEmpty()) {
      all.add(Problem.UNSUPPORTED);
      if (handler != null) {
        all.add(Problem.TOO_LARGE); // Every request body has a size limit unless it is streamed.
      }
    }
    return new Operation(
        method,
        path,
        id,
        section.label,
        summary,
        description,
        isPublic,
        scope,
        parameters,
        headers,
        body,
        successes,
        all);
  }
}
