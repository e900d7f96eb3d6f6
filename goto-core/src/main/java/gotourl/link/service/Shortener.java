package gotourl.link.service;

import static java.util.concurrent.CompletableFuture.completedFuture;

import gotourl.concurrent.Blocking;
import gotourl.link.AddOptions;
import gotourl.link.Aliases;
import gotourl.link.DomainRules;
import gotourl.link.Edited;
import gotourl.link.Link;
import gotourl.link.LinkContent;
import gotourl.link.LinkFilter;
import gotourl.link.LinkStore;
import gotourl.link.LinkStore.Existing;
import gotourl.link.LinkStore.Taken;
import gotourl.link.LinkWrites;
import gotourl.link.Shortened;
import gotourl.link.Shortened.CodeRefused;
import gotourl.link.code.CodeAlphabet;
import gotourl.link.code.CodeFormat;
import gotourl.link.code.CodeGenerator;
import gotourl.link.code.DomainKey;
import gotourl.link.code.LinkKey;
import gotourl.link.code.LinkKey.Invalid;
import gotourl.link.code.LinkKey.Valid;
import gotourl.link.url.UrlPolicy;
import gotourl.link.url.UrlPolicy.Accepted;
import gotourl.link.url.UrlPolicy.Refused;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Creates links by checking the target URL, allocating a code and saving the link.
 *
 * <p>Its methods may be called on any thread and never block. A returned stage completes on the
 * caller's or the store's thread, once the link is as durable as the store is configured to make
 * it.
 */
public final class Shortener implements AutoCloseable {

  /**
   * Options for code generation.
   *
   * @param keyLength the initial length of generated codes, 1 to 10
   * @param sequential whether to generate the original program's codes (0, 1, … a, b, …) instead of
   *     unpredictable ones
   * @param maxWaiting how many requests may wait for a code before further requests are rejected.
   *     It should match the size of the save queue.
   */
  public record Options(int keyLength, boolean sequential, CodeAlphabet alphabet, int maxWaiting) {

    /**
     * The default for {@link #maxWaiting}. It matches the embedded store's default save queue size.
     */
    public static final int MAX_WAITING = 16_384;

    public Options(int keyLength, boolean sequential) {
      this(keyLength, sequential, CodeAlphabet.FULL, MAX_WAITING);
    }

    public Options {
      if (keyLength < CodeGenerator.MIN_LENGTH || keyLength > CodeGenerator.MAX_LENGTH) {
        throw new IllegalArgumentException(
            "the length of generated codes must be %d to %d, not %d"
                .formatted(CodeGenerator.MIN_LENGTH, CodeGenerator.MAX_LENGTH, keyLength));
      }
    }
  }

  /**
   * How long {@link #close} waits for the store to take back unused sequence numbers. If the wait
   * times out, those numbers are never used.
   */
  private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(2);

  private static final System.Logger LOG = System.getLogger(Shortener.class.getName());

  private final LinkStore store;
  private final LinkWrites writes;
  private final UrlPolicy policy;
  private final Options codeOptions;

  /** Created on first use, because a store may not have reached its database at startup. */
  private volatile @Nullable CodeAllocator codes;

  /** Guarded by {@code this}. */
  private boolean isClosed;

  private final AutoTitles titles;

  public Shortener(LinkStore store, UrlPolicy policy, Options options) {
    this(store, store, policy, options, AutoTitles.OFF);
  }

  public Shortener(
      LinkStore store, LinkWrites writes, UrlPolicy policy, Options options, AutoTitles titles) {
    this.titles = titles;
    this.store = store;
    this.writes = writes;
    this.policy = policy;
    this.codeOptions = options;
  }

  /** Returns the same shortener on a dry run's store. It need not be closed. */
  public Shortener on(LinkStore other) {
    return new Shortener(other, policy, codeOptions);
  }

  /** Validates the target and creates a link with a generated code of this format. */
  public CompletionStage<Shortened> shorten(LinkContent requested, CodeFormat format) {
    return switch (policy.check(requested.target())) {
      case Refused refused -> completedFuture(new Edited.TargetRefused(refused.reason()));
      case Accepted(String target) ->
          shortenAccepted(
              store.domain(),
              withDefaults(requested.withTarget(target), format.prefix()),
              format,
              AddOptions.DEFAULT,
              new UrlGuard(store, policy.base(), LinkFilter.ALL, false));
    };
  }

  private LinkContent withDefaults(LinkContent content, String code) {
    return content.settings().takesPaths()
        ? content
        : DomainRules.withDefaultExtraPath(
            store.domains().current(), store.domain(), content, List.of(code));
  }

  /**
   * Creates a link with a generated code in this domain, with these options. All domains share the
   * code sequences, so a generated code is used in one domain only.
   *
   * @param accepted the content, with a target that {@link LinkService#check} returned
   * @param guard checks each code that is tried, unless the format is the default
   */
  public CompletionStage<Shortened> shortenAccepted(
      DomainKey domain,
      LinkContent accepted,
      CodeFormat format,
      AddOptions options,
      UrlGuard guard) {
    Optional<LinkKey.Fault> fault = formatFault(format);
    if (fault.isPresent()) {
      return completedFuture(new CodeRefused(fault.get()));
    }
    CompletionStage<Shortened> added = codes().add(domain, accepted, format, options, guard);
    if (options.reuses()) {
      added = added.thenCompose(outcome -> reusingByAlias(outcome, accepted, options));
    }
    return requestingTitle(added);
  }

