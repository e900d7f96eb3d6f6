package gotourl.access;

import java.security.SecureRandom;
import java.time.InstantSource;

/** Provides fast, weak hashing of user passwords, for tests that do not test the hashing. */
public final class QuickUserPasswords {

  /** The minimum that Argon2 allows. */
  private static final int MEMORY_KIB = 8;

  private QuickUserPasswords() {}

  public static AccessServices accessServices(CredentialStore store, InstantSource clock) {
    return new AccessServices(store, clock, new SecureRandom(), MEMORY_KIB);
  }
}
