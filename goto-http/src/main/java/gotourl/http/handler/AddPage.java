package gotourl.http.handler;

import gotourl.access.Credential;
import gotourl.api.access.Callers;
import gotourl.api.access.Callers.Identity;
import gotourl.api.access.CreationAuthorization;
import gotourl.api.endpoint.Caller;
import gotourl.api.message.ApiResponse;
import gotourl.http.handler.AddAuthorization.Visitor;
import gotourl.http.message.Form;
import gotourl.http.message.HandlerResult;
import gotourl.http.message.Header;
import gotourl.http.message.Request;
import gotourl.http.message.Response;
import gotourl.http.message.StandardResponses;
import gotourl.http.message.StandardResponses.Notice;
import gotourl.http.message.Status;
import gotourl.http.message.UrlField;
import gotourl.http.page.Page;
import gotourl.http.page.Site;
import gotourl.link.LinkContent;
import gotourl.link.LinkStore.Saved;
import gotourl.link.Shortened;
import gotourl.link.Warning;
import gotourl.link.code.CodeFormat;
import gotourl.link.service.Shortener;
import gotourl.link.service.UrlGuard;
import gotourl.link.url.BaseUrl;
import gotourl.link.url.LinkReference;
import gotourl.metrics.Histogram;
import io.netty.handler.codec.http.HttpMethod;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Serves {@code /add} in a way that is compatible with the original Go program. A request without a
 * {@code url} parameter gets the form. A request with that parameter adds a link and gets the short
 * URL, as plain text or as an HTML page. If an API key is required, the client sends it in a header
 * or in the form. Sending the key in the form also signs the browser in.
 */
final class AddPage {

  static final String PATH = "add";

  /**
   * The response header with the link's normalized target, named after the API field {@code
   * longUrl}. The plain-text body contains only the short URL.
   */
  private static final String TARGET_HEADER = "Long-Url";

  private static final String TITLE = "Create a link";

  /** The maximum number of concurrent requests that use a session. */
  private static final int MAX_SIGNED_IN = 1_024;

  private final AddAuthorization authorization;
  private final BaseUrl base;

  /** Creates the links of anonymous visitors. */
  private final Shortener shortener;

  private final StrangerCodes strangerCodes;
  private final Page form;
  private final Page ready;
  private final Histogram nanos;
  private final BlockingTasks sessions =
      new BlockingTasks("goto-add", MAX_SIGNED_IN, StandardResponses.BUSY);

  /** Creates the page. {@code nanos} records how long it takes to save each link. */
  AddPage(
      AddAuthorization authorization,
      BaseUrl base,
      Shortener shortener,
      StrangerCodes strangerCodes,
      Site site,
      Histogram nanos) {
    this.authorization = authorization;
    this.base = base;
    this.shortener = shortener;
    this.strangerCodes = strangerCodes;
    this.form = Page.of("add", site);
    this.ready = Page.of("ready", site);
    this.nanos = nanos;
  }

  /** The submitted form. An empty {@code code} means that the server generates one. */
  private record Entry(String url, String code) {

    private static final Entry NOTHING = new Entry("", "");
  }

  HandlerResult answer(Request request) {
    if (!request.isGetOrHead() && !HttpMethod.POST.equals(request.method())) {
      return StandardResponses.ADD_METHODS;
    }
    if (authorization.isOff()) {
      return withSession(request, () -> refuse(request, StandardResponses.ADD_OFF, Entry.NOTHING));
    }
    return authorization
        .registerProxyUser(request)
        .<HandlerResult>map(ready -> new HandlerResult.Later<>(ready, _ -> read(request)))
        .orElseGet(() -> read(request));
  }

  private HandlerResult read(Request request) {
    return withSession(request, () -> readNow(request));
  }

  /** Runs a step that looks up the request's session, off the event loop if that may block. */
  private HandlerResult withSession(Request request, Supplier<HandlerResult> step) {
    return authorization.mayBlock(request) ? sessions.start(step) : step.get();
  }

