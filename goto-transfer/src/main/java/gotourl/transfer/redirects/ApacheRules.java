package gotourl.transfer.redirects;

import gotourl.transfer.model.Diagnostic.Code;
import gotourl.transfer.model.InvalidRowException;
import gotourl.transfer.model.QuotedText;
import gotourl.transfer.redirects.Redirect.Syntax;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Parses the directives of Apache's mod_alias and mod_rewrite, given as their words. */
final class ApacheRules {

  private static final int FOUND = 302;
  private static final int GONE = 410;

  private static final Pattern STATUS =
      Pattern.compile("(?i)[1-5]\\d\\d|permanent|temp|seeother|gone");
  private static final Pattern URL = Pattern.compile("(?i)[a-z][a-z0-9+.-]*://");
  private static final Pattern VARIABLE = Pattern.compile("[%$]\\{[^}]{0,100}}");

  private ApacheRules() {}

  /** Returns whether the directive may redirect, so that it must be imported or refused. */
  static boolean isRule(List<String> words) {
    String name = words.isEmpty() ? "" : words.getFirst().toLowerCase(Locale.ROOT);
    return name.startsWith("redirect")
        || name.equals("rewriterule")
        || (name.equals("errordocument") && URL.matcher(words.getLast()).lookingAt());
  }

  /** Returns the source of a rule for messages, or "" if it has none. */
  static String source(List<String> words) {
    return words.stream()
        .skip(1)
        .filter(word -> isRule(words) && !STATUS.matcher(word).matches())
        .findFirst()
        .orElse("");
  }

  /** The {@code base} is the path of the directory, with a trailing slash. */
  static Redirect parse(List<String> words, String base) throws InvalidRowException {
    List<String> arguments = words.subList(1, words.size());
    return switch (words.getFirst().toLowerCase(Locale.ROOT)) {
      case "redirect", "redirecttemp" -> alias(Syntax.PREFIX, FOUND, arguments);
      case "redirectpermanent" -> alias(Syntax.PREFIX, 301, arguments);
      case "redirectmatch" -> alias(Syntax.REGEX, FOUND, arguments);
      case "rewriterule" -> rewrite(arguments, base);
      default -> throw Refusals.unsupported(words.getFirst());
    };
  }

  /** Returns the paths that a rule matches whatever its target is, or null if they are unknown. */
  static @Nullable SourcePattern pattern(List<String> words, String base) {
    try {
      if (!words.getFirst().equalsIgnoreCase("rewriterule")) {
        return SourcePattern.of(parse(words, base));
      }
      boolean matchesAll = words.get(1).matches("/?\\(?\\.[*+?]?\\)?|\\(?\\.[*+]\\)?\\$");
      return RegexSource.parse(below(base, matchesAll ? "^(.*)$" : words.get(1)));
    } catch (InvalidRowException unsupported) {
      return null;
    }
  }

  private static Redirect alias(Syntax syntax, int usualStatus, List<String> arguments)
      throws InvalidRowException {
    boolean hasStatus = !arguments.isEmpty() && STATUS.matcher(arguments.getFirst()).matches();
    int status = hasStatus ? status(arguments.getFirst()) : usualStatus;
    List<String> urls = arguments.subList(hasStatus ? 1 : 0, arguments.size());
    if (urls.size() == 1 && status / 100 != 3) {
      return new Redirect(urls.getFirst(), syntax, "").withStatus(status);
    }
    if (urls.size() != 2) {
      throw new InvalidRowException(
          "expected an optional status, a source and a destination; put quotes around URLs with spaces");
    }
    return new Redirect(urls.getFirst(), syntax, withoutVariables(urls.getLast()))
        .withStatus(status)
        .withUsualQueryForwarding();
  }

  private static Redirect rewrite(List<String> arguments, String base) throws InvalidRowException {
    if (arguments.size() < 2) {
      throw new InvalidRowException("the destination is missing", Code.MISSING_URL.of());
    }
    String target = withoutVariables(arguments.get(1)).replace("\\$", "%24");
    target = target.replaceAll("\\\\(.)", "$1");
    boolean isUrl = URL.matcher(target).lookingAt();
    // A target on another host is a redirect even without the R flag.
    int status = isUrl ? FOUND : 0;
    boolean forwardsQuery = !target.contains("?");
    for (String flag : flags(arguments.subList(2, arguments.size()))) {
      String[] parts = flag.toLowerCase(Locale.ROOT).split("=", 2);
      switch (parts[0]) {
        case "r", "redirect" -> status = parts.length == 1 ? FOUND : status(parts[1]);
        case "g", "gone" -> status = GONE;
        case "f", "forbidden" -> status = 403;
        case "p", "proxy" -> throw Refusals.notARedirect(flag, "proxies the request");
        case "qsa", "qsappend" -> forwardsQuery = true;
        case "qsd", "qsdiscard" -> forwardsQuery = false;
        case "l", "last", "end", "nc", "nocase", "ne", "noescape", "" -> {}
        default -> throw Refusals.unsupported("[" + flag + "]");
      }
    }
    if (status == 0) {
      throw Refusals.notARedirect("RewriteRule", "has no R flag");
    }
    boolean isRelativeToBase = !isUrl && !target.startsWith("/") && !target.equals("-");
    String source = below(base, arguments.getFirst());
    return new Redirect(source, Syntax.REGEX, isRelativeToBase ? base + target : target)
        .withStatus(status)
        .withUsualQueryForwarding()
        .withForwardsQuery(forwardsQuery);
  }

  private static List<String> flags(List<String> words) throws InvalidRowException {
    String text = String.join("", words);
    if (text.isEmpty()) {
      return List.of();
    }
    if (!text.startsWith("[") || !text.endsWith("]")) {
      throw new InvalidRowException(
          "expected flags such as [R=301,L] instead of " + QuotedText.of(text),
          Code.INVALID_VALUE.of(text));
    }
    return List.of(text.substring(1, text.length() - 1).split(",", -1));
  }

  /** Returns a pattern for the whole path. Apache matches it without the directory's path. */
  private static String below(String base, String pattern) {
    return base.equals("/") || !pattern.startsWith("^")
        ? pattern
        : "^" + base + pattern.replaceFirst("^\\^(?:/\\??)?", "");
  }

  private static int status(String word) throws InvalidRowException {
    if (!STATUS.matcher(word).matches()) {
      throw new InvalidRowException(
          QuotedText.of(word) + " is not an HTTP status", Code.INVALID_VALUE.of(word));
    }
    return switch (word.toLowerCase(Locale.ROOT)) {
      case "permanent" -> 301;
      case "temp" -> FOUND;
      case "seeother" -> 303;
      case "gone" -> GONE;
      default -> Integer.parseInt(word);
    };
  }

  private static String withoutVariables(String target) throws InvalidRowException {
    Matcher variable = VARIABLE.matcher(target);
    if (variable.find()) {
      throw Refusals.unsupported(variable.group());
    }
    return target;
  }
}
