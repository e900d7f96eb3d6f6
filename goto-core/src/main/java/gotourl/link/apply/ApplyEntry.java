package gotourl.link.apply;

import gotourl.link.LinkContent;
import gotourl.link.apply.ApplyPlan.Difference;
import gotourl.link.code.LinkKey;
import gotourl.link.field.ApplyValues;
import gotourl.link.field.Checksums;
import gotourl.link.field.LinkField;
import gotourl.link.field.LinkPatch;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * One link of the file, as the server would store it. Its password is the hash that the link or its
 * base has, if one of those matches.
 *
 * @param omitted the {@link #OPTIONAL} fields that the file says nothing about
 */
public record ApplyEntry(LinkKey key, LinkContent content, Set<LinkField> omitted) {

  /** The fields that an entry can have. {@code hasPassword} only demands that there is one. */
  public static final List<LinkField> FIELDS =
      LinkField.ALL.stream()
          .filter(field -> field.access().allowsCreate() || field == LinkField.HAS_PASSWORD)
          .filter(field -> field.access() != LinkField.Access.CREATE_OPTION)
          .toList();

  /** The fields that keep their values if the file omits them. The others get their defaults. */
  public static final Set<LinkField> OPTIONAL =
      Set.of(LinkField.PASSWORD, LinkField.PRIVATE, LinkField.OWNER);

  /** Returns the values of a new link that differ from the defaults. */
  public List<Difference> creation() {
    return LinkPatch.between(LinkContent.to(""), content).fields().stream()
        .map(field -> new Difference(field, null, field.get(content)))
        .toList();
  }

  /** Returns the base that a link gets from this entry. */
  public ApplyValues values() {
    Map<LinkField, Integer> checksums = Checksums.of(content);
    OPTIONAL.forEach(field -> checksums.putIfAbsent(field, Checksums.DEFAULT));
    checksums.keySet().removeAll(omitted);
    return new ApplyValues(ApplyValues.checksum(key), checksums, content.settings().password());
  }

  ApplyEntry withAliases(List<String> aliases) {
    return new ApplyEntry(key, LinkField.ALIASES.restore(content, aliases), omitted);
  }
}
