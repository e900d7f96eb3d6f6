package gotourl.transfer.redirects;

import gotourl.link.domain.DomainName;
import gotourl.link.url.UrlParts;
import gotourl.transfer.model.Diagnostic.Code;
import gotourl.transfer.model.InvalidRowException;
import gotourl.transfer.model.Row.RowPosition;
import gotourl.transfer.model.SourceLink;
import gotourl.transfer.redirects.ConfigLines.Line;
import gotourl.transfer.redirects.RedirectRows.Precedence;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Holds back the rules of a virtual host or an {@code .htaccess} file, because later lines affect
 * them. Those can name further hosts, and every {@code RewriteRule} runs before any {@code
 * Redirect}.
 */
final class ApacheScope {

  /** Limits the rules that are held back, to about 6,000 typical ones. */
  private static final int MAX_HELD_BYTES = 3 << 20;

  private static final int RULE_BYTES = 200;
  private static final int WORD_BYTES = 50;

  /** Matches the target and flags of a RewriteRule that answers the request. */
  private static final Pattern ANSWERS =
      Pattern.compile("(?i)^\\w+://|[\\[,](?:r|redirect|g|gone|f|forbidden|p|proxy)[=,\\]]");

  private static final Pattern IS_LAST = Pattern.compile("(?i)[\\[,](?:l|last|end|pt)[,\\]]");

  /** A rule with its RewriteBase, and what it depends on, which is "" if it always applies. */
  record Rule(Line line, List<String> words, String base, String condition) {

    private boolean isActive(String directive) {
      return condition.isEmpty()
          && words.size() > 2
          && words.getFirst().regionMatches(true, 0, directive, 0, directive.length());
    }

    private Redirect parse() throws InvalidRowException {
      if (!ApacheRules.isRule(words)) {
        throw Refusals.unsupported(line.text());
      }
      line.requireIntact();
      if (!condition.isEmpty()) {
        throw Refusals.condition(condition);
      }
      return ApacheRules.parse(words, base);
    }

    private boolean has(Pattern action) {
      return action.matcher(String.join("", words.subList(2, words.size()))).find();
    }
  }

  private record Overridden(Rule rule, RowPosition by) {}

  private final Deque<Rule> rules = new ArrayDeque<>();
  private final Deque<Overridden> overridden = new ArrayDeque<>();

  /** Adds the last rule for each remaining alias. Each row can have its own copy of the target. */
  private final Deque<Runnable> repeats = new ArrayDeque<>();

  /** The first RewriteRule that matches a code, and the first that matches the paths below it. */
  private final Map<String, Rule> exact = new HashMap<>();

  private final Map<String, Rule> below = new HashMap<>();

  /** The hosts of the rules, which are unknown until the scope has ended. */
  private List<String> hosts = List.of();

  private int bytes;

  void add(Rule rule) {
    rules.add(rule);
    bytes += RULE_BYTES + WORD_BYTES * rule.words.size() + 2 * rule.line.text().length();
  }

  boolean isFull() {
    return bytes > MAX_HELD_BYTES;
  }

  /** Returns the hosts that the rules redirect to. */
  Set<String> targetHosts(TargetSite site) {
    Set<String> found = new HashSet<>();
    for (Rule rule : rules) {
      try {
        String target = UrlParts.withoutQuery(site.resolve(rule.parse().target()));
        DomainName.parse(UrlParts.split(target).host()).ifPresent(found::add);
      } catch (InvalidRowException _) {
        // The rule is refused when it is released.
      }
    }
    return found;
  }

  /**
   * Makes the rules available to {@link #tryRelease}. The first host is the main one, which is
   * empty for any host.
   */
  void end(List<String> hosts) {
    this.hosts = hosts;
    if (rules.stream().anyMatch(rule -> rule.isActive("Redirect"))) {
      rules.stream()
          .filter(rule -> rule.isActive("RewriteRule") && (rule.has(ANSWERS) || rule.has(IS_LAST)))
          .forEach(this::index);
    }
  }

  private void index(Rule rule) {
    SourcePattern source = ApacheRules.pattern(rule.words, rule.base);
    if (source == null || !source.segments().isEmpty()) {
      return;
    }
    SourcePattern.Rest rest = source.rest();
    if (rest != null) {
      below.putIfAbsent(source.code(), rule);
    }
    if (rest == null || (rest.mayBeEmpty() && (rest.includesSlash() || source.isNarrowed()))) {
      exact.putIfAbsent(source.code(), rule);
    }
  }

  /** Returns the first RewriteRule that matches the path of a Redirect, or null. */
  private @Nullable Rule firstMatch(Rule rule) {
    boolean mayMatch = !(exact.isEmpty() && below.isEmpty()) && rule.isActive("Redirect");
    SourcePattern source = mayMatch ? ApacheRules.pattern(rule.words, rule.base) : null;
    if (source == null) {
      return null;
    }
    String code = source.code();
    Rule first = exact.get(code);
    for (int end = 0; end >= 0; end = code.indexOf('/', end + 1)) {
      Rule other = below.get(code.substring(0, end));
      if (other != null
          && (first == null || other.line.position().number() < first.line.position().number())) {
        first = other;
      }
    }
    return first;
  }

  /**
   * Passes on the next rule of a scope that has ended, for one host, or returns false if there is
   * none. Overridden rules come last, so that the rule that applied gets their code.
   */
  boolean tryRelease(RedirectRows rows) {
    if (hosts.isEmpty()) {
      return false;
    }
    if (!repeats.isEmpty()) {
      repeats.remove().run();
    } else if (!rules.isEmpty()) {
      Rule rule = rules.remove();
      Rule first = firstMatch(rule);
      if (first != null && first.has(ANSWERS)) {
        overridden.add(new Overridden(rule, first.line.position()));
      } else {
        release(rule, Precedence.FIRST_MATCH, rows);
      }
    } else if (!overridden.isEmpty()) {
      Overridden next = overridden.remove();
      String source = ApacheRules.source(next.rule.words);
      rows.warn(
          next.rule.line.position(),
          source,
          "the rule never applied to this path, because the RewriteRule at "
              + next.by
              + " ran first",
          Code.OVERRIDDEN_RULE.of(source));
      release(next.rule, Precedence.LONGEST_MATCH, rows);
    } else {
      hosts = List.of();
      exact.clear();
      below.clear();
      bytes = 0;
    }
    return true;
  }

  private void release(Rule rule, Precedence order, RedirectRows rows) {
    try {
      Redirect redirect = rule.parse();
      SourceLink main = SourceLink.ofRule().withDomain(hosts.getFirst());
      rows.add(rule.line.position(), redirect, main, order);
      for (String host : hosts.subList(1, hosts.size())) {
        SourceLink alias = main.withDomain(host).withAliasOf(Optional.of(main.domain()));
        repeats.add(() -> rows.repeat(rule.line.position(), redirect, alias));
      }
    } catch (InvalidRowException reason) {
      rows.refuse(rule.line.position(), ApacheRules.source(rule.words), reason);
    }
  }
}
