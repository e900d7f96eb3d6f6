package gotourl.api.link;

import gotourl.api.endpoint.RoutedCall;
import gotourl.api.message.ApiException;
import gotourl.api.message.ApiResponse;
import gotourl.api.message.FieldError.FieldErrors;
import gotourl.api.message.RequestField;
import gotourl.api.message.RequestField.Spec;
import gotourl.json.JsonObject;
import gotourl.json.JsonType;
import gotourl.link.Link;
import gotourl.link.ShortUrls;
import gotourl.link.domain.NamedDomain;
import gotourl.link.service.LinkLookup;
import gotourl.link.service.LinkLookup.Found;
import gotourl.link.service.TypedPath;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Serves {@code lookup}: finds the links that a typed text leads to, or may have meant. */
record LookupResource(ResultMapper mapper, ShortUrls urls) {

  private static final Spec TEXT =
      new Spec(
          "text",
          "A short code, a path such as jira/ABC-1, or a short URL. Spaces work like slashes.",
          JsonType.TEXT);
  private static final Spec DOMAIN =
      new Spec(
          "domain",
          "The domain of a text without a host. By default, matches come from all domains, and "
              + "suggestions and freeCode from the default domain, or from the first domain of a limited user.",
          JsonType.TEXT);
  static final List<Spec> PARAMETERS = List.of(TEXT, DOMAIN);

  record Entry(String url, LinkView link) {}

  record Result(List<Entry> matches, List<Entry> suggestions, @Nullable TypedPath freeCode) {}

  ApiResponse find(RoutedCall call) throws ApiException {
    FieldErrors faults = new FieldErrors();
    Map<Spec, String> given = RequestField.texts(call, PARAMETERS, faults);
    Optional<NamedDomain> named = ListQuery.domain(given.get(DOMAIN), call.access(), faults);
    faults.throwIfAny();
    String text = given.getOrDefault(TEXT, "");
    NamedDomain domain = named.orElseGet(call.access()::homeDomain);
    LinkLookup lookup = call.access().links().lookup();
    List<Found> matches = lookup.resolveActive(text, named);
    List<Found> similar = matches.isEmpty() ? lookup.similarTo(text, domain) : List.of();
    TypedPath free = lookup.freeCode(text, domain).orElse(null);
    return ApiResponse.json(
        200, Json.RESULT, new Result(entries(matches, call), entries(similar, call), free));
  }

  private List<Entry> entries(List<Found> found, RoutedCall call) {
    List<Link> links = found.stream().map(Found::link).toList();
    Iterator<LinkView> views = mapper.views(links, Optional.empty(), call.access()).iterator();
    return found.stream().map(each -> new Entry(each.request().url(urls), views.next())).toList();
  }

  static final class Json {
    private static final JsonObject<Entry> ENTRY =
        new JsonObject<Entry>()
            .field("url", JsonType.TEXT, Entry::url)
            .doc("The short URL to open, with the rest of the path if the link forwards it.")
            .field("link", LinkJson.LINK, Entry::link);

    private static final JsonObject<TypedPath> CODE =
        new JsonObject<TypedPath>()
            .field("shortCode", JsonType.TEXT, TypedPath::path)
            .field("domain", JsonType.TEXT, path -> path.domain().name());

    static final JsonObject<Result> RESULT =
        new JsonObject<Result>()
            .field("matches", ENTRY.list(), Result::matches)
            .doc("The active links that the text redirects to.")
            .field("suggestions", ENTRY.list(), Result::suggestions)
            .doc("Active links with similar codes, best first. Empty if there is a match.")
            .optional("freeCode", CODE, Result::freeCode)
            .doc(
                "The text as a short code, if it is valid and leads to no link that the caller can see.")
            .named("Lookup");

    private Json() {}
  }
}
