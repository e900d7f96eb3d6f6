package gotourl.http.redirect;

import gotourl.http.limit.ClientRateLimiter;
import gotourl.http.limit.GuessLimiter;
import gotourl.http.limit.GuessLimiter.Charge;
import gotourl.http.message.HandlerResult;
import gotourl.http.message.Request;
import gotourl.http.message.Response;
import gotourl.http.message.StandardResponses;
import gotourl.http.message.Status;
import gotourl.http.page.PreparedPage;
import gotourl.http.page.Site;
import gotourl.link.domain.NamedDomain;
import gotourl.link.service.CodeResolver;
import gotourl.link.service.CodeResolver.Match;
import gotourl.link.service.CodeResolver.Miss;
import gotourl.link.service.CodeResolver.Pending;
import gotourl.link.service.CodeResolver.Result;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Finds the link for a request, and limits how many unknown codes each client may request. The
 * limit applies to existing codes too, so that a limited client cannot find out which codes exist.
 */
final class CodeLookup {

  /** The step after a lookup. It runs on the event loop. */
  interface Next {
    HandlerResult respond(Request request, NamedDomain domain, Result result);
  }

  private final CodeResolver codes;
  private final GuessLimiter guesses;
  private final PreparedPage waitPage;

  CodeLookup(CodeResolver codes, ClientRateLimiter rateLimiter, Site site) {
    this.codes = codes;
    this.guesses = new GuessLimiter(rateLimiter);
    this.waitPage = new PreparedPage("wait", site, Status.TOO_MANY_REQUESTS, Map.of());
  }

  /** Continues with the link that the path refers to, unless the client is over its limit. */
  HandlerResult find(Request request, NamedDomain domain, Next next) {
    String path = request.path();
    if (path == null) {
      return next.respond(request, domain, Miss.NOT_A_CODE);
    }
    long waitNanos = guesses.waitNanos(request.client());
    if (waitNanos > 0 && CodeResolver.couldMatch(domain.domain(), path, request::segments)) {
      return refusal(request, waitNanos);
    }
    return switch (peek(request, domain, path)) {
      case Result result -> next.respond(request, domain, result);
      case Pending pending -> fetch(request, domain, pending, next);
    };
  }

  /** Looks up the request's path in memory, without applying the limit. */
  CodeResolver.Resolution peek(Request request, NamedDomain domain, String path) {
    return codes.resolve(domain.domain(), path, request::segments);
  }

  /**
   * Waits for the store. The path counts as a guess until the lookup ends, because a client can
   * have many lookups in progress.
   */
  private HandlerResult fetch(Request request, NamedDomain domain, Pending pending, Next next) {
    Charge charge = guesses.reserve(request.client(), domain.number(), request.rawPath());
    if (charge.waitNanos() > 0) {
      return refusal(request, charge.waitNanos());
    }
    CompletionStage<Result> lookup =
        codes
            .fetch(pending)
            .whenComplete((_, failure) -> {
              if (failure != null) {
                charge.refund().run();
              }
            });
    return new HandlerResult.Later<>(
        lookup,
        result -> {
          HandlerResult response = next.respond(request, domain, result);
          // This has no effect if the response has counted the guess.
          charge.refund().run();
          return response;
        });
  }

  /**
   * Looks up a decoded path other than the request's own. It counts as a guess unless it has a link
   * that {@code isVisible} accepts. Any other link is reported as an unknown code.
   */
  HandlerResult resolve(
      Request request,
      NamedDomain domain,
      String path,
      Predicate<Match> isVisible,
      Function<Result, HandlerResult> respond) {
    long waitNanos = guesses.waitNanos(request.client());
    if (waitNanos > 0) {
      return refusal(request, waitNanos);
    }
    // No raw path has a question mark, so a decoded path cannot be mistaken for one.
    Charge charge = guesses.reserve(request.client(), domain.number(), "?" + path);
    if (charge.waitNanos() > 0) {
      return refusal(request, charge.waitNanos());
    }
    return new HandlerResult.Later<>(
        codes.complete(codes.resolve(domain.domain(), path)),
        result -> {
          if (result instanceof Match match && isVisible.test(match)) {
            charge.refund().run();
            return respond.apply(match);
          }
          return respond.apply(Miss.UNKNOWN_CODE);
        });
  }

  /**
   * Counts a request toward the limit, unless its client has recently requested the same path.
   * Returns status 429 if it exceeds the limit, or else null.
   */
  @Nullable Response countGuess(Request request, NamedDomain domain) {
    // The raw path is used, because an encoded slash changes which codes are tried.
    long waitNanos = guesses.count(request.client(), domain.number(), request.rawPath());
    return waitNanos > 0 ? refusal(request, waitNanos) : null;
  }

  private Response refusal(Request request, long waitNanos) {
    StandardResponses.Notice outcome = StandardResponses.tooManyGuesses(waitNanos);
    return request.prefersHtml() ? outcome.addHeaders(waitPage.answer(request)) : outcome.plain();
  }
}
