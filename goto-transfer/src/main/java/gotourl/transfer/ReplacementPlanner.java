package gotourl.transfer;

import gotourl.link.CodeHolder;
import gotourl.link.ImportBaseline;
import gotourl.link.ImportOrigin;
import gotourl.link.Link;
import gotourl.link.LinkContent;
import gotourl.link.LinkMetadata;
import gotourl.link.LinkState.LinkStates;
import gotourl.link.LinkStore;
import gotourl.link.Restriction;
import gotourl.link.SeparatorRules;
import gotourl.link.code.LinkKey;
import gotourl.link.domain.DomainList;
import gotourl.link.domain.NamedDomain;
import gotourl.transfer.ImportOptions.OnConflict;
import gotourl.transfer.Settled.Done;
import gotourl.transfer.model.QuotedText;
import gotourl.transfer.model.RowReport.Outcome;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Works out what a replacing or updating row changes in an existing link, without saving it. */
final class ReplacementPlanner {

  /** The outcome of a row, and the content that must be saved for it, if any. */
  record Plan(Optional<LinkContent> content, Done done) {}

  /**
   * Stands for the outcome of a replacing row that names another code or spelling of a link. The
   * row must be saved again under the key of {@link Done#link}, which the undo log has to record
   * first.
   */
  private static final Done RETURNED = new Done(Outcome.WARNING, "");

  private final LinkStore store;
  private final AccessComparison access;
  private final LinkStates states;
  private final boolean merges;

  ReplacementPlanner(LinkStore store, LinkStates states, OnConflict onConflict) {
    this.store = store;
    this.access = new AccessComparison(store);
    this.states = states;
    this.merges = onConflict == OnConflict.UPDATE;
  }

  /** Returns whether the row of a link applies to the holder of its code. */
  boolean appliesTo(LinkValidator.Valid link, CodeHolder holder) {
    return !merges || (!holder.isDetached() && LinkMerge.isRelated(link, holder.link()));
  }

  Plan plan(LinkValidator.Valid link, CodeHolder holder) {
    Link existing = holder.record();
    if (link.linkKey().isPresent()) {
      LinkContent own = existing.content();
      return merges
          ? planKeeping(link, existing, own, List.of())
          : plan(link, existing, own.withOwnValuesOf(link.content()));
    }
    if (!holder.link().key().equals(link.key())) {
      return new Plan(Optional.empty(), RETURNED.saved(holder.link(), states));
    }
    LinkContent content = replacement(link, existing);
    return merges ? planUpdate(link, existing, content) : plan(link, existing, content);
  }

  private Plan plan(LinkValidator.Valid link, Link existing, LinkContent content) {
    return plan(link, existing, content, privacyWarnings(link, content));
  }

  private Plan planUpdate(LinkValidator.Valid link, Link existing, LinkContent source) {
    String code = link.key().code();
    LinkMerge merge = LinkMerge.of(link, existing, source);
    List<AccessWarning> warnings =
        new ArrayList<>(
            !merge.conflicts().isEmpty() && RowIdentity.hasOtherTime(link, existing)
                ? List.of(AccessWarning.otherCreationTime(code))
                : AccessWarning.notUpdated(code, source.target(), merge.conflicts()));
    warnings.addAll(privacyWarnings(link, source));
    // The visits that count against a limit are not part of a version, so no update can set them.
    if (link.origin().visits() > 0 && link.origin().visits() > store.visits(existing.number())) {
      warnings.addAll(AccessWarning.staysPublic(code, Set.of(Restriction.MAX_VISITS)));
    }
    return planKeeping(link, existing, merge.content(), warnings);
  }

  /** Plans to save content that may lack restrictions of the row, and warns of those. */
  private Plan planKeeping(
      LinkValidator.Valid link, Link existing, LinkContent content, List<AccessWarning> warnings) {
    List<AccessWarning> missing =
        access.ofKeeping(existing.withContent(content), link.content().settings());
    return plan(link, existing, content, AccessWarning.concat(warnings, missing));
  }

