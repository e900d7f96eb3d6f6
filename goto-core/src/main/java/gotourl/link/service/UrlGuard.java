package gotourl.link.service;

import static gotourl.concurrent.Blocking.await;
import static gotourl.concurrent.Blocking.awaiting;
import static java.util.concurrent.CompletableFuture.completedFuture;

import gotourl.concurrent.Blocking;
import gotourl.link.Aliases;
import gotourl.link.DomainRules;
import gotourl.link.Edited;
import gotourl.link.Link;
import gotourl.link.LinkContent;
import gotourl.link.LinkFilter;
import gotourl.link.LinkStore;
import gotourl.link.LinkStore.Saved;
import gotourl.link.LinkStore.Unsaved;
import gotourl.link.LinkWithCodes;
import gotourl.link.ShortUrls;
import gotourl.link.Shortened;
import gotourl.link.UnreachableException;
import gotourl.link.Warning;
import gotourl.link.code.CodeGenerator;
import gotourl.link.code.DomainKey;
import gotourl.link.code.LinkKey;
import gotourl.link.rule.KnownPlaces;
import gotourl.link.rule.Rule.RuleText;
import gotourl.link.rule.RuleWarnings;
import gotourl.link.rule.Rules;
import gotourl.link.url.BaseUrl;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Future;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Guards published URLs during one write of a link. It warns of each {@link Takeover}, and refuses
 * one from a link that the caller cannot see. It also refuses {@linkplain RedirectLoops loops} and
 * short URLs that would not lead to the link. The check is not atomic with the write. The methods
 * that return no stage block.
 */
public final class UrlGuard {

  /** The limit on warnings, whose headers must fit into the buffer of a proxy. */
  private static final int MAX_WARNINGS = 3;

  private static final Warning UNCHECKED =
      new Warning(
          "spellings-unchecked",
          "The server has just started, so it could not check whether a link has a similar short code.");

  /**
   * The result of the checks. It must not refer to the {@link PlannedWrite}, which holds every link
   * that it has read, because a bulk request has thousands of rows waiting for their saves.
   */
  private record Verdict(Optional<Edited> refusal, List<Warning> warnings) {
    static final Verdict ALLOWED = new Verdict(Optional.empty(), List.of());
  }

  private final LinkStore store;
  private final ShortUrls urls;
  private final LinkFilter visible;
  private final TakeoverSearch takeovers;
  private final boolean isDryRun;
  private volatile List<Warning> warnings = List.of();

  private volatile boolean hasDraft;

  /** The link's rules after a successful write or dry run. */
  private volatile Rules rules = Rules.NONE;

  private volatile Rules previousRules = Rules.NONE;

  /**
   * Creates a guard.
   *
   * @param visible the links that the caller may read or has saved, and whose URLs they may
   *     therefore take over
   * @param isDryRun whether to skip the write, and report the link as unchanged or existing
   */
  public UrlGuard(LinkStore store, BaseUrl base, LinkFilter visible, boolean isDryRun) {
    this.store = store;
    this.urls = new ShortUrls(base, store.domains());
    this.visible = visible;
    this.takeovers = new TakeoverSearch(store, base, visible);
    this.isDryRun = isDryRun;
  }

  public boolean isDryRun() {
    return isDryRun;
  }

  /** Returns whether a dry run has reported a link as existing that it would have created. */
  public boolean hasDraft() {
    return hasDraft;
  }

  /** Returns the warnings of the write once it has succeeded, or would have in a dry run. */
  public List<Warning> warnings() {
    return warnings;
  }

  /** Returns the {@link #warnings()}, and those about rules that may not match as intended. */
  public List<Warning> warnings(KnownPlaces places) {
    if (rules.isEmpty()) {
      return warnings;
    }
    List<Warning> all = new ArrayList<>(warnings);
    List<RuleText> texts = rules.texts();
    Optional<String> cities = places.cityWarning(texts);
    cities.ifPresent(text -> all.add(new Warning("needs-cities", "The link's " + text + ".")));
    if (!rules.equals(previousRules)) {
      places
          .countryWarning(texts)
          .filter(_ -> cities.isEmpty()) // A city database has the countries too.
          .ifPresent(text -> all.add(new Warning("needs-countries", "The link's " + text + ".")));
      new RuleWarnings(rules, previousRules)
          .severalPlaces()
          .ifPresent(text -> all.add(new Warning("several-places", text)));
    }
    return List.copyOf(all);
  }

