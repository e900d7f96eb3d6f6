package gotourl.link.service;

import static java.util.concurrent.CompletableFuture.completedFuture;

import gotourl.link.Aliases;
import gotourl.link.ExternalId;
import gotourl.link.Link;
import gotourl.link.LinkContent;
import gotourl.link.LinkStore;
import gotourl.link.LinkStore.Existing;
import gotourl.link.LinkStore.ExternalIdTaken;
import gotourl.link.LinkStore.Taken;
import gotourl.link.LinkStore.Unsaved;
import gotourl.link.PasswordHash;
import gotourl.link.ReuseRule;
import gotourl.link.Shortened;
import gotourl.link.code.DomainKey;
import gotourl.link.code.LinkKey;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/**
 * A request to create a link with an {@link ExternalId}, which is safe to repeat. If a link has the
 * ID already, the request returns that link if it is equal, and is refused otherwise.
 *
 * @param code the custom code as the caller sent it, or empty for a generated one
 * @param password the password that the content has a hash of, or empty
 * @param rule says which link counts as equal
 */
public record RepeatedCreation(
    DomainKey domain, String code, LinkContent content, String password, ReuseRule rule) {

  public RepeatedCreation withRule(ReuseRule other) {
    return new RepeatedCreation(domain, code, content, password, other);
  }

  /** Runs {@code create}, unless a link has the ID. Never blocks. */
  CompletionStage<Shortened> run(
      LinkStore store, Passwords passwords, Supplier<CompletionStage<Shortened>> create) {
    ExternalId id = ExternalId.of(domain.number(), content).orElseThrow();
    return store
        .find(id)
        .<CompletionStage<Shortened>>handle((holder, failure) -> {
          if (failure != null) {
            return completedFuture(Unsaved.unreachable(failure));
          }
          return holder.isPresent()
              ? compare(holder.get(), passwords)
              : create.get().thenCompose(outcome -> afterRace(store, id, outcome, passwords));
        })
        .thenCompose(outcome -> outcome);
  }

  /** Recognizes the link of a concurrent request that was saved first. */
  private CompletionStage<Shortened> afterRace(
      LinkStore store, ExternalId id, Shortened outcome, Passwords passwords) {
    return switch (outcome) {
      case ExternalIdTaken(Link holder) -> compare(holder, passwords);
      case Taken(Link holder) -> compareTwin(store, id, holder.key(), outcome, passwords);
      case Aliases.Taken(LinkKey alias) -> compareTwin(store, id, alias, outcome, passwords);
      default -> completedFuture(outcome);
    };
  }

  /** A new link can be found by its codes a moment before it is found by its ID. */
  private CompletionStage<Shortened> compareTwin(
      LinkStore store, ExternalId id, LinkKey taken, Shortened outcome, Passwords passwords) {
    return store
        .find(id)
        .thenCombine(store.findCurrent(taken), (byId, byCode) -> byId.or(() -> byCode))
        .thenCompose(twin ->
            twin.filter(id::isOf).isPresent()
                ? compare(twin.get(), passwords)
                : completedFuture(outcome))
        .exceptionally(Unsaved::unreachable);
  }

  /** Equal passwords have different hashes, so the password is checked last, on its own. */
  private CompletionStage<Shortened> compare(Link holder, Passwords passwords) {
    Optional<PasswordHash> stored = holder.settings().password().filter(_ -> !password.isEmpty());
    LinkContent wanted =
        stored.isEmpty() ? content : content.withSettings(content.settings().withPassword(stored));
    Shortened refusal = new ExternalIdTaken(holder);
    if (!hasCode(holder) || !rule.matches(holder, wanted)) {
      return completedFuture(refusal);
    }
    if (stored.isEmpty()) {
      return completedFuture(new Existing(holder));
    }
    return passwords
        .check(stored.get(), password)
        .map(check -> check.thenApply(isSame -> isSame ? new Existing(holder) : refusal))
        .orElseGet(() -> completedFuture(new Unsaved(Unsaved.Cause.QUEUE_FULL, Duration.ZERO)));
  }

  private boolean hasCode(Link holder) {
    return code.isEmpty() || LinkKey.parse(domain, code).equals(new LinkKey.Valid(holder.key()));
  }
}
