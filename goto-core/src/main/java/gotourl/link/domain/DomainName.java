package gotourl.link.domain;

import gotourl.link.url.HostParser;
import gotourl.link.url.InvalidUrlException;
import java.util.Optional;

/**
 * Normalizes domain names to lowercase ASCII without a trailing dot. The port is not part of the
 * name, because the server responds the same way on all its ports.
 */
public final class DomainName {

  public static final int MAX_CHARS = 253;

  private DomainName() {}

  /** Normalizes a host, or returns empty if it is not a valid domain name. */
  public static Optional<String> parse(String host) {
    try {
      String name = withoutDot(HostParser.parse(host));
      return isName(name) ? Optional.of(name) : Optional.empty();
    } catch (InvalidUrlException fault) {
      return Optional.empty();
    }
  }

  public static String withoutDot(String host) {
    return host.endsWith(".") ? host.substring(0, host.length() - 1) : host;
  }

  /** Returns whether the text is a valid lowercase ASCII host name. */
  private static boolean isName(String name) {
    if (name.isEmpty() || name.length() > MAX_CHARS) {
      return false;
    }
    boolean labelIsEmpty = true;
    for (int i = 0; i < name.length(); i++) {
      char c = name.charAt(i);
      boolean isDot = c == '.';
      if (isDot ? labelIsEmpty : !isPlain(c)) {
        return false;
      }
      labelIsEmpty = isDot;
    }
    return !labelIsEmpty;
  }

  private static boolean isPlain(char c) {
    return (c >= 'a' && c <= 'z') || (c >= '0' && c <= '9') || c == '-' || c == '_';
  }

  /**
   * Extracts the lowercase domain name from a Host header, without port and trailing dot. An
   * invalid header yields a string that matches no domain.
   */
  public static String ofAuthority(CharSequence authority) {
    int end = authority.length();
    for (int i = end - 1; i >= 0 && authority.charAt(i) != ']'; i--) {
      if (authority.charAt(i) == ':') {
        end = i;
      }
    }
    if (end > 1 && authority.charAt(end - 1) == '.') {
      end--;
    }
    StringBuilder name = new StringBuilder(end);
    for (int i = 0; i < end; i++) {
      char c = authority.charAt(i);
      name.append(c >= 'A' && c <= 'Z' ? (char) (c + 0x20) : c);
    }
    return name.toString();
  }
}
