package gotourl.link.service;

import java.security.SecureRandom;

/** Provides fast, weak hashing of link passwords, for tests that do not test the hashing. */
public final class QuickLinkPasswords {

  private QuickLinkPasswords() {}

  public static Passwords create() {
    return new Passwords(new SecureRandom(), 1, 1);
  }
}
