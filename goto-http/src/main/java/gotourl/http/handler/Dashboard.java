package gotourl.http.handler;

import static java.nio.charset.StandardCharsets.UTF_8;

import gotourl.access.PasswordPolicy;
import gotourl.api.message.ApiRequest.Parameter;
import gotourl.crypto.Sha256;
import gotourl.http.message.HandlerResult;
import gotourl.http.message.Header;
import gotourl.http.message.QueryString;
import gotourl.http.message.Request;
import gotourl.http.message.Response;
import gotourl.http.message.Status;
import gotourl.http.page.Assets;
import gotourl.http.page.Assets.Asset;
import gotourl.http.page.Brand;
import gotourl.http.page.OfficeCheck;
import gotourl.http.page.PageCache;
import gotourl.http.page.Site;
import gotourl.json.JsonWriter;
import gotourl.link.service.UrlsInText;
import gotourl.outbound.oidc.SingleSignOn;
import gotourl.text.Html;
import java.io.ByteArrayOutputStream;
import java.net.URLEncoder;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Serves the dashboard at {@code /-/}, with its scripts and style sheets. The dashboard does
 * everything through the API, so its files are the same whether or not the user is signed in.
 *
 * <p>The path of each script and style sheet contains a hash of all these files. Browsers can
 * therefore cache the files forever and never mix files from two server versions.
 */
final class Dashboard {

  static final String PATH = Site.DASHBOARD_PATH;
  private static final String WITHOUT_SLASH = "-";
  private static final String FILES = "-/web/";

  /**
   * The manifest and icon make the dashboard installable. Their paths must stay the same across
   * versions.
   */
  private static final String MANIFEST = "-/manifest.webmanifest";

  private static final String APP_ICON = "-/app-icon.svg";

  /**
   * Allows only this server's scripts, and uses Trusted Types so that no text can become HTML or
   * script.
   */
  private static final String CONTENT_SECURITY_POLICY =
      "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self' blob:;"
          + " connect-src 'self'; manifest-src 'self'; form-action 'self'; base-uri 'none';"
          + " frame-ancestors 'none'; require-trusted-types-for 'script'; trusted-types lit-html";

  private static final String IMMUTABLE = "public, max-age=31536000, immutable";

  private static final Response NO_SUCH_FILE =
      Response.plain(
              Status.NOT_FOUND,
              "This file does not exist in the running version of Goto. Reload the page.")
          .with("Cache-Control", "no-store");

  private static final Executor LOADER =
      task -> Thread.ofVirtual().name("goto-dashboard").start(task);

  private static final Pattern BRAND_VALUE = Pattern.compile("\\{\\{(site|logo|icon|brand-text)}}");

  /** The static files, and the page with placeholders for the brand. */
  private record Loaded(Assets files, String page) {}

  private final PageCache<Map<String, String>, Assets> branded = new PageCache<>();
  private final Site site;
  private final String providerLabel;
  private final boolean signsOutAtProvider;
  private final PasswordPolicy policy;

  /** The files by path, loaded on the first request. Guarded by this. */
  private @Nullable CompletableFuture<Loaded> assets;

  /** Creates the dashboard. {@code signOn} is {@code null} without OpenID Connect. */
  Dashboard(Site site, @Nullable SingleSignOn signOn, PasswordPolicy policy) {
    this.policy = policy;
    this.providerLabel = signOn == null ? "" : signOn.label();
    this.signsOutAtProvider = signOn != null && signOn.logout().signsOutAtProvider();
    this.site = site;
  }

  static boolean has(String path) {
    return switch (path) {
      case PATH, WITHOUT_SLASH, MANIFEST, APP_ICON -> true;
      case String other -> other.startsWith(FILES);
    };
  }

  /** Returns whether a path for which {@link #has} is true is a file that the page loads. */
  static boolean isStaticFile(String path) {
    return !path.equals(PATH) && !path.equals(WITHOUT_SLASH);
  }

  /**
   * Serves the page with status 404, to a client that may not manage links. The URL of a share
   * differs from the dashboard's only in its fragment, which the server never sees. The page shows
   * a share, and nothing else.
   */
  HandlerResult answerVisitor(Request request) {
    if (OfficeCheck.matches(request)) {
      return OfficeCheck.answer(request);
    }
    return new HandlerResult.Later<>(
        assets(),
        known -> {
          String withoutSession = known.page.replaceFirst("<link rel=\"preload\".*>", "");
          String page = withBrand(withoutSession, site.selectedBrand(request).values(), true);
          return Response.of(Status.NOT_FOUND, Response.HTML, page.getBytes(UTF_8))
              .with("Content-Security-Policy", CONTENT_SECURITY_POLICY)
              .with("Referrer-Policy", "same-origin")
              .with("Cache-Control", "no-store");
        });
  }

