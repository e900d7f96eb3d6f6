package gotourl.compat.shlink;

import static gotourl.compat.shlink.ShlinkJson.object;
import static java.nio.charset.StandardCharsets.UTF_8;

import gotourl.access.Scope;
import gotourl.api.endpoint.CallerAccess;
import gotourl.api.message.AccessDenied;
import gotourl.api.message.ApiException;
import gotourl.api.message.ApiRequest.Parameter;
import gotourl.api.message.ApiResponse;
import gotourl.api.message.Problem;
import gotourl.compat.NativeReply;
import gotourl.json.JsonTree;
import gotourl.link.Link;
import gotourl.link.ReuseRule;
import gotourl.link.code.CodeGenerator;
import gotourl.link.code.LinkKey;
import gotourl.link.field.LinkField;
import java.security.SecureRandom;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Creates short URLs.
 *
 * <p>A code length above the generator's maximum is filled up with random characters.
 */
final class ShortUrlCreation {
  private static final int MIN_CODE_LENGTH = 4;

  /** Characters that are valid in every domain and alphabet, and that cannot be confused. */
  private static final String PADDING = "23456789abcdefghjkmnpqrstuvwxyz";

  private static final SecureRandom RANDOM = new SecureRandom();

  private ShortUrlCreation() {}

  static ApiResponse create(ShlinkCall call) throws ApiException {
    return ShlinkJson.ok(create(call, call.body()));
  }

  /** Creates a link with a GET request, for bookmarklets and tools that cannot send a body. */
  static ApiResponse shorten(ShlinkCall call) throws ApiException {
    if (!call.request().method().equals("GET")) {
      throw AccessDenied.notAllowed("GET, OPTIONS"); // A HEAD request must not create a link.
    }
    var link =
        create(call, new ShlinkBody(object("longUrl", call.query().text("longUrl").orElse(null))));
    boolean isText =
        call.query()
            .text("format")
            .map("txt"::equals)
            .orElseGet(() -> call.request().header("Accept").startsWith("text/plain"));
    return isText
        ? ApiResponse.of(200, "text/plain", JsonTree.text(link, "shortUrl").getBytes(UTF_8))
            .uncached()
        : ShlinkJson.ok(link);
  }

  private static Map<String, @Nullable Object> create(ShlinkCall call, ShlinkBody requested)
      throws ApiException {
    call.client().require(Scope.CREATE);
    ShlinkBody body = inDomainOfKey(call.client().access(), requested);
    Map<String, @Nullable Object> fields = ShortUrlFields.read(call, body, List.of());
    fields.put("longUrl", body.requiredText("longUrl"));
    fields.putIfAbsent("forwardQuery", true);
    Optional<String> domain = body.text("domain");
    domain.ifPresent(name -> fields.put("domain", name));
    Optional<ShortUrlName> slug = putCode(body, fields).map(code -> new ShortUrlName(code, domain));
    Optional<ReuseRule> reuse = ExistingLinks.rule(call, body, slug.isPresent());
    if (reuse.isPresent()) {
      Optional<Link> existing = ExistingLinks.find(call, body, slug, reuse.get());
      if (existing.isPresent()) {
        return ShortUrlJson.of(List.of(existing.get()), call.services()).findFirst().orElseThrow();
      }
    }
    NativeReply reply = call.client().createLink(fields, reuse);
    if (domain.isPresent() && failsOnlyForDomain(reply) && call.allows(Scope.ADMIN)) {
      ShlinkDomainsResource.add(call, domain.get());
      reply = call.client().createLink(fields, reuse);
    }
    if (slug.isPresent() && reply.is(Problem.CODE_TAKEN) && tryRelease(call, slug.get())) {
      reply = call.client().createLink(fields, reuse);
    }
    if (slug.isPresent() && reply.is(Problem.CODE_TAKEN)) {
      throw slug.get().taken();
    }
    return ShortUrlJson.of(reply.orThrow());
  }

  /** As in Shlink, a key that is limited to one domain overrides the request's domain. */
  private static ShlinkBody inDomainOfKey(CallerAccess access, ShlinkBody body) {
    return access
        .onlyDomain()
        .map(domain -> body.with("domain", domain.isDefault() ? null : domain.name()))
        .orElse(body);
  }

  /** Adds the custom code, which it returns, or else the format of a generated code. */
  private static Optional<String> putCode(ShlinkBody body, Map<String, @Nullable Object> fields)
      throws ApiException {
    String prefix = body.text("pathPrefix").map(ShortUrlFields::hyphenated).orElse("");
    Optional<String> slug = body.text("customSlug").map(ShortUrlFields::hyphenated);
    if (slug.isPresent()) {
      String code = (prefix + slug.get()).replaceAll("^/|/$", "");
      fields.put("shortCode", code);
      return Optional.of(code);
    }
    Optional<Integer> length = body.integer("shortCodeLength");
    if (length.isPresent()) {
      if (length.get() < MIN_CODE_LENGTH || length.get() > LinkKey.MAX_CODE_BYTES) {
        throw ShlinkProblem.invalid(
            "shortCodeLength", "must be from " + MIN_CODE_LENGTH + " to " + LinkKey.MAX_CODE_BYTES);
      }
      int generated = Math.min(length.get(), CodeGenerator.MAX_LENGTH);
      fields.put("codeLength", generated);
      prefix += padding(length.get() - generated);
    }
    if (!prefix.isEmpty()) {
      fields.put("codePrefix", prefix);
    }
    return Optional.empty();
  }

  private static String padding(int length) {
    StringBuilder text = new StringBuilder();
    RANDOM.ints(length, 0, PADDING.length()).forEach(index -> text.append(PADDING.charAt(index)));
    return text.toString();
  }

  private static boolean failsOnlyForDomain(NativeReply reply) {
    return reply.fieldErrors().size() == 1
        && "domain".equals(reply.fieldErrors().getFirst().get("field"));
  }

  /**
   * Permanently deletes the link with this code if the caller has moved it to the trash. Shlink has
   * no trash, so its clients expect a deleted slug to be free.
   */
  private static boolean tryRelease(ShlinkCall call, ShortUrlName name) throws ApiException {
    NativeReply holder = name.send(call, "GET", Map.of(), null);
    if (holder.status() >= 500) {
      throw new ApiException(holder.response());
    }
    if (!ShortUrlName.isInTrash(holder)
        || JsonTree.count(holder.json(), LinkField.AUTHOR.label())
            != call.client().access().author()) {
      return false;
    }
    NativeReply released =
        name.send(
            call,
            "DELETE",
            ShortUrlName.ifUnchanged(holder),
            null,
            new Parameter("release", "true"));
    if (released.status() >= 500) {
      throw new ApiException(released.response());
    }
    return released.status() == 204;
  }
}