  /**
   * Guards the creation of a link. Its target cannot be on this server, so it cannot close a loop.
   *
   * @param code the custom code as the caller sent it, or empty for a generated one
   * @param prefix the prefix of a generated code
   */
  public CompletionStage<Shortened> create(
      DomainKey domain,
      String code,
      String prefix,
      LinkContent content,
      Supplier<CompletionStage<Shortened>> save) {
    if (code.isEmpty() && prefix.isEmpty() && content.metadata().aliases().isEmpty() && !isDryRun) {
      // Only rules can cause a warning here, so a plain save needs no further stage.
      return content.settings().rules().isEmpty()
          ? save.get()
          : save.get().thenApply(outcome -> withWarnings(Verdict.ALLOWED, content, outcome));
    }
    LinkKey key = LinkKey.ofStored(domain, "");
    if (!code.isEmpty()) {
      switch (LinkKey.parse(domain, code)) {
        case LinkKey.Valid(LinkKey valid) -> key = valid;
        case LinkKey.Invalid _ -> {
          return save.get(); // It refuses the code.
        }
      }
    }
    Link link = unsaved(key, content);
    // On the caller's thread, the links of a bulk request are queued in order.
    return Blocking.startIf(mayBlock(), () -> checkNew(link, prefix))
        .thenCompose(verdict -> {
          if (verdict.refusal.isPresent()) {
            return completedFuture((Shortened) verdict.refusal.get());
          }
          hasDraft = isDryRun;
          CompletionStage<Shortened> saving =
              isDryRun ? completedFuture(new LinkStore.Existing(link)) : save.get();
          return saving.thenApply(outcome -> withWarnings(verdict, content, outcome));
        });
  }

  /**
   * Returns whether the check may wait for a database, the index of spellings, or the checks of
   * other domains.
   */
  private boolean mayBlock() {
    CompletableFuture<Boolean> indexed = store.hasIndexedSpellings().toCompletableFuture();
    boolean isIndexed = indexed.state() == Future.State.SUCCESS && indexed.resultNow();
    return !store.isLocal() || !isIndexed || (!visible.isEmpty() && takeovers.hasBorrowers());
  }

  /**
   * Guards a generated code whose prefix or length the caller has chosen. It gets no warning,
   * because the caller has not asked for that code.
   */
  CompletionStage<Shortened> createGenerated(
      LinkKey key, LinkContent content, Supplier<CompletionStage<Shortened>> save) {
    if (visible.isEmpty()) {
      return save.get();
    }
    Link link = unsaved(key, content);
    return Blocking.start(() -> takesFromHiddenLink(link))
        .thenApply(
            takes -> Optional.<Shortened>of(new LinkStore.Taken(standIn(key))).filter(_ -> takes))
        .exceptionally(failure -> Optional.of(Unsaved.unreachable(failure)))
        .thenCompose(refusal -> refusal.isPresent() ? completedFuture(refusal.get()) : save.get());
  }

  private Verdict checkNew(Link link, String prefix) {
    List<LinkKey> keys = link.allKeys().filter(each -> !each.code().isEmpty()).toList();
    PlannedWrite write = plan(Optional.empty(), link, keys);
    return check(write, keys, () -> conflict(write, keys).or(() -> hiddenPrefix(link, prefix)));
  }

  /** Refuses a prefix below which a hidden link forwards all paths, by trying one long code. */
  private Optional<Edited> hiddenPrefix(Link link, String prefix) {
    LinkKey sample = link.key().withCode(prefix + "0".repeat(CodeGenerator.MAX_LENGTH));
    return !prefix.isEmpty() && takesFromHiddenLink(link.withKey(sample))
        ? Optional.of(new LinkStore.Taken(standIn(sample.withCode(prefix))))
        : Optional.empty();
  }

  private boolean takesFromHiddenLink(Link link) {
    return !visible.isEmpty()
        && takeovers.takesFromHiddenLink(
            plan(Optional.empty(), link, List.of(link.key())), link.key());
  }

  /** Guards the creation of a link without settings in the default domain. */
  public CompletionStage<Shortened> create(
      String target, String code, Supplier<CompletionStage<Shortened>> save) {
    LinkContent content =
        DomainRules.withDefaultExtraPath(
            store.domains().current(), store.domain(), LinkContent.to(target), List.of(code));
    return create(store.domain(), code, "", content, save);
  }

