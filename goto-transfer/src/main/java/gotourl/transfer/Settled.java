package gotourl.transfer;

import gotourl.link.Link;
import gotourl.link.LinkContent;
import gotourl.link.LinkState;
import gotourl.link.LinkState.LinkStates;
import gotourl.link.LinkStore.Unsaved;
import gotourl.link.code.LinkKey;
import gotourl.transfer.model.Diagnostic;
import gotourl.transfer.model.InvalidRowException;
import gotourl.transfer.model.RowReport.Outcome;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The result of an attempt to save a row. */
sealed interface Settled {

  /**
   * The final outcome of a row.
   *
   * @param message creates the message for the report
   * @param link the saved link or the identical existing one, without its content; null if there is
   *     neither
   * @param state the state of that link, without regard to its visits; null if there is none
   * @param warnings the warnings that follow the row in the report
   */
  record Done(
      Outcome outcome,
      Supplier<String> message,
      Diagnostic diagnostic,
      @Nullable Link link,
      @Nullable LinkState state,
      List<AccessWarning> warnings)
      implements Settled {

    private static final LinkContent NO_CONTENT = LinkContent.to("");

    static final Done SAME = new Done(Outcome.SAME, "already exists");

    Done(Outcome outcome, Supplier<String> message) {
      this(outcome, message, Diagnostic.NONE, null, null, List.of());
    }

    Done(Outcome outcome, String message) {
      this(outcome, message, Diagnostic.NONE);
    }

    Done(Outcome outcome, String message, Diagnostic diagnostic) {
      this(outcome, () -> message, diagnostic, null, null, List.of());
    }

    static Done refused(InvalidRowException fault) {
      return new Done(Outcome.REFUSED, fault.reason(), fault.diagnostic());
    }

    /** Returns the key to save the row under instead, if this is not yet its outcome. */
    Optional<LinkKey> returnedTo() {
      return outcome == Outcome.WARNING && link != null
          ? Optional.of(link.key())
          : Optional.empty();
    }

    /**
     * Returns a copy that refers to the saved link. The link's content is dropped to save memory,
     * because thousands of outcomes may be queued.
     */
    Done saved(Link saved, LinkStates states) {
      LinkState now = states.of(saved);
      return new Done(outcome, message, diagnostic, saved.withContent(NO_CONTENT), now, warnings);
    }

    /** Returns a copy with additional warnings. */
    Done with(List<AccessWarning> more) {
      return more.isEmpty()
          ? this
          : new Done(
              outcome, message, diagnostic, link, state, AccessWarning.concat(warnings, more));
    }
  }

  /**
   * The store did not confirm that it saved the link. The import may retry.
   *
   * @param intended the outcome of the row if the write turns out to have been applied
   */
  record NotSaved(Unsaved unsaved, Done intended) implements Settled {}
}
