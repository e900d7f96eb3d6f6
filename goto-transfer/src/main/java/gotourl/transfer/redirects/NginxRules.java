package gotourl.transfer.redirects;

import gotourl.link.LinkSettings;
import gotourl.transfer.model.Diagnostic.Code;
import gotourl.transfer.model.InvalidRowException;
import gotourl.transfer.model.Row;
import gotourl.transfer.model.Row.RowPosition;
import gotourl.transfer.redirects.NginxParser.Directive;
import gotourl.transfer.redirects.Redirect.Syntax;
import java.io.IOException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Finds the redirects in nginx's map entries, {@code return} and {@code rewrite} directives. */
final class NginxRules {

  /** The limit on remembered variables, which is far more than a configuration has. */
  private static final int MAX_VARIABLES = 1_000;

  private static final int FOUND = 302;

  /** Matches the source of a map whose keys are paths, with or without a scheme and host. */
  private static final Pattern PATH_SOURCE =
      Pattern.compile("(?:\\$scheme://)?(?:\\$(?:http_)?host)?\\$(?:request_|document_)?uri");

  /** Matches a target that is a map's value, which may follow the same host or a fixed URL. */
  private static final Pattern MAPPED_TARGET =
      Pattern.compile(
          "(?:(?:\\$scheme|https?)://\\$(?:http_host|host|server_name)"
              + "|(?<prefix>(?:\\$scheme|https?)://[^$]{1,2000}))?(?<variable>\\$\\w{1,99})");

  private static final Pattern QUERY =
      Pattern.compile("(?:\\$\\{?is_args}?|\\?)\\$\\{?(?:args|query_string)}?$");
  private static final Pattern VARIABLE = Pattern.compile("\\$\\{?([A-Za-z_]\\w*)");
  private static final Pattern STATUS = Pattern.compile("[1-5]\\d\\d");
  private static final Pattern URL = Pattern.compile("https?://|\\$scheme");
  private static final Pattern ENTRY_KEY = Pattern.compile("[/~]|https?://|[^/.]++\\.[^/]++/");
  private static final Set<String> RULE_DIRECTIVES = Set.of("include", "return", "rewrite");

  /** The redirects to a variable, by its name. Their sources are meaningless. */
  private final Map<String, Redirect> uses = new HashMap<>();

  private final Set<String> pathMaps = new HashSet<>();
  private final FileNotes notes = new FileNotes();
  private boolean hasServer;
  private boolean hasRules;

  /** Whether the file consists of entries for a map that includes it. */
  private boolean isMapContent;

  /** Notes which maps have paths as keys, and how their values are used. */
  void survey(Directive directive) throws IOException {
    List<String> map = directive.map();
    hasServer |= directive.blocks().stream().anyMatch(block -> block.getFirst().equals("server"));
    isMapContent |= directive.blocks().isEmpty() && ENTRY_KEY.matcher(directive.name()).lookingAt();
    if (isPathMap(map)) {
      pathMaps.add(map.getLast());
    }
    Redirect action = map.isEmpty() ? action(directive) : null;
    String variable = action == null ? "" : mappedVariable(action);
    hasRules |= isEntry(directive) || (action != null && variable.isEmpty());
    if (action != null && !variable.isEmpty()) {
      uses.putIfAbsent(variable, action);
    }
    if (uses.size() + pathMaps.size() > MAX_VARIABLES) {
      throw new IOException("it has more than " + MAX_VARIABLES + " maps and variables");
    }
  }

  void read(Directive directive, RedirectRows rows) throws InvalidRowException {
    List<String> map = directive.map();
    Redirect action = map.isEmpty() ? action(directive) : null;
    if (mayIncludeRules(directive)) {
      throw Refusals.unsupported(String.join(" ", directive.words()));
    }
    if (isEntry(directive)) {
      add(directive, entry(directive), rows);
    } else if (action == null) {
      notes.ignore(directive.position(), map.isEmpty() ? directive.name() : "map");
    } else if (!pathMaps.contains(mappedVariable(action))) {
      add(directive, located(directive, action, rows), rows);
    }
  }

  void end(RedirectRows rows) {
    notes.reportIgnored(rows);
    if (!hasRules && !pathMaps.isEmpty()) {
      rows.add(
          Row.Warning.noLinks(new RowPosition(RowPosition.Unit.LINE, 1), "the map has no entries"));
    }
  }

  /** Returns the source of a rule for messages, or "" if it has none. */
  String source(Directive directive) {
    if (directive.name().equals("rewrite") && directive.words().size() > 1) {
      return directive.words().get(1);
    }
    List<String> location = location(directive);
    return isEntry(directive) ? directive.name() : location.isEmpty() ? "" : location.getLast();
  }

  private void add(Directive directive, Redirect rule, RedirectRows rows)
      throws InvalidRowException {
    Matcher variable = VARIABLE.matcher(rule.target());
    while (variable.find()) {
      if (!rule.source().contains("<" + variable.group(1) + ">")) {
        throw Refusals.unsupported("$" + variable.group(1));
      }
    }
    notes.checkStatus(directive.position(), rule, rows);
    rows.add(directive.position(), rule);
  }

  private static boolean isPathMap(List<String> map) {
    return !map.isEmpty() && PATH_SOURCE.matcher(map.getFirst().replaceAll("[{}]", "")).matches();
  }

  private static boolean mayIncludeRules(Directive directive) {
    String file = directive.words().getLast();
    return directive.name().equals("include")
        && (directive.map().isEmpty() || isPathMap(directive.map()))
        && !file.endsWith("mime.types")
        && !file.endsWith("_params");
  }

