package gotourl.api.access;

import static gotourl.json.JsonObject.Order.AS_DECLARED;
import static gotourl.json.JsonType.FLAG;
import static gotourl.json.JsonType.TEXT;
import static gotourl.json.JsonType.URL;

import gotourl.access.Credential;
import gotourl.access.VisitPasses;
import gotourl.api.message.ApiException;
import gotourl.api.message.ApiRequest;
import gotourl.api.message.ApiResponse;
import gotourl.api.message.ContentTypes;
import gotourl.api.message.Problem;
import gotourl.json.JsonField;
import gotourl.json.JsonObject;
import gotourl.json.RequestValues;
import gotourl.link.ShortUrls;
import gotourl.link.domain.NamedDomain;
import gotourl.visitor.UserAgent;

/**
 * Serves {@code visit-tokens}: hands a signed-in browser over to a domain that has private links.
 * The URL that receives the token is built from the configuration alone.
 */
record VisitTokensResource(VisitPasses passes, ShortUrls urls) {

  ApiResponse createForSession(ApiRequest call, Credential caller) throws ApiException {
    return respond(read(call, caller), call.session());
  }

  /** Starts a session for the pass to depend on, because the user of a proxy has none. */
  ApiResponse createForProxyUser(ApiRequest call, Credential caller) throws ApiException {
    Handoff handoff = read(call, caller);
    return respond(
        handoff,
        passes
            .startSession(caller, UserAgent.of(call.header("User-Agent")))
            .orElseThrow(VisitTokensResource::noAccess));
  }

  static ApiException needsSession() {
    return new ApiException(
        Problem.FORBIDDEN,
        "Only a signed-in browser needs a visit token. Send the API key to the private link itself.");
  }

  private record Handoff(NamedDomain domain, String challenge, boolean isSecure) {}

  private Handoff read(ApiRequest call, Credential caller) throws ApiException {
    RequestValues body = ContentTypes.read(call, ContentTypes.JSON, Json.REQUEST);
    NamedDomain domain =
        urls.domains()
            .current()
            .named(body.get(Json.DOMAIN))
            .filter(found -> VisitPasses.mayVisit(caller, found.name()))
            .orElseThrow(VisitTokensResource::noAccess);
    return new Handoff(domain, body.get(Json.CHALLENGE), body.find(Json.SECURE).orElse(false));
  }

  private static ApiException noAccess() {
    return new ApiException(
        Problem.FORBIDDEN, "You do not have access to the private links of this domain.");
  }

  private ApiResponse respond(Handoff handoff, String session) {
    String token = passes.issueToken(session, handoff.domain.number(), handoff.challenge);
    // The token is in the fragment, which browsers send neither to servers nor in a Referer.
    String url = urls.baseOf(handoff.domain, handoff.isSecure).url() + "/-/visit#" + token;
    return ApiResponse.json(201, Json.TOKEN, url);
  }

  static final class Json {
    private static final JsonField<String> DOMAIN =
        JsonField.of("domain", TEXT, "The name of the domain, or DEFAULT.");
    private static final JsonField<String> CHALLENGE =
        JsonField.of(
            "challenge",
            TEXT.check(VisitPasses::isChallenge, "must be 64 hexadecimal digits"),
            "The value that the domain gave the browser when it began the handoff.");
    private static final JsonField<Boolean> SECURE =
        JsonField.of(
            "secure",
            FLAG.ifNull(false),
            "Whether the browser uses HTTPS on the domain. This matters only for a host name without a dot.");

    static final JsonObject<RequestValues> REQUEST =
        JsonObject.request(AS_DECLARED, DOMAIN.required(), CHALLENGE.required(), SECURE)
            .named("NewVisitToken");
    static final JsonObject<String> TOKEN =
        JsonObject.of(
                "url",
                URL.describe(
                    "The page that completes the handoff. It works once, for a minute, and only in the browser that began the handoff."))
            .named("VisitToken");

    private Json() {}
  }
}
