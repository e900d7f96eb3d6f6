package gotourl.acme;

/** Checks whether a public certificate authority can issue a certificate for a host name. */
public final class PublicName {

  private static final String LOCALHOST = "localhost";

  private PublicName() {}

  /** Returns whether the host has a dot and is not an IP address or a localhost subdomain. */
  public static boolean isPublic(String host) {
    String last = host.substring(host.lastIndexOf('.') + 1);
    return host.length() > last.length()
        && !host.startsWith("[")
        && !last.equals(LOCALHOST)
        // Exclude IPv4 addresses. They end with a number, whereas no top-level domain is numeric.
        && !last.chars().allMatch(c -> c >= '0' && c <= '9');
  }
}
