package gotourl.http;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.JWSSigner;
import com.nimbusds.jose.crypto.RSASSASigner;
import com.nimbusds.jose.jwk.JWK;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.jwk.RSAKey;
import com.nimbusds.jose.jwk.gen.RSAKeyGenerator;
import com.nimbusds.jose.util.Base64URL;
import com.nimbusds.jose.util.JSONObjectUtils;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.SignedJWT;
import com.nimbusds.oauth2.sdk.util.URLUtils;
import com.sun.net.httpserver.HttpExchange;
import gotourl.access.ApiKey.SecretHash;
import gotourl.access.ApiKeyService;
import gotourl.access.Role;
import gotourl.access.SignUpRules;
import gotourl.link.url.BaseUrl;
import gotourl.outbound.OutboundClient;
import gotourl.outbound.oidc.OidcOptions;
import gotourl.outbound.oidc.SingleSignOn;
import gotourl.support.LoopbackSite;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;

/** An OpenID Connect provider on loopback, which a test can make misbehave. */
final class MockProvider implements AutoCloseable {

  static final String DISCOVERY = "/.well-known/openid-configuration";
  static final String CLIENT = "goto";
  static final String SECRET = "a-client-secret-that-is-long-enough-for-hmac";
  static final SignUpRules INVITED_ONLY =
      new SignUpRules(Set.of(), Set.of(), Map.of(), Role.MEMBER);
  static final RSAKey KEY = newKey("first");

  /** Serializes the claims of an ID token. */
  interface Signer {
    String sign(JWTClaimsSet claims) throws JOSEException;
  }

  private record Grant(Map<String, String> request, Map<String, Object> user) {}

  private final LoopbackSite site = new LoopbackSite();
  private final OutboundClient client = LoopbackSite.client();
  private final Map<String, Grant> codes = new ConcurrentHashMap<>();
  private final Map<String, Grant> accessTokens = new ConcurrentHashMap<>();
  private final CompletableFuture<Boolean> released = new CompletableFuture<>();

  final String issuer = site.url("127.0.0.1", "");

  // These replace or add to the correct values.
  final Map<String, Object> metadata = new ConcurrentHashMap<>();
  final Map<String, Object> idToken = new ConcurrentHashMap<>();
  final Map<String, Object> userInfo = new ConcurrentHashMap<>();
  final Map<String, Object> tokenResponse = new ConcurrentHashMap<>();

  volatile JWK publishedKey = KEY;
  volatile Signer signer = signerWith(KEY);
  volatile Duration timeout = Duration.ofMinutes(1);
  volatile Optional<String> groupsClaim = Optional.of("groups");
  volatile boolean trustsEmail;
  volatile boolean signsOut;
  volatile boolean readsUserInfo = true;

  MockProvider() {
    recover();
  }

  static RSAKey newKey(String id) {
    try {
      return new RSAKeyGenerator(2048).keyID(id).generate();
    } catch (JOSEException e) {
      throw new AssertionError(e);
    }
  }

  static Signer signerWith(RSAKey key) {
    return claims -> sign(JWSAlgorithm.RS256, key.getKeyID(), new RSASSASigner(key), claims);
  }

  static String sign(JWSAlgorithm algorithm, String keyId, JWSSigner signer, JWTClaimsSet claims)
      throws JOSEException {
    SignedJWT token = new SignedJWT(new JWSHeader.Builder(algorithm).keyID(keyId).build(), claims);
    token.sign(signer);
    return token.serialize();
  }

  SingleSignOn signOn(BaseUrl base, SignUpRules rules, ApiKeyService secrets, InstantSource clock) {
    var options =
        new OidcOptions(
            issuer,
            CLIENT,
            SECRET,
            List.of("email"),
            groupsClaim,
            "A & B",
            rules,
            trustsEmail,
            readsUserInfo,
            signsOut);
    return new SingleSignOn(options, base, client, timeout, secrets, clock);
  }

  /** Signs a user in, and returns the query of the callback. */
  String authorize(String url, Map<String, Object> user) {
    assertThat(url).startsWith(issuer + "/authorize?");
    Map<String, String> request = form(URI.create(url).getRawQuery());
    String code = "code-" + UUID.randomUUID();
    codes.put(code, new Grant(request, user));
    return "code=%s&state=%s&iss=%s".formatted(code, request.get("state"), issuer);
  }

  void failAt(String path, int status) {
    site.on(path, LoopbackSite.status(status, "Location", "/elsewhere"));
  }

  void replyAt(String path, int status, Map<String, ?> json) {
    site.on(path, exchange -> reply(exchange, status, json));
  }

