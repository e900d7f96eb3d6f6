package gotourl.http.handler;

import static java.nio.charset.StandardCharsets.UTF_8;

import gotourl.http.page.Assets;
import java.net.URI;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The scripts, style sheets and images of the dashboard. They are discovered by following relative
 * paths from {@code main.js}, so no list has to be maintained.
 *
 * @param byPath all files, by their path below {@code web/}
 * @param preloaded the statically imported scripts, in discovery order
 */
record WebFiles(Map<String, byte[]> byPath, List<String> preloaded) {

  private static final String ROOT = "/web/";
  private static final String FIRST = "main.js";

  /**
   * The URL prefix of third-party libraries. The constants below give their WebJar locations, whose
   * versions must match pom.xml.
   */
  private static final String LIBRARIES = "lib/";

  private static final String WEBJARS = "/META-INF/resources/webjars/";
  private static final String LIT = WEBJARS + "lit-html/3.3.2/";
  private static final String UPLOT = WEBJARS + "uplot/1.6.30/dist/";

  /** The style sheets that index.html loads. */
  private static final List<String> FIRST_STYLES = List.of("style.css", "link-list/style.css");

  private static final Pattern COMMENT = Pattern.compile("/\\*.*?\\*/", Pattern.DOTALL);

  /** Matches a relative import. Group 1 is present for a dynamic import. */
  private static final Pattern IMPORT =
      Pattern.compile("\\b(?:from|import)\\s*(\\()?\\s*[\"'](\\.{1,2}/[^\"']+)[\"']");

  private static final Pattern ASSET =
      Pattern.compile("[\"'](\\.{1,2}/[^\"']+\\.(?:css|svg))[\"']");

  WebFiles {
    byPath = Map.copyOf(byPath);
    preloaded = List.copyOf(preloaded);
  }

  static WebFiles load() {
    Map<String, byte[]> byPath = new LinkedHashMap<>();
    Deque<String> later = new ArrayDeque<>(FIRST_STYLES);
    addWithImports(FIRST, byPath, later);
    List<String> preloaded = new ArrayList<>(byPath.keySet());
    while (!later.isEmpty()) {
      addWithImports(later.removeFirst(), byPath, later);
    }
    return new WebFiles(byPath, preloaded);
  }

  /** Adds a file and its static imports. Dynamic imports and other assets go to {@code later}. */
  private static void addWithImports(String first, Map<String, byte[]> into, Deque<String> later) {
    Deque<String> open = new ArrayDeque<>(List.of(first));
    while (!open.isEmpty()) {
      String path = open.removeFirst();
      if (into.containsKey(path)) {
        continue;
      }
      byte[] script = read(path);
      into.put(path, script);
      String code = COMMENT.matcher(new String(script, UTF_8)).replaceAll(" ");
      URI base = URI.create(path);
      ASSET.matcher(code).results().forEach(url -> later.add(base.resolve(url.group(1)).getPath()));
      Matcher imports = IMPORT.matcher(code);
      while (imports.find()) {
        String imported = base.resolve(imports.group(2)).getPath();
        (imports.group(1) == null ? open : later).addLast(imported);
      }
    }
  }

  static String contentType(String path) {
    return path.endsWith(".css")
        ? Assets.STYLE
        : path.endsWith(".svg") ? Assets.SVG : Assets.SCRIPT;
  }

  private static byte[] read(String path) {
    if (!path.startsWith(LIBRARIES)) {
      return Assets.bytes(ROOT + path);
    }
    return switch (path) {
      // The minified build of uPlot only defines a variable, so add an export.
      case "lib/uplot.js" ->
          (new String(Assets.bytes(UPLOT + "uPlot.iife.min.js"), UTF_8)
                  + "\nexport default uPlot;\n")
              .getBytes(UTF_8);
      case "lib/uplot.css" -> Assets.bytes(UPLOT + "uPlot.min.css");
      case String lit -> Assets.bytes(LIT + lit.substring(LIBRARIES.length()));
    };
  }
}
