package gotourl.access;

import gotourl.access.Ownership.Limit;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The permissions that a role or a line of {@link UserScopes} gives.
 *
 * @param limit the strictest limit that can apply. A setting decides whether reads are limited.
 */
record Grant(Set<Scope> scopes, Limit limit) {

  static final Grant NONE = of(Set.of());

  Grant {
    scopes = Set.copyOf(scopes);
  }

  static Grant of(Set<Scope> scopes) {
    return new Grant(scopes, Limit.NONE);
  }

  static Grant of(Role role) {
    return new Grant(role.scopes(), role == Role.MEMBER ? Limit.CHANGES_AND_READS : Limit.NONE);
  }

  boolean isEmpty() {
    return scopes.isEmpty();
  }

  /** Returns what either grant permits. */
  Grant union(Grant other) {
    Set<Scope> all = new HashSet<>(scopes);
    all.addAll(other.scopes);
    if (limit == other.limit) {
      return new Grant(all, limit);
    }
    if (changesAllLinks() || other.changesAllLinks()) {
      return of(all);
    }
    return new Grant(
        all, readsAllLinks() || other.readsAllLinks() ? Limit.CHANGES : Limit.CHANGES_AND_READS);
  }

  /** Returns what both grants permit. */
  Grant intersection(Grant other) {
    return new Grant(
        scopes.contains(Scope.ADMIN)
            ? other.scopes
            : scopes.stream().filter(other::allows).collect(Collectors.toSet()),
        Collections.max(List.of(limit, other.limit)));
  }

  /** Removes the admin scope for a user who is limited to domains, and could lift that limit. */
  Grant cappedFor(UserProfile user) {
    return user.isLimited() ? intersection(of(Role.EDITOR)) : this;
  }

  /** Returns the lowest role that includes these permissions. */
  Role role() {
    if (scopes.contains(Scope.ADMIN)) {
      return Role.ADMIN;
    }
    if (changesAllLinks()) {
      return Role.EDITOR;
    }
    return allows(Scope.CREATE) || allows(Scope.WRITE) ? Role.MEMBER : Role.VIEWER;
  }

  private boolean allows(Scope scope) {
    return scopes.contains(scope) || scopes.contains(Scope.ADMIN);
  }

  private boolean changesAllLinks() {
    return allows(Scope.WRITE) && limit == Limit.NONE;
  }

  private boolean readsAllLinks() {
    return allows(Scope.READ) && limit != Limit.CHANGES_AND_READS;
  }
}
