package gotourl.transfer;

import gotourl.link.Link;
import gotourl.link.code.LinkKey;
import gotourl.transfer.model.RowReport.Outcome;
import org.jspecify.annotations.Nullable;

/**
 * Listens to a job's changes. The job first announces the links that it is about to save, and then
 * reports their outcomes in the same order. Not thread-safe.
 */
interface ChangeListener {

  ChangeListener UNRECORDED =
      new ChangeListener() {
        @Override
        public void announce(LinkKey key, String target) {}

        @Override
        public void flush() {}

        @Override
        public void settled(Outcome outcome, @Nullable Link link) {}
      };

  static ChangeListener both(ChangeListener one, ChangeListener other) {
    return new ChangeListener() {
      @Override
      public void announce(LinkKey key, String target) {
        one.announce(key, target);
        other.announce(key, target);
      }

      @Override
      public void flush() {
        one.flush();
        other.flush();
      }

      @Override
      public void settled(Outcome outcome, @Nullable Link link) {
        one.settled(outcome, link);
        other.settled(outcome, link);
      }

      @Override
      public void unconfirmed(Outcome intended, Link link) {
        one.unconfirmed(intended, link);
        other.unconfirmed(intended, link);
      }
    };
  }

  /**
   * Announces a link and its new target. The job may save it only after the next {@link #flush}.
   */
  void announce(LinkKey key, String target);

  /** Called before the announced links are saved. */
  void flush();

  /**
   * Reports the outcome for the oldest announced link that does not have one yet.
   *
   * @param link the saved link or the identical existing one; null if there is neither
   */
  void settled(Outcome outcome, @Nullable Link link);

  /**
   * Reports that the oldest announced link without an outcome may have been saved as {@code link}.
   * The job is stopping, and announces no more links.
   */
  default void unconfirmed(Outcome intended, Link link) {
    settled(Outcome.REFUSED, null);
  }
}
