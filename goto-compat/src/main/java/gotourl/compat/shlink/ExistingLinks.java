package gotourl.compat.shlink;

import gotourl.api.message.ApiException;
import gotourl.link.Link;
import gotourl.link.LinkContent;
import gotourl.link.LinkFilter;
import gotourl.link.LinkMetadata;
import gotourl.link.LinkService;
import gotourl.link.LinkSettings;
import gotourl.link.TagName;
import gotourl.link.code.DomainKey;
import gotourl.link.domain.NamedDomain;
import gotourl.link.url.UrlPolicy;
import gotourl.owner.Owner;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Finds the link that {@code findIfExists} returns, through an index. Unlike the native {@code
 * reuse}, it ignores the title, and returns only links that the caller can read.
 *
 * <p>A key without the read scope always gets a new link. The index compares at most 16 links per
 * target, and can miss links for a few seconds after a start.
 */
final class ExistingLinks {
  private ExistingLinks() {}

  /** Returns empty for an invalid request too, so that the creation reports what is wrong. */
  static Optional<Link> find(ShlinkCall call, ShlinkBody body, Optional<ShortUrlName> slug)
      throws ApiException {
    LinkService links = call.services().links();
    Optional<NamedDomain> domain =
        call.findDomain(body.text("domain").orElse(DomainKey.DEFAULT_NAME));
    Optional<LinkSettings> settings = settings(body);
    if (domain.isEmpty()
        || settings.isEmpty()
        || !(links.check(body.requiredText("longUrl"))
            instanceof UrlPolicy.Accepted(String target))) {
      return Optional.empty();
    }
    Owner user = call.client().access().user();
    List<Link> candidates = new ArrayList<>();
    if (slug.isPresent()) {
      slug.get().find(call).ifPresent(candidates::add);
    } else {
      for (Owner owner : user.isNone() ? List.of(user) : List.of(user, Owner.NONE)) {
        var content =
            new LinkContent(
                target, settings.get(), LinkMetadata.EMPTY.withOwner(owner), LinkContent.NO_AUTHOR);
        candidates.addAll(links.findReusable(domain.get().number(), content));
      }
    }
    Set<TagName> tags =
        ShortUrlFields.tags(call, body, List.of()).stream()
            .map(TagName::ofStored)
            .collect(Collectors.toSet());
    String prefix = body.text("pathPrefix").map(ShortUrlFields::hyphenated).orElse("");
    return candidates.stream()
        .filter(link -> link.owner().isNone() || link.owner().equals(user))
        .filter(link -> link.target().equals(target) && redirectsAsRequested(link, settings.get()))
        .filter(link -> tags.isEmpty() || tags.equals(Set.copyOf(link.metadata().tags().names())))
        .filter(link -> slug.isPresent() || link.key().code().startsWith(prefix))
        .findFirst();
  }

  private static Optional<LinkSettings> settings(ShlinkBody body) throws ApiException {
    Optional<Instant> since = body.time("validSince");
    Optional<Instant> until = body.time("validUntil");
    Optional<Integer> maxVisits = body.integer("maxVisits");
    if (!since.map(LinkSettings::isTime).orElse(true)
        || !until.map(LinkSettings::isTime).orElse(true)
        || maxVisits.orElse(1) < 1) {
      return Optional.empty();
    }
    return Optional.of(
        LinkSettings.NONE
            .withValidSince(since)
            .withValidUntil(until)
            .withMaxVisits(maxVisits.orElse(LinkSettings.NO_VISIT_LIMIT))
            .withForwardsQuery(body.flag("forwardQuery").orElse(true))
            .withCrawlable(body.flag("crawlable").orElse(false)));
  }

  /** Rules out links that would turn visitors away for a reason that the client cannot see. */
  private static boolean redirectsAsRequested(Link link, LinkSettings requested) {
    LinkSettings settings = link.settings();
    return settings.validSince().equals(requested.validSince())
        && settings.validUntil().equals(requested.validUntil())
        && settings.maxVisits() == requested.maxVisits()
        && settings.enabled()
        && !settings.trashed()
        && !settings.isPrivate()
        && settings.password().isEmpty()
        && !settings.requiresConfirmation()
        && LinkFilter.PRIMARY_CODES.passes(link);
  }
}
