package gotourl.link;

import gotourl.link.LinkStore.Moved;
import gotourl.link.code.LinkKey;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The rules for changing a link's short code or domain, shared by all storage engines. Each
 * previous code is stored as a link of its own that points to the current code, and the current
 * link lists them all. {@link Aliases} are stored in the same way, so these rules include them in
 * the previous codes.
 */
public final class CodeChangeRules {

  public sealed interface Decision {}

  /** The change is not allowed, and the engine must not write anything. */
  public record Rejected(Moved outcome) implements Decision {}

  /**
   * An allowed change. The engine stores {@link #moved} at the new code, {@link #atOldCode} at the
   * old code, and {@link #repointed} at each previous code.
   *
   * @param link the link before the change
   * @param version the link's next version, which is also higher than any under the new code
   */
  public record Plan(Link link, LinkKey to, int version, List<Link> previous) implements Decision {

    /**
     * Returns the link under its new code, with its identity and creation time.
     *
     * @param number the number of the new code's record
     * @param content the result of {@link #atNewCode}
     */
    public Link moved(long number, LinkContent content, Instant now) {
      Instant changed = now.isBefore(link.created()) ? link.created() : now;
      Link next = new Link(number, version, to, content, link.created(), changed);
      return next.withLineage(link.lineage().withFirst(link.id()).after(link, next));
    }

    public LinkContent atNewCode(LinkContent content) {
      Stream<LinkKey> keys = Stream.concat(previous.stream().map(Link::key), Stream.of(link.key()));
      // Aliases stay in their domain, so they become previous codes when the link leaves it.
      List<String> aliases =
          to.domain() == link.key().domain() ? content.metadata().aliases() : List.of();
      return content.withMetadata(
          content.metadata().withOtherCodes(keys.map(to::referenceTo).toList(), aliases));
    }

    public LinkContent atOldCode(LinkContent content, boolean keepsAlias) {
      return content.movedTo(link.key().referenceTo(to), keepsAlias);
    }

    public LinkContent repointed(Link previousCode) {
      return pointingTo(to, previousCode);
    }
  }

  private CodeChangeRules() {}

  /** Decides whether the link may move to another code, reading links through {@code find}. */
  public static Decision decide(Link link, LinkKey to, Function<LinkKey, Optional<Link>> find) {
    Link holder = find.apply(to).orElse(null);
    if (holder != null && !link.mayTakeOver(holder)) {
      return new Rejected(new LinkStore.Taken(holder));
    }
    List<Link> previous = new ArrayList<>(previousCodes(link, find));
    if (holder != null) {
      previous.removeIf(old -> old.key().equals(to));
      // If a crash interrupted this same change, some codes may already point to the new code.
      previous.addAll(previousCodes(holder, find));
    }
    return previous.size() >= LinkMetadata.MAX_PREVIOUS_CODES
        ? new Rejected(new LinkStore.TooManyCodes())
        : new Plan(
            link,
            to,
            1 + Math.max(link.version(), holder == null ? 0 : holder.version()),
            previous);
  }

  /** Returns the previous codes that still point to this link, oldest first. */
  public static List<Link> previousCodes(Link link, Function<LinkKey, Optional<Link>> find) {
    return link.otherKeys().stream()
        .flatMap(key -> find.apply(key).stream())
        .filter(link::isSuccessorOf)
        .toList();
  }

  /**
   * Returns whether the link keeps the clicks and versions of a code when that is deleted. It may
   * already have taken them over when it stopped listing the code.
   *
   * <p>An alias has clicks only if they were imported for it. Aliases may use only half of the
   * room, so that changing them often never displaces the clicks of a previous code.
   */
  public static boolean inherits(Link link, Link code) {
    List<Long> inherited = link.lineage().deletedCodes();
    if (!link.isSuccessorOf(code)) {
      return inherited.contains(code.number());
    }
    return !link.metadata().aliases().contains(link.key().referenceTo(code.key()))
        || inherited.size() < Lineage.MAX_DELETED_CODES / 2;
  }

  /** Returns a record's next version, which inherits from the codes that it no longer lists. */
  public static Link next(
      Link link, LinkContent content, Function<LinkKey, Optional<Link>> find, Instant now) {
    Link next = link.next(content, now);
    for (LinkKey key : link.otherKeys()) {
      if (next.isCurrentCode() && !next.otherKeys().contains(key)) {
        Link code = find.apply(key).filter(link::isSuccessorOf).orElse(null);
        if (code != null && inherits(link, code)) {
          next = next.withLineage(next.lineage().withDeletedCode(code.number()));
        }
      }
    }
    return next;
  }

  /** Returns whether deleting this code displaces the oldest deleted code of its link. */
  public static boolean displacesOldest(Link link, Link code) {
    return link.isSuccessorOf(code)
        && inherits(link, code)
        && link.lineage().deletedCodes().size() >= Lineage.MAX_DELETED_CODES;
  }

  /** Returns the link's next version without a deleted code, or empty if it does not list it. */
  public static Optional<Link> withoutCode(Link link, Link deleted, Instant now) {
    if (!link.isSuccessorOf(deleted)) {
      return Optional.empty();
    }
    LinkMetadata rest = link.metadata().withoutCode(link.key().referenceTo(deleted.key()));
    return Optional.of(
        next(link, link.content().withMetadata(rest), _ -> Optional.of(deleted), now));
  }

  public static LinkContent pointingTo(LinkKey to, Link previousCode) {
    Optional<String> reference = Optional.of(previousCode.key().referenceTo(to));
    return previousCode.content().withSettings(previousCode.settings().withMovedTo(reference));
  }
}
