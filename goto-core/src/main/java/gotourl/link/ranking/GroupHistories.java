package gotourl.link.ranking;

import gotourl.click.GroupHistory;
import gotourl.click.LinkGroup;
import gotourl.concurrent.Blocking;
import gotourl.link.Link;
import gotourl.link.LinkStore;
import gotourl.link.UnreachableException;
import java.time.Instant;
import java.util.List;

/** Derives a link's {@link GroupHistory} from its stored versions. */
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
    return switch (Blocking.await(totals.links().history(link))) {
      case LinkStore.Page page -> of(page.links());
      case LinkStore.Unlisted why ->
          throw new UnreachableException(why.reason().message(), why.retryAfter());
    };
  }

  /**
   * Converts the versions of a link, newest first. The first one counts from the beginning of time,
   * because imported clicks can be older than their link.
   */
  GroupHistory of(List<Link> versions) {
    GroupHistory history = new GroupHistory();
    Instant until = Instant.MAX;
    boolean isDomainPrivateAfter = !versions.isEmpty() && isInPrivateDomain(versions.getFirst());
    boolean wasEverPrivate = false;
    int expected = versions.isEmpty() ? 1 : versions.getFirst().version();
    for (Link version : versions) {
      // A previous code's versions do not show its link's groups, in which its clicks count.
      if (version.version() != expected || !version.isCurrentCode()) {
        break;
      }
      expected--;
      Instant from = expected == 0 ? Instant.MIN : version.changed();
      addGroups(history, version, from, until);
      // A link is saved again only some time after the privacy of its domain has changed.
      boolean isDomainPrivate = version.settings().isWithheldForDomain();
      if (version.settings().isPrivate() || isDomainPrivate || isDomainPrivateAfter) {
        history.add(GroupHistory.PRIVATE, from, until);
        wasEverPrivate = true;
      }
      if (!version.settings().isPrivate() && !(isDomainPrivate && isDomainPrivateAfter)) {
        history.add(GroupHistory.PUBLIC, from, until);
      }
      isDomainPrivateAfter = isDomainPrivate;
      until = from;
    }
    if (expected > 0) {
      history.addUnknown(Instant.MIN, until);
    }
    if (wasEverPrivate) {
      history.add(GroupHistory.PUBLIC, Instant.MIN, totals.clicks().privatePartsSince());
    }
    return history;
  }

  private void addGroups(GroupHistory history, Link version, Instant from, Instant until) {
    history.add(LinkGroup.ofDomain(version.key().domain()), from, until);
    version.metadata().tags().names().forEach(tag -> history.add(totals.group(tag), from, until));
  }

  private boolean isInPrivateDomain(Link link) {
    return totals.links().domains().current().isPrivate(link.key().domain());
  }
}
