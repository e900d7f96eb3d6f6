package gotourl.compat.shlink;

import static gotourl.compat.shlink.ShlinkJson.object;

import gotourl.access.Scope;
import gotourl.api.message.ApiException;
import gotourl.api.message.ApiResponse;
import gotourl.api.message.Problem;
import gotourl.compat.NativeReply;
import gotourl.json.JsonTree;
import gotourl.link.code.DomainKey;
import gotourl.link.domain.DomainOption;
import gotourl.link.url.BaseUrl;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Lists domains and sets their redirects. */
record ShlinkDomainsResource(BaseUrl base) {
  private static final String BASE_URL = "baseUrlRedirect";
  private static final String REGULAR_404 = "regular404Redirect";
  private static final String INVALID_SHORT_URL = "invalidShortUrlRedirect";
  private static final String UNKNOWN = "unknownRedirect";
  private static final String SHLINK_PATH = "{ORIGINAL_PATH}";
  private static final String NATIVE_PATH = "{path}";

  ApiResponse list(ShlinkCall call) throws ApiException {
    List<Object> data = new ArrayList<>();
    for (Map<String, @Nullable Object> domain : all(call)) {
      boolean isDefault = DomainKey.DEFAULT_NAME.equals(domain.get("name"));
      data.add(
          isDefault ? 0 : data.size(),
          object(
              "domain",
              isDefault ? base.authority() : domain.get("name"),
              "isDefault",
              isDefault,
              "redirects",
              redirects(domain)));
    }
    // There are no default redirects, because a domain does not inherit any.
    return ShlinkJson.ok(
            object("domains", object("data", data, "defaultRedirects", redirects(Map.of()))))
        .with("Goto-Adapter", "shlink"); // An import asks for the domains first, and stops at this.
  }

  /** Returns the native domains that the caller can access. */
  private static List<Map<String, @Nullable Object>> all(ShlinkCall call) throws ApiException {
    call.client().require(Scope.READ);
    return JsonTree.objects(call.send("GET", List.of("domains"), null).orThrow().get("domains"));
  }

  private static Object redirects(Map<String, @Nullable Object> domain) {
    String unknown =
        domain.get(UNKNOWN) instanceof String url ? url.replace(NATIVE_PATH, SHLINK_PATH) : null;
    return object(BASE_URL, domain.get(BASE_URL), REGULAR_404, unknown, INVALID_SHORT_URL, unknown);
  }

  static ApiResponse setRedirects(ShlinkCall call) throws ApiException {
    call.client().require(Scope.ADMIN);
    ShlinkBody body = call.body();
    String name = body.requiredText("domain");
    Map<String, @Nullable Object> fields = new LinkedHashMap<>();
    if (body.has(BASE_URL)) {
      fields.put(BASE_URL, target(body, BASE_URL, name).orElse(null));
    }
    if (body.has(INVALID_SHORT_URL) || body.has(REGULAR_404)) {
      Optional<String> invalid = target(body, INVALID_SHORT_URL, name);
      Optional<String> regular = target(body, REGULAR_404, name);
      if (invalid.isPresent() && regular.isPresent() && !invalid.equals(regular)) {
        throw ShlinkProblem.invalid(
            REGULAR_404,
            "must be empty or equal to " + INVALID_SHORT_URL + ", because they are one setting");
      }
      fields.put(UNKNOWN, invalid.or(() -> regular).orElse(null));
    }
    NativeReply reply = call.send("PATCH", List.of("domains", name), fields);
    if (reply.is(Problem.NOT_FOUND)) {
      reply = create(call, name, fields);
    }
    return ShlinkJson.ok(redirects(reply.orThrow()));
  }

  private static Optional<String> target(ShlinkBody body, String field, String domain)
      throws ApiException {
    return body.text(field)
        .map(url -> url.replace("{DOMAIN}", domain).replace(SHLINK_PATH, NATIVE_PATH));
  }

  /** Adds a domain unless another request has just done so. */
  static void add(ShlinkCall call, String name) throws ApiException {
    NativeReply reply = create(call, name, Map.of());
    if (!reply.is(Problem.DOMAIN_EXISTS)) {
      var _ = reply.orThrow();
    }
  }

  private static NativeReply create(
      ShlinkCall call, String name, Map<String, @Nullable Object> fields) throws ApiException {
    Map<String, @Nullable Object> domain =
        object("name", name, DomainOption.USE_DEFAULT_LINKS.label(), true);
    domain.putAll(fields);
    NativeReply reply = call.send("POST", List.of("domains"), domain);
    for (Map<String, @Nullable Object> fault : reply.fieldErrors()) {
      if ("name".equals(fault.get("field")) && !reply.is(Problem.DOMAIN_EXISTS)) {
        throw ShlinkProblem.invalid("domain", JsonTree.text(fault, "reason"));
      }
    }
    return reply;
  }
}