  /** Looks for an identical link behind a taken alias, since no other link can have that alias. */
  private CompletionStage<Shortened> reusingByAlias(
      Shortened outcome, LinkContent requested, AddOptions options) {
    if (!(outcome instanceof Aliases.Taken(LinkKey alias))) {
      return completedFuture(outcome);
    }
    return store
        .findCurrent(alias)
        .thenApply(found ->
            found
                .filter(link -> isReusable(link, requested, options))
                .<Shortened>map(Existing::new)
                .orElse(outcome));
  }

  /** Runs {@code create}, unless a link has the request's external ID. */
  public CompletionStage<Shortened> once(
      RepeatedCreation request, Passwords passwords, Supplier<CompletionStage<Shortened>> create) {
    return request.run(store, passwords, create);
  }

  /** Returns a guard for one link of an anonymous visitor. */
  public UrlGuard anonymousGuard() {
    return new UrlGuard(store, policy.base(), LinkFilter.NONE, false);
  }

  /** Returns the state of the index that finds an identical existing link to reuse. */
  public LinkStore.Reuse reuse() {
    return store.reuse();
  }

  /** Returns why no valid code can have this format, or empty if the format is usable. */
  public Optional<LinkKey.Fault> formatFault(CodeFormat format) {
    return format.prefix().isEmpty() ? Optional.empty() : codes().fault(format);
  }

  /** Validates the target and creates a link with a custom code. */
  public CompletionStage<Shortened> shorten(LinkContent requested, String code) {
    return switch (policy.check(requested.target())) {
      case Refused refused -> completedFuture(new Edited.TargetRefused(refused.reason()));
      case Accepted(String target) ->
          shortenAccepted(
              store.domain(),
              withDefaults(requested.withTarget(target), code),
              code,
              AddOptions.DEFAULT);
    };
  }

  /**
   * Creates a link with a custom code. An identical link is reused only if it has the same code.
   *
   * @param accepted the content, with a target that {@link LinkService#check} returned
   */
  public CompletionStage<Shortened> shortenAccepted(
      DomainKey domain, LinkContent accepted, String code, AddOptions options) {
    return switch (LinkKey.parse(domain, code)) {
      case Invalid invalid -> completedFuture(new CodeRefused(invalid.fault()));
      case Valid(LinkKey key) ->
          requestingTitle(
              // The store could return an identical link with a different code.
              createAt(key, accepted, options.withoutReuse())
                  .<Shortened>thenApply(added ->
                      added instanceof Taken(Link holder) && isReusable(holder, accepted, options)
                          ? new Existing(holder)
                          : added));
    };
  }

  private CompletionStage<Shortened> createAt(
      LinkKey key, LinkContent content, AddOptions options) {
    LinkWriter writer = new LinkWriter(store, writes);
    return writer
        .create(key, content, options)
        .<Shortened>thenCompose(outcome ->
            outcome instanceof Taken(Link holder) && !holder.isCurrentCode()
                ? Blocking.start(() -> writer.createAgain(outcome, key, content, options))
                : completedFuture(outcome));
  }

  /**
   * Compares a request with the link that has its code or alias. A request without a title matches
   * any title while titles are fetched, because not every release has marked the fetched ones.
   */
  private boolean isReusable(Link link, LinkContent requested, AddOptions options) {
    boolean ignoresTitle = titles.isEnabled() && requested.metadata().title().isEmpty();
    LinkContent wanted =
        ignoresTitle
            ? requested.withMetadata(requested.metadata().withTitle(link.metadata().title()))
            : requested;
    return options.reuse().filter(rule -> rule.matches(link, wanted)).isPresent();
  }

  private CompletionStage<Shortened> requestingTitle(CompletionStage<Shortened> adding) {
    if (!titles.isEnabled()) {
      return adding;
    }
    return adding.thenApply(added -> {
      if (added instanceof LinkStore.Saved(Link link)) {
        titles.request(link);
      }
      return added;
    });
  }

  private CodeAllocator codes() {
    CodeAllocator known = codes;
    return known == null ? createCodes() : known;
  }

  private synchronized CodeAllocator createCodes() {
    CodeAllocator known = codes;
    if (known == null) {
      known = new CodeAllocator(store, writes, codeOptions);
      if (isClosed) {
        var _ = known.close(); // It has claimed no numbers yet, so there is nothing to wait for.
      }
      codes = known;
    }
    return known;
  }

  /** Releases unused sequence numbers to the store, which must still be open. May block briefly. */
  @Override
  public void close() {
    CodeAllocator used;
    synchronized (this) {
      isClosed = true;
      used = codes;
    }
    if (used == null) {
      return;
    }
    CompletableFuture<?>[] released =
        used.close().stream()
            .map(CompletionStage::toCompletableFuture)
            .toArray(CompletableFuture<?>[]::new);
    try {
      CompletableFuture.allOf(released).get(CLOSE_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
    } catch (TimeoutException slow) {
      LOG.log(Level.WARNING, "unused codes were not returned in time and will be skipped");
    } catch (ExecutionException broken) {
      LOG.log(Level.WARNING, "unused codes could not be returned and will be skipped", broken);
    }
  }
}
