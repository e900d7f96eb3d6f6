package gotourl.store.embedded;

import gotourl.link.LinkContent;
import gotourl.link.LinkMetadata;
import gotourl.link.ReuseRule;
import gotourl.link.ReuseRule.Equality;
import gotourl.link.Tags;
import gotourl.link.code.SipHash;
import gotourl.owner.Owner;
import java.nio.charset.StandardCharsets;
import java.util.List;

/**
 * Computes the hashes of the {@link ReuseIndex}. Besides the hash of its target, a link has chains
 * of hashes, in which each covers more fields than the one before. Each {@link Equality} has a
 * chain that starts with the fields that it compares.
 */
record ReuseKeys(SipHash hash, TagTable tags) {

  /** Includes the owner, because no rule accepts another user's link. */
  long ofTarget(LinkContent content) {
    Owner owner = content.metadata().owner();
    return of(owner.isNone() ? content.target() : content.target() + ' ' + owner.text());
  }

  /** Returns the chains that lead to a link. */
  List<long[]> ofLink(int domain, String code, LinkContent content) {
    long[] all = byFields(domain, content);
    long[] anyTags = byRestrictions(domain, content, Tags.NONE, code);
    Tags own = content.metadata().tags();
    return NumberedTags.isNone(own)
        ? List.of(all, anyTags)
        : List.of(all, anyTags, byRestrictions(domain, content, own, code));
  }

  /** Returns the chain that a request follows. */
  long[] ofRequest(int domain, LinkContent content, ReuseRule rule) {
    return switch (rule.equality()) {
      case ALL_FIELDS, SETTINGS -> byFields(domain, content);
      case RESTRICTIONS ->
          byRestrictions(domain, content, content.metadata().tags(), rule.prefix());
    };
  }

  /** The tags and the author have their own steps, because a caller may be limited to them. */
  private long[] byFields(int domain, LinkContent content) {
    LinkMetadata metadata = content.metadata();
    long settings = start(Equality.SETTINGS, domain, content);
    long tagged = of(settings + numbers(metadata.tags()));
    long all =
        of(
            List.of(
                    tagged,
                    metadata.typedTitle(),
                    metadata.note(),
                    metadata.importedVisits(),
                    metadata.aliases())
                .toString());
    return new long[] {settings, tagged, all, of(all + " " + content.author())};
  }

  /** Each step adds one character of the code, because a request may ask for any prefix. */
  private long[] byRestrictions(int domain, LinkContent content, Tags wanted, String code) {
    long[] chain = new long[code.length() + 1];
    chain[0] = of(start(Equality.RESTRICTIONS, domain, content) + numbers(wanted));
    for (int i = 0; i < code.length(); i++) {
      chain[i + 1] = of(chain[i] + " " + (int) code.charAt(i));
    }
    return chain;
  }

  private long start(Equality equality, int domain, LinkContent content) {
    int settings = equality.compared(content).settings().hashCode();
    return of(ofTarget(content) + " " + equality + " " + domain + " " + settings);
  }

  /** Lists tags by their numbers, which a rename keeps. */
  private String numbers(Tags some) {
    return some.names().stream()
        .map(name -> tags.number(name).orElse(-1))
        .sorted()
        .toList()
        .toString();
  }

  private long of(String text) {
    return hash.hash(text.getBytes(StandardCharsets.UTF_8));
  }
}
