package gotourl.support;

import static gotourl.support.LoopbackSite.html;
import static gotourl.support.LoopbackSite.respond;
import static gotourl.support.LoopbackSite.status;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpHandler;
import java.net.URLEncoder;
import java.nio.charset.Charset;
import java.time.Duration;
import java.util.Base64;
import java.util.HexFormat;
import java.util.Map;
import java.util.concurrent.locks.LockSupport;

/**
 * Makes a {@link LoopbackSite} imitate the quirks of real sites. A browser gets a page at every
 * path except those under {@code /broken/}. Pages under {@code /open/} have the title {@link
 * #TITLE}. Pages under {@code /closed/} hide their content from bots.
 */
public final class SiteHabits {

  public static final String TITLE = "Café prices";
  public static final byte[] ICON = HexFormat.of().parseHex("89504e470d0a1a0a0000000d49484452");

  private static final String HEAD = "<head><title>" + TITLE + "</title></head>";
  private static final String FORM = "<form><input name=user><input type=password></form>";
  private static final HttpHandler PAGE = html(HEAD);

  private final LoopbackSite site;

  private SiteHabits(LoopbackSite site) {
    this.site = site;
  }

  public static LoopbackSite newSite() {
    SiteHabits habits = new SiteHabits(new LoopbackSite());
    habits.moves();
    habits.cookies();
    habits.signIns();
    habits.botDefenses();
    habits.oddPages();
    habits.failures();
    return habits.site;
  }

  private void moves() {
    site.on("/article", PAGE);
    site.on("/en/", html("<link rel=icon href=/logo.png>" + HEAD));
    site.on("/logo.png", requiringCookie("/logo.png", respond(200, ICON)));
    redirect("/", "/en/?path=/");
    redirect("/open/new-path", "/article");
    redirect("/open/www", site.url("www.site.test", "/article"));
    redirect("/open/language", "/de/open/language");
    site.on("/de/open/language", PAGE);
    redirect("/open/tracked", "/article?utm_source=" + encode(site.url("/open/tracked")));
    redirect("/open/about-sign-in", "/help/login");
    site.on("/help/login", PAGE);
    redirect("/open/sidebar-form", "/design-index");
    site.on("/design-index", html(HEAD + FORM));
    site.on("/open/authentic-recipes", html(HEAD + FORM));
    site.on("/open/oauth-authentication", html(HEAD + "<header>" + FORM + "</header>"));
    site.on("/open/how-to-log-in", html(HEAD + "<nav>" + FORM + "</nav>"));
    redirect("/open/space", "/new page");
    site.on("/new%20page", PAGE);
    redirect("/open/utf-8-location", new String("/café".getBytes(UTF_8), ISO_8859_1));
    site.on("/caf%C3%A9", PAGE);
    redirect("/open/latin-1-location", "/café");
    site.on("/caf%E9", PAGE);
    redirect("/open/20-redirects", "/hop/19");
    for (int i = 1; i <= 19; i++) {
      redirect("/hop/" + i, i == 1 ? "/article" : "/hop/" + (i - 1));
    }
  }

  private void cookies() {
    site.on("/open/cookie", requiringCookie("/open/cookie", PAGE));
    String back = site.url("/open/cookie-server");
    site.on(
        "/open/cookie-server",
        ifCookie(PAGE, to(site.url("id.site.test", "/transit?return=" + encode(back)))));
    site.on(
        "/transit", status(302, "Location", back, "Set-Cookie", "ok=1; Domain=site.test; Path=/"));
  }