  private HandlerResult readNow(Request request) {
    return switch (request.form().url()) {
      case Form.Malformed _ -> refuse(request, StandardResponses.BODY_MALFORMED, Entry.NOTHING);
      case Form.CutOff _ -> cutOff(request);
      case Form.Unsupported _ -> refuse(request, StandardResponses.BODY_UNSUPPORTED, Entry.NOTHING);
      case Form.Value(String url) ->
          request.form().code() instanceof Form.Value(String code)
              ? answer(request, new Entry(url, code(code)))
              : refuse(request, StandardResponses.BODY_MALFORMED, new Entry(url, ""));
    };
  }

  /** Extracts the code from the form field, which may also contain the whole short URL. */
  private String code(String text) {
    if (text.isEmpty()) {
      return text;
    }
    LinkReference reference = LinkReference.parse(text, base.path());
    return reference.isUrl() && reference.isAt(base) ? reference.code() : reference.newCode();
  }

  private Response cutOff(Request request) {
    return refuse(
        request,
        AddAuthorization.hasSecretInUrl(request)
            ? StandardResponses.SECRET_IN_URL
            : StandardResponses.URL_CUT_OFF,
        Entry.NOTHING);
  }

  private HandlerResult answer(Request request, Entry entry) {
    boolean adds = !entry.url.isEmpty() && !request.isHead(); // HEAD never changes anything.
    if (adds && CrossSite.isForged(request, base)) {
      return refuse(request, StandardResponses.CROSS_SITE, entry);
    }
    if (AddAuthorization.hasSecretInUrl(request)) {
      return refuse(request, StandardResponses.SECRET_IN_URL, entry);
    }
    return adds ? add(request, entry) : form(request, entry);
  }

  private Response form(Request request, Entry entry) {
    Visitor visitor = authorization.visitor(request);
    Response page = page(request, form, Status.OK, visitor, Map.of("code", entry.code));
    return mayOmitCookies(request, visitor)
        ? page.with("Refresh", "0;url=" + base.path().resolve(PATH) + "?")
        : page;
  }

  /**
   * Returns whether the page should reload itself in case the browser withheld its session cookie.
   * Browsers omit the cookie when following a link from another site, but send it on reload. The
   * reload adds a query marker ({@code /add?}) to the URL, which prevents an endless loop.
   */
  private static boolean mayOmitCookies(Request request, Visitor visitor) {
    return visitor.needsSecret()
        && visitor.cookie() != null
        && request.prefersHtml()
        && CrossSite.mayBeCrossSiteNavigation(request)
        && request.uri().indexOf('?') < 0;
  }

  private HandlerResult add(Request request, Entry entry) {
    long began = System.nanoTime();
    Identity identity = authorization.identify(request);
    if (!authorization.needsSecret(request) && AddAuthorization.staysAnonymous(request, identity)) {
      return addAnonymously(request, entry, identity, began);
    }
    return switch (identity) {
      case Callers.Known(Caller caller) -> addAs(request, entry, caller.credential(), began);
      case Callers.Anonymous _, Callers.Unregistered _ ->
          refuse(request, StandardResponses.SECRET_NEEDED, entry);
      case Callers.InvalidKey _ -> refuse(request, StandardResponses.SECRET_UNKNOWN, entry);
      case Callers.SignedOut _ -> refuse(request, StandardResponses.SIGNED_OUT, entry);
      case Callers.InvalidUser(String message) ->
          refuse(request, new Notice(Status.UNAUTHORIZED, message), entry);
    };
  }

  private HandlerResult addAnonymously(
      Request request, Entry entry, Identity identity, long began) {
    if (!entry.code.isEmpty()) {
      Optional<Notice> refusal = strangerCodes.refusal(entry.code);
      if (refusal.isPresent() && authorization.isStranger(identity)) {
        return refuse(request, refusal.get(), entry);
      }
    }
    long client = authorization.clientId(request);
    long wait = authorization.anonymousLinks().spend(client);
    if (wait > 0) {
      return refuse(request, StandardResponses.tooManyLinks(wait), entry);
    }
    return answerWhenSaved(
        request,
        authorization.visitor(request),
        entry,
        Optional.empty(),
        identity.reader(),
        () -> authorization.anonymousLinks().refund(client),
        began);
  }

