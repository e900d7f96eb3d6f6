package gotourl.config;

/**
 * The sources of settings, highest precedence first. The order also decides between settings that
 * exclude each other, such as a server and a data directory.
 */
public enum Precedence {
  FLAG,
  ENVIRONMENT,
  /** The file that {@code -config} names. */
  FILE,
  /** The setting was not specified, so its default applies. */
  DEFAULT;

  /** Returns whether this source has strictly higher precedence than the other. */
  public boolean winsOver(Precedence other) {
    return compareTo(other) < 0;
  }
}