  private void signIns() {
    site.on("/gate", html("<link rel=icon href=/gate.png><title>Example ID</title>"));
    site.on("/gate.png", respond(200, ICON));
    String gate = site.url("id.test", "/gate");
    String base64 =
        Base64.getUrlEncoder().encodeToString(site.url("/closed/base64").getBytes(UTF_8));
    Map.of(
            "path",
            "/gate?next=/closed/path",
            "consent",
            gate + "?continue=" + encode(site.url("/closed/consent?hl=en")),
            "twice",
            gate + "?go=" + encode("/back?to=" + encode(site.url("/closed/twice"))),
            "base64",
            gate + "?state=" + base64,
            "oauth",
            gate + "?client_id=wiki&response_type=code&state=x",
            "saml",
            gate + "?SAMLRequest=fZJd",
            "middle",
            "/start?return_to=%2Fclosed%2Fmiddle",
            "login",
            "/users/sign_in",
            "form",
            "/portal/LoginForm.aspx",
            "provider-error",
            site.url("id.test", "/broken/500?client_id=wiki&response_type=code"))
        .forEach((name, location) -> redirect("/closed/" + name, location));
    redirect("/closed/intranet-provider", site.url("adfs", "/"));
    redirect("/start", gate);
    site.on("/users/sign_in", html("<title>Example ID</title>"));
    site.on(
        "/portal/LoginForm.aspx", html("<title>Portal</title><body>" + " ".repeat(9_000) + FORM));
    site.on("/closed/in-place", html("<title>Sign in · Wiki</title><body>" + FORM));
    site.on("/closed/saml-post", html("<title>Wiki</title><form><input name=SAMLRequest></form>"));
    site.on("/closed/refresh", html("<meta http-equiv=Refresh content='0; URL=/article'>" + HEAD));
  }

  private void botDefenses() {
    byte[] challenge = "<title>Example</title>".getBytes(UTF_8);
    for (int status : new int[] {200, 403, 500}) {
      site.on(
          "/closed/challenge-" + status,
          respond(status, challenge, "Content-Type", "text/html", "cf-mitigated", "challenge"));
    }
    site.on("/closed/interstitial", html("<title>Just a moment...</title>"));
    site.on("/closed/503", status(503));
    site.on("/closed/999", status(999));
    site.on("/closed/dropped", _ -> {});
    site.on("/closed/large-header", status(200, "Content-Security-Policy", "x".repeat(70_000)));
    site.on(
        "/open/get-only",
        exchange ->
            (exchange.getRequestMethod().equals("GET") ? PAGE : status(404)).handle(exchange));
  }

  private void oddPages() {
    site.on("/open/no-charset", PAGE);
    site.on("/open/utf-8-as-latin-1", encoded(HEAD, "UTF-8", "iso-8859-1"));
    String script = "<script>" + "x".repeat(700_000) + "</script>";
    site.on(
        "/open/huge-head", encoded("<meta charset=latin1>" + script + HEAD, "ISO-8859-1", "none"));
    site.on("/open/reloading", html("<meta http-equiv=refresh content=5>" + HEAD));
    site.on(
        "/open/noscript",
        html("<noscript><meta http-equiv=refresh content='0;url=/basic'></noscript>" + HEAD));
    site.on(
        "/open/slow-body",
        exchange -> {
          exchange.getResponseHeaders().add("Content-Type", "text/html");
          exchange.sendResponseHeaders(200, 0);
          exchange.getResponseBody().write(HEAD.getBytes(UTF_8));
          // Send the rest of the page slowly. The loop ends early when the client disconnects,
          // because a write then throws.
          for (int i = 0; i < 1_000; i++) {
            exchange.getResponseBody().write(' ');
            exchange.getResponseBody().flush();
            LockSupport.parkNanos(Duration.ofMillis(20).toNanos());
          }
        });
  }

  private void failures() {
    for (int status : new int[] {404, 410, 500, 502}) {
      site.on("/broken/" + status, status(status));
    }
    redirect("/broken/loop", "/broken/loop");
    redirect("/broken/moved", "/broken/404");
    redirect("/broken/domain", site.url("gone.test", "/"));
    site.on("/broken/cookie", requiringCookie("/broken/cookie", status(404)));
  }

  private void redirect(String path, String location) {
    site.on(path, to(location));
  }

  private static HttpHandler to(String location) {
    return status(302, "Location", location);
  }

  private static HttpHandler requiringCookie(String path, HttpHandler page) {
    return ifCookie(page, status(302, "Location", path, "Set-Cookie", "ok=1; Max-Age=60"));
  }

  private static HttpHandler ifCookie(HttpHandler with, HttpHandler without) {
    return exchange ->
        ("ok=1".equals(exchange.getRequestHeaders().getFirst("Cookie")) ? with : without)
            .handle(exchange);
  }

  private static HttpHandler encoded(String page, String charset, String label) {
    return respond(
        200, page.getBytes(Charset.forName(charset)), "Content-Type", "text/html;charset=" + label);
  }

  private static String encode(String text) {
    return URLEncoder.encode(text, UTF_8);
  }
}
