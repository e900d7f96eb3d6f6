package gotourl.transfer.redirects;

import gotourl.transfer.model.Diagnostic.Code;
import gotourl.transfer.model.InvalidRowException;
import gotourl.transfer.model.QuotedText;
import gotourl.transfer.model.SourceLink;
import gotourl.transfer.redirects.CaddyParser.Node;
import gotourl.transfer.redirects.RedirectRows.Precedence;
import gotourl.transfer.redirects.RedirectSource.RuleReader;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Finds the {@code redir} directives of a Caddyfile, and the map entries that they use.
 *
 * <p>A rule becomes one row for each host and path of its site, its matcher and the blocks around
 * it. Its link forwards the query only if the target has the whole URI or ends with the query.
 */
final class CaddyReader implements RuleReader {

  private static final Pattern RULE =
      Pattern.compile("redir\\h+(?:[/@*]\\S*\\h+\\S|\\S*\\{)|map\\h+\\{\\S+}\\h+\\{");
  private static final Pattern ADDRESS = Pattern.compile("localhost.*|[^@.:]*[.:].*|\\{\\$.*");
  private static final Pattern PLACEHOLDER = Pattern.compile("\\{[^{}]+}");
  private static final Pattern MAP_SOURCE =
      Pattern.compile(
          "(\\{(?:http\\.request\\.)?host})?\\{(?:http\\.request\\.)?(?:orig_)?(?:uri|(?:uri\\.)?path)}");

  /** Matches the ways to test that a map has a value, which is any but the one that follows. */
  private static final Pattern HAS_VALUE =
      Pattern.compile(
          "(?:(?:expression )?(\\{\\S+}) ?!=|not expression (\\{\\S+}) ?==|not vars (\\{\\S+}))"
              + " ?[\"']?(?<none>[\\w-]*)[\"']?");

  private static final Set<String> GROUPS = Set.of("handle", "handle_path", "route");

  /** Limits a redirect with a map's values inserted, because they can refer to each other. */
  private static final int MAX_EXPANDED_CHARS = 2 * ConfigLines.MAX_LINE_CHARS;

  /**
   * A redirect to the value of a map.
   *
   * @param none the value that the redirect's matcher excludes
   */
  private record MapUse(
      Node redirect, Node map, List<CaddyMatch> scope, String none, Iterator<Node> entries) {}

  private final InputStream in;
  private final FileNotes notes = new FileNotes();
  private final Deque<CaddyBlock> blocks = new ArrayDeque<>();
  private @Nullable MapUse mapUse;

  CaddyReader(InputStream in) {
    this.in = in;
  }

  static boolean recognizes(List<String> lines) {
    boolean hasBlocks = lines.contains("}");
    return lines.stream()
        .anyMatch(
            line -> RULE.matcher(line).lookingAt() || (hasBlocks && line.startsWith("redir ")));
  }

  @Override
  public boolean read(RedirectRows rows) throws IOException {
    if (blocks.isEmpty()) {
      blocks.push(new CaddyBlock(null, List.of(CaddyMatch.ALL), sites(), false));
    }
    CaddyBlock block = blocks.element();
    if (mapUse != null && mapUse.entries.hasNext()) {
      readEntry(mapUse, block, rows);
      return true;
    }
    Node node = block.next();
    if (node != null) {
      readDirective(node, block, rows);
      return true;
    }
    blocks.pop();
    if (blocks.isEmpty()) {
      notes.reportIgnored(rows);
    }
    return !blocks.isEmpty();
  }

  /** Returns the top-level nodes. A file with one site may omit the braces around it. */
  private List<Node> sites() throws IOException {
    List<Node> nodes =
        CaddyParser.parse(in).stream().filter(node -> !node.name().isEmpty()).toList();
    Node first = nodes.isEmpty() ? null : nodes.getFirst();
    return first != null
            && first.block().isEmpty()
            && ADDRESS.matcher(first.name()).matches()
            && !first.line().text().endsWith("{")
        ? List.of(new Node(first.line(), nodes.subList(1, nodes.size())))
        : nodes;
  }

  private void readDirective(Node node, CaddyBlock block, RedirectRows rows) throws IOException {
    String name = node.name();
    if (name.equals("redir")) {
      readRedirect(node, block, rows);
    } else if (name.equals("import")) {
      rows.refuse(node.line().position(), "", Refusals.unsupported(node.text()));
    } else if (blocks.size() == 1 && ADDRESS.matcher(name).matches()) {
      List<CaddyMatch> hosts =
          Pattern.compile("[ ,]+").splitAsStream(node.text()).map(CaddyMatch::ofAddress).toList();
      blocks.push(new CaddyBlock(null, hosts, node.block(), false));
    } else if (GROUPS.contains(name)) {
      List<CaddyMatch> scope = block.matches(node);
      if (name.equals("handle_path")) {
        scope = scope.stream().map(CaddyMatch::strip).toList();
      }
      blocks.push(new CaddyBlock(block, scope, node.block(), name.equals("route")));
    } else if (hasRedirect(node)) {
      // The rules in blocks such as handle_errors apply only to some requests.
      blocks.push(
          new CaddyBlock(block, List.of(CaddyMatch.ofCondition(name)), node.block(), false));
    } else if (!name.startsWith("@") && !name.equals("map")) {
      notes.ignore(node.line().position(), name);
    }
    block.passed(node);
  }

