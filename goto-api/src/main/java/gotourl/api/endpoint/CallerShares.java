package gotourl.api.endpoint;

import gotourl.api.message.AccessDenied;
import gotourl.api.message.ApiException;
import gotourl.api.message.Problem;
import gotourl.link.Link;
import gotourl.link.TagName;
import gotourl.link.TagStore;
import gotourl.link.document.Share;
import gotourl.link.document.Shares;
import gotourl.owner.Owner;
import java.util.List;

/**
 * The shares that one caller may manage. The methods that return a subject throw unless the caller
 * can see all of it. Methods may block.
 */
public record CallerShares(CallerAccess access, CallerLimits limits, Shares shares) {

  /** A member's share ends when the link is given away, if the member would no longer see it. */
  public Share.OfLink ofLink(Link link, String domain) {
    Owner owner = limits.seesOnlyOwnLinks() ? link.owner() : Owner.NONE;
    return new Share.OfLink(domain, link.key().code(), link.created(), owner);
  }

  public Share.OfTag ofTag(String name) throws ApiException {
    TagName tag = CallerTags.parse(name);
    limits.refuseMember();
    if (!limits.covers(tag)) {
      throw limits.exceeded();
    }
    return access.links().tags().all().stream()
        .map(TagStore.Tag::name)
        .filter(tag::equals)
        .findFirst()
        .map(Share.OfTag::new)
        .orElseThrow(AccessDenied::noSuchTag);
  }

  public Share.OfDomain ofDomain(String name) throws ApiException {
    limits.refuseMember();
    limits.refuseTags();
    return access
        .findDomain(name)
        .map(domain -> new Share.OfDomain(domain.name()))
        .orElseThrow(() -> new ApiException(Problem.NOT_FOUND, "There is no such domain."));
  }

  /** Any link can get clicks with a campaign, so the caller needs access to all links. */
  public Share.OfCampaign ofCampaign(String name) throws ApiException {
    limits.refuseMember();
    limits.refuseTagsOrDomains();
    return new Share.OfCampaign(name);
  }

  /** Lists the shares of a tag. A member gets none, and so does not learn which tags exist. */
  public List<Share> withTag(String name) throws ApiException {
    if (limits.changesOnlyOwnLinks()) {
      return List.of();
    }
    Share.OfTag subject = ofTag(name);
    return shares.all().stream().filter(share -> subject.equals(share.subject())).toList();
  }

  /** Returns whether the caller may list and revoke the shares of a subject. */
  public boolean manages(Share.Subject subject) {
    return limits.changesAllLinks()
        || switch (subject) {
          case Share.OfLink shared ->
              shares.link(shared).filter(access.links()::mayChange).isPresent();
          case Share.OfTag(TagName tag) -> !limits.changesOnlyOwnLinks() && limits.covers(tag);
          case Share.OfDomain(String name) ->
              !limits.changesOnlyOwnLinks()
                  && !limits.hasTags()
                  && access.findDomain(name).isPresent();
          case Share.OfCampaign _ -> false;
        };
  }
}
