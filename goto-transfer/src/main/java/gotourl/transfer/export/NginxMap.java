package gotourl.transfer.export;

import static java.nio.charset.StandardCharsets.UTF_8;

import gotourl.link.Link;
import gotourl.link.code.LinkKey;
import gotourl.link.domain.NamedDomain;
import gotourl.link.url.UrlTemplate;
import gotourl.memory.SpooledOutput;
import gotourl.transfer.model.FormatWriter;
import gotourl.transfer.model.FormatWriter.ExportedLinks;
import gotourl.transfer.model.SeenCodes;
import java.io.BufferedWriter;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.io.OutputStreamWriter;
import java.io.Writer;
import java.text.Normalizer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Writes links as nginx maps, with a server block that uses them: one file to include in {@code
 * http {}}. The package comment explains the design.
 *
 * <pre>
 *   $goto_key     the request's key:  /CODE, or for other domains  NUMBER/CODE
 *   $goto_0       "KEY" "KEY 302TARGET";   nginx ignores case in this look-up
 *   $goto_0_1     "KEY" "continued";       if the value does not fit into one word
 *   $goto_0_all   both joined
 *   $goto_1       more links, or codes that differ only by case from one in $goto_0
 *   $goto_link    302TARGET or 302+TARGET of the entry whose KEY equals $goto_key,
 *                 or else the value from {@link NginxPaths}
 * </pre>
 *
 * The plus means that the request's query is appended. {@code *} replaces the key if Goto finds the
 * code in any case. Keys and targets never contain spaces.
 *
 * <p>Unlike Goto, the server block redirects all HTTP methods.
 */
final class NginxMap implements FormatWriter {

  /**
   * The maximum size of a group of codes that differ only in case. Each additional code in a group
   * requires another pass over all links.
   */
  static final int MAX_PLACES = 64;

  /**
   * The size limit of the buffer for map values that are too long for one nginx token and are
   * continued in extra maps. The buffer can hold a few thousand values of the maximum length.
   */
  static final int MAX_RESTS_CHARS = 1 << 24;

  /**
   * The maximum number of entries in a map. nginx compares each key with one ten-thousandth of the
   * previous keys, so large maps load slowly. However, each additional map adds a lookup to every
   * request.
   */
  private static final int MAX_ROWS = 1 << 19;

  private static final String ANY_CASE = "*";

  private final Writer out;
  private final StaticLinkFilter links;
  private final String host;
  private final Predicate<String> correctsCase;
  private final int maxRows;

  /** The number of links per redirect type, such as "302", or "302+" if the query is forwarded. */
  private final Map<String, Long> redirectTypes = new HashMap<>();

  /** The variables of the maps, in lookup order. */
  private final StringBuilder found = new StringBuilder();

  private int maps;

  private int rows;

  /**
   * Buffers the overflow of values that are too long for one nginx token, one buffer per extra map.
   */
  private final List<SpooledOutput> continuations = new ArrayList<>();

  private int continuationChars;

  /**
   * Creates a writer.
   *
   * @param correctsCase whether Goto finds a code in another case, if no other code is as similar
   */
  NginxMap(OutputStream out, StaticLinkFilter links, String host, Predicate<String> correctsCase) {
    this(out, links, host, correctsCase, MAX_ROWS);
  }

  NginxMap(
      OutputStream out,
      StaticLinkFilter links,
      String host,
      Predicate<String> correctsCase,
      int maxRows) {
    this.correctsCase = correctsCase;
    this.maxRows = maxRows;
    this.out = new BufferedWriter(new OutputStreamWriter(out, UTF_8), 1 << 16);
    this.links = links;
    this.host = host;
  }

  @Override
  public long write(ExportedLinks exportedLinks) throws IOException {
    NginxServer server = new NginxServer(out);
    List<PathRule> pathRules;
    try (CaseCollisions collisions = CaseCollisions.among(exportedLinks, NginxMap::hash)) {
      server.begin(collisions.links());
      int rankCount = Math.min(collisions.rankCount(), MAX_PLACES);
      for (int rank = 0; rank < rankCount; rank++) {
        write(exportedLinks, collisions, rank);
      }
      links.reportFallbacks(exportedLinks.domains());
      pathRules = links.paths().finish();
      for (PathRule rule : pathRules) {
        if (rule instanceof PathRule.Forward forward) {
          redirectTypes.merge(NginxPaths.redirectType(forward), 1L, Long::sum);
        }
      }
      server.keys(exportedLinks.domains());
      if (!pathRules.isEmpty()) {
        new NginxPaths(out, links.paths(), key -> matchesInAnyCase(key, collisions))
            .write(pathRules);
      }
    } finally {
      dropContinuations();
    }
    server.lookup(found.toString(), !pathRules.isEmpty());
    server.server(redirectTypes, host, exportedLinks.domains());
    out.flush();
    return links.count();
  }

  /**
   * Returns a hash that is equal for codes that nginx treats as equal. The hash uses the decomposed
   * Unicode form (NFD), because each code is also exported in that form, and two codes may differ
   * only in case once they are decomposed.
   */
  private static long hash(LinkKey key) {
    return SeenCodes.hash(key.domain() + "/" + lower(decomposed(key.code())));
  }

  private static String decomposed(String code) {
    return Normalizer.normalize(code, Normalizer.Form.NFD);
  }

  /** Lowercases ASCII letters only, as nginx does. */
  private static String lower(String text) {
    StringBuilder lower = new StringBuilder(text);
    for (int i = 0; i < lower.length(); i++) {
      char c = lower.charAt(i);
      if (c >= 'A' && c <= 'Z') {
        lower.setCharAt(i, (char) (c + ('a' - 'A')));
      }
    }
    return lower.toString();
  }

