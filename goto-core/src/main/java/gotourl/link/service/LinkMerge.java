package gotourl.link.service;

import gotourl.link.Link;
import gotourl.link.LinkContent;
import gotourl.link.field.LinkField;
import gotourl.link.field.LinkPatch;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The three-way merge of a file's values into a link. Each field is compared with its <i>base</i>,
 * the value that the file had before.
 *
 * @param patch the values that only the file has changed
 * @param kept the fields that were changed only in Goto, and keep their values
 * @param conflicts the fields whose changes in the file are not applied, because they contradict a
 *     change in Goto
 */
public record LinkMerge(LinkPatch patch, Set<LinkField> kept, Set<LinkField> conflicts) {

  private static final List<LinkField> DATES =
      List.of(LinkField.VALID_SINCE, LinkField.VALID_UNTIL);

  /** Where a field was changed, if the file and the link have different values. */
  public enum Changed {
    IN_FILE,
    IN_GOTO,
    IN_BOTH;

    /** Compares the checksums of the base, the link's value and the file's value. */
    public static Changed of(int base, int link, int file) {
      return link == base ? IN_FILE : file == base ? IN_GOTO : IN_BOTH;
    }
  }

  /** Merges the fields in which {@code file} differs from the link. */
  public static LinkMerge of(Link link, LinkContent file, Map<LinkField, Changed> differences) {
    LinkPatch patch = LinkPatch.NONE;
    Set<LinkField> kept = EnumSet.noneOf(LinkField.class);
    Set<LinkField> conflicts = EnumSet.noneOf(LinkField.class);
    for (Map.Entry<LinkField, Changed> each : differences.entrySet()) {
      switch (each.getValue()) {
        case IN_FILE -> patch = patch.with(each.getKey(), each.getKey().get(file));
        case IN_GOTO -> kept.add(each.getKey());
        case IN_BOTH -> conflicts.add(each.getKey());
      }
    }
    if (DATES.stream().anyMatch(patch.fields()::contains)
        && patch.applyTo(link.content()).settings().endsBeforeItBegins()) {
      patch = patch.filter(field -> !DATES.contains(field));
      conflicts.addAll(DATES);
    }
    // An edit of a link that the file takes for active would have no effect in the trash.
    if (!patch.isEmpty()
        && !file.settings().trashed()
        && patch.applyTo(link.content()).settings().trashed()) {
      if (patch.fields().contains(LinkField.VALID_UNTIL) && link.wasTrashedForExpiry()) {
        patch = patch.with(LinkField.STATE, false);
        kept.remove(LinkField.STATE);
      } else {
        conflicts.add(LinkField.STATE);
      }
    }
    kept.removeAll(conflicts);
    return new LinkMerge(patch, kept, conflicts);
  }
}
