package gotourl.link.service;

import java.util.Set;

/**
 * The versions of a link that a caller is willing to change, as in {@code If-Match}.
 *
 * @param any whether any version is accepted
 * @param seen the accepted versions if {@code any} is false
 */
public record VersionMatch(boolean any, Set<Integer> seen) {

  public static final VersionMatch ANY = new VersionMatch(true, Set.of());

  public VersionMatch {
    seen = Set.copyOf(seen);
  }

  public static VersionMatch of(Set<Integer> seen) {
    return new VersionMatch(false, seen);
  }

  public boolean matches(int version) {
    return any || seen.contains(version);
  }
}
