package gotourl.link.ranking;

import gotourl.click.GroupHistory;
import gotourl.click.LinkGroup;
import gotourl.concurrent.Blocking;
import gotourl.link.Link;
import gotourl.link.LinkStore;
import gotourl.link.UnreachableException;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/** Derives a link's {@link GroupHistory} from its stored versions and the store's index. */
public record GroupHistories(LinkClicks totals) {

  /**
   * Reads the history of a code's link. This method blocks.
   *
   * @throws UnreachableException if the versions cannot be read
   */
  public GroupHistory of(Link code) {
    Link link = totals.currentLink(code);
    if (link.version() == 1) {
      return of(List.of(link));
    }
    CompletionStage<GroupHistory> indexed = totals.links().earlierGroups(link);
    GroupHistory history = of(versions(link));
    history.addAll(Blocking.await(indexed));
    return history;
  }

  private List<Link> versions(Link link) {
    return switch (Blocking.await(totals.links().history(link))) {
      case LinkStore.Page page -> page.links();
      case LinkStore.Unlisted why ->
          throw new UnreachableException(why.reason().message(), why.retryAfter());
    };
  }

  /**
   * Converts the versions of a link, newest first, up to the first gap. Version 1 counts from the
   * beginning of time, because imported clicks can be older than their link.
   */
  GroupHistory of(List<Link> versions) {
    GroupHistory history = new GroupHistory();
    history.add(GroupHistory.PUBLIC, Instant.MIN, totals.clicks().privatePartsSince());
    Link next = null;
    for (Link version : versions) {
      // A previous code's versions do not show its link's groups, in which its clicks count.
      if (!version.isCurrentCode() || (next != null && next.version() != version.version() + 1)) {
        break;
      }
      Instant from = version.version() == 1 ? Instant.MIN : version.changed();
      Instant until = next == null ? Instant.MAX : next.changed();
      addGroups(history, version, from, until);
      if (version.settings().isPrivate()) {
        history.add(GroupHistory.PRIVATE, from, until);
      } else if (!hasDomainChangedPrivacy(version, next)) {
        boolean isPrivate = version.settings().isWithheldForDomain();
        history.add(isPrivate ? GroupHistory.PRIVATE : GroupHistory.PUBLIC, from, until);
      }
      next = version;
    }
    return history;
  }

  /** A link is saved again only some time after the privacy of its domain has changed. */
  private boolean hasDomainChangedPrivacy(Link version, @Nullable Link next) {
    boolean wasPrivate = version.settings().isWithheldForDomain();
    return next == null
        ? wasPrivate != isInPrivateDomain(version)
        : next.key().domain() == version.key().domain()
            && wasPrivate != next.settings().isWithheldForDomain();
  }

  private void addGroups(GroupHistory history, Link version, Instant from, Instant until) {
    history.add(LinkGroup.ofDomain(version.key().domain()), from, until);
    version.metadata().tags().names().forEach(tag -> history.add(totals.group(tag), from, until));
  }

  private boolean isInPrivateDomain(Link link) {
    return totals.links().domains().current().isPrivate(link.key().domain());
  }
}
