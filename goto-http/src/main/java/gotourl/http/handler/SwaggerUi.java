package gotourl.http.handler;

import gotourl.http.message.HandlerResult;
import gotourl.http.message.Header;
import gotourl.http.message.Request;
import gotourl.http.message.Response;
import gotourl.http.page.Assets;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Serves Swagger UI with the server's OpenAPI description at {@code /-/api/}. Its 2 MB of files are
 * loaded on the first request, which most servers never receive.
 */
final class SwaggerUi {

  static final String PATH = "-/api/";

  /** The path of the files in the Swagger UI jar. The version must match pom.xml. */
  private static final String SWAGGER_UI = "/META-INF/resources/webjars/swagger-ui/5.36.0/";

  /**
   * The Content Security Policy of the other pages, extended to allow requests to this server and
   * data URLs for Swagger UI's icons.
   */
  private static final String CONTENT_SECURITY_POLICY =
      "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self' data:;"
          + " connect-src 'self'; form-action 'none'; base-uri 'none'; frame-ancestors 'none'";

  private SwaggerUi() {}

  /** Loads the files once, on the first thread that needs them. */
  private static final class Files {
    static final Assets ALL =
        new Assets(
            Map.of(
                PATH,
                Assets.Asset.of(
                    "api.html",
                    Response.HTML,
                    new Header("Content-Security-Policy", CONTENT_SECURITY_POLICY),
                    new Header("Referrer-Policy", "no-referrer")),
                PATH + "start.js",
                Assets.Asset.of("api.js", Assets.SCRIPT),
                PATH + "swagger-ui.css",
                Assets.Asset.of(SWAGGER_UI + "swagger-ui.css", Assets.STYLE),
                PATH + "swagger-ui-bundle.js",
                Assets.Asset.of(SWAGGER_UI + "swagger-ui-bundle.js", Assets.SCRIPT)));
  }

  /** Returns whether the path could be a Swagger UI file, without loading the files. */
  static boolean mayHave(String path) {
    return path.startsWith(PATH) && path.indexOf('/', PATH.length()) < 0;
  }

  /**
   * Serves a file, or returns {@code null} if there is none. The first call blocks to load the
   * files.
   */
  static HandlerResult.@Nullable Now answer(Request request, String path) {
    return Files.ALL.answer(request, path);
  }
}
