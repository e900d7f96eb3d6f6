package gotourl.link.service;

import static gotourl.concurrent.Blocking.await;
import static gotourl.concurrent.Blocking.awaiting;

import gotourl.concurrent.Retry;
import gotourl.link.Aliases;
import gotourl.link.Link;
import gotourl.link.LinkMetadata;
import gotourl.link.LinkStore;
import gotourl.link.LinkStore.Saved;
import gotourl.link.UnreachableException;
import gotourl.link.code.LinkKey;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * Frees the codes whose records no link lists, when a write needs them. Such a record is left by a
 * crash in an {@link AliasWriter}, or is the reservation of one that is still running. So a write
 * waits while the record is recent, and deletes it once it is old. All methods block.
 */
record AbandonedCodes(LinkWriter writer) {

  /** How long a reservation holds its code. Its link is saved within half of that, or never. */
  static final Duration HOLD = Duration.ofSeconds(20);

  private static final Duration POLL = Duration.ofMillis(50);

  /** Limits the wait, whatever the clock says. */
  private static final Retry WAITING = new Retry((int) HOLD.dividedBy(POLL), Thread::sleep);

  /** Each of a link's codes can be in the way once. */
  private static final Retry WRITING = new Retry(LinkMetadata.MAX_PREVIOUS_CODES + 2, _ -> {});

  /** Returns whether no link lists this code. One in the trash is left to the cleanup. */
  static boolean isUnlisted(LinkStore store, Link record) {
    UnaryOperator<Optional<Link>> next =
        code -> code.flatMap(Link::successor).flatMap(awaiting(store::findLatest));
    // While its link is renamed, a code can still lead to the previous one.
    return !record.isCurrentCode()
        && !record.settings().trashed()
        && Stream.iterate(next.apply(Optional.of(record)), Optional::isPresent, next)
            .limit(LinkMetadata.MAX_PREVIOUS_CODES)
            .noneMatch(link -> link.orElseThrow().otherKeys().contains(record.key()));
  }

  /** Repeats a write whose outcome was that a code is taken, if that code then becomes free. */
  <O> O repeat(O outcome, Supplier<O> write) {
    return WRITING.repeat(
        outcome, _ -> write.get(), (last, _) -> tryFree(last) ? Duration.ZERO : null);
  }

  private boolean tryFree(Object outcome) {
    try {
      return switch (outcome) {
        case LinkStore.Taken(Link holder) -> !holder.isCurrentCode() && tryFree(holder.key());
        case Aliases.Taken(LinkKey alias) -> tryFree(alias);
        default -> false;
      };
    } catch (UnreachableException e) {
      return false; // The outcome is still true.
    }
  }

  private boolean tryFree(LinkKey key) {
    LinkStore store = writer.store();
    Optional<Link> found =
        WAITING.run(
            () -> await(store.findLatest(key)),
            (record, _) -> record.filter(this::isRecentReservation).isPresent() ? POLL : null);
    if (found.isEmpty()) {
      return true;
    }
    if (!isUnlisted(store, found.get())) {
      return false;
    }
    // The link may only be waiting for a stalled store. This write completes after it.
    if (writer.save(found.get(), found.get().content()) instanceof Saved(Link claimed)
        && isUnlisted(store, claimed)) {
      var _ = writer.purge(claimed, claimed.version());
    }
    return true; // Whatever has happened to the code, the write finds out.
  }

  private boolean isRecentReservation(Link record) {
    return isUnlisted(writer.store(), record)
        && record.changed().plus(HOLD).isAfter(writer.store().now());
  }
}