  private HandlerResult addAs(Request request, Entry entry, Credential who, long began) {
    if (!CreationAuthorization.mayCreate(who)) {
      return refuse(request, StandardResponses.SECRET_INSUFFICIENT, entry);
    }
    Duration pause = authorization.creations().take(who);
    Visitor visitor = authorization.signIn(request, who);
    return pause.isPositive()
        ? refuse(
            request,
            visitor,
            StandardResponses.quotaUsedUp(authorization.access(who).creationsPerHour(), pause),
            entry)
        : answerWhenSaved(
            request,
            visitor,
            entry,
            Optional.of(who),
            Optional.of(who),
            () -> authorization.creations().refund(who),
            began);
  }

  private CompletionStage<Shortened> shorten(Entry entry, Optional<Credential> creator) {
    if (creator.isPresent()) {
      return authorization.access(creator.get()).create(entry.url, entry.code);
    }
    LinkContent content = LinkContent.to(entry.url);
    return entry.code.isEmpty()
        ? shortener.shorten(content, CodeFormat.DEFAULT)
        : shortener.shorten(content, entry.code);
  }

  private HandlerResult answerWhenSaved(
      Request request,
      Visitor visitor,
      Entry entry,
      Optional<Credential> creator,
      Optional<Credential> reader,
      Runnable refund,
      long began) {
    UrlGuard guard =
        reader
            .map(who -> authorization.access(who).guard(false))
            .orElseGet(shortener::anonymousGuard);
    CompletionStage<Shortened> saving =
        guard
            .create(entry.url, entry.code, () -> shorten(entry, creator))
            .whenComplete((shortened, _) -> {
              if (!(shortened instanceof Saved)) {
                refund.run();
              }
            });
    return new HandlerResult.Later<>(
        saving,
        shortened -> {
          List<Warning> warnings = new ArrayList<>(guard.warnings());
          if (shortened instanceof Saved) {
            nanos.record(System.nanoTime() - began);
            if (request.form().isAmbiguous()) {
              warnings.add(UrlField.AMBIGUOUS);
            }
          }
          Response response = answer(request, visitor, entry, shortened, warnings);
          for (Warning warning : warnings) {
            response =
                response.with(
                    ApiResponse.WARNING, ApiResponse.warning(warning.code(), warning.message()));
          }
          return response;
        });
  }

  private Response answer(
      Request request, Visitor visitor, Entry entry, Shortened shortened, List<Warning> warnings) {
    Notice notice = StandardResponses.of(shortened);
    if (!(shortened instanceof Saved(var link))) {
      return refuse(request, visitor, notice, entry);
    }
    String shortUrl = base.shortUrl(link.key().code());
    if (!request.prefersHtml()) {
      return Response.plain(notice.status(), shortUrl)
          .with("Cache-Control", "no-store")
          .with(TARGET_HEADER, link.target());
    }
    return page(
        request,
        ready,
        notice.status(),
        visitor,
        Map.of(
            "title",
            "Link created",
            "words",
            notice.message(),
            "short",
            shortUrl,
            "target",
            link.target(),
            "warning",
            warnings.stream().map(Warning::message).collect(Collectors.joining(" "))));
  }

  private Response refuse(Request request, Notice notice, Entry entry) {
    return request.prefersHtml()
        ? refuse(request, authorization.visitor(request), notice, entry)
        : notice.plain();
  }

  private Response refuse(Request request, Visitor visitor, Notice notice, Entry entry) {
    if (!request.prefersHtml()) {
      return notice.plain();
    }
    return notice.addHeaders(
        page(
            request,
            form,
            notice.status(),
            visitor,
            Map.of("error", notice.message(), "url", entry.url, "code", entry.code)));
  }

  private static Response page(
      Request request, Page page, Status status, Visitor visitor, Map<String, String> values) {
    Map<String, String> all = new HashMap<>(values);
    all.putIfAbsent("title", TITLE);
    all.put("secret", visitor.needsSecret() ? "needed" : "");
    all.put("bearer", visitor.signedInAs());
    Response reply = page.reply(request, status, all);
    Header cookie = visitor.cookie();
    return cookie == null ? reply : reply.with(cookie.name(), cookie.value());
  }
}
