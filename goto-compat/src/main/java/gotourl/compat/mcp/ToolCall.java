package gotourl.compat.mcp;

import gotourl.api.endpoint.CallerAccess;
import gotourl.api.endpoint.CallerAccess.LinkName;
import gotourl.api.message.ApiException;
import gotourl.api.message.ApiRequest.Parameter;
import gotourl.api.message.Problem;
import gotourl.compat.NativeClient;
import gotourl.compat.NativeReply;
import gotourl.json.JsonField;
import gotourl.json.JsonTree;
import gotourl.json.JsonType;
import gotourl.json.RequestValues;
import gotourl.link.ShortUrls;
import gotourl.link.code.LinkKey;
import gotourl.link.url.LinkReference;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One call of a tool.
 *
 * @param given the arguments as a {@link JsonTree}, all of which the tool declares
 */
record ToolCall(NativeClient client, Map<String, @Nullable Object> given, RequestValues values) {

  static final JsonField<String> LINK =
      JsonField.of("link", JsonType.TEXT, "The short URL of the link.");

  /** Returns the given arguments among these as query parameters. A list repeats its parameter. */
  List<Parameter> query(List<JsonField<?>> fields) {
    List<Parameter> query = new ArrayList<>();
    for (JsonField<?> field : fields) {
      Object value = given.get(field.name());
      if (value != null) {
        (value instanceof List<?> items ? items : List.of(value))
            .forEach(item -> query.add(new Parameter(field.name(), JsonTree.display(item))));
      }
    }
    return query;
  }

  /** Returns the domain and code that {@link #LINK} names. It may also be only a short code. */
  LinkName link() throws ApiException {
    String text = values.get(LINK);
    ShortUrls urls = client.urls();
    Optional<LinkName> known =
        urls.find(text)
            .map(this::name)
            .filter(name -> name.domain().flatMap(client.access()::findDomain).isPresent());
    if (known.isPresent()) {
      return known.get();
    }
    LinkReference reference = LinkReference.parse(text, urls.base().path());
    if (reference.isUrl()) {
      throw new ApiException(
          Problem.NOT_FOUND, "This is not a short URL of a domain that the API key can access.");
    }
    CallerAccess access = client.access();
    return new LinkName(
        reference.whole(), Optional.of(access.onlyDomain().orElseGet(access::homeDomain).name()));
  }

  LinkName name(LinkKey key) {
    return new LinkName(key.code(), Optional.of(client.urls().domainName(key)));
  }

  /** Calls a route of one link. {@code action} is the segment after its code, if there is one. */
  NativeReply send(
      String method,
      LinkName link,
      Map<String, String> headers,
      @Nullable Object body,
      String... action) {
    return client.call(
        method,
        Stream.concat(Stream.of("links", link.code()), Stream.of(action)).toList(),
        List.of(new Parameter("domain", link.domain().orElseThrow())),
        headers,
        body);
  }
}
