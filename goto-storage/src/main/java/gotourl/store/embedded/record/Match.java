package gotourl.store.embedded.record;

/** Whether a link passes a filter, as far as its frame shows. */
public enum Match {
  NO,
  /** Only the decoded link can tell. */
  MAYBE,
  YES;

  static Match of(boolean passes) {
    return passes ? YES : NO;
  }
}