  /** Guards an edit. {@code after} has the new key and content. */
  Edited edit(Link before, Link after, Supplier<Edited> save) {
    previousRules = before.settings().rules();
    Verdict verdict = checkEdit(before, after);
    return verdict.refusal.orElseGet(
        () -> withWarnings(verdict, after.content(), isDryRun ? new Saved(before) : save.get()));
  }

  private <O> O withWarnings(Verdict verdict, LinkContent content, O outcome) {
    boolean hasSucceeded = isDryRun || outcome instanceof Saved;
    warnings = hasSucceeded ? verdict.warnings : List.of();
    rules = hasSucceeded ? content.settings().rules() : Rules.NONE;
    return outcome;
  }

  private Verdict checkEdit(Link before, Link after) {
    if (before.isCurrentCode()) {
      return checkEdit(before, after, List.of());
    }
    // An alias or previous code has no target of its own, so only its return is checked.
    boolean leavesTrash = before.settings().trashed() && !after.settings().trashed();
    if (!leavesTrash && (before.isActiveAlias() || !after.isActiveAlias())) {
      return Verdict.ALLOWED;
    }
    Link link = LinkWithCodes.linkOf(before, awaiting(store::findLatest));
    return checkEdit(link, link, List.of(before.key()));
  }

  private Verdict checkEdit(Link before, Link after, List<LinkKey> restored) {
    boolean keepsUrls =
        restored.isEmpty()
            && after.key().equals(before.key())
            && before.metadata().otherCodes().containsAll(after.metadata().otherCodes())
            && !isWider(before, after);
    boolean keepsTargets = after.content().urls().equals(before.content().urls());
    if (after.settings().trashed() || (keepsUrls && keepsTargets)) {
      return Verdict.ALLOWED;
    }
    // Aliases stay in their domain when the link leaves it.
    boolean moves = after.key().domain() != before.key().domain();
    List<LinkKey> added =
        (moves ? Stream.of(after.key()) : after.allKeys())
            .filter(key -> before.allKeys().noneMatch(key::equals))
            .toList();
    List<LinkKey> renamed = after.key().equals(before.key()) ? List.of() : List.of(after.key());
    List<LinkKey> gained =
        Stream.of(renamed, added, restored).flatMap(List::stream).distinct().toList();
    List<LinkKey> checked =
        isWider(before, after)
            ? Stream.concat(gained.stream(), before.allKeys()).distinct().toList()
            : gained;
    PlannedWrite write = plan(Optional.of(before), after, gained);
    return check(write, checked, () -> conflict(write, added).or(() -> loop(write, before, moves)));
  }

  /**
   * Finds what a job takes over by saving a link. The link may be saved while this runs.
   *
   * @param replaces whether the job replaces the link that has this code
   * @param counts selects the links that are of interest
   * @throws UnreachableException if the database is unavailable
   */
  public Optional<Takeover> ofJob(
      LinkKey key, LinkContent content, boolean replaces, Predicate<Link> counts) {
    PlannedWrite write = plan(Optional.empty(), unsaved(key, content), List.of(key));
    // A row whose code is taken, even in another spelling, creates no link with that code.
    Optional<Link> holder =
        write
            .find(key, false)
            .or(() -> await(SeparatorRules.holder(store, key, content)))
            .filter(link -> !link.settings().isUndone());
    if (holder.isEmpty()) {
      return takeovers.ofActiveLink(write, key, counts);
    }
    return replaces ? ofReplacing(holder.get(), content, counts) : Optional.empty();
  }

  /** Finds what a job takes over by giving a link new content. Call it before the save. */
  public Optional<Takeover> ofReplacing(Link link, LinkContent content, Predicate<Link> counts) {
    Link after = link.withContent(content);
    if (!link.isCurrentCode() || content.settings().trashed() || !isWider(link, after)) {
      return Optional.empty();
    }
    PlannedWrite write = plan(Optional.of(link), after, List.of());
    return link.allKeys()
        .flatMap(key -> takeovers.ofActiveLink(write, key, counts).stream())
        .findFirst();
  }

  /**
   * Returns whether the link's existing codes may match requests that they did not match before.
   */
  private static boolean isWider(Link before, Link after) {
    // Other domains serve only the public links of the default domain.
    boolean isPublished = before.settings().isPrivate() && !after.settings().isPrivate();
    return isPublished
        || before.settings().trashed()
        || !after.settings().hasSamePathsAs(before.settings());
  }

  private static Link unsaved(LinkKey key, LinkContent content) {
    return new Link(0, 1, key, content, Instant.EPOCH, Instant.EPOCH);
  }

