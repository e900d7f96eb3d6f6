package gotourl.link.document;

import gotourl.link.DocumentStore;
import gotourl.link.DocumentStore.Outcome;
import gotourl.link.Link;
import gotourl.link.code.LinkKey;
import gotourl.link.service.Allowance;
import gotourl.owner.Owner;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * The plan for the shares in a handover. An owner's shares go to the new owner if they have not
 * ended, and the new owner can manage them. They keep the previous owner's domain limit.
 *
 * <p>A member's share can be {@linkplain Share.OfLink#owner tied to its link's owner}. Shares
 * therefore move before the links. Afterwards, such a share would look like one that had ended
 * earlier, which must not work again.
 */
public final class ShareHandover {

  /** The limit on the shares that one step saves, which it does one by one. */
  private static final int MAX_PER_STEP = 100;

  private static final Outcome DONE = new DocumentStore.Done();

  /** The shares that one step has moved, and the outcome of its last write. */
  public record Step(int count, boolean isDone, Outcome outcome) {}

  /** A share before and after the handover, and the link that it needs to move with it. */
  private record Move(Share before, Share after, Optional<LinkKey> link) {}

  private final Shares shares;
  private final List<Move> moves = new ArrayList<>();
  private final List<Share> stopped = new ArrayList<>();

  /** Plans the handover for a caller who manages some shares and can access some links. Blocks. */
  public ShareHandover(
      Shares shares, Owner from, Owner to, Predicate<Share> manages, Predicate<Link> canAccess) {
    this.shares = shares;
    var heir = new Share.Creator(to.text(), shares.owners().name(to).orElse(""));
    boolean isEditor = shares.owners().changesOthersLinks(to);
    for (Share share : from.isNone() ? List.<Share>of() : shares.all()) {
      Optional<LinkKey> tied =
          share.subject() instanceof Share.OfLink shared && shared.owner().equals(from)
              ? shares.link(shared).filter(canAccess).map(Link::key)
              : Optional.empty();
      if (tied.isEmpty() && !share.isCreatedBy(from)) {
        continue;
      }
      Optional<Share> active =
          shares.withinCreatorsLimit(share).filter(each -> shares.worksWithin(each, Set.of()));
      // The share of another member of a group ends, because that member loses the link.
      boolean follows =
          (share.isCreatedBy(from) || share.isCreatedBy(to))
              && !to.isNone()
              && manages.test(share)
              && (isEditor || !to.isUser() || isOfOwnLink(share, from, to));
      Optional<Share> moved =
          active
              .filter(each -> follows && shares.worksWithin(each, shares.owners().domainsOf(to)))
              .map(each ->
                  (tied.isPresent() ? tie(each, isEditor ? Owner.NONE : to) : each)
                      .withCreator(heir));
      if (moved.isPresent()) {
        moves.add(new Move(share, moved.get(), tied));
      } else if (tied.isPresent() && active.isPresent()) {
        stopped.add(share);
      }
    }
  }

  /** Returns whether a member can change the shared link after the handover. */
  private boolean isOfOwnLink(Share share, Owner from, Owner member) {
    return share.subject() instanceof Share.OfLink shared
        && shares
            .link(shared)
            .map(Link::owner)
            .filter(
                owner -> owner.equals(from) || shares.owners().withGroups(member).contains(owner))
            .isPresent();
  }

  private static Share tie(Share share, Owner owner) {
    return share.subject() instanceof Share.OfLink link
        ? share.withSubject(new Share.OfLink(link.domain(), link.code(), link.created(), owner))
        : share;
  }

  public List<Share> moved() {
    return moves.stream().map(Move::before).toList();
  }

  /** Returns the shares that stop working when their links change their owner. */
  public List<Share> stopped() {
    return List.copyOf(stopped);
  }

  /**
   * Runs one step. {@code handOver} gets a link as soon as its tied shares have moved, because they
   * do not work until it follows.
   */
  public Step run(Allowance room, Consumer<LinkKey> handOver) {
    int count = 0;
    for (int i = 0; i < moves.size(); i++) {
      Move move = moves.get(i);
      // Saving a share that has just been revoked would bring it back.
      if (!shares.withId(move.before.id()).equals(Optional.of(move.before))) {
        continue;
      }
      Outcome outcome = shares.add(move.after, move.link.isPresent() ? Allowance.ADMIN : room);
      if (outcome instanceof DocumentStore.NoRoom && move.link.isEmpty()) {
        continue; // The share keeps working, and must not hold up the others.
      }
      if (!outcome.equals(DONE)) {
        return new Step(count, false, outcome);
      }
      List<Move> rest = moves.subList(i + 1, moves.size());
      move.link
          .filter(_ -> rest.stream().noneMatch(later -> later.link.equals(move.link)))
          .ifPresent(handOver);
      if (++count == MAX_PER_STEP) {
        return new Step(count, false, DONE);
      }
    }
    return new Step(count, true, DONE);
  }
}
