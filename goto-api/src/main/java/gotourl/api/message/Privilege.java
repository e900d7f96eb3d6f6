package gotourl.api.message;

import gotourl.access.Credential;
import gotourl.access.Scope;

/** Ranks callers, lowest first, so that none can use up what a more privileged one needs. */
public enum Privilege {
  READER(2),
  WRITER(1),
  ADMIN(0);

  private final int ranksAbove;

  Privilege(int ranksAbove) {
    this.ranksAbove = ranksAbove;
  }

  public static Privilege of(Credential credential) {
    if (credential.allows(Scope.ADMIN)) {
      return ADMIN;
    }
    return credential.allows(Scope.CREATE) || credential.allows(Scope.WRITE) ? WRITER : READER;
  }

  /** Returns how much of a shared limit this caller must leave free for the ranks above it. */
  public int reserve(int perRank) {
    return ranksAbove * perRank;
  }
}
