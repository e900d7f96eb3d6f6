package gotourl.http.api.user;

import gotourl.access.Credential;
import gotourl.access.VisitPasses;
import gotourl.http.api.message.ApiException;
import gotourl.http.api.message.ApiRequest;
import gotourl.http.api.message.ApiResponse;
import gotourl.http.api.message.ApiTypes;
import gotourl.http.api.message.ContentTypes;
import gotourl.http.api.message.InvalidValueException;
import gotourl.http.api.message.Problem;
import gotourl.link.ShortUrls;
import gotourl.link.domain.NamedDomain;
import gotourl.visitor.UserAgent;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Serves {@code visit-tokens}: hands a signed-in browser over to a domain that has private links.
 * The URL that receives the token is built from the configuration alone.
 */
public record VisitTokensResource(VisitPasses passes, ShortUrls urls) {
  public static final String REQUEST_SCHEMA =
      """
      {"type": "object", "additionalProperties": false, "required": ["domain", "challenge"], "properties": {
        "domain": {"type": "string", "description": "The name of the domain, or DEFAULT."},
        "challenge": {"type": "string", "description": "The value that the domain gave the browser when it began the handoff."},
        "secure": {"type": "boolean", "description": "Whether the browser uses HTTPS on the domain. This matters only for a host name without a dot."}}}
      """;

  public static final String RESPONSE_SCHEMA =
      """
      {"type": "object", "required": ["url"], "properties": {
        "url": {"type": "string", "format": "uri", "description": "The page that completes the handoff. It works once, for a minute, and only in the browser that began the handoff."}}}
      """;

  public ApiResponse createForSession(ApiRequest call, Credential caller) throws ApiException {
    return respond(read(call, caller), call.session());
  }

  /** Starts a session for the pass to depend on, because the user of a proxy has none. */
  public ApiResponse createForProxyUser(ApiRequest call, Credential caller) throws ApiException {
    Handoff handoff = read(call, caller);
    return respond(
        handoff,
        passes
            .startSession(caller, UserAgent.of(call.header("User-Agent")))
            .orElseThrow(VisitTokensResource::noAccess));
  }

  public static ApiException needsSession() {
    return new ApiException(
        Problem.FORBIDDEN,
        "Only a signed-in browser needs a visit token. Send the API key to the private link itself.");
  }

  private record Handoff(NamedDomain domain, String challenge, boolean isSecure) {}

  private Handoff read(ApiRequest call, Credential caller) throws ApiException {
    BodyReader body = BodyReader.of(call, ContentTypes.JSON);
    Optional<String> name = body.required("domain", ApiTypes::text);
    Optional<String> challenge = body.required("challenge", VisitTokensResource::challenge);
    boolean isSecure = body.optional("secure", json -> ApiTypes.flag(json, false)).orElse(false);
    body.finish();
    NamedDomain domain =
        name.flatMap(urls.domains().current()::named)
            .filter(found -> VisitPasses.mayVisit(caller, found.name()))
            .orElseThrow(VisitTokensResource::noAccess);
    return new Handoff(domain, challenge.orElseThrow(), isSecure);
  }

  private static String challenge(@Nullable Object json) throws InvalidValueException {
    String text = ApiTypes.text(json);
    if (!VisitPasses.isChallenge(text)) {
      throw InvalidValueException.value("must be 64 hexadecimal digits");
    }
    return text;
  }

  private static ApiException noAccess() {
    return new ApiException(
        Problem.FORBIDDEN, "You do not have access to the private links of this domain.");
  }

  private ApiResponse respond(Handoff handoff, String session) {
    String token = passes.issueToken(session, handoff.domain.number(), handoff.challenge);
    // The token is in the fragment, which browsers send neither to servers nor in a Referer.
    String url = urls.baseOf(handoff.domain, handoff.isSecure).url() + "/-/visit#" + token;
    return UserJson.response(201, Map.of("url", url));
  }
}
