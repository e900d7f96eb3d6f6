package gotourl.store.embedded.table;

import gotourl.link.LinkContent;
import gotourl.link.LinkMetadata;
import gotourl.link.ReuseRule;
import gotourl.link.ReuseRule.Equality;
import gotourl.link.TagName;
import gotourl.link.Tags;
import gotourl.link.code.LinkKey;
import gotourl.link.code.SipHash;
import gotourl.owner.Owner;
import gotourl.store.embedded.record.NumberedTags;
import gotourl.store.embedded.record.TagTable;
import java.nio.ByteBuffer;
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

  /** Returns the chains that lead to a link, given the hash of its target. */
  List<long[]> ofLink(long target, LinkKey key, LinkContent content) {
    long[] all = byFields(start(target, Equality.SETTINGS, key.domain(), content), content);
    long restrictions = start(target, Equality.RESTRICTIONS, key.domain(), content);
    long[] anyTags = byCode(restrictions, Tags.NONE, key.code());
    Tags own = content.metadata().tags();
    return NumberedTags.isNone(own)
        ? List.of(all, anyTags)
        : List.of(all, anyTags, byCode(restrictions, own, key.code()));
  }

  /** Returns the chain that a request follows, given the hash of its target. */
  long[] ofRequest(long target, int domain, LinkContent content, ReuseRule rule) {
    return switch (rule.equality()) {
      case ALL_FIELDS, SETTINGS ->
          byFields(start(target, Equality.SETTINGS, domain, content), content);
      case RESTRICTIONS ->
          byCode(
              start(target, Equality.RESTRICTIONS, domain, content),
              content.metadata().tags(),
              rule.prefix());
    };
  }

  /** The tags and the author have their own steps, because a caller may be limited to them. */
  private long[] byFields(long settings, LinkContent content) {
    LinkMetadata metadata = content.metadata();
    long tagged = next(settings, of(metadata.tags()));
    long texts =
        of(
            metadata.typedTitle()
                + '\n'
                + metadata.note()
                + metadata.aliases()
                + metadata.externalId());
    long all = next(tagged, texts + metadata.importedVisits());
    return new long[] {settings, tagged, all, next(all, content.author())};
  }

  /** Each step adds one character of the code, because a request may ask for any prefix. */
  private long[] byCode(long restrictions, Tags wanted, String code) {
    long[] chain = new long[code.length() + 1];
    chain[0] = next(restrictions, of(wanted));
    for (int i = 0; i < code.length(); i++) {
      chain[i + 1] = next(chain[i], code.charAt(i));
    }
    return chain;
  }

  private long start(long target, Equality equality, int domain, LinkContent content) {
    int settings = equality.compared(content).settings().hashCode();
    return next(next(target, equality.hashCode()), ((long) domain << Integer.SIZE) + settings);
  }

  private long next(long previous, long value) {
    return hash.hash(ByteBuffer.allocate(2 * Long.BYTES).putLong(previous).putLong(value).array());
  }

  /** Hashes tags in any order, and by their numbers, which a rename keeps. */
  private long of(Tags some) {
    long sum = 0;
    for (TagName name : some.names()) {
      sum += next(0, tags.number(name).orElse(-1));
    }
    return sum;
  }

  private long of(String text) {
    return hash.hash(text.getBytes(StandardCharsets.UTF_8));
  }
}
