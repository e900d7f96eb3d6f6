package gotourl.transfer;

import static java.util.stream.Collectors.joining;

import gotourl.access.User;
import gotourl.access.UserStore;
import gotourl.access.UserTable;
import gotourl.owner.Owner;
import gotourl.transfer.row.Diagnostic;
import gotourl.transfer.row.QuotedText;
import gotourl.transfer.row.Row.RowPosition;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Gives imported links to the users whose email addresses the source names as their owners. */
final class OwnerMapping {

  /** Limits the length of the warning. */
  private static final int MAX_REPORTED = 20;

  private final UserStore store;
  private final Set<String> unknown = new LinkedHashSet<>();

  /** The users as of the first lookup. An export lists its own users before its links. */
  private @Nullable UserTable users;

  private @Nullable RowPosition firstUnknown;
  private boolean hasMoreUnknown;

  OwnerMapping(UserStore store) {
    this.store = store;
  }

  /** Returns the user with this email address, or {@link Owner#NONE} if there is none. */
  Owner find(RowPosition place, String email) {
    if (users == null) {
      users = store.latest();
    }
    Optional<Owner> owner = users.withEmail(email).map(User::id);
    if (owner.isEmpty()) {
      addUnknown(place, QuotedText.shortened(email));
    }
    return owner.orElse(Owner.NONE);
  }

  private void addUnknown(RowPosition place, String email) {
    if (firstUnknown == null) {
      firstUnknown = place;
    }
    if (unknown.size() < MAX_REPORTED) {
      unknown.add(email);
    }
    hasMoreUnknown |= !unknown.contains(email);
  }

  /** Reports all unknown owners in one warning, because each may appear in thousands of rows. */
  void warnOfUnknown(ImportPipeline pipeline) {
    if (firstUnknown != null) {
      pipeline.warn(
          firstUnknown,
          "ignored owners that are not the email address of any user: "
              + unknown.stream().map(QuotedText::of).collect(joining(", "))
              + (hasMoreUnknown ? " and more" : ""),
          new Diagnostic(Diagnostic.Code.UNKNOWN_OWNERS, List.copyOf(unknown)));
    }
  }
}
