package gotourl.api;

import gotourl.api.access.AccessApi;
import gotourl.api.click.ClickApi;
import gotourl.api.domain.DomainApi;
import gotourl.api.endpoint.ApiRoute;
import gotourl.api.endpoint.RouteAuditor;
import gotourl.api.endpoint.RouteGroup;
import gotourl.api.endpoint.RoutedCall;
import gotourl.api.job.JobApi;
import gotourl.api.link.ApplyApi;
import gotourl.api.link.LinkApi;
import gotourl.api.message.ApiException;
import gotourl.api.message.ApiResponse;
import gotourl.api.message.Problem;
import gotourl.api.message.RequestField;
import gotourl.api.message.StreamingApiRequest;
import gotourl.api.openapi.OpenApi;
import gotourl.api.openapi.Operation;
import gotourl.api.route.PathPattern;
import gotourl.api.route.Route;
import gotourl.api.route.RouteTable;
import gotourl.api.server.ServerApi;
import gotourl.api.webhook.WebhookApi;
import gotourl.json.JsonType;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The route table of the native API, which combines the routes of all features. Routing, {@code
 * Allow}, authorization, streaming and the OpenAPI document all come from it. The first API request
 * builds it, so that it does not delay the start of the server.
 */
final class ApiRoutes {

  /** The features of one server. */
  record Resources(
      LinkApi links,
      ClickApi clicks,
      DomainApi domains,
      WebhookApi webhooks,
      AccessApi access,
      ServerApi server,
      JobApi jobs) {}

  private record Feature<F>(RouteGroup<F> group, Function<Resources, F> select) {
    Stream<Row<?>> rows() {
      return group.routes().stream().map(route -> new Row<>(route, select));
    }
  }

  /** A route, with the function that selects the feature that serves it. */
  record Row<F>(ApiRoute<F> route, Function<Resources, F> select) implements Route {
    @Override
    public String method() {
      return route.method();
    }

    @Override
    public PathPattern path() {
      return route.path();
    }

    void checkPath(Resources resources, RoutedCall call) throws ApiException {
      route.checkPath(select.apply(resources), call);
    }

    ApiResponse handle(Resources resources, RoutedCall call, RouteAuditor auditor)
        throws ApiException, IOException {
      return route.handle(select.apply(resources), call, auditor);
    }

    @Nullable ApiResponse stream(Resources resources, RoutedCall call, StreamingApiRequest stream)
        throws ApiException, IOException {
      return route.stream(select.apply(resources), call, stream);
    }
  }

  private static final List<Feature<?>> FEATURES =
      List.of(
          new Feature<>(new LinkApi.Routes(), Resources::links),
          new Feature<>(new ApplyApi.Routes(), all -> all.links.apply()),
          new Feature<>(new ClickApi.Routes(), Resources::clicks),
          new Feature<>(new DomainApi.Routes(), Resources::domains),
          new Feature<>(new WebhookApi.Routes(), Resources::webhooks),
          new Feature<>(new AccessApi.Routes(), Resources::access),
          new Feature<>(new ServerApi.Routes(), Resources::server),
          new Feature<>(new JobApi.Routes(), Resources::jobs));

  static final RouteTable<Row<?>> TABLE =
      new RouteTable<>(
          FEATURES.stream()
              .flatMap(Feature::rows)
              .sorted(Comparator.comparing(row -> row.route.section()))
              .toList());

  static final Set<String> PARAMETERS =
      TABLE.routes().stream()
          .flatMap(row -> row.route.queryParameters().stream())
          .map(RequestField::label)
          .collect(Collectors.toUnmodifiableSet());

  private ApiRoutes() {}

  /** Returns the OpenAPI document of the API at this absolute URL. */
  static byte[] document(String url) {
    List<JsonType<?>> schemas = new ArrayList<>();
    FEATURES.forEach(feature -> schemas.addAll(feature.group.schemas()));
    schemas.add(Problem.Json.BODY);
    List<Operation> operations = TABLE.routes().stream().map(row -> row.route.operation()).toList();
    return OpenApi.document(url, operations, schemas, DomainApi.example());
  }
}
