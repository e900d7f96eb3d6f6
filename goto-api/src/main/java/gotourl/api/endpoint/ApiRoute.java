package gotourl.api.endpoint;

import gotourl.access.Scope;
import gotourl.api.message.AccessDenied;
import gotourl.api.message.ApiException;
import gotourl.api.message.ApiRequest;
import gotourl.api.message.ApiResponse;
import gotourl.api.message.Problem;
import gotourl.api.message.RequestField;
import gotourl.api.message.RequestField.Spec;
import gotourl.api.message.StreamingApiRequest;
import gotourl.api.openapi.Operation;
import gotourl.api.openapi.Operation.Content;
import gotourl.api.openapi.Operation.Parameter;
import gotourl.api.openapi.Operation.ResponseHeader;
import gotourl.api.openapi.Operation.Success;
import gotourl.api.route.PathPattern;
import gotourl.audit.AuditAction;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * A route of the native API. Its setters are only called while the route table is built.
 *
 * @param <F> the feature, whose resources the handlers and guards call
 */
public final class ApiRoute<F> {

  /** The tags of the OpenAPI document, in the order in which it lists them. */
  public enum Section {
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
    TWO_FACTOR("Two-factor authentication"),
    SESSIONS("Sessions"),
    SERVER("Server");

    private final String label;

    Section(String label) {
      this.label = label;
    }
  }

  /** Handles a request and returns a complete response, without streaming. */
  public interface Handler<F> {
    ApiResponse handle(F api, RoutedCall call) throws ApiException, IOException;
  }

  /** Handles a request by streaming the response. */
  public interface StreamHandler<F> {
    void handle(F api, RoutedCall call, StreamingApiRequest stream)
        throws ApiException, IOException;
  }

  /** Handles a streamed request body. Returns the response, or null if it was already streamed. */
  public interface UploadHandler<F> {
    @Nullable ApiResponse handle(F api, RoutedCall call, StreamingApiRequest stream)
        throws ApiException, IOException;
  }

  /** Throws if the request must be rejected. */
  public interface Guard<F> {
    void check(F api, RoutedCall call) throws ApiException;
  }

  public enum Streaming {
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

  /** The query and header parameters in the order of their declaration. */
  private final List<Parameter> parameters = new ArrayList<>();

  private final List<Content> body = new ArrayList<>();
  private final List<Success> successes = new ArrayList<>();
  private final Set<Problem> problems = EnumSet.noneOf(Problem.class);
  private String description = "";
  private String tooLargeAdvice = "";
  private boolean isPublic;
  private boolean isOpenToAllNetworks;
  private @Nullable Scope scope;
  private Guard<F> guard = (_, _) -> {};
  private Guard<F> pathGuard = (_, _) -> {};
  private @Nullable RouteAudit audit;
  private @Nullable Handler<F> handler;
  private @Nullable Streaming streaming;
  private @Nullable UploadHandler<F> streamHandler;
  private BiPredicate<String, String> streamCondition = (_, _) -> true;
  private Predicate<ApiRequest> compressionCondition = _ -> false;

  ApiRoute(String method, String path, String id, Section section, String summary) {
    this.method = method;
    this.path = PathPattern.of(path);
    this.id = id;
    this.section = section;
    this.summary = summary;
  }

  public ApiRoute<F> describe(String description) {
    this.description = description;
    return this;
  }

  /** Adds a sentence to the error for a body that exceeds the size limit. */
  public ApiRoute<F> ifTooLarge(String advice) {
    this.tooLargeAdvice = advice;
    return this;
  }

  public String tooLargeAdvice() {
    return tooLargeAdvice;
  }

  public ApiRoute<F> anonymous() {
    this.isPublic = true;
    return this;
  }

  /** Makes the route anonymous, and reachable from the networks that may not manage links. */
  public ApiRoute<F> openToAllNetworks() {
    this.isOpenToAllNetworks = true;
    return anonymous();
  }

  public ApiRoute<F> needs(Scope scope) {
    this.scope = scope;
    return this;
  }

  /** Sets a check on the requested resource, which runs before the scope is checked. */
  public ApiRoute<F> guard(Guard<F> guard) {
    this.guard = guard;
    return this;
  }

  /** Adds a check that runs for every method on this path, even for an unsupported one. */
  public ApiRoute<F> pathGuard(Guard<F> pathGuard) {
    this.pathGuard = pathGuard;
    return this;
  }

  /** Records each successful request in the audit log, with the fields that it has changed. */
  public ApiRoute<F> audit(AuditAction action, AuditSubject subject) {
    return audit(new RouteAudit.Change(action, subject));
  }

  /** Records each successful request in the audit log, with these request or response fields. */
  public ApiRoute<F> audit(AuditAction action, String... details) {
    return audit(new RouteAudit.Action(action, List.of(details)));
  }