  /** Serves a dashboard file. The first request loads the files on another thread. */
  HandlerResult answer(Request request, String path) {
    if (path.equals(WITHOUT_SLASH)) {
      return Response.redirectTo(site.basePath().resolve(PATH));
    }
    if (path.equals(PATH) && request.isGetOrHead() && !request.query().isEmpty()) {
      String shared = shared(QueryString.parameters(request.query()));
      if (!shared.isEmpty()) {
        return Response.redirectTo(site.basePath().resolve(PATH) + "#/links?" + shared);
      }
    }
    return new HandlerResult.Later<>(
        assets(),
        known -> {
          Assets files =
              path.equals(PATH) || path.equals(MANIFEST)
                  ? branded(known.page, site.selectedBrand(request))
                  : known.files;
          HandlerResult.Now answer = files.answer(request, path);
          return answer == null ? NO_SUCH_FILE : answer;
        });
  }

  /**
   * Converts content shared through the manifest's {@code share_target} into parameters for the
   * dashboard's URL fragment. Returns an empty string if nothing was shared. Many apps put URLs in
   * the shared text, so URLs are also extracted from that text and passed on, one per line.
   */
  private static String shared(@Nullable List<Parameter> parameters) {
    Map<String, String> texts = new HashMap<>();
    for (Parameter parameter : parameters == null ? List.<Parameter>of() : parameters) {
      texts.putIfAbsent(parameter.name(), parameter.value().strip());
    }
    String text = texts.getOrDefault("text", "");
    List<String> urls = UrlsInText.find(text);
    String target = texts.getOrDefault("url", "");
    if (target.isEmpty()) {
      target = urls.isEmpty() ? text : String.join("\n", urls);
    }
    String title = texts.getOrDefault("title", "");
    return target.isEmpty()
        ? ""
        : "url=" + encode(target) + (title.isEmpty() ? "" : "&title=" + encode(title));
  }

  private static String encode(String text) {
    return URLEncoder.encode(text, UTF_8);
  }

  private synchronized CompletableFuture<Loaded> assets() {
    CompletableFuture<Loaded> known = assets;
    if (known == null || known.isCompletedExceptionally()) {
      known = CompletableFuture.supplyAsync(this::load, LOADER);
      assets = known;
    }
    return known;
  }

  private Loaded load() {
    WebFiles files = WebFiles.load();
    String root = FILES + version(files) + "/";
    Map<String, Asset> byPath = new HashMap<>();
    files
        .byPath()
        .forEach((path, bytes) ->
            byPath.put(root + path, Asset.of(bytes, WebFiles.contentType(path), IMMUTABLE)));
    byPath.put(APP_ICON, Asset.of("/web/app-icon.svg", Assets.SVG));
    return new Loaded(new Assets(Map.copyOf(byPath)), page(files, site.basePath().resolve(root)));
  }

  /** Returns the files that show the brand: the page and the manifest. */
  private Assets branded(String page, Brand brand) {
    return branded.get(
        brand.values(),
        () ->
            new Assets(
                Map.of(
                    PATH,
                    Asset.of(
                        withBrand(page, brand.values(), false).getBytes(UTF_8),
                        Response.HTML,
                        "no-cache",
                        new Header("Content-Security-Policy", CONTENT_SECURITY_POLICY),
                        new Header("Referrer-Policy", "same-origin")),
                    MANIFEST,
                    Asset.of(manifest(brand), "application/manifest+json", Asset.CACHING))));
  }

  /** Fills in all values in one pass, so that a value cannot act as a placeholder. */
  private static String withBrand(String page, Map<String, String> values, boolean isForVisitor) {
    String style = Html.escape(values.getOrDefault("brand-style", ""));
    String link = style.isEmpty() ? "" : "<link rel=\"stylesheet\" href=\"" + style + "\">";
    return BRAND_VALUE
        .matcher(
            page.replace("<!-- brand -->", link)
                .replace("{{visitor}}", Boolean.toString(isForVisitor)))
        .replaceAll(
            name -> Matcher.quoteReplacement(Html.escape(values.getOrDefault(name.group(1), ""))));
  }

  private static String version(WebFiles files) {
    ByteArrayOutputStream all = new ByteArrayOutputStream();
    files.byPath().keySet().stream()
        .sorted()
        .forEach(path -> {
          all.writeBytes(path.getBytes(UTF_8));
          all.writeBytes(files.byPath().get(path));
        });
    return HexFormat.of().formatHex(Sha256.of(all.toByteArray()), 0, 8);
  }

  private String page(WebFiles files, String root) {
    String modules =
        files.preloaded().stream()
            .map(path -> "<link rel=\"modulepreload\" href=\"" + root + path + "\">")
            .collect(Collectors.joining("\n"));
    return new String(Assets.bytes("/web/index.html"), UTF_8)
        .replace("<!-- modules -->", modules)
        .replace("{{web}}", root)
        .replace("{{base}}", site.basePath().text())
        .replace("{{provider-logout}}", Boolean.toString(signsOutAtProvider))
        .replace("{{sso-only}}", Boolean.toString(policy == PasswordPolicy.SSO_ONLY))
        .replace("{{provider}}", Html.escape(providerLabel));
  }

  private byte[] manifest(Brand brand) {
    String name = new String(JsonWriter.bytes(out -> out.writeString(brand.name())), UTF_8);
    return new String(Assets.bytes("/web/manifest.webmanifest"), UTF_8)
        .replace("{{base}}", site.basePath().text())
        .replace("\"{{site}}\"", name)
        .getBytes(UTF_8);
  }
}
