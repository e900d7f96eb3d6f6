package gotourl.outbound.oidc;

import com.nimbusds.oauth2.sdk.ParseException;
import com.nimbusds.oauth2.sdk.util.JSONObjectUtils;
import gotourl.access.SignOnException;
import gotourl.access.SignOnException.Reason;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The provider's discovery document. Each field is validated only when it is read, because the
 * library's parser rejects the whole document for a flaw in a field that Goto never uses.
 */
record ProviderMetadata(String issuer, Map<String, Object> fields) {

  static final String AUTHORIZATION = "authorization_endpoint";
  static final String TOKEN = "token_endpoint";
  static final String KEYS = "jwks_uri";
  static final String USER_INFO = "userinfo_endpoint";
  static final String END_SESSION = "end_session_endpoint";

  /** Fetches the document, and validates the fields that every sign-in needs. */
  static ProviderMetadata discover(OidcOptions options, ProviderHttp http) throws SignOnException {
    String issuer = options.issuer();
    URI url = URI.create(issuer.replaceFirst("/$", "") + "/.well-known/openid-configuration");
    ProviderMetadata found;
    try {
      found =
          new ProviderMetadata(issuer, JSONObjectUtils.parse(http.get("discovery document", url)));
    } catch (ParseException e) {
      throw new SignOnException(
          Reason.INVALID, url + " is not a valid discovery document: " + e.getMessage());
    }
    if (!issuer.equals(found.fields.get("issuer"))) {
      throw new SignOnException(
          Reason.INVALID,
          "the provider's issuer is \"%s\", but -oidc-issuer is \"%s\"; they must match exactly"
              .formatted(found.fields.get("issuer"), issuer));
    }
    for (String name : List.of(AUTHORIZATION, TOKEN, KEYS)) {
      var _ = found.endpoint(name);
    }
    if (options.readsUserInfo()) {
      var _ = found.optionalEndpoint(USER_INFO);
    }
    return found;
  }

  /** Only a provider on this machine may have plain HTTP endpoints. */
  URI endpoint(String name) throws SignOnException {
    if (!(fields.get(name) instanceof String text)) {
      throw new SignOnException(Reason.INVALID, "the provider has no " + name);
    }
    String problem = "the provider's " + name + " must be an https URL, but is " + text;
    URI url;
    try {
      url = new URI(text);
    } catch (URISyntaxException e) {
      throw new SignOnException(Reason.INVALID, problem);
    }
    if (url.getHost() == null
        || !OidcOptions.isSecure(text)
        || (issuer.startsWith("https:") && !"https".equals(url.getScheme()))) {
      throw new SignOnException(Reason.INVALID, problem);
    }
    return url;
  }

  Optional<URI> optionalEndpoint(String name) throws SignOnException {
    Object value = fields.get(name);
    return value == null || value.equals("") ? Optional.empty() : Optional.of(endpoint(name));
  }

  /** Returns whether every callback names the issuer (RFC 9207). */
  boolean sendsIssuer() {
    return Boolean.TRUE.equals(fields.get("authorization_response_iss_parameter_supported"));
  }

  /** Returns whether the client may use HTTP Basic, which is the default of a registration. */
  boolean acceptsBasic() {
    return !(fields.get("token_endpoint_auth_methods_supported") instanceof List<?> methods)
        || methods.contains("client_secret_basic");
  }
}
