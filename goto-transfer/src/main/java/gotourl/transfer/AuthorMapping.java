package gotourl.transfer;

import gotourl.access.CredentialStore;
import gotourl.access.UserTable;
import gotourl.link.LinkContent;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.IntConsumer;
import java.util.stream.Collectors;

/**
 * Maps the authors of imported links to the credentials of this server. An author is stored as a
 * credential number, and the same number may belong to a different credential here. A link keeps
 * its author if that credential was imported too, or if the number is unused here, in which case
 * the number is reserved forever. Users share the sequence of numbers, and are treated alike.
 */
final class AuthorMapping {

  /**
   * The largest accepted gap between an imported credential number and the next local one. A larger
   * gap is an error in the source, and skipping it could exhaust the available numbers.
   */
  static final int MAX_NUMBERS_AHEAD = 1_000_000;

  private final CredentialStore credentials;
  private final IntConsumer skipNumbersBefore;

  /**
   * Maps credential numbers in the source to those on this server. Its size is limited to the
   * number of credentials and users that a server can store.
   */
  private final Map<Integer, Integer> importedNumbers = new HashMap<>();

  /**
   * The credential numbers below {@link #end} that are in use. Unused numbers in that range are
   * never assigned to new credentials.
   */
  private Set<Integer> taken = Set.of();

  private int end;

  AuthorMapping(CredentialStore credentials, IntConsumer skipNumbersBefore) {
    this.credentials = credentials;
    this.skipNumbersBefore = skipNumbersBefore;
  }

  /** Records the number that an imported credential or user has on this server. */
  void add(int number, int localNumber) {
    if (importedNumbers.size() < CredentialStore.MAX_CREDENTIALS + UserTable.MAX_USERS) {
      importedNumbers.put(number, localNumber);
    }
  }

  /**
   * Returns the author's number on this server.
   *
   * @param author the author's number in the source, or {@link LinkContent#NO_AUTHOR}
   */
  int localNumber(int author) {
    Integer known = importedNumbers.get(author);
    if (known != null || author == LinkContent.NO_AUTHOR) {
      return known == null ? LinkContent.NO_AUTHOR : known;
    }
    if (author >= end && !tryReserve(author)) {
      return LinkContent.NO_AUTHOR;
    }
    boolean isTaken =
        taken.contains(author) || credentials.users().table().packed(author).isPresent();
    return isTaken ? LinkContent.NO_AUTHOR : author;
  }

  /** Ensures that the next credential or user has at least this number. */
  void skipNumbersBefore(int number) {
    if (number > credentials.nextNumber()) {
      skipNumbersBefore.accept(number);
    }
  }

  private boolean tryReserve(int author) {
    if (author - credentials.nextNumber() >= MAX_NUMBERS_AHEAD) {
      return false;
    }
    skipNumbersBefore(author + 1);
    // Read the next free number first, so that credentials created concurrently have numbers at or
    // above it.
    end = Math.max(author + 1, credentials.nextNumber());
    taken =
        credentials.all().stream()
            .map(stored -> stored.credential().number())
            .collect(Collectors.toUnmodifiableSet());
    return true;
  }
}
