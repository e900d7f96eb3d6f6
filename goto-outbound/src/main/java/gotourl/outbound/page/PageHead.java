package gotourl.outbound.page;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.US_ASCII;

import gotourl.link.url.RequestUrl;
import gotourl.outbound.OutboundClient.OutboundResponse;
import gotourl.outbound.OutboundException;
import gotourl.outbound.SiteClient;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.nio.charset.Charset;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jsoup.Jsoup;
import org.jsoup.nodes.Element;
import org.jsoup.parser.Parser;
import org.jsoup.parser.StreamParser;

/**
 * The title and the icons that an HTML page declares.
 *
 * @param title a valid link title, or an empty string
 * @param icons the URLs of the icons, best first
 */
record PageHead(String title, List<RequestUrl> icons) {

  static final PageHead EMPTY = new PageHead("", List.of());

  /** The maximum download size. Some video sites put 700 kB of scripts before their title. */
  private static final int MAX_BYTES = 1 << 20;

  /** The maximum number of elements to parse, which limits the memory that a page can take. */
  private static final int MAX_ELEMENTS = 2_000;

  /** The limit on tags and comments, because {@link #MAX_ELEMENTS} does not count the latter. */
  private static final int MAX_TAGS = 20_000;

  /** The number of icons whose URLs are resolved. Each URL can take 8 kB. */
  private static final int MAX_ICONS = 8;

  private static final Object PARSING = new Object();

  /** How much of a page is searched for a {@code <meta charset>}. */
  private static final int CHARSET_BYTES = 4_096;

  private static final byte[] UTF_8_BOM = {(byte) 0xEF, (byte) 0xBB, (byte) 0xBF};

  private static final Pattern HTML =
      Pattern.compile("(?i)(text/html|application/xhtml\\+xml)\\s*(;.*)?");
  private static final Pattern CHARSET = Pattern.compile("(?i)charset=\"?([a-z0-9][\\w.:-]*)");
  private static final Pattern ICON = Pattern.compile("(?i)(^|\\s)(apple-touch-)?icon(\\s|$)");
  private static final Pattern WIDTH = Pattern.compile("([0-9]{1,4})[xX]");

  /** The ideal icon width in pixels, which stays sharp on a high-resolution screen. */
  private static final int IDEAL_WIDTH = 64;

  /** Fetches a page. Error pages and other types of content have an empty head. */
  static PageHead fetch(SiteClient sites, RequestUrl url) throws IOException {
    try (OutboundResponse response = sites.get(url, "text/html,*/*;q=0.1", MAX_BYTES)) {
      String type = response.header("Content-Type").orElse("");
      if (response.status() != 200 || !HTML.matcher(type).matches()) {
        return EMPTY;
      }
      try (InputStream body = response.body()) {
        return parse(body, type, response.url());
      }
    }
  }

  static PageHead parse(InputStream body, String contentType, RequestUrl url) throws IOException {
    byte[] page = download(body);
    // The tree of a crafted page takes many times the page's size, so only one exists at a time.
    synchronized (PARSING) {
      List<Element> elements = read(page, contentType);
      return new PageHead(title(elements), icons(elements, url));
    }
  }

  /**
   * Reads a page until it ends or reaches a limit. The start of an oversized page is still useful.
   */
  private static byte[] download(InputStream body) throws IOException {
    ByteArrayOutputStream page = new ByteArrayOutputStream();
    byte[] chunk = new byte[CHARSET_BYTES];
    int tags = 0;
    try {
      for (int count; tags < MAX_TAGS && (count = body.read(chunk)) >= 0; ) {
        page.write(chunk, 0, count);
        for (int i = 0; i < count; i++) {
          tags += chunk[i] == '<' ? 1 : 0;
        }
      }
    } catch (OutboundException e) {
      if (e.kind() != OutboundException.Kind.TOO_LARGE) {
        throw e;
      }
    }
    return page.toByteArray();
  }

