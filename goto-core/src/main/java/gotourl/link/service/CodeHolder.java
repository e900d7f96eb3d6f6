package gotourl.link.service;

import gotourl.link.DomainMoveRules;
import gotourl.link.Link;
import gotourl.link.LinkContent;
import gotourl.link.LinkSettings;
import gotourl.link.LinkWithCodes;
import gotourl.link.code.LinkKey;
import gotourl.link.domain.DomainList;
import java.util.Optional;
import java.util.function.Function;

/**
 * One short code and the link that it belongs to. Unlike {@link LinkWithCodes}, it takes at most
 * one read.
 *
 * @param record the record of the code
 * @param link the record of the link's current code, or {@code record} if it {@link #isDetached}
 */
public record CodeHolder(Link record, Link link) {

  public static CodeHolder of(Link record, Function<LinkKey, Optional<Link>> find) {
    return new CodeHolder(record, LinkWithCodes.linkOf(record, find));
  }

  /** Returns whether the code is an alias or a previous code of {@link #link}. */
  public boolean isOtherCode() {
    return !record.key().equals(link.key());
  }

  /** Returns whether the code refers to a link that does not list it, and so does not redirect. */
  public boolean isDetached() {
    return !link.isCurrentCode();
  }

  /** Returns whether the code is the given key or refers to it, even if it is detached. */
  public boolean belongsTo(LinkKey key) {
    return record.successor().orElse(record.key()).equals(key);
  }

  /**
   * Returns whether an import may delete this code to make room for a new link, because an undo has
   * moved it to the trash. A link that is itself in the trash displaces nothing.
   */
  public boolean givesWayTo(LinkContent imported) {
    // The undos of earlier releases left the aliases that they removed detached in the trash.
    return (record.settings().isUndone()
            || link.settings().isUndone()
            || (isDetached() && record.settings().trashed()))
        && !imported.settings().trashed();
  }

  /**
   * Returns the record as users see it, which must never be saved. An alias or previous code has
   * the current target and settings of its link. It keeps its own metadata, and can be disabled or
   * in the trash on its own.
   */
  public Link shown(DomainList domains) {
    if (!isOtherCode()) {
      return record;
    }
    LinkSettings settings = visitedSettings(domains).withOwnValuesOf(record.settings());
    return record.withContent(record.content().withTarget(link.target()).withSettings(settings));
  }

  /** Returns the settings that apply to visitors of the code. */
  public LinkSettings visitedSettings(DomainList domains) {
    LinkSettings own = record.settings();
    LinkSettings shared =
        DomainMoveRules.asSeenFrom(domains, record.key().domain(), link).settings();
    return shared
        .withEnabled(shared.enabled() && own.enabled())
        .withTrashed(shared.trashed() || own.trashed());
  }
}
