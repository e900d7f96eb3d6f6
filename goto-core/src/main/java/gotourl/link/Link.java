package gotourl.link;

import gotourl.link.code.LinkKey;
import gotourl.link.url.PathSuffix;
import gotourl.link.url.UrlPolicy;
import gotourl.memory.Footprint;
import gotourl.owner.Owner;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One version of the record of one code. {@link LinkWithCodes} joins the records of a link.
 *
 * @param number the ID that lists and visit counts refer to, assigned at creation and never reused
 * @param version 1 at creation, incremented by each change
 * @param target the target URL in ASCII, as {@link UrlPolicy} returned it
 * @param settings the settings, or the instance {@link LinkSettings#NONE} if there are none
 * @param author the number of the credential that saved this version, or {@link
 *     LinkContent#NO_AUTHOR}
 * @param created when version 1 was saved, to the millisecond
 * @param changed when this version was saved, to the millisecond
 */
public record Link(
    long number,
    int version,
    LinkKey key,
    String target,
    LinkSettings settings,
    LinkMetadata metadata,
    int author,
    Instant created,
    Instant changed,
    Lineage lineage) {

  public Link(
      long number,
      int version,
      LinkKey key,
      String target,
      LinkSettings settings,
      LinkMetadata metadata,
      int author,
      Instant created,
      Instant changed) {
    this(number, version, key, target, settings, metadata, author, created, changed, Lineage.NONE);
  }

  public Link(
      long number,
      int version,
      LinkKey key,
      LinkContent content,
      Instant created,
      Instant changed) {
    this(
        number,
        version,
        key,
        content.target(),
        content.settings(),
        content.metadata(),
        content.author(),
        created,
        changed);
  }

  public Link(
      long number, int version, LinkKey key, String target, Instant created, Instant changed) {
    this(number, version, key, LinkContent.to(target), created, changed);
  }

  public Link withContent(LinkContent content) {
    return new Link(number, version, key, content, created, changed).withLineage(lineage);
  }

  public Link withLineage(Lineage other) {
    return other.equals(lineage)
        ? this
        : new Link(
            number, version, key, target, settings, metadata, author, created, changed, other);
  }

  /** Returns the next version of this record. An alias or previous code has no lineage. */
  public Link next(LinkContent content, Instant now) {
    Link next = new Link(number, version + 1, key, content, created, now);
    return next.isCurrentCode() ? next.withLineage(lineage.after(this, next)) : next;
  }

  /**
   * Returns a number that identifies the link, and that no change of its code or domain affects.
   */
  public long id() {
    return lineage.first() == Lineage.NO_NUMBER ? number : lineage.first();
  }

  /**
   * Returns the target for a path after the code, or null if the link does not take the path.
   *
   * @param rule the 1-based number of the rule that matches, or 0 if none does
   */
  public @Nullable String targetFor(int rule, PathSuffix suffix) {
    String chosen = rule == 0 ? target : settings.rules().rules().get(rule - 1).target();
    if (suffix.isEmpty()) {
      return chosen;
    }
    String expanded =
        settings.template().isPresent() ? settings.template().get().expand(suffix) : null;
    if (expanded != null && rule == 0) {
      return expanded;
    }
    return switch (settings.extraPath()) {
      case APPEND -> suffix.appendTo(chosen);
      case IGNORE -> chosen;
      case NONE -> expanded == null ? null : chosen;
    };
  }

  public Owner owner() {
    return metadata.owner();
  }

  /** Returns whether the title was fetched, but not from the current target. */
  public boolean hasOutdatedTitle() {
    return metadata.fetchedTitle().filter(fetched -> !fetched.isFrom(target)).isPresent();
  }

  /** The cleanup of expired links is the only change in a running server that has no author. */
  public boolean wasTrashedForExpiry() {
    return settings.trashed()
        && author == LinkContent.NO_AUTHOR
        && settings.validUntil().filter(end -> !end.isAfter(changed)).isPresent();
  }

  /** Returns the link's last version that changed more than a fetched title or its base. */
  public int editedVersion() {
    return metadata.editedVersion(version);
  }

  public Link withKey(LinkKey other) {
    return new Link(number, version, other, content(), created, changed).withLineage(lineage);
  }

  public Link withOwner(Owner other) {
    return withContent(content().withMetadata(metadata.withOwner(other)));
  }

  public Link withTags(Tags other) {
    return withContent(content().withMetadata(metadata.withTags(other)));
  }

  /** Returns the link's current key if this is an alias or a previous code, and empty otherwise. */
  public Optional<LinkKey> successor() {
    return settings.movedTo().map(key::resolve);
  }

  /** Returns whether this is the record of a link's current code, which has its content. */
  public boolean isCurrentCode() {
    return settings.isCurrentCode();
  }

  /** Returns whether this record may have been written by a change of its link's code. */
  public boolean mayBeRenamed() {
    return isCurrentCode() ? !metadata.previousCodes().isEmpty() : version > 1;
  }

  /** Returns the keys of the aliases and previous codes that this link lists. */
  public List<LinkKey> otherKeys() {
    return metadata.otherCodes().isEmpty()
        ? List.of()
        : metadata.otherCodes().stream().map(key::resolve).toList();
  }

  /** Returns the keys of the other records that this record names. */
  public List<LinkKey> referencedKeys() {
    return successor().map(List::of).orElseGet(this::otherKeys);
  }

  public Stream<LinkKey> allKeys() {
    return Stream.concat(Stream.of(key), otherKeys().stream());
  }

  /**
   * Returns whether this link has aliases or previous codes, even deleted ones, or is one of them.
   */
  public boolean hasOtherCodes() {
    return !isCurrentCode()
        || !metadata.otherCodes().isEmpty()
        || !lineage.deletedCodes().isEmpty();
  }

  /** Returns whether this is an alias or a previous code, and still redirects. */
  public boolean isActiveAlias() {
    return settings.enabled() && !settings.trashed() && !settings.isCurrentCode();
  }

  /**
   * Returns whether this link may take over the code of {@code holder}. It may if {@code holder} is
   * one of its other codes, or is a copy of this link left by a crash during a code change.
   */
  public boolean mayTakeOver(Link holder) {
    return isSuccessorOf(holder)
        || (holder.isCurrentCode()
            && holder.created.equals(created)
            && holder.metadata.previousCodes().contains(holder.key.referenceTo(key)));
  }

  /**
   * Returns whether {@code previous} is an alias or a previous code of this link. The two records
   * must refer to each other, so that an alias cannot redirect to an unrelated link that later
   * received this code.
   */
  public boolean isSuccessorOf(Link previous) {
    return previous.successor().filter(key::equals).isPresent()
        && metadata.otherCodes().contains(key.referenceTo(previous.key));
  }

  public int footprint() {
    int bytes = content().footprint() + Footprint.OBJECT * lineage.deletedCodes().size();
    for (AbTestStage stage : lineage.abTests()) {
      bytes += stage.maxBytes() + 2 * Footprint.OBJECT * (1 + stage.variants().size());
    }
    return bytes;
  }

  public LinkContent content() {
    return new LinkContent(target, settings, metadata, author);
  }
}
