package gotourl.outbound.page;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.nio.charset.StandardCharsets.UTF_8;

import gotourl.link.url.RequestUrl;
import gotourl.outbound.OutboundResponse;
import gotourl.outbound.PageVisit;
import gotourl.outbound.SiteClient;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.Charset;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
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
 * @param isTemporary whether the site is busy or failing, so that it may have a title later
 */
record PageHead(String title, List<RequestUrl> icons, boolean isTemporary) {

  static final PageHead EMPTY = new PageHead("", List.of(), false);
  static final PageHead UNAVAILABLE = new PageHead("", List.of(), true);

  /** The maximum download size. Some video sites put 700 kB of scripts before their title. */
  private static final int MAX_BYTES = 1 << 20;

  /** The maximum number of elements to parse, which limits the memory that a page can take. */
  private static final int MAX_ELEMENTS = 2_000;

  /** The number of icons whose URLs are resolved. Each URL can take 8 kB. */
  private static final int MAX_ICONS = 8;

  /** The start of a page in which jsoup looks for a declaration of the character set. */
  private static final int DECLARATION_BYTES = 5 << 10;

  private static final Charset WINDOWS_1252 = Charset.forName("windows-1252");

  /** The character sets that browsers read as Windows-1252. */
  private static final Set<Charset> LATIN_1 = Set.of(US_ASCII, ISO_8859_1, WINDOWS_1252);

  private static final Object PARSING = new Object();

  private static final byte[] UTF_8_BOM = {(byte) 0xEF, (byte) 0xBB, (byte) 0xBF};

  private static final Pattern HTML =
      Pattern.compile("(?i)(text/html|application/xhtml\\+xml)\\s*(;.*)?");
  private static final Pattern CHARSET =
      Pattern.compile("(?i)charset\\s*=[\\s\"']*([a-z0-9][\\w.:-]*)");
  private static final Pattern ICON = Pattern.compile("(?i)(^|\\s)(apple-touch-)?icon(\\s|$)");
  private static final Pattern WIDTH = Pattern.compile("([0-9]{1,4})[xX]");

  /** The ideal icon width in pixels, which stays sharp on a high-resolution screen. */
  private static final int IDEAL_WIDTH = 64;

  /** Fetches a page. Errors, other types of content and sign-in pages have no title. */
  static PageHead fetch(SiteClient sites, RequestUrl url) throws IOException {
    PageVisit visit = new PageVisit();
    try (OutboundResponse response = sites.get(url, "text/html,*/*;q=0.1", MAX_BYTES, visit)) {
      if (response.status() == 429 || response.status() / 100 == 5) {
        return UNAVAILABLE;
      }
      String type = response.header("Content-Type").orElse("");
      if (response.status() != 200
          || !HTML.matcher(type).matches()
          || SiteClient.isChallenge(response)
          || response.header("Refresh").filter(Interstitials::forwards).isPresent()
          // A sign-in page on the same host still has the site's icon.
          || (visit.wasDiverted() && !response.url().host().equals(url.host()))) {
        return EMPTY;
      }
      try (InputStream body = response.body()) {
        PageHead head = parse(body, type, response.url());
        return visit.wasDiverted() ? new PageHead("", head.icons, false) : head;
      }
    }
  }

  /** Reads the head of a page. It waits for the body only to look for a sign-in form. */
  static PageHead parse(InputStream body, String contentType, RequestUrl url) throws IOException {
    PageDownload download = new PageDownload(body);
    PageHead head = parse(download.head(), contentType, url);
    return !head.title.isEmpty() && Interstitials.mayBeSignIn(head.title, url)
        ? parse(download.all(), contentType, url)
        : head;
  }

  private static PageHead parse(byte[] page, String contentType, RequestUrl url)
      throws IOException {
    // The tree of a crafted page takes many times the page's size, so only one exists at a time.
    synchronized (PARSING) {
      List<Element> elements = read(page, charset(page, contentType));
      String title = title(elements);
      boolean isInterstitial = Interstitials.isInterstitial(title, url, elements);
      return new PageHead(isInterstitial ? "" : title, icons(elements, url), false);
    }
  }