  private void write(ExportedLinks exportedLinks, CaseCollisions collisions, int rank)
      throws IOException {
    begin();
    exportedLinks.forEach((link, domain) -> {
      int own = collisions.rank(link.key(), link.number());
      if (own == rank || (rank == 0 && own >= MAX_PLACES)) {
        if (rows >= maxRows) {
          end();
          begin();
        }
        write(
            link,
            domain,
            own,
            domain.domain().foldsCase() || matchesInAnyCase(link.key(), collisions));
      }
    });
    end();
  }

  private boolean matchesInAnyCase(LinkKey key, CaseCollisions collisions) {
    return !collisions.has(key) && correctsCase.test(key.code());
  }

  private void begin() throws IOException {
    head("$goto_" + maps);
  }

  private void head(String variable) throws IOException {
    out.write("map $goto_key " + variable + " {\n");
  }

  private void end() throws IOException {
    out.write("}\n");
    String variable = "$goto_" + maps;
    StringBuilder parts = new StringBuilder(variable);
    for (int i = 0; i < continuations.size(); i++) {
      String further = variable + "_" + (i + 1);
      head(further);
      new InputStreamReader(continuations.get(i).read(), UTF_8).transferTo(out);
      out.write("}\n");
      parts.append(further);
    }
    if (!continuations.isEmpty()) {
      // Join the pieces in one variable, because the list of all maps must fit into one nginx
      // token.
      variable += "_all";
      head(variable);
      out.write("  default \"" + parts + "\";\n}\n");
    }
    found.append(' ').append(variable);
    dropContinuations();
    rows = 0;
    maps++;
  }

  private void dropContinuations() throws IOException {
    for (SpooledOutput rest : continuations) {
      rest.close();
    }
    continuations.clear();
    continuationChars = 0;
  }

  private void write(Link link, NamedDomain domain, int rank, boolean ignoresCase)
      throws IOException {
    Optional<StaticLink> judged = links.filter(link, domain);
    if (judged.isEmpty()) {
      return;
    }
    StaticLink staticLink = judged.get();
    if (!isWord(staticLink.code())) {
      links.omit(staticLink, "its code has characters that nginx cannot look up");
    } else if (rank >= MAX_PLACES) {
      links.omit(staticLink, "too many other codes differ from it only in case");
    } else {
      write(staticLink, ignoresCase);
    }
  }

  /**
   * Returns whether the code has no spaces or control characters, which is true of every saved
   * code.
   */
  private static boolean isWord(String code) {
    return code.codePoints().noneMatch(c -> c <= ' ' || c == 0x7F || (c >= 0xD800 && c < 0xE000));
  }

  private void write(StaticLink link, boolean ignoresCase) throws IOException {
    boolean adds = link.forwardsQuery() && link.endsInPath();
    String redirectType = link.status() + (adds ? "+" : "");
    String code = link.code();
    String decomposed = decomposed(code);
    if (!row(link.domain(), code, ignoresCase, redirectType + link.target())) {
      links.omit(link, "the export already contains too many very long destinations");
      return;
    }
    redirectTypes.merge(redirectType, 1L, Long::sum);
    List<String> losses = losses(link, adds);
    if (!decomposed.equals(code)
        && !row(link.domain(), decomposed, ignoresCase, redirectType + link.target())) {
      losses.add("its code does not match in decomposed Unicode form (NFD)");
    }
    links.paths().add(link, NginxPaths::obstacle).ifPresent(losses::add);
    links.take(link, losses);
  }

  private static List<String> losses(StaticLink link, boolean adds) {
    List<String> losses = new ArrayList<>();
    if (link.forwardsQuery() && link.isWeb() && !adds) {
      losses.add("the query string is not forwarded");
    } else if (link.forwardsQuery()
        && link.template().filter(NginxMap::goesBeyondPath).isPresent()) {
      losses.add("the query string is not forwarded to its template");
    }
    if (link.domain().domain().foldsCase() && hasCapitalsBeyondAscii(link.code())) {
      losses.add("its code matches only in lowercase");
    }
    return losses;
  }

  private static boolean goesBeyondPath(UrlTemplate template) {
    return StaticLink.hasQueryOrFragment(template.text());
  }

  private static boolean hasCapitalsBeyondAscii(String code) {
    return code.codePoints().anyMatch(c -> c >= 0x80 && Character.toUpperCase(c) != c);
  }

  static String key(NamedDomain domain, String code) {
    return (domain.isDefault() ? "" : domain.number()) + "/" + code;
  }

  /** Writes an entry. Returns false if the buffer for long values is full. */
  private boolean row(NamedDomain domain, String code, boolean ignoresCase, String where)
      throws IOException {
    String key = key(domain, code);
    String name = NginxText.plain(key);
    List<String> words = NginxText.values((ignoresCase ? ANY_CASE : key) + " " + where);
    int more = 0;
    for (String word : words.subList(1, words.size())) {
      more += name.length() + word.length();
    }
    if (continuationChars + more > MAX_RESTS_CHARS) {
      return false;
    }
    continuationChars += more;
    rows++;
    out.write("  " + name + " " + words.getFirst() + ";\n");
    for (int i = 1; i < words.size(); i++) {
      if (continuations.size() < i) {
        continuations.add(new SpooledOutput());
      }
      continuations.get(i - 1).write(("  " + name + " " + words.get(i) + ";\n").getBytes(UTF_8));
      continuations.get(i - 1).requireRoom();
    }
    return true;
  }
}
