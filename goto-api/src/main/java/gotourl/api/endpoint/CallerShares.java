package gotourl.api.endpoint;

import gotourl.api.message.AccessDenied;
import gotourl.api.message.ApiException;
import gotourl.api.message.Problem;
import gotourl.link.Link;
import gotourl.link.TagName;
import gotourl.link.TagStore;
import gotourl.link.code.DomainKey;
import gotourl.link.document.Share;
import gotourl.link.document.ShareHandover;
import gotourl.link.document.Shares;
import gotourl.owner.Owner;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * The shares that one caller may manage. The methods that return a subject throw unless the caller
 * can see all of it within its domains. Methods may block.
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
    if (!coversSubject(new Share.OfTag(tag))) {
      throw AccessDenied.limited();
    }
    if (limits.hasDomains() && !access.tags().exists(tag, _ -> {})) {
      throw AccessDenied.noSuchTag();
    }
    return access.links().tags().all().stream()
        .map(TagStore.Tag::name)
        .filter(tag::equals)
        .findFirst()
        .map(Share.OfTag::new)
        .orElseThrow(AccessDenied::noSuchTag);
  }

  /** Returns a subject that can select any link. */
  public Share.Subject ofAnyLink(Share.Subject subject) throws ApiException {
    limits.refuseMember();
    limits.refuseTags();
    return subject;
  }

  /** Returns the domains of a new share: the chosen ones, or else the caller's limit. */
  public Set<String> domains(Set<String> chosen) throws ApiException {
    Set<String> names = new HashSet<>();
    for (String name : chosen) {
      names.add(
          access
              .findDomain(name)
              .orElseThrow(() -> new ApiException(Problem.NOT_FOUND, "There is no such domain."))
              .name());
    }
    if (chosen.isEmpty() && limits.hasDomains()) {
      access.domains().forEach(domain -> names.add(domain.name()));
    }
    if (!limits.allowsDomains(names)) {
      throw limits.exceeded(); // All of the caller's domains have been deleted.
    }
    return names;
  }

  /** Lists the shares of a tag, without telling a member or a limited user which tags exist. */
  public List<Share> withTag(String name) throws ApiException {
    Share.OfTag subject =
        limits.changesOnlyOwnLinks() || limits.hasDomains()
            ? new Share.OfTag(CallerTags.parse(name))
            : ofTag(name);
    return shares.all().stream().filter(share -> subject.equals(share.subject())).toList();
  }

  /** Returns whether the caller may list and revoke a share. */
  public boolean manages(Share share) {
    return (limits.allowsDomains(share.domains()) && coversSubject(share.subject()))
        || (share.subject() instanceof Share.OfLink shared
            && share.retainDomains(limits::allowsDomain).isPresent()
            && shares.link(shared).filter(access.links()::mayChange).isPresent());
  }

  /** Plans a handover, which moves only the shares that the caller manages. */
  public ShareHandover handover(Owner from, Owner to) {
    return new ShareHandover(shares, from, to, this::manages, access.links()::canAccess);
  }

  private boolean coversSubject(Share.Subject subject) {
    return !limits.changesOnlyOwnLinks()
        && (!limits.hasTags()
            || (subject instanceof Share.OfTag(TagName tag) && limits.tags().contains(tag)));
  }

  /** Removes the names and codes of hidden domains from a share that the caller manages. */
  public Share visiblePart(Share share) {
    Share visible = share.retainDomains(limits::allowsDomain).orElseThrow();
    return share.subject() instanceof Share.OfLink link && !limits.allowsDomain(link.domain())
        ? visible.withSubject(
            new Share.OfLink(DomainKey.DEFAULT_NAME, "?", link.created(), link.owner()))
        : visible;
  }
}
