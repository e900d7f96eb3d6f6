package gotourl.link;

import gotourl.link.code.DomainKey;
import gotourl.link.code.LinkKey;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * The rules for a link's aliases, which are further codes in the same domain. Like a previous code
 * ({@link CodeChangeRules}), each alias is stored as a link of its own that points to the current
 * code. It redirects only while that link lists it. {@code AliasWriter} saves the changes.
 */
public final class Aliases {

  public sealed interface Checked {}

  /** The link's content with the normalized aliases. */
  public record Valid(LinkContent content) implements Checked {}

  /** Nothing was changed. {@code reason} continues a sentence that starts with "The aliases". */
  public record Refused(String reason) implements Checked, Shortened, Edited {}

  /** Nothing was changed, because the code belongs to another link. */
  public record Taken(LinkKey alias) implements Shortened, Edited {}

  private Aliases() {}

  /**
   * Validates the complete list of aliases for a link, and drops duplicates.
   *
   * @param code the link's own code, or an empty string if it has yet to be generated
   */
  public static Checked check(
      DomainKey domain, String code, LinkContent content, List<String> requested) {
    LinkMetadata metadata = content.metadata();
    LinkKey.Parsed own = LinkKey.parse(domain, code);
    Set<String> aliases = new LinkedHashSet<>();
    for (String text : requested) {
      switch (LinkKey.parse(domain, text)) {
        case LinkKey.Invalid(LinkKey.Fault fault) -> {
          return mustNotInclude(text, fault.message());
        }
        case LinkKey.Valid valid when valid.equals(own) -> {
          return mustNotInclude(text, "it is the link's own short code");
        }
        case LinkKey.Valid(LinkKey key) when metadata.previousCodes().contains(key.code()) -> {
          return mustNotInclude(text, "it is already a previous code of the link");
        }
        case LinkKey.Valid(LinkKey key) -> aliases.add(key.code());
      }
    }
    if (aliases.size() + metadata.previousCodes().size() > LinkMetadata.MAX_PREVIOUS_CODES) {
      return new Refused(
          "must have at most "
              + LinkMetadata.MAX_PREVIOUS_CODES
              + " items, including the link's previous codes");
    }
    return new Valid(content.withMetadata(metadata.withAliases(List.copyOf(aliases))));
  }

  /**
   * Validates the aliases in an edit that leaves the link under the key {@code to}. A code change
   * cannot also change the aliases, because no single write would decide the outcome of both. It
   * can make an alias the link's code, though.
   */
  public static Checked checkEdit(
      DomainKey domain, Link link, LinkKey to, LinkContent edited, List<String> requested) {
    Checked checked = check(domain, link.key().code(), edited, requested);
    if (to.equals(link.key()) || !(checked instanceof Valid(LinkContent content))) {
      return checked;
    }
    return aliasesExcept(to, content).equals(aliasesExcept(to, edited))
        ? new Valid(edited)
        : new Refused("cannot be changed together with the short code; make two separate changes");
  }

  private static List<String> aliasesExcept(LinkKey key, LinkContent content) {
    return content.metadata().aliases().stream().filter(code -> !code.equals(key.code())).toList();
  }

  private static Refused mustNotInclude(String alias, String reason) {
    return new Refused("must not include \"" + alias + "\": " + reason);
  }
}