  private static List<Element> read(byte[] page, Charset charset) {
    // The parser would take a UTF-8 byte order mark for text, and end the head there.
    int skipped = Arrays.mismatch(page, UTF_8_BOM) == UTF_8_BOM.length ? UTF_8_BOM.length : 0;
    InputStream in = new TimeLimitedInput(page, skipped);
    try (StreamParser parser = new StreamParser(Parser.htmlParser())) {
      return parser.parse(new InputStreamReader(in, charset), "").stream()
          .limit(MAX_ELEMENTS)
          .toList();
    }
  }

  /**
   * Ends a page early if parsing it takes too long. The parser needs milliseconds for a real page,
   * but can need minutes for a crafted one, while all other pages wait.
   */
  private static final class TimeLimitedInput extends ByteArrayInputStream {
    private static final Duration LIMIT = Duration.ofSeconds(2);

    /** The bytes that are always parsed, so that a busy machine still finds most titles. */
    private static final int MIN_BYTES = 32 << 10;

    private final long startNanos = System.nanoTime();

    TimeLimitedInput(byte[] page, int offset) {
      super(page, offset, page.length - offset);
    }

    @Override
    public synchronized int read(byte[] into, int offset, int length) {
      boolean isLate = pos >= MIN_BYTES && System.nanoTime() - startNanos > LIMIT.toNanos();
      return isLate ? -1 : super.read(into, offset, length);
    }
  }

  /**
   * Lets jsoup choose the character set. Latin-1 is the last choice even if it is declared, because
   * servers announce it by default, and it turns any other encoding into wrong letters.
   */
  private static Charset charset(byte[] page, String contentType) throws IOException {
    Matcher label = CHARSET.matcher(contentType);
    Charset header = label.find() ? Charset.forName(label.group(1), null) : null;
    boolean isLatin1 = header != null && LATIN_1.contains(header);
    InputStream start = new ByteArrayInputStream(page, 0, DECLARATION_BYTES);
    Charset chosen =
        Jsoup.parse(start, header == null || isLatin1 ? null : header.name(), "").charset();
    if (LATIN_1.contains(chosen) || (isLatin1 && chosen.equals(UTF_8))) {
      return isUtf8(page) || declaresAnother(page) ? UTF_8 : WINDOWS_1252;
    }
    // Turkish pages with this label use the quotation marks of its superset, as browsers allow.
    return chosen.name().equals("ISO-8859-9") ? Charset.forName("windows-1254") : chosen;
  }

  /**
   * Finds a declaration that jsoup has missed or does not know. UTF-8 then leaves the title empty,
   * where Latin-1 would give it wrong letters.
   */
  private static boolean declaresAnother(byte[] page) {
    return read(page, ISO_8859_1).stream()
        .filter(element -> is(element, "meta"))
        .flatMap(meta -> CHARSET.matcher(meta.attributes().html()).results())
        .map(label -> Optional.ofNullable(Charset.forName(label.group(1), null)))
        .anyMatch(known -> known.filter(it -> LATIN_1.contains(it) || it.equals(UTF_8)).isEmpty());
  }

  /** Allows an incomplete last character, because only the start of a page is downloaded. */
  private static boolean isUtf8(byte[] page) {
    CharBuffer text = CharBuffer.allocate(page.length);
    return !UTF_8.newDecoder().decode(ByteBuffer.wrap(page), text, false).isError();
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
        // An attribute can be very long, so it is not read again for each comparison.
        .map(link -> Map.entry(link.attr("href"), distanceFromIdealWidth(link)))
        .sorted(Map.Entry.comparingByValue())
        .limit(MAX_ICONS)
        .flatMap(icon -> base.resolve(icon.getKey()).stream())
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
