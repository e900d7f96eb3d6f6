package gotourl.store.embedded;

/** Whether a link passes a filter, as far as its frame shows. */
enum Match {
  NO,
  /** Only the decoded link can tell. */
  MAYBE,
  YES;

  static Match of(boolean passes) {
    return passes ? YES : NO;
  }
}
