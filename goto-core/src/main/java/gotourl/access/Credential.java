package gotourl.access;

import java.util.Set;

/**
 * The identity and permissions of an API key or a user.
 *
 * @param number a unique number that is never reused, because link history refers to it
 * @param limits the links that the key can access, and its quota
 * @param isSignedInUser whether this is a {@link User} who has signed in as a person rather than
 *     with an API key, and who may therefore manage their account
 */
public record Credential(
    int number,
    String name,
    Set<Scope> scopes,
    CredentialLimits limits,
    Ownership ownership,
    boolean isSignedInUser) {

  public Credential {
    scopes = Set.copyOf(scopes);
  }

  public Credential(int number, String name, Set<Scope> scopes, CredentialLimits limits) {
    this(number, name, scopes, limits, Ownership.NONE, false);
  }

  /** Returns whether the credential has this scope. The admin scope includes all others. */
  public boolean allows(Scope scope) {
    return scopes.contains(scope) || scopes.contains(Scope.ADMIN);
  }
}
