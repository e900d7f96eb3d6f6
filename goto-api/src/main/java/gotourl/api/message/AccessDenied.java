package gotourl.api.message;

import gotourl.access.Scope;
import gotourl.api.message.ApiRequest.Parameter;
import gotourl.api.message.FieldError.FieldErrors;
import java.util.List;

/** Creates the responses for denied or unsupported requests. */
public final class AccessDenied {

  /** The error message for a request whose caller loses access while it is running. */
  public static final String ACCESS_LOST =
      "The call was stopped because its API key was revoked or has expired, its session has ended,"
          + " or its user has lost a scope. Changes made so far are kept.";

  public static final String SCHEME = "Bearer realm=\"Goto\"";

  public static final String INVALID_TOKEN = SCHEME + ", error=\"invalid_token\"";

  private AccessDenied() {}

  /** Returns the error for a client that may see the resource but lacks the required scope. */
  public static ApiException forbidden(Scope scope) {
    return new ApiException(
        Problem.FORBIDDEN, "This requires an API key with the " + scope.label() + " scope.");
  }

  /** Returns the error for a client that has the scope but is limited to some domains or tags. */
  public static ApiException limited() {
    return new ApiException(
        Problem.FORBIDDEN,
        "This request is not allowed for an API key that is limited to certain domains or tags.");
  }

  /** Returns the error for a member who tries to change a link of someone else. */
  public static ApiException notOwner() {
    return new ApiException(
        Problem.FORBIDDEN, "Only the link's owner, an editor or an admin can do this.");
  }

  /** Returns the error for a resource that does not exist, or that the client may not see. */
  public static ApiException notFound() {
    // Do not change the phrase "nothing for this API key". Released clients look for it in order to
    // show a hint about scopes.
    return new ApiException(
        Problem.NOT_FOUND,
        "There is nothing for this API key at this path. Check the path and the API key's scopes.");
  }

  public static ApiResponse options(String methods) {
    ApiResponse options = ApiResponse.empty(204).with("Allow", methods).uncached();
    return methods.contains("PATCH") ? ContentTypes.withPatchTypes(options) : options;
  }

  public static ApiException notAllowed(String methods) {
    return new ApiException(
        Problem.of(
                Problem.METHOD_NOT_ALLOWED,
                "This path only supports these methods: " + methods + ".")
            .with("Allow", methods));
  }

  public static List<Parameter> parameters(ApiRequest call) throws ApiException {
    List<Parameter> parameters = call.parameters();
    if (parameters == null) {
      throw new ApiException(
          Problem.MALFORMED,
          "The query string has an invalid percent escape or is not valid UTF-8.");
    }
    return parameters;
  }

  public static void requireNoParameters(ApiRequest call) throws ApiException {
    FieldErrors faults = new FieldErrors();
    parameters(call)
        .forEach(parameter -> faults.add(FieldError.shape(parameter.name(), "is unknown")));
    faults.throwIfAny();
  }

  public static ApiResponse noSuchLink() {
    return Problem.of(Problem.NOT_FOUND, "There is no such link.");
  }

  public static ApiException noSuchTag() {
    return new ApiException(Problem.NOT_FOUND, "There is no such tag.");
  }

  public static ApiResponse notOwner(boolean mayRead) {
    return mayRead ? notOwner().response() : noSuchLink();
  }

  /** Returns the 401 response for a request whose caller lost access while it was running. */
  public static ApiResponse accessLost() {
    return Problem.of(Problem.UNAUTHENTICATED, ACCESS_LOST).with("WWW-Authenticate", INVALID_TOKEN);
  }
}
