package gotourl.compat.shlink;

import gotourl.access.Scope;
import gotourl.api.Api;
import gotourl.api.Api.Services;
import gotourl.api.endpoint.CallerTags;
import gotourl.api.endpoint.QueryPool;
import gotourl.api.message.ApiException;
import gotourl.api.message.ApiRequest;
import gotourl.compat.ListedLinks;
import gotourl.compat.NativeClient;
import gotourl.compat.NativeReply;
import gotourl.link.PendingPage;
import gotourl.link.domain.NamedDomain;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** A routed request. Only the thread that handles the request may use it. */
final class ShlinkCall {
  private final ApiRequest request;
  private final ShlinkQuery query;
  private final Map<String, String> variables;
  private final @Nullable NativeClient client;
  private @Nullable Services services;
  private volatile boolean isGivenUp;

  ShlinkCall(
      ApiRequest request,
      ShlinkQuery query,
      Map<String, String> variables,
      @Nullable NativeClient client) {
    this.request = request;
    this.query = query;
    this.variables = variables;
    this.client = client;
  }

  ApiRequest request() {
    return request;
  }

  ShlinkQuery query() {
    return query;
  }

  String variable(String name) {
    return Objects.requireNonNull(variables.get(name), name);
  }

  ShlinkBody body() throws ApiException {
    return ShlinkBody.parse(request.body());
  }

  NativeClient client() {
    return Objects.requireNonNull(client, "this route has no authentication");
  }

  boolean allows(Scope scope) {
    return client().access().allows(scope);
  }

  /** Returns the services for the links that the caller can access. Needs the read scope. */
  Services services() throws ApiException {
    if (services == null) {
      services = client().services();
    }
    return services;
  }

  /** Calls a route of the native API that takes no parameters. */
  NativeReply send(String method, List<String> path, @Nullable Object body) {
    return client().call(method, path, List.of(), Map.of(), body);
  }

  /** Finds a domain that the caller can access. */
  Optional<NamedDomain> findDomain(String name) throws ApiException {
    client().require(Scope.READ);
    return client().access().findDomain(name);
  }

  /** Returns the caller's tags, for a request that reads them. */
  CallerTags tags() throws ApiException {
    client().require(Scope.READ);
    return client().access().tags();
  }

  ListedLinks links() throws ApiException {
    return new ListedLinks(services());
  }

  boolean isCluster() throws ApiException {
    return links().isCluster();
  }

  /** Cancels a search if the client disconnects before the next one starts. */
  void watch(PendingPage search) {
    client()
        .step()
        .whenGivenUp(() -> {
          isGivenUp = true;
          boolean _ = search.cancel(true);
        });
  }

  /**
   * Lets other requests run, and ends this one if a {@linkplain #watch watched} client has left. A
   * store runs a simple search on the caller's thread, where it neither blocks nor can be canceled.
   */
  @SuppressWarnings("ThreadPriorityCheck") // Virtual threads are not preempted.
  void pause() throws ApiException {
    if (isGivenUp) {
      throw new ApiException(Api.busy());
    }
    Thread.yield();
  }

  /** Runs a CPU-bound task on the threads for click queries. */
  <T> T compute(QueryPool.Query<T> task) throws ApiException {
    return services().queries().query(client().step(), task);
  }

  /** Like {@link #compute}, for a task that may take many seconds. */
  <T> T computeSlowly(QueryPool.Query<T> task) throws ApiException {
    return services().queries().longQuery(client().step(), task);
  }
}