  private boolean isEntry(Directive directive) {
    boolean isInMap = directive.blocks().isEmpty() ? isMapContent : isPathMap(directive.map());
    boolean isEmptyDefault =
        directive.name().equals("default") && !directive.words().getLast().contains("/");
    boolean isMapOption = Set.of("hostnames", "volatile").contains(directive.name());
    return isInMap
        && !isEmptyDefault
        && !isMapOption
        && !RULE_DIRECTIVES.contains(directive.name());
  }

  private Redirect entry(Directive directive) throws InvalidRowException {
    if (directive.words().size() != 2) {
      throw new InvalidRowException("expected a source, a destination and a semicolon");
    }
    String variable = directive.map().isEmpty() ? "" : directive.map().getLast();
    Redirect use = uses.get(variable);
    if (use == null && hasServer && !variable.isEmpty()) {
      throw Refusals.notARedirect(
          variable, "is not the destination of a return or rewrite directive");
    }
    String key = directive.name();
    String value = directive.words().getLast();
    if (use != null && !value.isEmpty()) {
      value = mappedPrefix(use) + value;
    }
    Redirect rule =
        key.startsWith("~")
            ? new Redirect(key.replaceFirst("^~\\*?", ""), Syntax.REGEX, value)
            : new Redirect(literalSource(key), Syntax.LITERAL, value);
    rule = withoutQueryVariables(rule);
    if (capturesQuery(directive.map(), rule)) {
      rule = rule.withForwardsQuery(true);
    }
    return use == null
        ? rule
        : rule.withStatus(use.status())
            .withForwardsQuery(rule.forwardsQuery() || use.forwardsQuery());
  }

  private static String literalSource(String key) throws InvalidRowException {
    if (key.equals("default")) {
      return "/";
    }
    if (!ENTRY_KEY.matcher(key).lookingAt()) {
      throw new InvalidRowException("the source does not start with a slash, so it never matched");
    }
    return key.startsWith("/") || key.contains("://") ? key : "https://" + key;
  }

  /** Returns what a return or rewrite directive does, or null for other directives. */
  private static @Nullable Redirect action(Directive directive) {
    List<String> words = directive.words();
    String last = words.getLast();
    if (directive.name().equals("return") && words.size() > 1) {
      boolean hasStatus = STATUS.matcher(words.get(1)).matches();
      int status = hasStatus ? Integer.parseInt(words.get(1)) : FOUND;
      String target = status / 100 == 3 && (words.size() > 2 || !hasStatus) ? last : "";
      return withoutQueryVariables(new Redirect("", Syntax.LITERAL, target).withStatus(status));
    }
    if (directive.name().equals("rewrite") && words.size() > 2) {
      String target = words.get(2);
      boolean redirects = last.equals("redirect") || URL.matcher(target).lookingAt();
      return new Redirect(words.get(1), Syntax.REGEX, target)
          .withStatus(last.equals("permanent") ? 301 : redirects ? FOUND : 200)
          .withUsualQueryForwarding()
          .withForwardsQuery(!target.endsWith("?"));
    }
    return null;
  }

  /** Turns a trailing {@code $is_args$args} into query forwarding. */
  private static Redirect withoutQueryVariables(Redirect rule) {
    String target = QUERY.matcher(rule.target()).replaceFirst("");
    return new Redirect(
        rule.source(), rule.syntax(), target, rule.status(), !target.equals(rule.target()));
  }

  private static String mappedVariable(Redirect action) {
    Matcher target = MAPPED_TARGET.matcher(action.target());
    return target.matches() ? target.group("variable") : "";
  }

  /** Returns the fixed text before a map's value in the directive that uses it. */
  private static String mappedPrefix(Redirect use) {
    Matcher target = MAPPED_TARGET.matcher(use.target());
    return target.matches() ? Objects.requireNonNullElse(target.group("prefix"), "") : "";
  }

  /** Returns whether an entry copies the query, which is part of what its key captures. */
  private static boolean capturesQuery(List<String> map, Redirect rule) {
    return !map.isEmpty()
        && map.getFirst().contains("request_uri")
        && rule.syntax() == Syntax.REGEX
        && rule.target().contains("$");
  }

  /** Combines a directive with the blocks around it. */
  private static Redirect located(Directive directive, Redirect action, RedirectRows rows)
      throws InvalidRowException {
    List<String> location = location(directive);
    boolean isRewrite = !action.source().isEmpty();
    for (List<String> block : directive.blocks()) {
      boolean isOpen =
          Set.of("http", "server").contains(block.getFirst())
              || block.equals(List.of("location", "/"))
              || (block.equals(location) && !isRewrite);
      if (!isOpen) {
        throw Refusals.condition(String.join(" ", block));
      }
    }
    if (isRewrite) {
      return action;
    }
    String path = location.size() < 2 ? "/" : location.getLast();
    Syntax syntax = Syntax.LITERAL;
    if (location.size() > 2 && location.get(1).startsWith("~")) {
      syntax = Syntax.REGEX;
    } else if (!path.startsWith("/")) {
      throw Refusals.unsupported(String.join(" ", location));
    } else if (!location.contains("=")) {
      if (!path.endsWith("/") && LinkSettings.isStatus(action.status())) {
        rows.warn(
            directive.position(),
            path,
            "the location matched every path that starts with this text, but the link matches only"
                + " whole segments",
            Code.NARROWED_RULE.of(path));
      }
      syntax = Syntax.SPLAT;
      path += path.endsWith("/") ? "*" : "/*";
    }
    return new Redirect(path, syntax, action.target(), action.status(), action.forwardsQuery());
  }

  /** Returns the words of the innermost location block, or no words. */
  private static List<String> location(Directive directive) {
    return directive.blocks().reversed().stream()
        .filter(block -> block.getFirst().equals("location"))
        .findFirst()
        .orElse(List.of());
  }
}
