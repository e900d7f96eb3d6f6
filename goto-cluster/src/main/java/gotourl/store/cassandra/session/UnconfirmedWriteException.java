package gotourl.store.cassandra.session;

import gotourl.link.Link;
import gotourl.link.UnreachableException;
import java.util.function.BooleanSupplier;

/** Thrown if the compare-and-set that decides a change to a link got no response. */
public final class UnconfirmedWriteException extends UnreachableException {

  private final transient Link link;
  private final transient BooleanSupplier settlement;

  /**
   * Wraps the failure of a write.
   *
   * @param link the link that the write saves or deletes
   * @param settlement returns whether the write was applied, and otherwise ensures that it never
   *     will be
   */
  public UnconfirmedWriteException(
      UnreachableException failure, Link link, BooleanSupplier settlement) {
    super(String.valueOf(failure.getMessage()), failure.retryAfter(), failure);
    this.link = link;
    this.settlement = settlement;
  }

  public Link link() {
    return link;
  }

  /** Returns a copy that also runs an idempotent step if it is settled as applied. */
  public UnconfirmedWriteException whenApplied(Runnable step) {
    return new UnconfirmedWriteException(
        this,
        link,
        () -> {
          boolean isApplied = settle();
          if (isApplied) {
            step.run();
          }
          return isApplied;
        });
  }

  /** Returns whether the write was applied. This method makes blocking queries. */
  public boolean settle() {
    return settlement.getAsBoolean();
  }
}
