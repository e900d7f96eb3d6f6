package gotourl.transfer.redirects;

import gotourl.link.domain.DomainName;
import gotourl.link.url.UrlParts;
import gotourl.transfer.model.Diagnostic.Code;
import gotourl.transfer.model.InvalidRowException;
import gotourl.transfer.model.ReportedNames;
import gotourl.transfer.model.Row.RowPosition;
import gotourl.transfer.redirects.ConfigLines.Line;
import gotourl.transfer.redirects.RedirectSource.RuleReader;
import java.io.IOException;
import java.io.InputStream;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Reads an {@code .htaccess} file or other Apache configuration. It tracks the sections and
 * conditions that a rule depends on, and leaves the rule itself to {@link ApacheScope} and {@link
 * ApacheRules}.
 */
final class ApacheReader implements RuleReader {

  private static final Pattern RULE =
      Pattern.compile(
          "(?i)Redirect(?:Permanent|Temp)?\\h+(?:\\w+\\h+)?[\"']?/"
              + "|(?:RedirectMatch|RewriteRule)\\h+\\S+\\h+\\S");

  private static final Pattern WORD =
      Pattern.compile("\"((?:[^\"\\\\]|\\\\.)*+)\"|'([^']*+)'|(?:\\\\\\h|[^\\s\\h])++");

  /** The sections whose rules apply to every request for their site. */
  private static final Set<String> OPEN_SECTIONS = Set.of("<ifmodule", "<virtualhost");

  /** Limits the rows of one rule, which has one for each host. */
  private static final int MAX_ALIASES = 1_000;

  private final TargetSite site;
  private final ConfigLines lines;
  private final ApacheScope scope = new ApacheScope();
  private final ReportedNames ignoredHosts = new ReportedNames();
  private final FileNotes notes = new FileNotes();

  private int depth;

  /** The outermost section that restricts the current line, or "" if there is none. */
  private String section = "";

  private int sectionDepth;

  /** The first RewriteCond since the last RewriteRule, or "" if there is none. */
  private String rewriteCondition = "";

  private boolean isRewritingOff;
  private String rewriteBase = "/";
  private String serverName = "";
  private final Map<String, RowPosition> aliases = new LinkedHashMap<>();

  /** Whether some rules of this virtual host had to be released before its end. */
  private boolean isPartlyReleased;

  private boolean hasEnded;

  ApacheReader(InputStream in, TargetSite site) {
    this.site = site;
    this.lines = new ConfigLines(in);
  }

  static boolean recognizes(List<String> lines) {
    return lines.stream().anyMatch(line -> RULE.matcher(line).lookingAt());
  }

  @Override
  public boolean read(RedirectRows rows) throws IOException {
    if (scope.tryRelease(rows)) {
      return true;
    }
    if (hasEnded) {
      ignoredHosts
          .warning(
              "these aliases were not imported, so their URLs will stop working unless the default domain serves them",
              Code.IGNORED_HOSTS)
          .ifPresent(rows::add);
      notes.reportIgnored(rows);
      return false;
    }
    if (scope.isFull()) {
      isPartlyReleased = true;
      endScope();
      return true;
    }
    Line line = nextLine();
    if (line == null) {
      hasEnded = true;
      endScope();
      return true;
    }
    List<String> words =
        WORD.matcher(line.text())
            .results()
            .takeWhile(word -> !word.group().startsWith("#"))
            .map(ApacheReader::unquoted)
            .toList();
    try {
      if (line.text().startsWith("<")) {
        enterOrLeave(line.text(), words.getFirst().toLowerCase(Locale.ROOT));
      } else {
        directive(line, words);
      }
    } catch (InvalidRowException reason) {
      rows.refuse(line.position(), ApacheRules.source(words), reason);
    }
    return true;
  }

  /**
   * Ends the scope. An alias that only adds "www." is left out, because its domain serves it. So is
   * the host of a target, because as a domain it would turn the targets into short links.
   */
  private void endScope() {
    String main = serverName.toLowerCase(Locale.ROOT);
    aliases.remove(main);
    aliases.remove("www." + main);
    if (!aliases.isEmpty()) {
      for (String host : scope.targetHosts(site)) {
        RowPosition position = aliases.remove(host);
        if (position != null) {
          ignoredHosts.add(position, host);
        }
      }
    }
    Stream<String> others =
        aliases.keySet().stream()
            .filter(alias -> !alias.startsWith("www.") || !aliases.containsKey(alias.substring(4)));
    scope.end(Stream.concat(Stream.of(serverName), others).toList());
  }

  private void addAlias(Line line, String word) {
    Optional<String> host = DomainName.parse(UrlParts.split(word).host());
    if (host.isEmpty() || isPartlyReleased || aliases.size() == MAX_ALIASES) {
      ignoredHosts.add(line.position(), word);
    } else {
      aliases.putIfAbsent(host.get(), line.position());
    }
  }

  /** Joins lines that end with a backslash. */
  private @Nullable Line nextLine() throws IOException {
    Line line = lines.next();
    while (line != null && line.text().endsWith("\\") && !line.isTooLong()) {
      Line next = lines.next();
      if (next == null) {
        break;
      }
      String text = line.text().substring(0, line.text().length() - 1) + next.text();
      line = new Line(line.position(), text, text.length() >= ConfigLines.MAX_LINE_CHARS);
    }
    return line;
  }

  private static String unquoted(MatchResult word) {
    if (word.group(1) != null) {
      return word.group(1).replace("\\\"", "\"");
    }
    return word.group(2) == null ? word.group() : word.group(2);
  }

  private void enterOrLeave(String tag, String name) {
    if (name.startsWith("<virtualhost") || name.startsWith("</virtualhost")) {
      endScope();
      aliases.clear();
      isPartlyReleased = false;
    }
    if (name.startsWith("</")) {
      if (depth-- == sectionDepth) {
        section = "";
      }
      if (name.startsWith("</virtualhost")) {
        serverName = "";
      }
      return;
    }
    depth++;
    // <IfModule !mod_x.c> holds the alternative to another section.
    if (section.isEmpty() && (!OPEN_SECTIONS.contains(name) || tag.contains("!"))) {
      section = tag;
      sectionDepth = depth;
    }
  }

  private void directive(Line line, List<String> words) throws InvalidRowException {
    String name = words.isEmpty() ? "" : words.getFirst().toLowerCase(Locale.ROOT);
    String argument = words.size() > 1 ? words.get(1) : "";
    String condition = name.equals("rewriterule") ? takeRewriteCondition() : section;
    switch (name) {
      case "rewritecond" ->
          rewriteCondition = rewriteCondition.isEmpty() ? line.text() : rewriteCondition;
      case "rewriteengine" -> isRewritingOff = argument.equalsIgnoreCase("off");
      case "rewritebase" -> rewriteBase = argument.endsWith("/") ? argument : argument + "/";
      case "servername" -> serverName = UrlParts.split(argument).host();
      case "serveralias" -> words.stream().skip(1).forEach(word -> addAlias(line, word));
      default -> {
        if (ApacheRules.isRule(words) || name.equals("include") || name.equals("includeoptional")) {
          scope.add(new ApacheScope.Rule(line, words, rewriteBase, condition));
        } else {
          line.requireIntact();
          notes.ignore(line.position(), words.isEmpty() ? "" : words.getFirst());
        }
      }
    }
  }

  /** Returns what the next RewriteRule depends on, or "" if it always applies. */
  private String takeRewriteCondition() {
    String condition = rewriteCondition.isEmpty() ? section : rewriteCondition;
    rewriteCondition = "";
    return isRewritingOff ? "RewriteEngine off" : condition;
  }
}
