package gotourl.store.clicks.column;

/**
 * Thrown when a column of a click file turns out to be damaged on first read. The store then drops
 * the file and repeats the query.
 */
@SuppressWarnings("serial") // Never serialized.
public final class DamagedClicksException extends RuntimeException {

  private final StoredClicks clicks;

  DamagedClicksException(StoredClicks clicks, ClickColumn column) {
    super("the column " + column.column().name() + " is damaged");
    this.clicks = clicks;
  }

  public StoredClicks clicks() {
    return clicks;
  }
}
