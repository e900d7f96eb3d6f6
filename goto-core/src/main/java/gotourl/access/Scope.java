package gotourl.access;

import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** An operation that a credential permits. */
public enum Scope {
  /** Create links. */
  CREATE,
  /** Read links, their history and statistics. */
  READ,
  /** Edit and delete links. */
  WRITE,
  /** Everything above, plus managing API keys, domains and settings. */
  ADMIN;

  /** Returns the scope's name in the API. */
  public String label() {
    return name().toLowerCase(Locale.ROOT);
  }

  public static Optional<Scope> parse(String label) {
    return Stream.of(values()).filter(scope -> scope.label().equals(label)).findAny();
  }
}
