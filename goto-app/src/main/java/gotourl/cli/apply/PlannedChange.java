package gotourl.cli.apply;

import gotourl.cli.apply.TaggedLinks.Stored;
import gotourl.link.field.LinkField;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** One item of a plan. */
sealed interface PlannedChange {
  /** Creates a link. The fields are those that differ from their defaults. */
  record Create(WantedLink wanted, Map<LinkField, @Nullable Object> fields)
      implements PlannedChange {}

  /**
   * Restores a link if it is in the trash, edits it, and renames it if its code differs.
   *
   * @param fields the new values of the fields that differ
   * @param enabled the link's aliases that are to redirect again
   */
  record Update(
      WantedLink wanted, Stored link, Map<LinkField, @Nullable Object> fields, List<Stored> enabled)
      implements PlannedChange {
    boolean renames() {
      return !wanted.code().equals(link.code());
    }
  }

  /** Deletes an alias or previous code of a link, because the file gives it to another one. */
  record Release(FullCode code, Stored link) implements PlannedChange {}

  /**
   * Clears the external ID of a link, because the file gives it to another one.
   *
   * @param isLeaving whether the link goes to the trash. Otherwise it has an {@link Update}.
   */
  record ClearExternalId(Stored link, boolean isLeaving) implements PlannedChange {}

  /** Sends the file's password to a link that has one. The server saves it only if it differs. */
  record SendPassword(WantedLink wanted) implements PlannedChange {}

  record Trash(Stored link) implements PlannedChange {}

  static <C extends PlannedChange> List<C> only(Class<C> type, List<PlannedChange> changes) {
    return changes.stream().filter(type::isInstance).map(type::cast).toList();
  }
}
