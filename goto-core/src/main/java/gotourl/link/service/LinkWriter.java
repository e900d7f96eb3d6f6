package gotourl.link.service;

import static gotourl.concurrent.Blocking.await;
import static gotourl.concurrent.Blocking.awaiting;
import static java.util.concurrent.CompletableFuture.completedFuture;

import gotourl.concurrent.Blocking;
import gotourl.link.AddOptions;
import gotourl.link.ApplyBase;
import gotourl.link.CodeChangeRules;
import gotourl.link.Edited;
import gotourl.link.ImportOrigin;
import gotourl.link.Link;
import gotourl.link.LinkContent;
import gotourl.link.LinkSettings;
import gotourl.link.LinkStore;
import gotourl.link.LinkStore.Added;
import gotourl.link.LinkStore.Moved;
import gotourl.link.LinkStore.Removed;
import gotourl.link.LinkStore.Replaced;
import gotourl.link.LinkStore.Saved;
import gotourl.link.LinkStore.Unsaved;
import gotourl.link.LinkWithCodes;
import gotourl.link.LinkWrites;
import gotourl.link.Shortened;
import gotourl.link.UnreachableException;
import gotourl.link.code.LinkKey;
import gotourl.link.rule.RulesReader;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Writes a link with all its codes. Edits, imports, restores, undos and replacements all save
 * through this class, which keeps a link and its other codes consistent:
 *
 * <ul>
 *   <li>A link never overwrites an alias or a previous code, or the reverse.
 *   <li>New content never drops the link's other codes by accident.
 *   <li>A link keeps its {@link ApplyBase} until it loses that tag, or an edit saves another.
 *   <li>The other codes follow the link's owner and tags.
 *   <li>Deleting a link or code that came from a file is recorded in {@link DeletedRows}.
 * </ul>
 *
 * <p>It does not check the caller's access. Creating a link returns a future, so that a caller can
 * queue many links in order. The other methods block.
 */
public record LinkWriter(LinkStore store, LinkWrites writes) {

  private static final Unsaved TOO_LARGE = new Unsaved(Unsaved.Cause.TOO_LARGE, Duration.ZERO);

  /** Creates a link together with the aliases that its content lists. */
  CompletionStage<? extends Shortened> create(
      LinkKey key, LinkContent content, AddOptions options) {
    return content.metadata().aliases().isEmpty()
        ? add(key, content, options)
        : Blocking.start(() -> freeingCodes(() -> AliasWriter.add(this, key, content, options)));
  }

  /** Creates a link whose code was taken, if that code turns out to be abandoned. */
  Shortened createAgain(Shortened taken, LinkKey key, LinkContent content, AddOptions options) {
    return new AbandonedCodes(this).repeat(taken, () -> await(create(key, content, options)));
  }

  private <O> O freeingCodes(Supplier<O> write) {
    return new AbandonedCodes(this).repeat(write.get(), write);
  }

  /**
   * Saves the record of one new code. A record with an imported number comes from Goto, where it
   * may exist beside another spelling of its code.
   */
  public CompletionStage<Added> add(LinkKey key, LinkContent content, AddOptions options) {
    if (isTooLarge(content)) {
      return completedFuture(TOO_LARGE);
    }
    return options.origin().number() != ImportOrigin.NO_NUMBER
        ? writes.add(key, content, options)
        : SeparatorRules.add(store, key, content, () -> writes.add(key, content, options));
  }

  /**
   * Saves the next version of a record if it still has this version. A link keeps its other codes.
   * The caller saves the records of any codes that the content adds.
   *
   * @throws IllegalArgumentException if the content would change the link that the code belongs to
   */
  public Replaced replace(Link link, LinkContent content) {
    return save(link, content.keepingCodesOf(link).withApplyBase(link.metadata().applyBase()));
  }

  /** Works like {@link #replace}, but a link may also take over a code that no link lists. */
  public Replaced replace(CodeHolder holder, LinkContent content) {
    return holder.isDetached()
        ? write(holder.record(), content)
        : replace(holder.record(), content);
  }

  /**
   * Saves an earlier version of a record, even if the code then belonged to another link. Only the
   * undo of the changes since that version may do this. A link keeps its other codes.
   */
  public Replaced revert(Link link, LinkContent earlier) {
    LinkContent content =
        earlier.settings().isCurrentCode() ? earlier.keepingCodesOf(link) : earlier;
    return write(link, content.withApplyBase(link.metadata().applyBase()));
  }

  /** Stops listing a code that has become a separate link. */
  public Replaced unlist(Link link, LinkKey code) {
    return write(
        link,
        link.content().withMetadata(link.metadata().withoutCode(link.key().referenceTo(code))));
  }

  /**
   * Saves only a base, unless the link has it. That is no edit, so the link keeps its author and
   * its {@link Link#editedVersion}, and webhooks get no event.
   */
  Replaced saveBase(Link link, ApplyBase base) {
    LinkContent content =
        withValidBase(link, link.content().withApplyBase(base.savedAloneAfter(link)));
    ApplyBase valid = content.metadata().applyBase();
    return valid.isNone() || valid.equals(link.metadata().applyBase())
        ? new Saved(link)
        : write(link, content);
  }

  private Replaced write(Link link, LinkContent wanted) {
    LinkContent content = withValidBase(link, wanted);
    Optional<Unsaved> failure = prepare(link, content);
    return failure.isPresent()
        ? failure.get()
        : following(link, await(writes.replace(link.key(), link.version(), content)));
  }