  private static boolean hasRedirect(Node node) {
    return node.name().equals("redir") || node.block().stream().anyMatch(CaddyReader::hasRedirect);
  }

  private void readRedirect(Node node, CaddyBlock block, RedirectRows rows) throws IOException {
    List<String> arguments = CaddyBlock.arguments(node);
    Matcher placeholder = PLACEHOLDER.matcher(arguments.isEmpty() ? "" : arguments.getFirst());
    Node map = placeholder.find() ? block.definition(placeholder.group()) : null;
    if (map == null || !MAP_SOURCE.matcher(CaddyBlock.arguments(map).getFirst()).matches()) {
      add(node, block.matches(node), arguments, block, rows);
      return;
    }
    String test = "";
    String none = "";
    for (List<String> words : block.matcherLines(node)) {
      Matcher hasValue = HAS_VALUE.matcher(String.join(" ", words));
      if (hasValue.matches() && hasValue.group().contains(placeholder.group())) {
        test = hasValue.group();
        none = hasValue.group("none");
      }
    }
    List<CaddyMatch> scope = block.matches(node, test);
    if (map.words().size() > CaddyBlock.arguments(map).size() + 1) {
      scope = List.of(CaddyMatch.ofCondition(map.text())); // The map has a matcher of its own.
    }
    mapUse = new MapUse(node, map, scope, none, map.block().iterator());
  }

  private static void readEntry(MapUse use, CaddyBlock block, RedirectRows rows)
      throws IOException {
    Node entry = use.entries.next();
    List<String> values = entry.words();
    List<String> outputs = CaddyBlock.arguments(use.map);
    List<String> arguments = new ArrayList<>(CaddyBlock.arguments(use.redirect));
    for (int i = 1; i < outputs.size(); i++) {
      String output = outputs.get(i);
      String value = output(use.map, values, i);
      if (arguments.getFirst().contains(output) && (value.isEmpty() || value.equals(use.none))) {
        return; // The entry does not redirect.
      }
      long length = 0;
      for (String argument : arguments) {
        length +=
            argument.length()
                + value.length() * (argument.split(Pattern.quote(output), -1).length - 1L);
      }
      if (length > MAX_EXPANDED_CHARS) {
        throw new IOException(
            "the redirect of the map entry at " + entry.line().position() + " is too long");
      }
      arguments.replaceAll(argument -> argument.replace(output, value));
    }
    String key = entry.name();
    CaddyMatch match;
    if (key.equals("default")) {
      match = CaddyMatch.ALL;
    } else if (outputs.getFirst().contains("host}")) {
      match = key.startsWith("~") ? CaddyMatch.ofCondition(key) : CaddyMatch.ofAddress(key);
    } else {
      match = CaddyMatch.ofPath(key.replaceFirst("^~", ""), key.startsWith("~"));
    }
    List<CaddyMatch> matches = CaddyMatch.both(use.scope, List.of(match));
    if (!matches.isEmpty()) {
      add(entry, matches, arguments, block, rows);
    }
  }

  /**
   * Returns an output of an entry. A missing one comes from the default, which is the last entry.
   */
  private static String output(Node map, List<String> entry, int index) {
    if (index < entry.size() && !entry.get(index).equals("-")) {
      return entry.get(index);
    }
    List<String> last = map.block().getLast().words();
    return index < last.size() && last.getFirst().equals("default") ? last.get(index) : "";
  }

  private static void add(
      Node node,
      List<CaddyMatch> matches,
      List<String> arguments,
      CaddyBlock block,
      RedirectRows rows)
      throws IOException {
    if (matches.isEmpty()) {
      rows.refuse(
          node.line().position(),
          "",
          Refusals.notARedirect(
              node.text(), "never matched, because its block is for other requests"));
    }
    for (CaddyMatch match : matches) {
      try {
        node.line().requireIntact();
        if (arguments.isEmpty() || arguments.size() > 2 || !node.block().isEmpty()) {
          throw new InvalidRowException(
              "expected an optional matcher, a destination and an optional status");
        }
        int status = status(arguments.size() == 1 ? "" : arguments.getLast());
        Redirect rule = match.redirectTo(arguments.getFirst(), status);
        block.requireUnguarded(match);
        rows.add(
            node.line().position(),
            rule,
            SourceLink.ofRule().withDomain(match.host()),
            block.isRoute() ? Precedence.FIRST_MATCH : Precedence.LONGEST_MATCH);
      } catch (InvalidRowException reason) {
        rows.refuse(node.line().position(), match.path(), reason);
      }
    }
  }

  private static int status(String word) throws InvalidRowException {
    return switch (word) {
      case "", "temporary" -> 302;
      case "permanent" -> 301;
      case "html" -> throw Refusals.notARedirect(word, "serves a page that redirects the browser");
      default -> {
        if (!word.matches("[1-5]\\d\\d")) {
          throw new InvalidRowException(
              QuotedText.of(word) + " is not an HTTP status", Code.INVALID_VALUE.of(word));
        }
        yield Integer.parseInt(word);
      }
    };
  }
}
