package gotourl.transfer.redirects;

import gotourl.link.url.UrlParts;
import gotourl.transfer.model.InvalidRowException;
import gotourl.transfer.model.SourceLink;
import gotourl.transfer.redirects.NginxParser.Directive;
import gotourl.transfer.redirects.Redirect.Syntax;
import java.io.IOException;
import java.text.Normalizer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Finds the links in Goto's own nginx export, whose maps {@code NginxMap} describes. */
final class NginxExportRules {

  /** The limit on what the first pass remembers, which is as much as one map's continued values. */
  private static final int MAX_REMEMBERED_CHARS = 1 << 24;

  /** The approximate size of a map entry, in addition to its strings. */
  private static final int ENTRY_CHARS = 128;

  private static final String DOLLAR = "${goto_dollar}";

  private static final Pattern LINKS = Pattern.compile("\\$goto_\\d+");
  private static final Pattern CONTINUATIONS = Pattern.compile("(\\$goto_\\d+)_\\d+");
  private static final Pattern KEY = Pattern.compile("(?:~\\*?\\^)?(\\d*)(/.+)");
  private static final Pattern PATTERN_KEY =
      Pattern.compile("~\\*?\\^((?:[^\\\\(.]|\\\\.)++)(?<=/)[(.]");
  private static final Pattern VALUE = Pattern.compile("(?:\\S+ )?(30\\d)(\\+?)(\\S+)");

  /** The host names by domain number. */
  private final Map<String, String> domains = new HashMap<>();

  /** The rest of each value that was too long for one word, by the map's variable and the key. */
  private final Map<List<String>, String> continuations = new HashMap<>();

  /**
   * The rules for paths, by the key of their link. They come after all links, too late to be
   * combined with them, so each is read together with its link.
   */
  private final Map<String, List<Directive>> pathRules = new HashMap<>();

  private long rememberedChars;
  private boolean isExport;

  boolean isExport() {
    return isExport;
  }

  void survey(Directive directive) throws IOException {
    isExport |= directive.blocks().contains(List.of("geo", "$goto_dollar"));
    if (!isExport || directive.map().isEmpty()) {
      return;
    }
    String variable = directive.map().getLast();
    String key = directive.name();
    String value = directive.words().getLast();
    Matcher continued = CONTINUATIONS.matcher(variable);
    if (variable.equals("$goto_domain") && key.startsWith("@")) {
      domains.putIfAbsent(value, key.substring(1)); // The name with "www." comes second.
    } else if (continued.matches()) {
      continuations.merge(List.of(continued.group(1), key), value, String::concat);
    } else if (isPathRule(directive)) {
      pathRules.computeIfAbsent(linkKey(directive), _ -> new ArrayList<>()).add(directive);
    } else {
      return;
    }
    rememberedChars += key.length() + value.length() + ENTRY_CHARS;
    if (rememberedChars > MAX_REMEMBERED_CHARS) {
      throw new IOException("it has too many very long destinations or rules for paths");
    }
  }

  void read(Directive directive, RedirectRows rows) {
    String variable = directive.map().isEmpty() ? "" : directive.map().getLast();
    String key = directive.name();
    String value = directive.words().getLast();
    if (LINKS.matcher(variable).matches()) {
      // Codes with accents are exported a second time, in decomposed form.
      if (Normalizer.isNormalized(key, Normalizer.Form.NFC)) {
        String whole = value + continuations.getOrDefault(List.of(variable, key), "");
        add(directive, Syntax.LITERAL, key, whole.replace(DOLLAR, "$"), rows);
        addPathRules(key, rows);
      }
    } else if (isPathRule(directive)) {
      addPathRules(linkKey(directive), rows);
    }
  }

  /** An entry with an empty value only keeps a shorter code from matching. */
  private static boolean isPathRule(Directive directive) {
    return directive.map().contains("$goto_forward")
        && directive.damage() == null
        && !directive.words().getLast().isEmpty();
  }

  private static String linkKey(Directive pathRule) {
    Matcher pattern = PATTERN_KEY.matcher(pathRule.name());
    return pattern.lookingAt()
        ? UrlParts.decode(pattern.group(1).replaceAll("\\\\|/$", ""))
        : pathRule.name();
  }

  /** Adds the rules for the paths after a code, unless they have been added before. */
  private void addPathRules(String key, RedirectRows rows) {
    for (Directive rule : Objects.requireNonNullElse(pathRules.remove(key), List.<Directive>of())) {
      // The export excludes characters that nginx cannot encode in a query, but Goto can.
      String pattern = rule.name().replace("[^&=+]", ".").replace("[^/&=+]", "[^/]");
      String target = rule.words().getLast().replaceAll(Pattern.quote(DOLLAR) + "(?=\\d)", "%24");
      add(rule, Syntax.REGEX, pattern, target.replace(DOLLAR, "$"), rows);
    }
  }

  private void add(
      Directive directive, Syntax syntax, String key, String value, RedirectRows rows) {
    Matcher source = KEY.matcher(key);
    Matcher target = VALUE.matcher(value);
    if (directive.words().size() != 2 || !source.matches() || !target.matches()) {
      refuse(directive, "the entry does not have the form that Goto exports", rows);
      return;
    }
    String domain = source.group(1).isEmpty() ? "" : domains.get(source.group(1));
    if (domain == null) {
      refuse(directive, "the file does not name the link's domain; it may be truncated", rows);
      return;
    }
    Redirect rule =
        new Redirect(
            (syntax == Syntax.REGEX ? "^" : "") + source.group(2),
            syntax,
            target.group(3),
            Integer.parseInt(target.group(1)),
            !target.group(2).isEmpty());
    rows.add(directive.position(), rule, SourceLink.ofRule().withDomain(domain));
  }

  private static void refuse(Directive directive, String reason, RedirectRows rows) {
    rows.refuse(directive.position(), directive.name(), new InvalidRowException(reason));
  }
}
