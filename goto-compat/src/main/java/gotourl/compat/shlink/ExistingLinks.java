package gotourl.compat.shlink;

import gotourl.access.Scope;
import gotourl.api.endpoint.CallerAccess;
import gotourl.api.message.ApiException;
import gotourl.link.Link;
import gotourl.link.LinkContent;
import gotourl.link.LinkMetadata;
import gotourl.link.LinkSettings;
import gotourl.link.ReuseRule;
import gotourl.link.ReuseRule.Equality;
import gotourl.link.TagName;
import gotourl.link.Tags;
import gotourl.link.code.DomainKey;
import gotourl.link.domain.NamedDomain;
import gotourl.link.service.LinkService;
import gotourl.link.url.UrlPolicy;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * Translates {@code findIfExists}. Unlike the native {@code reuse}, it ignores the title, and
 * returns only links that the caller can read.
 */
final class ExistingLinks {
  private ExistingLinks() {}

  /** Returns empty if the request always gets a new link. */
  static Optional<ReuseRule> rule(ShlinkCall call, ShlinkBody body, boolean hasSlug)
      throws ApiException {
    if (!body.flag("findIfExists").orElse(false) || !call.allows(Scope.READ)) {
      return Optional.empty();
    }
    LinkService links = call.services().links();
    String prefix =
        hasSlug ? "" : body.text("pathPrefix").map(ShortUrlFields::hyphenated).orElse("");
    DomainKey domain = domain(call, body).map(NamedDomain::domain).orElseGet(links::domain);
    return Optional.of(links.reuseRule(Equality.RESTRICTIONS).withPrefix(domain, prefix));
  }

  private static Optional<NamedDomain> domain(ShlinkCall call, ShlinkBody body)
      throws ApiException {
    return call.findDomain(body.text("domain").orElse(DomainKey.DEFAULT_NAME));
  }

  /**
   * Finds a link without using the quota. Returns empty for an invalid request too, so that the
   * creation reports what is wrong.
   */
  static Optional<Link> find(
      ShlinkCall call, ShlinkBody body, Optional<ShortUrlName> slug, ReuseRule rule)
      throws ApiException {
    LinkService links = call.services().links();
    Optional<NamedDomain> domain = domain(call, body);
    Optional<LinkSettings> settings = settings(body);
    if (domain.isEmpty()
        || settings.isEmpty()
        || !(links.check(body.requiredText("longUrl"))
            instanceof UrlPolicy.Accepted(String target))) {
      return Optional.empty();
    }
    CallerAccess access = call.client().access();
    Tags tags =
        Tags.of(
            ShortUrlFields.tags(call, body, List.of()).stream().map(TagName::ofStored).toList());
    LinkMetadata metadata = LinkMetadata.EMPTY.withOwner(access.user()).withTags(tags);
    var content = new LinkContent(target, settings.get(), metadata, access.author());
    return slug.isPresent()
        ? slug.get().find(call).filter(link -> rule.matches(link, content))
        : links.findReusable(domain.get().number(), content, rule);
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
}
