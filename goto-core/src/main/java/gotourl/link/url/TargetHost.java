package gotourl.link.url;

/**
 * The host of a target, serialized according to the URL standard and without a trailing dot.
 *
 * @param name a lowercase ASCII name, a dotted IPv4 address, or an IPv6 address in brackets
 */
public record TargetHost(String name) {

  public sealed interface Parsed {}

  public record Valid(TargetHost host) implements Parsed {}

  /** The text is not a valid host; {@code reason} is a message for users. */
  public record Invalid(String reason) implements Parsed {}

  private static final String ALL_BELOW = "*.";

  /**
   * Parses a host in any form that is valid in a URL. An IPv6 address may also be written without
   * brackets.
   */
  public static Parsed parse(String text) {
    try {
      String name = normalize(isBareIpv6(text) ? "[" + text + "]" : text);
      if (name.startsWith(ALL_BELOW) || text.startsWith(ALL_BELOW)) {
        return new Invalid("Remove the *. prefix. A host already includes its subdomains.");
      }
      return name.isEmpty() || name.startsWith(".") || name.contains("..")
          ? new Invalid("The host name has a misplaced dot.")
          : new Valid(new TargetHost(name));
    } catch (InvalidUrlException fault) {
      return new Invalid(fault.sentence());
    }
  }

  /** Parses a host, or the host of a URL with or without a scheme. */
  public static Parsed parseHostOrUrl(String input) {
    String text = input.strip();
    Parsed bare = parse(text);
    if (bare instanceof Valid) {
      return bare;
    }
    String url = text.matches("[^/?#]+://.*") ? text : "https://" + text;
    Parsed ofUrl = HostSet.hostOf(url).orElse(bare);
    return ofUrl instanceof Valid(TargetHost host) ? parse(host.name) : ofUrl;
  }

  /** Parses a host and removes its trailing dots, which can reveal an IPv4 address. */
  static String normalize(String text) throws InvalidUrlException {
    String parsed = HostParser.parse(text);
    String name = withoutDots(parsed);
    return name.isEmpty() || name.equals(parsed) ? name : HostParser.parse(name);
  }

  private static boolean isBareIpv6(String text) {
    return !text.startsWith("[") && text.indexOf(':') != text.lastIndexOf(':');
  }

  /** Removes trailing dots (the DNS root), which do not change how a name resolves. */
  static String withoutDots(String name) {
    int end = name.length();
    while (end > 0 && name.charAt(end - 1) == '.') {
      end--;
    }
    return name.substring(0, end);
  }
}
