package gotourl.http.redirect;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import gotourl.api.message.ApiRequest.Parameter;
import gotourl.http.limit.PasswordAttemptLimiter;
import gotourl.http.message.Form;
import gotourl.http.message.HandlerResult;
import gotourl.http.message.PercentDecoder;
import gotourl.http.message.QueryString;
import gotourl.http.message.Request;
import gotourl.http.message.Response;
import gotourl.http.message.StandardResponses;
import gotourl.http.message.StandardResponses.Notice;
import gotourl.http.message.Status;
import gotourl.http.page.OfficeCheck;
import gotourl.http.page.Page;
import gotourl.http.page.PageLanguage;
import gotourl.http.page.Site;
import gotourl.http.proxy.Peer.ClientAddress;
import gotourl.link.redirect.Redirector.Locked;
import gotourl.link.service.Passwords;
import gotourl.visitor.Referrer;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpMethod;
import java.nio.ByteBuffer;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Asks for the password of a protected link and checks it. Browsers get a form, because they would
 * remember HTTP Basic credentials and resend them without asking. Other clients get HTTP Basic. The
 * same form without its field asks a visitor to confirm a visit.
 */
final class PasswordChallenge {

  /** The Retry-After time, which is long enough for the queue in {@link Passwords} to drain. */
  private static final int BUSY_RETRY_SECONDS = 4;

  private static final Notice BUSY =
      new Notice(
          Status.SERVICE_UNAVAILABLE,
          "The server is busy checking passwords. Try again in a moment.",
          BUSY_RETRY_SECONDS);

  private static final Notice ASK =
      new Notice(Status.FORBIDDEN, "This link is password protected.");

  private static final Notice WRONG = new Notice(Status.FORBIDDEN, "The password is incorrect.");

  private static final Response POST_TO_CONFIRM =
      Response.plain(
              Status.FORBIDDEN,
              "This link has a visit limit. To use one of its visits, send a POST request to this URL.")
          .with("Cache-Control", "no-store");

  private static final String NO_ERROR = "";

  private static final String CHALLENGE = "Basic realm=\"a link\", charset=\"UTF-8\"";

  private final Passwords passwords;
  private final PasswordAttemptLimiter attempts;
  private final Page form;
  private final Page continuePage;

  PasswordChallenge(Passwords passwords, PasswordAttemptLimiter attempts, Site site) {
    this.passwords = passwords;
    this.attempts = attempts;
    this.form = Page.of("password", site);
    this.continuePage = Page.of("onward", site);
  }

  /**
   * Prompts for or checks the password. {@code onSuccess} supplies the response if it is correct.
   */
  HandlerResult answer(Request request, Locked locked, Supplier<HandlerResult> onSuccess) {
    if (!request.isGetOrHead() && !HttpMethod.POST.equals(request.method())) {
      return StandardResponses.ADD_METHODS;
    }
    String password = password(request);
    if (password == null || password.isEmpty()) {
      return OfficeCheck.matches(request)
          ? OfficeCheck.answer(request)
          : ask(request, ASK, NO_ERROR);
    }
    ClientAddress client = request.client();
    long waitNanos = attempts.spend(client, locked.link());
    if (waitNanos > 0) {
      return refuse(request, StandardResponses.tooManyPasswords(waitNanos), "password.tooMany");
    }
    CompletionStage<Boolean> checked = passwords.check(locked.password(), password).orElse(null);
    if (checked == null) {
      attempts.refund(client, locked.link());
      return refuse(request, BUSY, "password.busy");
    }
    return new HandlerResult.Later<>(
        checked,
        isRight -> {
          if (!isRight) {
            return ask(request, WRONG, "password.wrong");
          }
          attempts.refund(client, locked.link());
          return onSuccess.get();
        });
  }

  /**
   * Responds to a request other than the POST that confirms a visit.
   *
   * @param refusesPrograms whether a client that does not prefer HTML gets an error instead of the
   *     form
   */
  Response askToConfirm(Request request, int maxVisits, boolean refusesPrograms) {
    if (!request.isGetOrHead()) {
      return StandardResponses.ADD_METHODS;
    }
    String title = PageLanguage.of(request).text("confirm.title");
    String once = maxVisits == 1 ? "true" : "";
    return request.prefersHtml() || !refusesPrograms
        ? form.translated(
            request,
            Status.OK,
            Map.of(
                "confirm", "true", "once", once, "title", title, REFERRER_FIELD, referrer(request)))
        : POST_TO_CONFIRM;
  }

