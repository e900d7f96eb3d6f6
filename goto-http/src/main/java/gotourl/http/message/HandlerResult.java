package gotourl.http.message;

import gotourl.click.Orphan;
import gotourl.link.Link;
import gotourl.link.rule.Rule;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** The response to a request, either immediate or deferred. */
public sealed interface HandlerResult {

  /** A response that is ready to be written. */
  sealed interface Now extends HandlerResult permits Redirect, Response {

    /** Returns the link that this response counts as a click on, or {@code null}. */
    @Nullable ClickedLink clicked();
  }

  /**
   * Identifies the link that a click is recorded for, and how its target was chosen.
   *
   * @param number the link number, or an {@link Orphan} number for a visit without a link
   * @param position the position of the matching rule, as in {@link gotourl.click.Click#target}
   * @param link the link. An orphan visit has one only as described in {@link
   *     gotourl.click.ExpiredVisits}
   * @param target the URL that the visitor is sent to, or an empty string for an orphan visit
   * @param referrer replaces the Referer header, unless it is {@code null}
   */
  record ClickedLink(
      long number, int position, @Nullable Link link, String target, @Nullable String referrer) {

    public ClickedLink(Link link, int position, String target) {
      this(link.number(), position, link, target, null);
    }

    public static ClickedLink ofOrphan(long number) {
      return new ClickedLink(number, 0, null, "", null);
    }

    /** Returns the matching rule, or {@code null} if there is none. */
    public @Nullable Rule rule() {
      return position == 0 || link == null
          ? null
          : link.settings().rules().rules().get(position - 1);
    }

    /** Returns the target as the link has it, without anything from the visitor's request. */
    public String storedTarget() {
      Rule rule = rule();
      return link == null || isOrphan() ? "" : rule == null ? link.target() : rule.target();
    }

    public boolean isOrphan() {
      return Orphan.isOrphan(number);
    }

    public ClickedLink withReferrer(String other) {
      return new ClickedLink(number, position, link, target, other);
    }
  }

  /**
   * A redirect to the target of a link.
   *
   * @param target the serialized URL, which is copied unchanged into the Location header
   * @param special the complete response if it differs from the server's usual redirect, or {@code
   *     null}
   */
  record Redirect(String target, ClickedLink clicked, @Nullable Response special) implements Now {

    /**
     * The headers of the server's usual redirect, apart from Location. Without them, a CDN would
     * apply its own defaults, and a browser would keep a permanent redirect indefinitely.
     */
    public static final List<Header> USUAL_HEADERS =
        List.of(new Header("Cache-Control", "no-store"));

    /** Returns the complete response, on a server whose usual redirect has this status. */
    public Response toResponse(Status usual) {
      return special != null
          ? special
          : Response.of(usual, USUAL_HEADERS, new byte[0]).with("Location", target);
    }

    /** Returns a copy whose {@linkplain #toResponse complete response} has been changed. */
    public Redirect map(Status usual, UnaryOperator<Response> change) {
      return new Redirect(target, clicked, change.apply(toResponse(usual)));
    }
  }

  /**
   * A response that is computed when an asynchronous operation completes.
   *
   * @param then maps the outcome to a result, which may be another {@code Later}. It runs on the
   *     connection's event loop, so that the store's writer thread never renders pages.
   * @param cancel called when the client stops waiting, and must not block
   * @param failed the response if the stage or {@code then} fails
   */
  record Later<T>(
      CompletionStage<T> stage,
      Function<T, ? extends HandlerResult> then,
      Runnable cancel,
      Response failed)
      implements HandlerResult {

    /** Creates a result that cannot be canceled and uses the standard error response. */
    public Later(CompletionStage<T> stage, Function<T, ? extends HandlerResult> then) {
      this(stage, then, () -> {}, StandardResponses.FAILED);
    }

    /** Returns a copy that passes its eventual result through a function, on the event loop. */
    public Later<T> map(UnaryOperator<HandlerResult> change) {
      return new Later<>(stage, outcome -> change.apply(then.apply(outcome)), cancel, failed);
    }
  }
}
