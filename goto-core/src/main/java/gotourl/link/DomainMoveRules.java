package gotourl.link;

import gotourl.link.code.CodeReference;
import gotourl.link.code.DomainKey;
import gotourl.link.code.LinkKey;
import gotourl.link.domain.DomainList;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/** The rules that a {@linkplain CodeChangeRules code change} adds when the domain changes too. */
public final class DomainMoveRules {

  private DomainMoveRules() {}

  /**
   * Returns the code of a link that moves without being given a new one. A link that returns from a
   * case-insensitive domain gets its earlier spelling back.
   */
  public static String keptCode(Link link, DomainKey from, DomainKey to) {
    LinkKey.Parsed current = new LinkKey.Valid(link.key());
    return link.otherKeys().reversed().stream()
        .filter(key -> key.domain() == to.number() && to.number() != from.number())
        .map(LinkKey::code)
        .filter(code -> LinkKey.parse(from, code).equals(current))
        .findFirst()
        .orElse(link.key().code());
  }

  /**
   * Returns the link with the privacy that it needs in another domain. A link of a private domain
   * must be private itself there, whether it moves or is reached through a previous code. A domain
   * that this server has not heard of yet counts as private.
   */
  public static Link asSeenFrom(DomainList domains, int domain, Link link) {
    int own = link.key().domain();
    return own == domain || (domains.of(own).isPresent() && !domains.isPrivate(own))
        ? link
        : link.withContent(link.content().withSettings(link.settings().withPrivate(true)));
  }

  /** Returns why the link cannot move to this key, or empty if it can. */
  public static Optional<String> obstacle(Link link, LinkKey to) {
    return to.domain() != link.key().domain()
            && link.allKeys().anyMatch(key -> isTooLong(key.code()))
        ? Optional.of(
            "one of the link's codes is longer than " + CodeReference.MAX_CODE_BYTES + " bytes")
        : Optional.empty();
  }

  /** Returns whether a code is too long to be a previous code of a link in another domain. */
  public static boolean isTooLong(String code) {
    return code.getBytes(StandardCharsets.UTF_8).length > CodeReference.MAX_CODE_BYTES;
  }
}
