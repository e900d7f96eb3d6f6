package gotourl.compat;

import static java.nio.charset.StandardCharsets.UTF_8;

import gotourl.access.Credential;
import gotourl.access.Scope;
import gotourl.api.Api;
import gotourl.api.endpoint.Caller;
import gotourl.api.endpoint.CallerAccess;
import gotourl.api.message.ApiException;
import gotourl.api.message.ApiRequest;
import gotourl.api.message.ApiRequest.Parameter;
import gotourl.api.message.ApiResponse;
import gotourl.api.message.PasswordAttempts;
import gotourl.api.message.Privilege;
import gotourl.api.message.Problem;
import gotourl.api.message.StepCancellation;
import gotourl.json.JsonTree;
import gotourl.link.ReuseRule;
import gotourl.link.ShortUrls;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Calls the native API for the authenticated client of one request, one call at a time. */
public final class NativeClient {
  private final Api api;
  private final ApiRequest request;
  private final Credential credential;
  private final CallerAccess access;
  private final Supplier<Optional<Credential>> current;
  private final StepCancellation steps;
  private final List<ApiResponse.Field> warnings = new ArrayList<>();

  NativeClient(
      Api api, ApiRequest request, Credential credential, Supplier<Optional<Credential>> current) {
    this.api = api;
    this.request = request;
    this.credential = credential;
    this.access = api.accessOf(credential);
    this.current = current;
    this.steps = new StepCancellation(request);
  }

  /** Authenticates a request as the native API does. Throws 401 if that fails. */
  public static NativeClient ofBearer(Api api, ApiRequest request) throws ApiException {
    Caller caller = api.authenticate(request);
    return new NativeClient(api, request, caller.credential(), caller.current());
  }

  public ShortUrls urls() {
    return api.urls();
  }

  public Credential credential() {
    return credential;
  }

  public CallerAccess access() {
    return access;
  }

  /** Throws 403 unless the client has this scope. The native API sometimes says 404 instead. */
  public void require(Scope scope) throws ApiException {
    if (!credential.allows(scope)) {
      throw new ApiException(
          Problem.FORBIDDEN, "The API key needs the " + scope.label() + " scope.");
    }
  }

  /**
   * Returns the services for reads that the native API has no route for. Only the links are limited
   * to what the client can access, so select clicks through them. This requires the read scope.
   */
  public Api.Services services() throws ApiException {
    require(Scope.READ);
    return api.servicesOf(access);
  }

  /**
   * Returns the request to pass to one search or query. It keeps only the latest cancellation, so
   * that a long series of them does not hold on to their results.
   */
  public ApiRequest step() {
    return new InnerRequest(
        request, steps::set, "GET", List.of(), List.of(), Map.of(), new byte[0], Optional.empty());
  }

  public NativeReply get(List<String> path, List<Parameter> parameters) {
    return call("GET", path, parameters, Map.of(), null);
  }

  /** Creates a link, or returns one that matches the rule with status 200. */
  public NativeReply createLink(Object fields, Optional<ReuseRule> reuse) {
    return call("POST", List.of("links"), List.of(), Map.of(), fields, reuse);
  }

  /**
   * Calls a route that does not stream its response.
   *
   * @param path the decoded segments below the API's root
   * @param body a {@link JsonTree}, or null for no body
   */
  public NativeReply call(
      String method,
      List<String> path,
      List<Parameter> parameters,
      Map<String, String> headers,
      @Nullable Object body) {
    return call(method, path, parameters, headers, body, Optional.empty());
  }

  private NativeReply call(
      String method,
      List<String> path,
      List<Parameter> parameters,
      Map<String, String> headers,
      @Nullable Object body,
      Optional<ReuseRule> reuse) {
    byte[] bytes = body == null ? new byte[0] : JsonTree.write(body).getBytes(UTF_8);
    ApiResponse response =
        api.handleAs(
            credential,
            current,
            new InnerRequest(
                request, request::whenGivenUp, method, path, parameters, headers, bytes, reuse));
    response.fields().stream()
        .filter(field -> field.name().equals(ApiResponse.WARNING))
        .forEach(warnings::add);
    return NativeReply.of(response);
  }

  /** Adds the warning headers of all calls so far, for which the other API's body has no place. */
  public ApiResponse withWarnings(ApiResponse response) {
    ApiResponse warned = response;
    for (ApiResponse.Field warning : warnings) {
      warned = warned.with(warning.name(), warning.value());
    }
    return warned;
  }

  /**
   * A call that shares only the client's IP address and its cancellation with the outer request.
   */
  @SuppressWarnings("ArrayRecordComponent") // Requests are never compared.
  private record InnerRequest(
      ApiRequest outer,
      Consumer<Runnable> cancellation,
      String method,
      List<String> segments,
      List<Parameter> parameters,
      Map<String, String> headers,
      byte[] body,
      Optional<ReuseRule> reuse)
      implements ApiRequest {
    @Override
    public String header(String name) {
      return name.equals("Content-Type") && body.length > 0
          ? ApiResponse.JSON
          : headers.getOrDefault(name, "");
    }

    @Override
    public String clientIp() {
      return outer.clientIp();
    }

    @Override
    public PasswordAttempts passwordAttempts() {
      return outer.passwordAttempts();
    }

    @Override
    public Privilege privilege() {
      return outer.privilege();
    }

    @Override
    public void whenGivenUp(Runnable giveUp) {
      cancellation.accept(giveUp);
    }
  }
}
