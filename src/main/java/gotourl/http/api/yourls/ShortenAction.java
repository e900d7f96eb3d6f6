package gotourl.http.api.yourls;

import gotourl.access.Scope;
import gotourl.http.api.compat.NativeClient;
import gotourl.http.api.compat.NativeReply;
import gotourl.http.api.message.ApiException;
import gotourl.http.api.message.ApiRequest.Parameter;
import gotourl.http.api.message.ApiResponse;
import gotourl.http.api.message.Problem;
import gotourl.json.JsonTree;
import gotourl.link.Link;
import gotourl.link.LinkContent;
import gotourl.link.LinkFilter;
import gotourl.link.LinkMetadata;
import gotourl.link.LinkService;
import gotourl.link.LinkStore;
import gotourl.link.ListRequest;
import gotourl.link.TextFilter;
import gotourl.link.code.Key;
import gotourl.link.domain.NamedDomain;
import gotourl.link.url.UrlPolicy;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Runs {@code shorturl}. Clients expect the same link for the same URL, whatever its title is. The
 * native API reuses only identical links, which an imported one never is, so a key that can read
 * links searches for the URL first.
 */
record ShortenAction(YourlsRequest request, NativeClient client, NamedDomain domain) {
  /** The number of links that contain the URL to compare. The reuse index covers the rest. */
  private static final int MAX_CANDIDATES = 256;

  private static final Pattern BLANKS = Pattern.compile("[\\s\\p{Cc}]+");

  /**
   * The result of looking for an existing link.
   *
   * @param isComplete whether all links that could match were compared
   */
  private record Lookup(Optional<Link> link, boolean isComplete) {
    static final Lookup SKIPPED = new Lookup(Optional.empty(), false);
  }

  ApiResponse run() throws ApiException {
    client.require(Scope.CREATE);
    Lookup lookup = canRead() ? lookUp(client.services().links()) : Lookup.SKIPPED;
    if (lookup.link().isPresent()) {
      return success(
          new CountedLinks(client.services()).show(List.of(lookup.link().get())).getFirst(), false);
    }
    // The server fetches no title for a link that it may have to reuse.
    boolean reuses = !lookup.isComplete() || !title().isEmpty();
    NativeReply reply = create(reuses);
    // The reuse index is busy for a while after a start, and a second link is better than none.
    if (reuses && (reply.is(Problem.BUSY) || isHiddenLink(reply))) {
      reply = create(false);
    }
    return success(YourlsLink.of(reply.orThrow()), reply.status() == 201);
  }

  private boolean canRead() {
    return client.credential().allows(Scope.READ);
  }

  /** Returns whether a key that cannot read links was offered a link that it did not create. */
  private boolean isHiddenLink(NativeReply reply) {
    return reply.status() == 200
        && !canRead()
        && JsonTree.count(reply.json(), "author") != client.credential().number();
  }

  private Lookup lookUp(LinkService links) {
    if (!(links.check(request.get("url")) instanceof UrlPolicy.Accepted(String target))) {
      return Lookup.SKIPPED;
    }
    String keyword = request.get("keyword");
    if (!keyword.isEmpty()) {
      Optional<Link> holder =
          Key.parse(domain.domain(), keyword) instanceof Key.Valid(Key key)
              ? links.findUncached(key).toCompletableFuture().join()
              : Optional.empty();
      return new Lookup(holder.filter(link -> fits(link, target)), false);
    }
    if (!(TextFilter.parse(target) instanceof TextFilter.Valid(TextFilter text))) {
      return Lookup.SKIPPED;
    }
    LinkFilter filter =
        LinkFilter.of(text, new LinkFilter.OfDomain(domain.number()), new LinkFilter.NotInTrash());
    ListRequest search =
        ListRequest.first(ListRequest.Order.OLDEST, MAX_CANDIDATES).withFilter(filter);
    return links.list(search).join() instanceof LinkStore.Page page
        ? new Lookup(
            page.links().stream().filter(link -> fits(link, target)).findFirst(),
            page.next().isEmpty() && page.isSearchExact())
        : Lookup.SKIPPED;
  }

  /**
   * Returns whether a link can stand in for a new one. It must have no settings, such as a password
   * or an expiry, and must not belong to someone else, who could change it.
   */
  private boolean fits(Link link, String target) {
    return link.content().hasSameContentAs(LinkContent.to(target).withMetadata(link.metadata()))
        && (link.owner().isNone() || link.owner().equals(client.credential().ownership().user()));
  }

  private NativeReply create(boolean reuses) {
    Map<String, Object> link = new LinkedHashMap<>();
    link.put("longUrl", request.get("url"));
    link.put("domain", domain.name());
    link.put("title", title());
    if (!request.get("keyword").isEmpty()) {
      link.put("shortCode", request.get("keyword"));
    }
    // A key that is limited to tags can only create links that have one of them.
    link.put("tags", client.credential().limits().tags().stream().sorted().limit(1).toList());
    List<Parameter> parameters = List.of(new Parameter("reuse", Boolean.toString(reuses)));
    return client.call("POST", List.of("links"), parameters, Map.of(), link);
  }

  /**
   * Returns the title as one line that fits. Clients send page titles, which nobody has checked.
   */
  private String title() {
    String line = BLANKS.matcher(request.get("title")).replaceAll(" ").strip();
    int length = Math.min(LinkMetadata.length(line), LinkMetadata.MAX_TITLE_LENGTH);
    return line.substring(0, line.offsetByCodePoints(0, length));
  }

  private ApiResponse success(YourlsLink link, boolean isNew) {
    YourlsFields fields =
        new YourlsFields()
            .add("status", "success")
            .add("code", "")
            .add("message", isNew ? "The link was created." : "The link already exists.")
            .add("errorCode", "")
            .add("statusCode", "200")
            .add("url", link.asCreated())
            .add("title", link.title())
            .add("shorturl", link.shortUrl());
    return YourlsWriter.response(request, 200, fields, link.shortUrl());
  }
}
