package gotourl.link.code;

/**
 * Identifies the domain that a link belongs to.
 *
 * @param number the domain's stored ID, or 0 for the default domain
 * @param foldsCase whether {@code /AbC} and {@code /abc} are the same link (fixed at creation)
 */
public record DomainKey(int number, boolean foldsCase) {

  /** The number of the default domain, which serves every host that has no domain of its own. */
  public static final int DEFAULT_NUMBER = 0;

  /** The name of the default domain. It cannot collide with a host name, which is lowercase. */
  public static final String DEFAULT_NAME = "DEFAULT";

  public static DomainKey ofDefault(boolean foldsCase) {
    return new DomainKey(DEFAULT_NUMBER, foldsCase);
  }
}
