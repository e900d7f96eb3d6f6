package gotourl.compat.yourls;

import gotourl.access.Scope;
import gotourl.api.message.ApiException;
import gotourl.api.message.ApiResponse;
import gotourl.compat.NativeClient;
import gotourl.compat.NativeReply;
import gotourl.link.Link;
import gotourl.link.LinkContent;
import gotourl.link.LinkMetadata;
import gotourl.link.LinkSettings;
import gotourl.link.ReuseRule;
import gotourl.link.ReuseRule.Equality;
import gotourl.link.code.LinkKey;
import gotourl.link.domain.NamedDomain;
import gotourl.link.service.LinkService;
import gotourl.link.url.UrlPolicy;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Runs {@code shorturl}. Clients expect the same link for the same URL, whatever its title is. A
 * key that cannot read links gets only an identical one, since it must not learn another title.
 */
record ShortenAction(YourlsRequest request, NativeClient client, NamedDomain domain) {
  private static final Pattern BLANKS = Pattern.compile("[\\s\\p{Cc}]+");

  ApiResponse run() throws ApiException {
    client.require(Scope.CREATE);
    ReuseRule rule =
        canRead() ? client.services().links().reuseRule(Equality.SETTINGS) : ReuseRule.IDENTICAL;
    Optional<Link> known =
        canRead() ? findKnown(client.services().links(), rule) : Optional.empty();
    if (known.isPresent()) {
      return success(
          new CountedLinks(client.services()).show(List.of(known.get())).getFirst(), false);
    }
    NativeReply reply = create(rule);
    return success(YourlsLink.of(reply.orThrow()), reply.status() == 201);
  }

  private boolean canRead() {
    return client.access().mayRead();
  }

  /**
   * Finds a link without using the quota. Returns empty for an invalid request too, so that the
   * creation reports what is wrong.
   */
  private Optional<Link> findKnown(LinkService links, ReuseRule rule) {
    if (!(links.check(request.get("url")) instanceof UrlPolicy.Accepted(String target))) {
      return Optional.empty();
    }
    LinkMetadata metadata = LinkMetadata.EMPTY.withOwner(client.access().user());
    var content = new LinkContent(target, LinkSettings.NONE, metadata, client.access().author());
    String keyword = request.get("keyword");
    if (!keyword.isEmpty()) {
      return LinkKey.parse(domain.domain(), keyword) instanceof LinkKey.Valid(LinkKey key)
          ? links.findUncached(key).filter(link -> rule.matches(link, content))
          : Optional.empty();
    }
    return links.findReusable(domain.number(), content, rule);
  }

  private NativeReply create(ReuseRule rule) {
    Map<String, Object> link = new LinkedHashMap<>();
    link.put("longUrl", request.get("url"));
    link.put("domain", domain.name());
    link.put("title", title());
    if (!request.get("keyword").isEmpty()) {
      link.put("shortCode", request.get("keyword"));
    }
    // A key that is limited to tags can only create links that have one of them.
    link.put("tags", client.access().tags().defaults());
    return client.createLink(link, Optional.of(rule));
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
