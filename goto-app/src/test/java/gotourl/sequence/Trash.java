package gotourl.sequence;

/** Whether a link or one of its other codes is in the trash, and why. */
enum Trash {
  NO,
  YES,

  /**
   * It was moved to the trash by undoing an import. A later import may therefore reuse its code.
   */
  UNDONE;

  boolean isTrashed() {
    return this != NO;
  }

  /** Returns the state after a user has trashed or restored the link or code. */
  Trash with(boolean isTrashed) {
    return isTrashed == isTrashed() ? this : of(isTrashed);
  }

  /**
   * Returns the state as the API and CSV files show it. They do not distinguish {@code UNDONE} from
   * {@code YES}.
   */
  Trash shown() {
    return of(isTrashed());
  }

  static Trash of(boolean isTrashed) {
    return isTrashed ? YES : NO;
  }
}
