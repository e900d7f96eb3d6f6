package gotourl.link.apply;

import gotourl.link.Link;
import gotourl.link.field.LinkField;
import gotourl.link.service.LinkEdit;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What a run does to one link. Nothing may be saved if there is a conflict.
 *
 * @param changes the values that only the file has changed
 * @param kept the values that were changed only on the server
 * @param enabled the aliases and previous codes to enable before the edits
 * @param deleted the previous codes to delete after the edits
 * @param edits the edits to save in this order. Each saves the base of what it writes, so that the
 *     next run completes an interrupted one.
 */
public record ApplyPlan(
    List<Difference> changes,
    List<Difference> kept,
    List<Difference> conflicts,
    List<Link> enabled,
    List<Link> deleted,
    List<LinkEdit> edits) {

  /**
   * The values of a field in the link and in the file. For {@code SHORT_CODE} they are keys, and
   * {@code STATE} stands for being in the trash.
   */
  public record Difference(LinkField field, @Nullable Object link, @Nullable Object file) {}

  public ApplyPlan keeping(Difference other) {
    List<Difference> more = Stream.concat(kept.stream(), Stream.of(other)).toList();
    return new ApplyPlan(changes, more, conflicts, enabled, deleted, edits);
  }

  public boolean writes() {
    return !edits.isEmpty() || !enabled.isEmpty();
  }
}
