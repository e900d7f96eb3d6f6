package gotourl.link.service;

import gotourl.concurrent.BatchRunner;
import gotourl.link.Edited;
import gotourl.link.Link;
import gotourl.link.LinkFilter;
import gotourl.link.LinkStore.Listed;
import gotourl.link.LinkStore.Missing;
import gotourl.link.LinkStore.Page;
import gotourl.link.LinkStore.Saved;
import gotourl.link.LinkStore.Unlisted;
import gotourl.link.LinkStore.Unsaved;
import gotourl.link.LinkWithCodes;
import gotourl.link.code.LinkKey;
import gotourl.owner.Owner;
import gotourl.owner.OwnerDirectory;
import gotourl.owner.OwnerRules;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

/**
 * Gives all links of one owner to another, including those in the trash. It needs no cursor,
 * because each step finds the links that remain. Not thread-safe.
 */
public final class Handover {

  /** How long a step continues after its first change. Clients time out after 30 seconds. */
  static final Duration TIME_LIMIT = Duration.ofSeconds(3);

  /** The number of links per batch, which leaves room in the save queue for other saves. */
  static final int BATCH_SIZE = 250;

  public sealed interface Outcome {}

  /** The number of links that a step changed, without their aliases and previous codes. */
  public record Step(long changed, boolean isDone) implements Outcome {}

  /** The step failed before it had changed a link. */
  public record Failed(Edited reason) implements Outcome {}

  private final LinkService links;
  private final Owner from;
  private final Owner to;
  private final int author;
  private final LongSupplier nanos;
  private final Set<Integer> changedDomains = new HashSet<>();
  private long changed;

  /**
   * Prepares one step on the links that a service can access. {@code nanos} is a monotonic clock.
   */
  public Handover(LinkService links, Owner from, Owner to, int author, LongSupplier nanos) {
    this.links = links;
    this.from = from;
    this.to = to;
    this.author = author;
    this.nanos = nanos;
  }

  /** Returns why the new owner cannot get links, or empty if they can. */
  public Optional<OwnerRules.Refusal> refusal() {
    return links.ownerRules().checkNewOwner(to);
  }

  /** Hands over one link ahead of the others. If that fails, {@link #run} tries it again. */
  public void handOverFirst(LinkKey key) {
    count(links.changes().handOver(key, from, to, author));
  }

  /** Returns the number of links that this step has changed so far. */
  public long changed() {
    return changed;
  }

  /** Runs the step. Blocks until the time is up, no link is left, or the caller stops waiting. */
  public Outcome run(BooleanSupplier isWanted) {
    var refusal = refusal();
    if (refusal.isPresent()) {
      return new Failed(new Edited.OwnerRefused(to, refusal.get()));
    }
    LinkFilter owned = LinkFilter.of(new LinkFilter.OwnedBy(Set.of(from)));
    LinkWalk walk = links.walk(owned).withOtherCodes().pageSize(BATCH_SIZE);
    long begin = nanos.getAsLong();
    do {
      Listed listed = walk.next();
      if (listed instanceof Unlisted why) {
        return stopped(why);
      }
      Page page = (Page) listed;
      // The time before the first change does not count, so that every step makes progress.
      begin = changed == 0 ? nanos.getAsLong() : begin;
      Optional<Edited> failure = changeLinks(page.links()).or(() -> changeAliases(page.links()));
      if (failure.isPresent()) {
        return stopped(failure.get());
      }
      if (!walk.hasNext()) {
        return new Step(changed, true);
      }

    } while (isWanted.getAsBoolean()
        && (changed == 0 || nanos.getAsLong() - begin < TIME_LIMIT.toNanos()));
    return new Step(changed, false);
  }

  /** Returns whether the step has changed a link outside the new owner's limit on domains. */
  public boolean exceedsNewOwnersDomains(OwnerDirectory owners) {
    Set<String> limit = owners.domainsOf(to);
    return !limit.isEmpty()
        && changedDomains.stream()
            .flatMap(number -> links.domains().current().of(number).stream())
            .anyMatch(domain -> !limit.contains(domain.name()));
  }

  private Outcome stopped(Edited reason) {
    return changed == 0 ? new Failed(reason) : new Step(changed, false);
  }

  /** Leaves a link alone that someone else has received since it was listed. */
  private Owner next(Owner owner) {
    return owner.equals(from) ? to : owner;
  }

  private Optional<Edited> changeLinks(List<Link> listed) {
    List<LinkKey> keys = listed.stream().flatMap(this::current).map(Link::key).distinct().toList();
    List<Edited> outcomes =
        BatchRunner.map(keys, key -> links.changes().handOver(key, from, to, author));
    outcomes.forEach(this::count);
    return outcomes.stream().filter(Handover::isFailure).findFirst();
  }

  private void count(Edited outcome) {
    if (outcome instanceof Saved(Link link) && link.owner().equals(to)) {
      changed++;
      changedDomains.add(link.key().domain());
    }
  }

  /**
   * Returns the link that a listed code belongs to, which may otherwise be on a much later page.
   */
  private Stream<Link> current(Link listed) {
    return Stream.of(LinkWithCodes.linkOf(listed, links::findUncached))
        .filter(link -> LinkFilter.PRIMARY_CODES.passes(link) && link.owner().equals(from));
  }

  /** Changes the aliases and previous codes that an interrupted change has left behind. */
  private Optional<Edited> changeAliases(List<Link> listed) {
    List<Link> aliases = listed.stream().filter(LinkFilter.OTHER_CODES::passes).toList();
    return BatchRunner.map(
            aliases, alias -> links.changes().updateAliasOwner(alias, this::next, author))
        .stream()
        .<Edited>flatMap(Optional::stream)
        .filter(Handover::isFailure)
        .findFirst();
  }

  /** A damaged link is skipped, because repeating the step would not help. */
  private static boolean isFailure(Edited outcome) {
    return switch (outcome) {
      case Saved _, Missing _ -> false;
      case Unsaved unsaved -> unsaved.cause() != Unsaved.Cause.DAMAGE;
      default -> true;
    };
  }
}
