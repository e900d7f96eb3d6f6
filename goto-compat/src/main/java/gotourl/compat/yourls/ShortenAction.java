package gotourl.compat.yourls;

import gotourl.access.Scope;
import gotourl.api.message.ApiException;
import gotourl.api.message.ApiRequest.Parameter;
import gotourl.api.message.ApiResponse;
import gotourl.api.message.Problem;
import gotourl.compat.NativeClient;
import gotourl.compat.NativeReply;
import gotourl.link.Link;
import gotourl.link.LinkContent;
import gotourl.link.LinkMetadata;
import gotourl.link.LinkService;
import gotourl.link.code.LinkKey;
import gotourl.link.domain.NamedDomain;
import gotourl.link.url.UrlPolicy;
import gotourl.owner.Owner;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Runs {@code shorturl}. Clients expect the same link for the same URL, whatever its title is. The
 * native API reuses only identical links, so a key that can read links looks for the URL first.
 */
record ShortenAction(YourlsRequest request, NativeClient client, NamedDomain domain) {
  private static final Pattern BLANKS = Pattern.compile("[\\s\\p{Cc}]+");

  ApiResponse run() throws ApiException {
    client.require(Scope.CREATE);
    Optional<Link> known = canRead() ? findKnown(client.services().links()) : Optional.empty();
    if (known.isPresent()) {
      return success(
          new CountedLinks(client.services()).show(List.of(known.get())).getFirst(), false);
    }
    // Reuse also covers simultaneous requests, but keeps the server from fetching a missing title.
    boolean reuses = !canRead() || !title().isEmpty();
    NativeReply reply = create(reuses);
    // The reuse index is busy for a while after a start, and a second link is better than none.
    if (reuses && reply.is(Problem.BUSY)) {
      reply = create(false);
    }
    return success(YourlsLink.of(reply.orThrow()), reply.status() == 201);
  }

  private boolean canRead() {
    return client.access().mayRead();
  }

  /** Returns empty for an invalid request too, so that the creation reports what is wrong. */
  private Optional<Link> findKnown(LinkService links) {
    if (!(links.check(request.get("url")) instanceof UrlPolicy.Accepted(String target))) {
      return Optional.empty();
    }
    String keyword = request.get("keyword");
    if (!keyword.isEmpty()) {
      return LinkKey.parse(domain.domain(), keyword) instanceof LinkKey.Valid(LinkKey key)
          ? links.findUncached(key).filter(link -> fits(link, target))
          : Optional.empty();
    }
    return owners().stream()
        .map(owner -> LinkContent.to(target).withMetadata(LinkMetadata.EMPTY.withOwner(owner)))
        .flatMap(content -> links.findReusable(domain.number(), content).stream())
        .filter(link -> fits(link, target))
        .findFirst();
  }

  /** Returns the owners whose links the client may be given. Anyone else could change the link. */
  private List<Owner> owners() {
    return Stream.of(client.access().user(), Owner.NONE).distinct().toList();
  }

  /**
   * Returns whether a link can stand in for a new one, which has no settings such as a password.
   */
  private boolean fits(Link link, String target) {
    return link.content().hasSameContentAs(LinkContent.to(target).withMetadata(link.metadata()))
        && owners().contains(link.owner());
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
    link.put("tags", client.access().tags().defaults());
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
