package gotourl.link.service;

import gotourl.link.ExternalId;
import java.util.Optional;
import java.util.Set;

/**
 * The versions of a link that a caller is willing to change, as in {@code If-Match}.
 *
 * @param any whether any version is accepted
 * @param seen the accepted versions if {@code any} is false
 * @param id the external ID that the link must still have
 */
public record VersionMatch(boolean any, Set<Integer> seen, Optional<ExternalId> id) {

  public static final VersionMatch ANY = new VersionMatch(true, Set.of(), Optional.empty());

  public VersionMatch {
    seen = Set.copyOf(seen);
  }

  public static VersionMatch of(Set<Integer> seen) {
    return new VersionMatch(false, seen, Optional.empty());
  }

  public boolean matches(int version) {
    return any || seen.contains(version);
  }

  /** Returns a match that also fails once the code no longer has the link with this ID. */
  public VersionMatch having(ExternalId wanted) {
    return new VersionMatch(any, seen, Optional.of(wanted));
  }
}
