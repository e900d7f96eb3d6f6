package gotourl.api.endpoint;

import static java.util.stream.Collectors.toUnmodifiableSet;

import gotourl.access.Credential;
import gotourl.access.Scope;
import gotourl.api.message.AccessDenied;
import gotourl.api.message.ApiException;
import gotourl.api.message.Problem;
import gotourl.link.TagName;
import java.util.Set;

/**
 * A caller's limits on owners, tags and domains. Handlers cannot see this type. They get views from
 * {@link CallerAccess} that have already applied it.
 *
 * @param tags a link must have one of these tags, unless the set is empty
 */
record CallerLimits(Credential credential, Set<TagName> tags) {

  CallerLimits(Credential credential) {
    this(
        credential,
        credential.limits().tags().stream().map(TagName::ofStored).collect(toUnmodifiableSet()));
  }

  boolean hasTags() {
    return !tags.isEmpty();
  }

  /** Returns the names of the domains that the caller is limited to, or an empty set. */
  Set<String> domains() {
    return credential.limits().domains();
  }

  boolean hasDomains() {
    return !domains().isEmpty();
  }

  boolean allowsDomain(String name) {
    return credential.limits().allowsDomain(name);
  }

  /** Returns whether the caller has all of these domains. An empty set stands for every domain. */
  boolean allowsDomains(Set<String> names) {
    return credential.limits().allowsDomains(names);
  }

  boolean hasTagsOrDomains() {
    return hasTags() || hasDomains();
  }

  /**
   * Returns whether the caller is a user who is limited to domains, or their personal key. Such a
   * caller gets their own part of some lists that are refused to a limited API key.
   */
  boolean isLimitedUser() {
    return hasDomains() && credential.ownership().user().isUser();
  }

  /** Returns the domain names of a {@linkplain #isLimitedUser limited user}, or an empty set. */
  Set<String> userDomains() {
    return isLimitedUser() ? domains() : Set.of();
  }

  boolean seesOnlyOwnLinks() {
    return credential.ownership().seesOnlyOwnLinks();
  }

  boolean changesOnlyOwnLinks() {
    return credential.ownership().changesOnlyOwnLinks();
  }

  boolean seesAllLinks() {
    return !hasTagsOrDomains() && !seesOnlyOwnLinks();
  }

  boolean changesAllLinks() {
    return credential.allows(Scope.WRITE) && !hasTagsOrDomains() && !changesOnlyOwnLinks();
  }

  /** Returns whether no limit on tags or domains hides a link that has this tag. */
  boolean covers(TagName tag) {
    return !hasDomains() && (tags.isEmpty() || tags.contains(tag));
  }

  void refuseMember() throws ApiException {
    if (changesOnlyOwnLinks()) {
      throw new ApiException(
          Problem.FORBIDDEN,
          "Only an editor or an admin can do this, because it concerns other people's links too.");
    }
  }

  void refuseTags() throws ApiException {
    if (hasTags()) {
      throw AccessDenied.limited();
    }
  }

  void refuseTagsOrDomains() throws ApiException {
    if (hasTagsOrDomains()) {
      throw exceeded();
    }
  }

  /** Refuses an API key that is limited to tags or domains, but not a limited user. */
  void refuseLimitedKey() throws ApiException {
    if (!isLimitedUser()) {
      refuseTagsOrDomains();
    }
  }

  /** Returns the error for a request that concerns links outside the caller's tags or domains. */
  ApiException exceeded() {
    return isLimitedUser()
        ? new ApiException(
            Problem.FORBIDDEN,
            "Your account is limited to certain domains, and this request concerns all domains. Ask an admin.")
        : AccessDenied.limited();
  }
}
