package gotourl.link.apply;

import gotourl.link.LinkContent;
import gotourl.link.code.LinkKey;
import gotourl.link.field.LinkField;
import java.util.List;
import java.util.Set;

/**
 * One link of the file, as the server would store it. Its password is the hash that the link or its
 * base has, if one of those matches.
 *
 * @param omitted those of the {@link #OPTIONAL} fields that the file says nothing about
 */
public record ApplyEntry(LinkKey key, LinkContent content, Set<LinkField> omitted) {

  /** The fields that keep their values if the file omits them. The others get their defaults. */
  public static final Set<LinkField> OPTIONAL =
      Set.of(LinkField.PASSWORD, LinkField.PRIVATE, LinkField.OWNER);

  ApplyEntry withAliases(List<String> aliases) {
    return new ApplyEntry(key, LinkField.ALIASES.restore(content, aliases), omitted);
  }
}
