package gotourl.link;

import java.security.SecureRandom;

/** Hashes the passwords of links with almost no work, for tests that are about something else. */
public final class QuickLinkPasswords {

  private QuickLinkPasswords() {}

  public static Passwords create() {
    return new Passwords(new SecureRandom(), 1, 1);
  }
}
