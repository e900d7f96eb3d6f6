package gotourl.transfer.model;

/**
 * The click counts of an import.
 *
 * @param added clicks that were imported
 * @param same clicks that already existed
 * @param refused clicks that are invalid or whose link does not exist here
 */
public record ClickReport(long added, long same, long refused) {

  public static final ClickReport NONE = new ClickReport(0, 0, 0);

  public long rows() {
    return added + same + refused;
  }

  /** Formats the counts like {@link Report#summary}. */
  String summary() {
    return added + " clicks added, " + same + " already there, " + refused + " refused";
  }
}