  /** Declares that the route table records nothing for this route, and why. */
  public ApiRoute<F> auditExempt(String reason) {
    return audit(new RouteAudit.Exempt(reason));
  }

  /** Records each successful or failed sign-in. The response must describe the new session. */
  public ApiRoute<F> auditSignIn() {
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
  public ApiRoute<F> query(RequestField... fields) {
    return query(List.of(fields));
  }

  public ApiRoute<F> query(Collection<? extends RequestField> fields) {
    query.addAll(fields);
    fields.forEach(field -> parameters.add(Parameter.query(field)));
    return this;
  }

  public ApiRoute<F> headers(Spec... headers) {
    List.of(headers).forEach(header -> parameters.add(Parameter.header(header)));
    return this;
  }

  public ApiRoute<F> body(Content... content) {
    body.addAll(List.of(content));
    return this;
  }

  /** Declares a successful response with a JSON body. */
  public ApiRoute<F> returns(int status, String schema, ResponseHeader... headers) {
    return returns(status, List.of(Content.json(schema)), headers);
  }

  /** Declares a successful response without a body. */
  public ApiRoute<F> returns(int status, ResponseHeader... headers) {
    return returns(status, List.of(), headers);
  }

  public ApiRoute<F> returns(int status, List<Content> content, ResponseHeader... headers) {
    successes.add(new Success(status, content, List.of(headers)));
    return this;
  }

  /** Declares error types in addition to those implied by the route's scope and request body. */
  public ApiRoute<F> problems(Problem... problems) {
    this.problems.addAll(List.of(problems));
    return this;
  }

  public ApiRoute<F> streams(Streaming streaming, StreamHandler<F> handler) {
    this.streaming = streaming;
    this.streamHandler =
        (api, call, stream) -> {
          handler.handle(api, call, stream);
          return null;
        };
    return this;
  }

  public void upload(UploadHandler<F> handler) {
    this.streaming = Streaming.FILE;
    this.streamHandler = handler;
  }

  /**
   * Streams only the requests whose {@code Content-Type} and {@code Accept} headers pass a test.
   */
  public ApiRoute<F> streamsIf(BiPredicate<String, String> streamCondition) {
    this.streamCondition = streamCondition;
    return this;
  }

  /**
   * Lets the server compress successful text responses. They must contain no credentials, because
   * the compressed size reveals something about the content.
   */
  public ApiRoute<F> compressible() {
    return compressibleUnless(_ -> false);
  }

  /** Allows compression, except for the requests whose responses contain credentials. */
  public ApiRoute<F> compressibleUnless(Predicate<ApiRequest> isSensitive) {
    this.compressionCondition = isSensitive.negate();
    return this;
  }

  /** Sets the handler of the requests that are not streamed, which include all HEAD requests. */
  public void handler(Handler<F> handler) {
    this.handler = handler;
  }

  public String method() {
    return method;
  }

  public PathPattern path() {
    return path;
  }

  public Section section() {
    return section;
  }

  public boolean isPublic() {
    return isPublic;
  }

  public boolean isOpenToAllNetworks() {
    return isOpenToAllNetworks;
  }

  public boolean needsAdmin() {
    return scope == Scope.ADMIN;
  }

  public List<RequestField> queryParameters() {
    return Collections.unmodifiableList(query);
  }

  public @Nullable Streaming streaming() {
    return streaming;
  }

  public boolean isStreamed(String requestMethod, String contentType, String accept) {
    return streaming != null
        && method.equals(requestMethod)
        && streamCondition.test(contentType, accept);
  }

  public boolean isCompressible(ApiRequest request) {
    return compressionCondition.test(request);
  }

  public void checkPath(F api, RoutedCall call) throws ApiException {
    pathGuard.check(api, call);
  }

  public ApiResponse handle(F api, RoutedCall call, RouteAuditor auditor)
      throws ApiException, IOException {
    check(api, call);
    Handler<F> target = Objects.requireNonNull(handler, "the route is always streamed");
    if (audit == null || call.listsEffects()) {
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

  public @Nullable ApiResponse stream(F api, RoutedCall call, StreamingApiRequest stream)
      throws ApiException, IOException {
    check(api, call);
    return Objects.requireNonNull(streamHandler, "the route is never streamed")
        .handle(api, call, stream);
  }

  private void check(F api, RoutedCall call) throws ApiException {
    guard.check(api, call);
    if (scope != null) {
      call.access().require(scope);
    }
    if (query.isEmpty()) {
      AccessDenied.requireNoParameters(call);
    }
  }

  public Operation operation() {
    List<Parameter> listed = new ArrayList<>(parameters);
    if (RoutedCall.namesLink(path.variables())) {
      listed.addFirst(Parameter.query(RoutedCall.DOMAIN));
    }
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
        listed,
        body,
        successes,
        all);
  }
}
