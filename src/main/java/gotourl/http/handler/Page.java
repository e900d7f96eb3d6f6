package gotourl.http.handler;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.regex.Matcher.quoteReplacement;

import gotourl.http.message.Response;
import gotourl.http.message.Status;
import gotourl.text.Html;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * An HTML page of the server: a template from the resources, in a small subset of Mustache. Every
 * value is escaped; this is the only place where text becomes HTML.
 *
 * <pre>
 * {{name}}               the value, or nothing
 * {{#name}} … {{/name}}  only if there is a value
 * {{^name}} … {{/name}}  only if there is none
 * {{>file}}              another template, file.html
 * </pre>
 */
public final class Page {

  /** Allows only the server's own files, no inline scripts or styles, and no framing. */
  private static final String CONTENT_SECURITY_POLICY =
      "default-src 'none'; style-src 'self'; script-src 'self'; img-src 'self';"
          + " form-action 'self'; base-uri 'none'; frame-ancestors 'none'";

  private static final Pattern PARTIAL = Pattern.compile("\\{\\{>([a-z-]+)}}");

  private static final String SITE = "site";

  private final String file;
  private final String siteName;

  /** Read on first use, to speed up startup. Threads that race to read it get the same text. */
  private volatile @Nullable String template;

  private Page(String file, String siteName) {
    this.file = file;
    this.siteName = siteName;
  }

  /** Returns the page that shows this template file in the layout that all pages share. */
  static Page of(String file, String siteName) {
    return new Page(file, siteName);
  }

  private String template() {
    String text = template;
    if (text == null) {
      text = read("frame.html").replace("<!-- main -->", read(file));
      template = text;
    }
    return text;
  }

  private static String read(String name) {
    String text = new String(Assets.bytes(name), UTF_8);
    return PARTIAL
        .matcher(text)
        .replaceAll(partial -> quoteReplacement(read(partial.group(1) + ".html")));
  }

  String fill(Map<String, String> values) {
    String template = template();
    StringBuilder html = new StringBuilder(template.length() + 256);
    int at = 0;
    for (int open; (open = template.indexOf("{{", at)) >= 0; ) {
      int end = template.indexOf("}}", open);
      html.append(template, at, open);
      String name = template.substring(open + 2, end);
      at = end + 2;
      switch (name.charAt(0)) {
        case '#', '^' -> {
          String section = name.substring(1);
          if (value(values, section).isEmpty() == name.startsWith("#")) {
            at = template.indexOf("{{/" + section + "}}", at);
          }
        }
        case '/' -> {}
        // The end of a visible section needs no output.
        default -> html.append(Html.escape(value(values, name)));
      }
    }
    return html.append(template, at, template.length()).toString();
  }

  private String value(Map<String, String> values, String name) {
    return name.equals(SITE) ? siteName : values.getOrDefault(name, "");
  }

  Response reply(Status status, Map<String, String> values) {
    return Response.of(status, Response.HTML, fill(values).getBytes(UTF_8))
        .with("Content-Security-Policy", CONTENT_SECURITY_POLICY)
        // The policy is not no-referrer, because browsers would then send "Origin: null" when they
        // submit this server's forms.
        .with("Referrer-Policy", "same-origin")
        .with("Cache-Control", "no-store");
  }
}
