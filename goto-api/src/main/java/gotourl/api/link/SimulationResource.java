package gotourl.api.link;

import static gotourl.json.JsonType.FLAG;
import static gotourl.json.JsonType.INT32;
import static gotourl.json.JsonType.TEXT;

import gotourl.api.endpoint.RoutedCall;
import gotourl.api.message.ApiException;
import gotourl.api.message.ApiResponse;
import gotourl.api.message.ContentTypes;
import gotourl.json.InvalidValueException;
import gotourl.json.JsonField;
import gotourl.json.JsonObject;
import gotourl.json.RequestValues;
import gotourl.link.Link;
import gotourl.link.code.LinkKey;
import gotourl.link.redirect.SimulatedVisit;
import gotourl.link.url.RequestUrl;
import gotourl.link.url.UrlPolicy;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Serves {@code simulations}: shows how the server would respond to requests for some URLs. */
record SimulationResource(ResultMapper mapper) {

  /** The limit keeps a response smaller than a page of links. */
  private static final int MAX_URLS = 200;

  record Result(SimulatedVisit visit, @Nullable LinkView link) {
    boolean isImported() {
      return link != null && !link.link().metadata().baseline().isNone();
    }
  }

  record Results(List<Result> results, @Nullable List<String> targetErrors) {}

  ApiResponse simulate(RoutedCall call) throws ApiException {
    RequestValues request = ContentTypes.read(call, ContentTypes.JSON, Json.REQUEST);
    List<RequestUrl> urls = request.get(Json.URLS);
    List<SimulatedVisit> visits = urls.stream().map(call::simulate).toList();
    List<Link> links =
        visits.stream()
            .flatMap(visit -> visit.link().stream())
            .map(call.access().links()::shown)
            .toList();
    Iterator<LinkView> views = mapper.views(links, Optional.empty(), call.access()).iterator();
    List<Result> results =
        visits.stream()
            .map(visit -> new Result(visit, visit.link().isPresent() ? views.next() : null))
            .toList();
    List<String> errors =
        request.find(Json.TARGETS).map(targets -> errors(targets, call)).orElse(null);
    return ApiResponse.json(200, Json.RESULTS, new Results(results, errors));
  }

  private static List<String> errors(List<String> targets, RoutedCall call) {
    return targets.stream()
        .map(call.access().links()::check)
        .map(checked -> checked instanceof UrlPolicy.Refused refused ? refused.reason() : "")
        .toList();
  }

  private static RequestUrl url(String text) throws InvalidValueException {
    return RequestUrl.parse(text)
        .orElseThrow(() -> InvalidValueException.value("must be an http or https URL"));
  }

  static final class Json {
    private static final JsonField<List<RequestUrl>> URLS =
        JsonField.of(
                "urls",
                TEXT.to(SimulationResource::url)
                    .list()
                    .with("maxItems", MAX_URLS)
                    .check(
                        urls -> urls.size() <= MAX_URLS, "must have at most " + MAX_URLS + " URLs"))
            .required();

    private static final JsonField<List<String>> TARGETS =
        JsonField.of("targets", TEXT.list(), "URLs to check as the targets of new links.")
            .ignoringNull();

    static final JsonObject<RequestValues> REQUEST =
        JsonObject.request(JsonObject.Order.AS_SENT, URLS, TARGETS).named("SimulationRequest");

    private static final JsonObject<Result> RESULT =
        new JsonObject<Result>()
            .field("status", INT32.nullFor(0), each -> each.visit.status())
            .doc("The HTTP status. Null if the path is reserved for the server's own pages.")
            .field("location", TEXT.asOptional(), each -> each.visit.location())
            .field("domain", TEXT, each -> each.visit.domain().name())
            .doc("The domain that serves the host, or DEFAULT.")
            .field("shortCode", TEXT.asOptional(), each -> each.visit.key().map(LinkKey::code))
            .doc("The path as a short code. Null if it is not a valid one.")
            .field("available", FLAG, each -> each.visit.isAvailable())
            .doc("Whether a new link can have this short code.")
            .field("imported", FLAG, Result::isImported)
            .doc("Whether the link came from an import.")
            .optional("link", LinkJson.LINK, Result::link);

    static final JsonObject<Results> RESULTS =
        new JsonObject<Results>()
            .field("results", RESULT.list(), Results::results)
            .optional("targetErrors", TEXT.list(), Results::targetErrors)
            .doc("For each of the request's targets, why it is not allowed, or an empty string.")
            .named("SimulationResults");

    private Json() {}
  }
}
