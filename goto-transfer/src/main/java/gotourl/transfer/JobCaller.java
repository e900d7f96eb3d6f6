package gotourl.transfer;

import gotourl.link.service.LinkService;
import gotourl.owner.Owner;
import gotourl.transfer.model.TransferException;
import java.util.Set;
import java.util.function.BooleanSupplier;

/**
 * The caller on whose behalf a replacement or its undo edits links.
 *
 * @param owners the owners whose links the caller may change, or an empty set for all owners
 * @param domains see {@link JobSummary#domains}
 * @param hasAccess whether the caller may still do all that it could when the job began; may block
 */
public record JobCaller(
    LinkService links,
    int author,
    boolean isAdmin,
    Set<Owner> owners,
    Set<String> domains,
    BooleanSupplier hasAccess) {

  void requireAccess() {
    if (!hasAccess.getAsBoolean()) {
      throw new TransferException(
          "the user or API key that started the job has signed out or lost access; "
              + "the changes made so far are kept");
    }
  }
}
