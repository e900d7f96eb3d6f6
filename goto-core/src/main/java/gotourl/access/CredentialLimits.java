package gotourl.access;

import java.util.Set;

/**
 * Restricts which links a credential can access and how many it can create.
 *
 * @param domains the accessible domains, or empty for all domains
 * @param tags a link must have one of these tags to be accessible, unless the set is empty
 * @param creationsPerHour the hourly link quota, or {@link #NO_QUOTA}
 */
public record CredentialLimits(Set<String> domains, Set<String> tags, int creationsPerHour) {

  /** The value of {@link #creationsPerHour} for no limit. */
  public static final int NO_QUOTA = 0;

  public static final CredentialLimits NONE = new CredentialLimits(Set.of(), Set.of(), NO_QUOTA);

  public CredentialLimits {
    domains = Set.copyOf(domains);
    tags = Set.copyOf(tags);
  }

  /** Returns the limits of a user, who has neither tags nor a quota. */
  public static CredentialLimits ofDomains(Set<String> domains) {
    return domains.isEmpty() ? NONE : new CredentialLimits(domains, Set.of(), NO_QUOTA);
  }

  /** Returns whether these limits allow all of some domains. An empty set means every domain. */
  public boolean allowsDomains(Set<String> names) {
    return domains.isEmpty() || (!names.isEmpty() && domains.containsAll(names));
  }

  public boolean allowsDomain(String name) {
    return domains.isEmpty() || domains.contains(name);
  }

  public boolean allowsTags(Set<String> linkTags) {
    return tags.isEmpty() || linkTags.stream().anyMatch(tags::contains);
  }
}
