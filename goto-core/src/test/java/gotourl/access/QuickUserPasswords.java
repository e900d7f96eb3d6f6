package gotourl.access;

import java.security.SecureRandom;
import java.time.InstantSource;

/** Hashes the passwords of users with almost no work, for tests that are about something else. */
public final class QuickUserPasswords {

  /** The least that Argon2 allows. */
  private static final int MEMORY_KIB = 8;

  private QuickUserPasswords() {}

  public static ApiKeyService secretService(CredentialStore store, InstantSource clock) {
    return new ApiKeyService(store, clock, new SecureRandom(), MEMORY_KIB);
  }
}
