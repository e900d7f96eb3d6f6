package gotourl.transfer.export;

import gotourl.link.LinkSettings.ExtraPath;
import gotourl.link.domain.NamedDomain;
import gotourl.link.url.UrlPolicy;
import gotourl.link.url.UrlTemplate;
import gotourl.transfer.export.PathRule.Forward;
import gotourl.transfer.export.PathRule.Gap;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Collects the rules for links that take a path. Static hosts apply the first rule that matches, so
 * these rules are held back until all exact codes have been written.
 */
final class PathRules {

  /** The limit on rules. Hosts test them one by one, so more would slow down every request. */
  static final int MAX_RULES = 10_000;

  /** The limit on the text of the links that are held in memory. */
  private static final int MAX_CHARS = 1 << 22;

  static final int MAX_GAPS = 10_000;

  private static final Pattern BRACE = Pattern.compile("[{}]");
  private static final Pattern PATH_END = Pattern.compile("(?=[?#])");

  /** Netlify applies the default domain's rules on every host, so they come last. */
  private static final Comparator<PathRule> PRECEDENCE =
      Comparator.comparing((PathRule rule) -> rule.domain().isDefault())
          .thenComparingLong(rule -> -rule.code().chars().filter(c -> c == '/').count());

  private record Prefix(int domain, String code) {}

  private final UrlPolicy policy;
  private final Consumer<String> omissions;
  private final List<Forward> rules = new ArrayList<>();
  private final Set<Prefix> prefixes = new HashSet<>();
  private final List<Gap> gaps = new ArrayList<>();
  private boolean hasLostGaps;
  private int chars;

  PathRules(UrlPolicy policy, Consumer<String> omissions) {
    this.policy = policy;
    this.omissions = omissions;
  }

  /**
   * Adds all rules of a link or none, because its {@code extraPath} alone would send the template's
   * paths to the wrong target.
   *
   * @param obstacle returns the reason why the format cannot express a rule
   * @return a warning if the link's paths are omitted
   */
  Optional<String> add(StaticLink link, Function<Forward, Optional<String>> obstacle) {
    if (!link.takesPaths()) {
      return Optional.empty();
    }
    Optional<String> reason = obstacle(link).or(() -> tryAdd(link, rules(link), obstacle));
    if (reason.isPresent()) {
      addGap(link, false);
    }
    return reason.map(text -> "paths after its code are omitted, because " + text);
  }

  private Optional<String> obstacle(StaticLink link) {
    if (link.extraPath() == ExtraPath.APPEND && !link.isWeb()) {
      return Optional.of("they can be appended only to an http or https URL");
    }
    if (link.template().filter(template -> !policy.permits(template.origin())).isPresent()) {
      return Optional.of("its template is not allowed");
    }
    return link.template()
        .map(PathRules::placeholders)
        .filter(names -> names.contains("path") && Set.copyOf(names).size() > 1)
        .map(_ -> "its template combines {path} with numbered placeholders");
  }

  private Optional<String> tryAdd(
      StaticLink link, List<Forward> added, Function<Forward, Optional<String>> obstacle) {
    Optional<String> reason =
        added.stream().flatMap(obstacle.andThen(Optional::stream)).findFirst();
    if (reason.isPresent()) {
      return reason;
    }
    int size = link.target().length() + link.template().map(each -> each.text().length()).orElse(0);
    if (rules.size() + added.size() > MAX_RULES || chars + size > MAX_CHARS) {
      return Optional.of("the export already contains too many rules for paths");
    }
    chars += size;
    rules.addAll(added);
    prefixes.add(new Prefix(link.domain().number(), link.code()));
    return Optional.empty();
  }

  private static List<Forward> rules(StaticLink link) {
    Optional<Forward> template = link.template().map(each -> ofTemplate(link, each));
    boolean takesAll = template.filter(rule -> rule.segments() == Forward.ANY_PATH).isPresent();
    return Stream.concat(template.stream(), takesAll ? Stream.empty() : ofExtraPath(link).stream())
        .toList();
  }

  private static Forward ofTemplate(StaticLink link, UrlTemplate template) {
    List<String> names = placeholders(template);
    List<String> literals = pieces(template, 0);
    if (names.contains("path")) {
      return new Forward(link, Forward.ANY_PATH, literals, Collections.nCopies(names.size(), 1));
    }
    List<Integer> values = names.stream().map(Integer::valueOf).toList();
    return new Forward(link, Collections.max(values), literals, values);
  }

  private static List<String> placeholders(UrlTemplate template) {
    return pieces(template, 1);
  }

  /** Returns every other piece between the braces, where literals and placeholders alternate. */
  private static List<String> pieces(UrlTemplate template, int first) {
    String[] all = BRACE.split(template.text(), -1);
    return Stream.iterate(first, i -> i < all.length, i -> i + 2).map(i -> all[i]).toList();
  }

  private static Optional<Forward> ofExtraPath(StaticLink link) {
    String target = link.target();
    return switch (link.extraPath()) {
      case NONE -> Optional.empty();
      case IGNORE -> Optional.of(new Forward(link, Forward.ANY_PATH, List.of(target), List.of()));
      case APPEND -> {
        String base = PATH_END.split(target, 2)[0];
        List<String> literals =
            List.of(base.endsWith("/") ? base : base + "/", target.substring(base.length()));
        yield Optional.of(new Forward(link, Forward.ANY_PATH, literals, List.of(1)));
      }
    };
  }

  /** Records a link that the export omits completely. */
  void addOmitted(StaticLink link) {
    addGap(link, true);
    if (link.takesPaths()) {
      addGap(link, false);
    }
  }

  private void addGap(StaticLink link, boolean isCode) {
    if (link.code().indexOf('/') < 0) {
      return;
    }
    if (gaps.size() < MAX_GAPS) {
      gaps.add(new Gap(link.domain(), link.code(), isCode));
    } else {
      hasLostGaps = true;
    }
  }

  /**
   * Returns the rules, and the gaps that they cover, with the longest codes first. A link's
   * template comes before its {@code extraPath}.
   */
  List<PathRule> finish() {
    if (hasLostGaps && !rules.isEmpty()) {
      omissions.accept(
          "too many links are omitted to check whether the rules for paths redirect their codes");
    }
    return Stream.<PathRule>concat(
            rules.stream(), gaps.stream().filter(gap -> isCovered(gap.domain(), gap.code())))
        .sorted(PRECEDENCE)
        .toList();
  }

  /** Returns whether a shorter code has a rule that may match this code. */
  boolean isCovered(NamedDomain domain, String code) {
    for (int slash = code.indexOf('/'); slash >= 0; slash = code.indexOf('/', slash + 1)) {
      if (prefixes.contains(new Prefix(domain.number(), code.substring(0, slash)))) {
        return true;
      }
    }
    return false;
  }
}