  private Plan plan(
      LinkValidator.Valid link, Link existing, LinkContent content, List<AccessWarning> warnings) {
    boolean isUnchanged =
        existing.content().hasSameContentAs(content)
            && existing.metadata().otherCodes().equals(content.metadata().otherCodes());
    Done done =
        (isUnchanged
                ? Done.SAME.saved(existing, states)
                : replaced(link, existing, content).with(spellingWarnings(link, existing)))
            .with(warnings);
    // If both sides have made the same change, only the baseline has to follow.
    ImportBaseline baseline = existing.metadata().baseline();
    boolean saves =
        !isUnchanged || (!baseline.isNone() && !baseline.equals(content.metadata().baseline()));
    List<AccessWarning> lost = access.ofReplacing(existing, content.settings());
    return new Plan(Optional.of(content).filter(_ -> saves), done.with(lost));
  }

  /**
   * Warns if the row has only another spelling of a code, which may be a new link in the source.
   */
  private List<AccessWarning> spellingWarnings(LinkValidator.Valid link, Link existing) {
    LinkKey stated = link.sourceKey();
    DomainList domains = store.domains().current();
    return existing.allKeys().noneMatch(stated::equals)
            && existing.allKeys().anyMatch(key -> SeparatorRules.areSimilar(domains, key, stated))
        ? List.of(AccessWarning.otherSpelling(stated.code(), existing.key().code()))
        : List.of();
  }

  /** Warns if a link does not get the privacy of its row, which may be in another domain. */
  private List<AccessWarning> privacyWarnings(LinkValidator.Valid link, LinkContent content) {
    String code = link.key().code();
    if (content.settings().isPrivate()) {
      boolean isOverruled = link.isExplicitlyPublic() && !link.content().settings().isPrivate();
      return isOverruled ? List.of(AccessWarning.staysPrivate(code)) : List.of();
    }
    DomainList domains = store.domains().current();
    return !domains.isPrivate(link.key().domain())
            && domains.named(link.details().domain()).filter(NamedDomain::isPrivate).isPresent()
        ? AccessWarning.staysPublic(code, Set.of(Restriction.PRIVATE))
        : List.of();
  }

  /**
   * Returns the content that replaces an existing link. Most sources know neither owners nor
   * private links, so the link keeps both properties unless the row states otherwise.
   */
  private static LinkContent replacement(LinkValidator.Valid link, Link existing) {
    LinkContent content = link.content().keepingCodesOf(existing);
    // A replacement counts as an edit, because its file may be a correction rather than the source.
    content = content.withMetadata(content.metadata().withBaseline(existing.metadata().baseline()));
    // A row that repeats the link's title does not make it a typed one.
    LinkMetadata marked = content.metadata().withFetchedTitle(existing.metadata().fetchedTitle());
    if (marked.fetchedTitle().isPresent()) {
      content = content.withMetadata(marked);
    }
    if (link.isForwardingAssumed()) {
      boolean forwards = existing.settings().forwardsQuery();
      content = content.withSettings(content.settings().withForwardsQuery(forwards));
    }
    if (content.metadata().owner().isNone()) {
      content = content.withMetadata(content.metadata().withOwner(existing.owner()));
    }
    return existing.settings().isPrivate() && !publishes(link, existing)
        ? content.withSettings(content.settings().withPrivate(true))
        : content;
  }

  /**
   * Returns whether a row asks to make a link public. Goto's CSV files and API responses have
   * {@code false} for each link that was public at the time. That value is a request only if the
   * row names no version or the current one, because someone must then have written it.
   */
  private static boolean publishes(LinkValidator.Valid link, Link existing) {
    ImportOrigin origin = link.origin();
    boolean namesVersion = origin.changed().isPresent() || origin.version() > 1;
    boolean isCurrent =
        origin.version() == existing.version()
            && origin.changed().map(existing.changed()::equals).orElse(true);
    return link.isExplicitlyPublic() && (!namesVersion || isCurrent);
  }

  private static Done replaced(LinkValidator.Valid link, Link before, LinkContent content) {
    return new Done(
        Outcome.REPLACED,
        before.target().equals(content.target())
            ? QuotedText.code(link.key().code()) + " was updated; its target is unchanged"
            : QuotedText.code(link.key().code())
                + " was changed from "
                + QuotedText.of(before.target())
                + " to "
                + QuotedText.of(content.target()));
  }
}
