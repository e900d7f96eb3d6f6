package gotourl.transfer;

import gotourl.link.DomainRules;
import gotourl.link.Domains;
import gotourl.link.Link;
import gotourl.link.LinkContent;
import gotourl.link.url.UrlPolicy;
import gotourl.transfer.ChangedLinks.Changed;
import gotourl.transfer.JobSummary.UndoReport;
import gotourl.transfer.model.QuotedText;
import gotourl.transfer.model.SeenCodes;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

final class UndoDecisions implements AutoCloseable {

  /** The {@link UndoReport} counter that a link is added to. */
  enum Count {
    BINNED,
    RESTORED,
    UNCHANGED,
    LEFT
  }

  /**
   * The action to take for one link.
   *
   * @param content the new content, or null to leave the link unchanged
   * @param message the explanation for the report, printed after the link's code
   */
  record Decision(Count count, @Nullable LinkContent content, String message) {

    static Decision left(String message) {
      return new Decision(Count.LEFT, null, message);
    }
  }

  private final UrlPolicy policy;
  private final Domains domains;
  private final long job;
  private final int author;

  /**
   * What the undo has done with the link of each alias and previous code: the name of a {@link
   * Count} that the code shares, or else the code's version before its link was restored.
   */
  private final SeenCodes followers = new SeenCodes();

  /** Decides for the job with ID {@code job}. The credential {@code author} runs the undo. */
  UndoDecisions(UrlPolicy policy, Domains domains, long job, int author) {
    this.domains = domains;
    this.policy = policy;
    this.job = job;
    this.author = author;
  }

  /**
   * Decides how to undo the job's change to one link.
   *
   * @param before the link's version before the job, or null if that is no longer stored
   * @param current the link that currently has the short code
   */
  Decision of(Changed changed, @Nullable Link before, Optional<Link> current) {
    Link now = current.filter(link -> link.number() == changed.number()).orElse(null);
    return changed.isNew() ? ofNew(changed, now) : ofChanged(changed, before, now);
  }

  /** Remembers the decision for a link, before it is carried out, for its other codes. */
  void remember(Changed changed, Decision decision, List<Link> otherCodes) {
    boolean isShared = changed.isNew() || decision.count() == Count.LEFT;
    for (Link code : otherCodes) {
      var _ =
          followers.add(
              code.key(), isShared ? decision.count().name() : Integer.toString(code.version()));
    }
  }

  /**
   * Decides for an alias or previous code, after all links. It stays with a link that is kept. If
   * the link goes to the trash, the code needs no change, and works again if the link is restored.
   */
  Decision ofOtherCode(Changed changed, @Nullable Link before, Optional<Link> current) {
    Link now = current.filter(link -> link.number() == changed.number()).orElse(null);
    if (now == null) {
      return of(changed, before, current);
    }
    if (followers.has(now.key(), Count.LEFT.name())) {
      return Decision.left("stays with its link, which is skipped");
    }
    for (Count shared : List.of(Count.BINNED, Count.UNCHANGED)) {
      if (followers.has(now.key(), shared.name())) {
        return new Decision(shared, null, "is in the trash with its link");
      }
    }
    // Restoring the link's owner or tags has given the code a new version.
    boolean hasFollowed = followers.has(now.key(), Integer.toString(changed.last()));
    Changed expected = hasFollowed ? changed.withLast(now.editedVersion()) : changed;
    if (changed.isNew()
        || before == null
        || !before.settings().movedTo().equals(now.settings().movedTo())) {
      return of(expected, before, current);
    }
    LinkContent restored = now.content().withOwnValuesOf(before.content()).withAuthor(author);
    if (restored.hasSameContentAs(now.content())) {
      return new Decision(Count.UNCHANGED, null, "already has its previous content");
    }
    return isAsLeft(expected, now)
        ? new Decision(Count.RESTORED, restored, "has its previous settings again")
        : changedSince();
  }

  private Decision ofNew(Changed changed, @Nullable Link now) {
    if (now == null || now.settings().trashed()) {
      return new Decision(Count.UNCHANGED, null, "no longer exists or is already in the trash");
    }
    if (!isAsLeft(changed, now)) {
      return changedSince();
    }
    LinkContent binned = now.content().undone(author);
    return new Decision(Count.BINNED, binned, "is moved to the trash");
  }

  private Decision ofChanged(Changed changed, @Nullable Link before, @Nullable Link now) {
    if (now == null) {
      return Decision.left("was deleted after job " + job);
    }
    if (before == null) {
      return isAsLeft(changed, now)
          ? Decision.left(
              "keeps the changes from job "
                  + job
                  + ", because its previous version is no longer stored")
          : changedSince();
    }
    if (now.content().hasSameContentAs(before.content().keepingCodesOf(now))) {
      return new Decision(Count.UNCHANGED, null, "already has its previous content");
    }
    if (!isAsLeft(changed, now)) {
      return changedSince();
    }
    return switch (DomainRules.recheck(policy, domains, now, before.target())) {
      case UrlPolicy.Accepted(String target) ->
          new Decision(
              Count.RESTORED,
              before.content().withTarget(target).withAuthor(author),
              "redirects to " + QuotedText.of(target) + " again");
      case UrlPolicy.Refused(String reason, _) ->
          Decision.left("cannot be restored to " + QuotedText.of(before.target()) + ": " + reason);
    };
  }

  /**
   * Returns whether nobody has changed the link since the job. A fetched title or a new base of
   * {@code goto apply} does not count.
   */
  private static boolean isAsLeft(Changed changed, Link now) {
    return now.editedVersion() == changed.last();
  }

  private Decision changedSince() {
    return Decision.left("was changed after job " + job);
  }

  @Override
  public void close() {
    followers.close();
  }
}
