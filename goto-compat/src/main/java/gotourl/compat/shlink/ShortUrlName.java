package gotourl.compat.shlink;

import static gotourl.compat.shlink.ShlinkJson.object;

import gotourl.access.Scope;
import gotourl.api.endpoint.CallerAccess.LinkName;
import gotourl.api.message.ApiException;
import gotourl.api.message.ApiRequest.Parameter;
import gotourl.api.message.Problem;
import gotourl.compat.ListedLinks;
import gotourl.compat.NativeReply;
import gotourl.link.Link;
import gotourl.link.LinkState;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The code and domain by which a request names a link.
 *
 * @param domain empty for the default domain
 */
record ShortUrlName(String code, Optional<String> domain) {
  static ShortUrlName of(ShlinkCall call) {
    return new ShortUrlName(call.variable("shortCode"), call.query().text("domain"));
  }

  /** Calls the link's route in the native API. */
  NativeReply send(
      ShlinkCall call,
      String method,
      Map<String, String> headers,
      @Nullable Object body,
      Parameter... more) {
    return call.client().call(method, List.of("links", code), parameters(more), headers, body);
  }

  /** Returns the domain as a native parameter, followed by the others. */
  List<Parameter> parameters(Parameter... more) {
    return Stream.concat(
            domain.map(name -> new Parameter("domain", name)).stream(), Stream.of(more))
        .toList();
  }

  /** Reads the link. Throws 404 for what Shlink does not have: the trash, and other codes. */
  NativeReply read(ShlinkCall call) throws ApiException {
    call.client().require(Scope.READ);
    NativeReply link = check(send(call, "GET", Map.of(), null));
    if (isInTrash(link) || link.json().get("movedTo") != null) {
      throw notFound();
    }
    return link;
  }

  /** Returns the link for a change, which needs no read scope. Throws 404 like {@link #read}. */
  Link toChange(ShlinkCall call) throws ApiException {
    call.client().require(Scope.WRITE);
    return stored(call);
  }

  /** Returns the stored link. Throws 404 like {@link #read}. */
  Link stored(ShlinkCall call) throws ApiException {
    return find(call).filter(ListedLinks.FILTER::passes).orElseThrow(this::notFound);
  }

  /** Finds the accessible record with this code, in any state. */
  Optional<Link> find(ShlinkCall call) {
    return call.client().access().find(new LinkName(code, domain));
  }

  static boolean isInTrash(NativeReply link) {
    return LinkState.BINNED.label().equals(link.json().get("state"));
  }

  /** Returns the header that makes a change fail if the link has changed since it was read. */
  static Map<String, String> ifUnchanged(NativeReply link) {
    return Map.of("If-Match", link.header("ETag").orElseThrow());
  }

  /** Returns a successful reply about this link, and throws any other. */
  NativeReply check(NativeReply reply) throws ApiException {
    if (reply.is(Problem.NOT_FOUND) || reply.is(Problem.IN_BIN) || reply.is(Problem.MOVED)) {
      throw notFound();
    }
    var _ = reply.orThrow();
    return reply;
  }

  private ApiException notFound() {
    return ShlinkProblem.SHORT_URL_NOT_FOUND.exception(
        "There is no link with the short code \"" + code + "\".", extras("shortCode"));
  }

  ApiException taken() {
    return ShlinkProblem.NON_UNIQUE_SLUG.exception(
        "The slug \"" + code + "\" is already in use.", extras("customSlug"));
  }

  private Map<String, @Nullable Object> extras(String codeField) {
    Map<String, @Nullable Object> extras = object(codeField, code);
    domain.ifPresent(name -> extras.put("domain", name));
    return extras;
  }
}
