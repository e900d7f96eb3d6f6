package gotourl.access;

import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What a user may do. */
public enum Role {
  /** Reads links and statistics. */
  VIEWER,
  /** Creates links, and edits and deletes their own links and their groups' links. */
  MEMBER,
  /** Creates, edits and deletes all links. */
  EDITOR,
  /** Also manages users, API keys, domains and the server. */
  ADMIN;

  public Set<Scope> scopes() {
    return switch (this) {
      case VIEWER -> Set.of(Scope.READ);
      case MEMBER, EDITOR -> Set.of(Scope.CREATE, Scope.READ, Scope.WRITE);
      case ADMIN -> Set.of(Scope.ADMIN);
    };
  }

  /** Returns the part of these scopes that the role permits. */
  public Set<Scope> limit(Set<Scope> wanted) {
    if (this == ADMIN) {
      return wanted;
    }
    return wanted.contains(Scope.ADMIN)
        ? scopes()
        : wanted.stream().filter(scopes()::contains).collect(Collectors.toSet());
  }

  /** Returns the role's name in the API and in storage. */
  public String label() {
    return name().toLowerCase(Locale.ROOT);
  }

  public static Optional<Role> parse(String label) {
    return Stream.of(values()).filter(role -> role.label().equals(label)).findAny();
  }
}