  /** Redirects the discovery document and the keys to the same paths below a URL. */
  void moveDocumentsTo(String url) {
    site.on(DISCOVERY, LoopbackSite.status(301, "Location", url + DISCOVERY));
    site.on("/keys", LoopbackSite.status(302, "Location", url + "/keys"));
    site.on("/moved" + DISCOVERY, this::discovery);
    site.on("/moved/keys", this::keys);
  }

  /** Makes an endpoint hang until {@link #release}. The result completes at the first request. */
  CompletableFuture<Boolean> hangAt(String path) {
    CompletableFuture<Boolean> reached = new CompletableFuture<>();
    site.on(
        path,
        _ -> {
          reached.complete(true);
          released.join();
        });
    return reached;
  }

  void release() {
    released.complete(true);
  }

  void recover() {
    site.on(DISCOVERY, this::discovery);
    site.on("/keys", this::keys);
    site.on("/token", this::token);
    site.on("/userinfo", this::userInfo);
  }

  /** Returns the paths that were requested since the last call. */
  List<String> takeRequests() {
    return site.takeTargets();
  }

  private void keys(HttpExchange exchange) throws IOException {
    reply(exchange, 200, new JWKSet(publishedKey).toJSONObject());
  }

  private void discovery(HttpExchange exchange) throws IOException {
    Map<String, Object> json = new HashMap<>();
    json.put("issuer", issuer);
    json.put("authorization_endpoint", issuer + "/authorize");
    json.put("token_endpoint", issuer + "/token");
    json.put("userinfo_endpoint", issuer + "/userinfo");
    json.put("jwks_uri", issuer + "/keys");
    json.put("subject_types_supported", List.of("public"));
    json.put("id_token_signing_alg_values_supported", List.of("RS256", "HS256", "none"));
    json.put("authorization_response_iss_parameter_supported", true);
    json.putAll(metadata);
    reply(exchange, 200, json);
  }

  private void token(HttpExchange exchange) throws IOException {
    Map<String, String> form = form(new String(exchange.getRequestBody().readAllBytes(), UTF_8));
    String basic =
        "Basic " + Base64.getEncoder().encodeToString((CLIENT + ":" + SECRET).getBytes(UTF_8));
    boolean isClient =
        metadata.containsKey("token_endpoint_auth_methods_supported")
            ? SECRET.equals(form.get("client_secret"))
            : basic.equals(exchange.getRequestHeaders().getFirst("Authorization"));
    Grant grant = codes.remove(form.getOrDefault("code", ""));
    if (!isClient || grant == null || !matches(grant.request, form)) {
      reply(exchange, 400, Map.of("error", isClient ? "invalid_grant" : "invalid_client"));
      return;
    }
    String accessToken = "token-" + UUID.randomUUID();
    accessTokens.put("Bearer " + accessToken, grant);
    Map<String, Object> json = new HashMap<>(tokenResponse);
    json.putAll(
        Map.of("access_token", accessToken, "token_type", "Bearer", "id_token", idTokenOf(grant)));
    reply(exchange, 200, json);
  }

  private static boolean matches(Map<String, String> request, Map<String, String> form) {
    byte[] hash = SecretHash.ofText(form.getOrDefault("code_verifier", "")).bytes();
    return Base64URL.encode(hash).toString().equals(request.get("code_challenge"))
        && Objects.equals(request.get("redirect_uri"), form.get("redirect_uri"));
  }

  private String idTokenOf(Grant grant) {
    long now = Instant.now().getEpochSecond();
    JWTClaimsSet.Builder claims =
        new JWTClaimsSet.Builder()
            .issuer(issuer)
            .audience(CLIENT)
            .claim("sub", grant.user.get("sub"))
            .claim("nonce", grant.request.get("nonce"))
            .claim("iat", now)
            .claim("exp", now + 600);
    idToken.forEach(claims::claim);
    try {
      return signer.sign(claims.build());
    } catch (JOSEException e) {
      throw new AssertionError(e);
    }
  }

  private void userInfo(HttpExchange exchange) throws IOException {
    Grant grant = accessTokens.get(exchange.getRequestHeaders().getFirst("Authorization"));
    Map<String, Object> json = new HashMap<>(Objects.requireNonNull(grant).user);
    json.putAll(userInfo);
    reply(exchange, 200, json);
  }

  private static void reply(HttpExchange exchange, int status, Map<String, ?> json)
      throws IOException {
    byte[] body = JSONObjectUtils.toJSONString(json).getBytes(UTF_8);
    LoopbackSite.respond(status, body, "Content-Type", "application/json").handle(exchange);
  }

  static Map<String, String> form(String encoded) {
    Map<String, String> form = new HashMap<>();
    URLUtils.parseParameters(encoded).forEach((name, values) -> form.put(name, values.getFirst()));
    return form;
  }

  @Override
  public void close() {
    release();
    client.close();
    site.close();
  }
}