  /** Returns the holder to report for a code whose URL belongs to a hidden link. */
  private static Link standIn(LinkKey key) {
    return unsaved(key, LinkContent.to(""));
  }

  private PlannedWrite plan(Optional<Link> before, Link after, List<LinkKey> gained) {
    return new PlannedWrite(
        store, store.domains().current(), urls.base(), before, after, gained, !visible.isEmpty());
  }

  /** Looks for a reason to refuse the write, and then for what these keys take over. */
  private Verdict check(
      PlannedWrite write, List<LinkKey> keys, Supplier<Optional<Edited>> refusal) {
    try {
      Optional<Edited> refused = refusal.get().or(() -> hiddenTakeover(write, keys));
      if (refused.isPresent()) {
        return new Verdict(refused, List.of());
      }
      List<Warning> found = new ArrayList<>();
      for (LinkKey key : keys) {
        takeovers
            .ofActiveLink(write, key, visible::passes)
            .map(this::warning)
            .ifPresent(found::add);
      }
      if (write.hasSkippedSpellings()) {
        found.add(UNCHECKED);
      }
      return new Verdict(Optional.empty(), found.stream().limit(MAX_WARNINGS).toList());
    } catch (UnreachableException e) {
      return new Verdict(Optional.of(Unsaved.unreachable(e)), List.of());
    }
  }

  /**
   * Refuses a takeover from a hidden link as if the code were taken, which reveals no more of it.
   */
  private Optional<Edited> hiddenTakeover(PlannedWrite write, List<LinkKey> keys) {
    if (visible.isEmpty()) {
      return Optional.empty();
    }
    return keys.stream()
        .filter(key -> !isLeftToStore(write, key) && takeovers.takesFromHiddenLink(write, key))
        .findFirst()
        .map(key -> taken(write, key, standIn(key)));
  }

  /** The store refuses a code that another link has, unless it recognizes a repeated request. */
  private boolean isLeftToStore(PlannedWrite write, LinkKey key) {
    return write.find(key, false).filter(link -> holdsCode(write, link)).isPresent();
  }

  private boolean holdsCode(PlannedWrite write, Link record) {
    return !write.isOwn(record) && !AbandonedCodes.isUnlisted(store, record);
  }

  private static Edited taken(PlannedWrite write, LinkKey key, Link holder) {
    return key.equals(write.after().key()) ? new LinkStore.Taken(holder) : new Aliases.Taken(key);
  }

  private Warning warning(Takeover takeover) {
    return new Warning(
        takeover.kind().code(),
        "This takes over %s%s, which has so far redirected to the destination of %s."
            .formatted(
                urls.baseOf(takeover.domain()).shortUrl(takeover.code()),
                takeover.isBelow() ? "/*" : "",
                urls.shortUrl(takeover.visit().link().key())));
  }

  /** Refuses a loop, unless the link has one already and must stay editable. */
  private Optional<Edited> loop(PlannedWrite write, Link before, boolean moves) {
    return new RedirectLoops(write, urls, true)
        .find(write.after())
        .filter(_ -> new RedirectLoops(write, urls, false).find(before).isEmpty())
        .map("the link would redirect to itself; change its destination %s first"::formatted)
        .map(reason -> moves ? new Edited.DomainRefused(reason) : new Edited.TargetRefused(reason));
  }

  /** Refuses a new code that another link has. */
  private Optional<Edited> conflict(PlannedWrite write, List<LinkKey> keys) {
    for (LinkKey key : keys) {
      Optional<Link> holder = holder(write, key);
      if (holder.isPresent()) {
        return Optional.of(taken(write, key, holder.get()));
      }
    }
    return Optional.empty();
  }

  /**
   * Finds the link that the short URL of a new code would lead to instead. The store refuses a code
   * that is taken in its own domain, so only a dry run looks there.
   */
  private Optional<Link> holder(PlannedWrite write, LinkKey key) {
    Predicate<Link> isOther = link -> holdsCode(write, link);
    Optional<Link> inOwnDomain =
        !isDryRun
            ? Optional.empty()
            : await(store.findLatest(key))
                .filter(isOther)
                .or(() ->
                    await(SeparatorRules.holder(store, key, write.after().content()))
                        .filter(isOther));
    return inOwnDomain.or(() ->
        DomainRules.keyAtMainHost(write.domains(), urls.base(), key)
            .flatMap(awaiting(store::findLatest))
            .filter(isOther));
  }
}