  /** Returns a page that forwards the browser to the target after it has posted the form. */
  Response continueTo(Request request, HandlerResult.Redirect redirect) {
    String target = redirect.target();
    return continuePage
        .translated(request, Status.OK, Map.of("target", target))
        .with("Refresh", "0;url=" + target)
        .clicked(redirect.clicked());
  }

  /**
   * Asks for the password. Uses HTTP Basic authentication if the client has already tried it or
   * does not prefer HTML, and shows the form otherwise.
   */
  private Response ask(Request request, Notice notice, String errorKey) {
    boolean byForm = HttpMethod.POST.equals(request.method());
    boolean byBasic = !request.header("Authorization").isEmpty() && !byForm;
    return request.prefersHtml() && !byBasic
        ? page(request, notice, errorKey)
        : Response.plain(Status.UNAUTHORIZED, notice.message())
            .with("Cache-Control", "no-store")
            .with("WWW-Authenticate", CHALLENGE);
  }

  private Response refuse(Request request, Notice notice, String errorKey) {
    return request.prefersHtml()
        ? notice.addHeaders(page(request, notice, errorKey))
        : notice.plain();
  }

  /**
   * Renders the form. It omits WWW-Authenticate, which would make browsers open their own dialog.
   *
   * @param errorKey the key of the notice's translated text, or {@link #NO_ERROR}
   */
  private Response page(Request request, Notice notice, String errorKey) {
    PageLanguage language = PageLanguage.of(request);
    String error = errorKey.equals(NO_ERROR) ? "" : language.text(errorKey);
    return form.translated(
        request, notice.status(), Map.of("error", error, REFERRER_FIELD, referrer(request)));
  }

  /**
   * Returns the page that led the visitor to the link, or an empty string. The form passes it on in
   * a hidden field, because the Referer header of its own POST is the form. Only the parts that a
   * click stores are kept.
   */
  static String referrer(Request request) {
    String url =
        HttpMethod.POST.equals(request.method())
            ? posted(request, REFERRER_FIELD)
            : request.header(HttpHeaderNames.REFERER);
    Referrer referrer = url == null ? Referrer.NONE : Referrer.of(url);
    if (referrer.host().isEmpty()) {
      return "";
    }
    return "https://" + (referrer.page().isEmpty() ? referrer.host() : referrer.page());
  }

  private static final String BASIC = "basic ";

  private static final String PASSWORD_FIELD = "password";
  private static final String REFERRER_FIELD = "referrer";

  /** Returns the password in a request, or {@code null} if it is missing or malformed. */
  static @Nullable String password(Request request) {
    String posted =
        HttpMethod.POST.equals(request.method()) ? posted(request, PASSWORD_FIELD) : null;
    return posted == null ? basic(request) : posted;
  }

  private static @Nullable String posted(Request request, String name) {
    if (!request.contentType().equals(Form.URL_ENCODED)) {
      return null;
    }
    List<Parameter> fields = QueryString.parameters(new String(request.body(), ISO_8859_1));
    if (fields == null) {
      return null;
    }
    return fields.stream()
        .filter(field -> field.name().equals(name))
        .map(Parameter::value)
        .findFirst()
        .orElse(null);
  }

  private static @Nullable String basic(Request request) {
    String header = request.header(HttpHeaderNames.AUTHORIZATION);
    if (!header.regionMatches(true, 0, BASIC, 0, BASIC.length())) {
      return null;
    }
    try {
      byte[] bytes = Base64.getDecoder().decode(header.substring(BASIC.length()).strip());
      String pair = PercentDecoder.utf8(ByteBuffer.wrap(bytes));
      return pair == null || pair.indexOf(':') < 0 ? null : pair.substring(pair.indexOf(':') + 1);
    } catch (IllegalArgumentException noBase64) {
      return null;
    }
  }
}
