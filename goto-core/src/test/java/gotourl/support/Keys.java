package gotourl.support;

import gotourl.link.code.DomainKey;
import gotourl.link.code.LinkKey;

/** Keys that a test knows to be good. */
public final class Keys {

  private Keys() {}

  /** The key of this code in the default domain, which does not fold. */
  public static LinkKey key(String code) {
    return key(DomainKey.ofDefault(false), code);
  }

  /** The key of this code. */
  public static LinkKey key(DomainKey domain, String code) {
    return switch (LinkKey.parse(domain, code)) {
      case LinkKey.Valid(LinkKey key) -> key;
      case LinkKey.Invalid(LinkKey.Fault fault) ->
          throw new IllegalArgumentException(code + ": " + fault);
    };
  }
}