  /** Reads elements until the head has ended and there is a title, which may be in the body. */
  private static List<Element> read(byte[] page, String contentType) throws IOException {
    byte[] start = Arrays.copyOf(page, Math.min(page.length, CHARSET_BYTES));
    // The parser would take a UTF-8 byte order mark for text, and end the head there.
    int skipped = Arrays.mismatch(start, UTF_8_BOM) == UTF_8_BOM.length ? UTF_8_BOM.length : 0;
    InputStream in = new ByteArrayInputStream(page, skipped, page.length - skipped);
    List<Element> elements = new ArrayList<>();
    try (StreamParser parser = new StreamParser(Parser.htmlParser())) {
      Iterator<Element> parsed =
          parser.parse(new InputStreamReader(in, charset(start, contentType)), "").iterator();
      boolean hasTitle = false;
      boolean hasHeadEnded = false;
      while (!(hasTitle && hasHeadEnded) && elements.size() < MAX_ELEMENTS && parsed.hasNext()) {
        Element element = parsed.next();
        elements.add(element);
        hasTitle |= is(element, "title");
        hasHeadEnded |= is(element, "head");
      }
    }
    return elements;
  }

  /** Detects the character set from a byte order mark, the header or the page, in that order. */
  private static Charset charset(byte[] start, String contentType) throws IOException {
    var declared = CHARSET.matcher(contentType);
    String name =
        declared.find() && Charset.isSupported(declared.group(1)) ? declared.group(1) : null;
    Charset charset = Jsoup.parse(new ByteArrayInputStream(start), name, "").charset();
    // Browsers treat both as Windows-1252, which adds curly quotes and the euro sign.
    return charset.equals(ISO_8859_1) || charset.equals(US_ASCII)
        ? Charset.forName("windows-1252")
        : charset;
  }

  /** Prefers the Open Graph title, which usually lacks suffixes such as the site's name. */
  private static String title(List<Element> elements) {
    Stream<String> openGraph =
        elements.stream()
            .filter(element -> is(element, "meta"))
            .filter(meta -> List.of(meta.attr("property"), meta.attr("name")).contains("og:title"))
            .map(meta -> meta.attr("content"));
    Stream<String> plain =
        elements.stream().filter(element -> is(element, "title")).map(Element::wholeText);
    return Stream.concat(openGraph, plain)
        .map(TitleText::clean)
        .filter(title -> !title.isEmpty())
        .findFirst()
        .orElse("");
  }

  private static List<RequestUrl> icons(List<Element> elements, RequestUrl url) {
    RequestUrl base =
        elements.stream()
            .filter(element -> is(element, "base") && element.hasAttr("href"))
            .findFirst()
            .flatMap(element -> url.resolve(element.attr("href")))
            .orElse(url);
    return elements.stream()
        .filter(element -> is(element, "link") && ICON.matcher(element.attr("rel")).find())
        .filter(link -> !link.attr("href").isBlank())
        .filter(link -> !link.attr("type").contains("svg") && !link.attr("href").endsWith(".svg"))
        .sorted(Comparator.comparingDouble(PageHead::distanceFromIdealWidth))
        .limit(MAX_ICONS)
        .flatMap(link -> base.resolve(link.attr("href")).stream())
        .toList();
  }

  private static double distanceFromIdealWidth(Element link) {
    var sizes = WIDTH.matcher(link.attr("sizes"));
    int usualWidth = link.attr("rel").contains("apple") ? 180 : 32;
    int width = sizes.find() ? Integer.parseInt(sizes.group(1)) : usualWidth;
    return Math.abs(Math.log((double) width / IDEAL_WIDTH));
  }

  /** Tests for an HTML element, as opposed to one of the same name in an SVG image. */
  private static boolean is(Element element, String name) {
    return element.elementIs(name, Parser.NamespaceHtml);
  }
}