  private Optional<Unsaved> prepare(Link link, LinkContent next) {
    try {
      return isTooLarge(next) ? Optional.of(TOO_LARGE) : deletedRows().beforeSaving(link, next);
    } catch (UnreachableException e) {
      return Optional.of(Unsaved.unreachable(e));
    }
  }

  /**
   * Drops the base of an alias or previous code, and one whose tag the content lacks. An old base
   * also goes if its tag was renamed or deleted, so that adding the tag again does not revive it.
   */
  private static LinkContent withValidBase(Link link, LinkContent content) {
    ApplyBase base = content.metadata().applyBase();
    boolean isValid =
        content.settings().isCurrentCode()
            && base.isOfAny(content.metadata().tags())
            && (base.isOfAny(link.metadata().tags()) || !base.equals(link.metadata().applyBase()));
    return isValid ? content : content.withApplyBase(ApplyBase.NONE);
  }

  /**
   * Each field has its own limit, but a journal frame has no room for all these at their largest.
   */
  private static boolean isTooLarge(LinkContent content) {
    LinkSettings settings = content.settings();
    if (settings.rules().isEmpty()) {
      return false;
    }
    int others =
        settings.expiredUrl().orElse("").length()
            + content.metadata().applyBase().size()
            + content.metadata().externalId().getBytes(StandardCharsets.UTF_8).length;
    return others > 0 && !RulesReader.hasRoomFor(settings.rules(), others);
  }

  /** Works like {@link #replace}, but adds and deletes aliases to match the content. */
  Edited replaceWithAliases(Link link, LinkContent content) {
    return freeingCodes(() -> AliasWriter.replace(this, link, content));
  }

  Replaced save(Link link, LinkContent content) {
    if (!content.settings().movedTo().equals(link.settings().movedTo())) {
      throw new IllegalArgumentException(
          "the code of record " + link.number() + " must stay with its link");
    }
    return write(link, content);
  }

  /** Changes the code or domain of a link. See {@link LinkWrites#move}. */
  Moved move(Link link, LinkKey to, LinkContent wanted, boolean keepsAlias) {
    return freeingCodes(() -> tryMove(link, to, wanted, keepsAlias));
  }

  private Moved tryMove(Link link, LinkKey to, LinkContent wanted, boolean keepsAlias) {
    LinkContent content = withValidBase(link, wanted);
    Optional<Unsaved> failure = prepare(link, content);
    if (failure.isPresent()) {
      return failure.get();
    }
    try {
      Optional<Link> spelling = await(SeparatorRules.holder(store, to, link.key()));
      if (spelling.isPresent()) {
        return new LinkStore.Taken(spelling.get());
      }
    } catch (UnreachableException e) {
      return Unsaved.unreachable(e);
    }
    return following(link, await(writes.move(link.key(), link.version(), to, content, keepsAlias)));
  }

  private <O> O following(Link before, O outcome) {
    if (outcome instanceof Saved(Link after)) {
      copies().follow(before, after);
    }
    return outcome;
  }

  DeletedRows deletedRows() {
    return new DeletedRows(store);
  }

  AliasCopies copies() {
    return new AliasCopies(store, writes);
  }

  /**
   * Deletes a link with all its codes, or only one alias or previous code. The link then keeps its
   * clicks, versions and shares.
   *
   * @param version the version of {@code link}, or {@link LinkWrites#ANY_VERSION}
   */
  public Removed remove(Link link, int version) {
    Function<Link, CompletionStage<Removed>> deletion =
        whole -> startRemoving(whole, link, version);
    return needsPreparation(link)
        ? delete(link, deletedRows()::beforeRemoving, deletion)
        : await(deletion.apply(link));
  }

  /** Starts to {@link #remove} a link without blocking, unless its deletion has to be prepared. */
  Optional<CompletionStage<Removed>> tryStartRemoving(Link link) {
    return needsPreparation(link)
        ? Optional.empty()
        : Optional.of(startRemoving(link, link, link.version()));
  }

  private CompletionStage<Removed> startRemoving(Link whole, Link record, int version) {
    return writes.remove(record.key(), version, deletedRows().of(whole, record));
  }

  private static boolean needsPreparation(Link record) {
    return record.hasOtherCodes() || DeletedRows.forgets(record);
  }

  /** Works like {@link #remove}, and also erases a deleted link's versions and clicks. */
  public Removed purge(Link link, int version) {
    return delete(link, deletedRows()::beforePurging, _ -> writes.purge(link.key(), version));
  }

  /**
   * Runs a deletion. The shares of an alias or previous code move to its link first.
   *
   * @param preparation gets the record's link and the record, and returns a failure if there is one
   * @param deletion gets the record's link
   */
  private Removed delete(
      Link record,
      BiFunction<Link, Link, Optional<Unsaved>> preparation,
      Function<Link, CompletionStage<Removed>> deletion) {
    Optional<Link> link;
    try {
      link = LinkWithCodes.listing(record, awaiting(store::findLatest));
      Optional<Unsaved> failure =
          link.flatMap(each -> SharedCode.follow(store, record, each))
              .or(() -> preparation.apply(link.orElse(record), record));
      if (failure.isPresent()) {
        return failure.get();
      }
    } catch (UnreachableException e) {
      return Unsaved.unreachable(e);
    }
    Removed outcome = await(deletion.apply(link.orElse(record)));
    return outcome instanceof LinkStore.Deleted deleted && link.isPresent()
        ? new LinkStore.Deleted(deleted.link(), CodeChangeRules.displacesOldest(link.get(), record))
        : outcome;
  }
}
