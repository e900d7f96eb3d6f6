package gotourl.transfer.redirects;

import gotourl.link.LinkSettings;
import gotourl.link.LinkSettings.ExtraPath;
import gotourl.link.url.UrlTemplate;
import gotourl.transfer.model.InvalidRowException;
import gotourl.transfer.model.QuotedText;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A golink target, which is a Go template, evaluated for a visit without a path and for one with a
 * path. Only actions that insert the path or test for its presence are supported.
 *
 * @param target the URL for the short code alone
 * @param template the URL for a visit with a path, which appears as {@code {path}}
 * @param escapesSlashes whether golink encodes the path's slashes in a place where Goto keeps them
 */
record GolinkTemplate(String target, String template, boolean escapesSlashes) {

  private static final String PATH = "{path}";

  static final String SLASHES_KEPT =
      "slashes in the path stay slashes, whereas golink encodes them as %2F";

  /** Matches an action. A hyphen next to the braces removes the whitespace on that side. */
  private static final Pattern ACTION =
      Pattern.compile("\\{\\{(-\\s)?(.*?)(\\s-)?}}", Pattern.DOTALL);

  private static final String VALUE = "(\\$?\\.Path|\\.)";
  private static final String ESCAPE = "(?:PathEscape|QueryEscape|urlquery)";
  private static final Pattern CONDITION = Pattern.compile("(if|with)\\s+(not\\s+)?" + VALUE);
  private static final Pattern INSERTION =
      Pattern.compile("(" + ESCAPE + "\\s+)?" + VALUE + "(\\s*\\|\\s*" + ESCAPE + ")?");

  static GolinkTemplate parse(String text) throws InvalidRowException {
    Evaluation withPath = new Evaluation(true);
    return new GolinkTemplate(
        new Evaluation(false).run(text), withPath.run(text), withPath.escapesSlashes);
  }

  /**
   * Returns the settings with this template's handling of paths.
   *
   * @param text the Go template, for messages
   * @param url the {@link #template} as an absolute URL
   */
  LinkSettings applyTo(LinkSettings settings, String text, String url) throws InvalidRowException {
    if (template.equals(target)) {
      return settings.withExtraPath(ExtraPath.IGNORE);
    }
    if (!template.contains(PATH)) {
      throw Refusals.template(text, "depends on whether there is a path, but does not insert it");
    }
    return switch (UrlTemplate.parse(url)) {
      case UrlTemplate.Valid(UrlTemplate valid) -> settings.withTemplate(Optional.of(valid));
      case UrlTemplate.Invalid(String reason) -> throw Refusals.template(text, reason);
    };
  }

  /**
   * A branch of an {@code if} or {@code with} action.
   *
   * @param isTaken whether the branch produces output
   * @param isDotPath whether {@code .} is the path, as it is inside {@code with}
   */
  private record Branch(boolean isTaken, boolean isDotPath, boolean isElse) {}

  private static final class Evaluation {

    private final boolean hasPath;
    private final StringBuilder url = new StringBuilder();
    private final Deque<Branch> outer = new ArrayDeque<>();
    private Branch branch = new Branch(true, false, true);
    private boolean escapesSlashes;

    Evaluation(boolean hasPath) {
      this.hasPath = hasPath;
    }

    String run(String text) throws InvalidRowException {
      int end = 0;
      boolean trimsNext = false;
      // Otherwise, each "{{" that is not closed would search the rest of the text.
      Matcher action = ACTION.matcher(text).region(0, text.lastIndexOf("}}") + 2);
      while (action.find()) {
        String before = text.substring(end, action.start());
        literal(action.group(1) == null ? before : before.stripTrailing(), trimsNext);
        if (!tryRun(action.group(2).strip())) {
          throw new InvalidRowException(
              "the template action "
                  + QuotedText.of(action.group())
                  + " is not supported; a template can only insert .Path or test for it");
        }
        trimsNext = action.group(3) != null;
        end = action.end();
      }
      if (!outer.isEmpty() || text.indexOf("{{", end) >= 0) {
        throw new InvalidRowException("the template is incomplete: \"}}\" or {{end}} is missing");
      }
      literal(text.substring(end), trimsNext);
      return url.toString();
    }

    private void literal(String text, boolean trimsStart) {
      if (branch.isTaken) {
        String literal = trimsStart ? text.stripLeading() : text;
        // Braces would be taken for placeholders.
        url.append(hasPath ? literal.replace("{", "%7B").replace("}", "%7D") : literal);
      }
    }

    private boolean tryRun(String action) {
      Matcher condition = CONDITION.matcher(action);
      Matcher insertion = INSERTION.matcher(action);
      if (condition.matches() && isPath(condition.group(3))) {
        boolean isWith = condition.group(1).equals("with");
        boolean isNegated = condition.group(2) != null;
        outer.push(branch);
        branch =
            new Branch(branch.isTaken && hasPath != isNegated, isWith || branch.isDotPath, false);
        return !(isWith && isNegated);
      }
      if (insertion.matches() && isPath(insertion.group(2))) {
        insertPath(insertion.group(1) != null || insertion.group(3) != null);
        return insertion.group(1) == null || insertion.group(3) == null;
      }
      if (action.equals("else") && !branch.isElse) {
        Branch parent = outer.element();
        branch = new Branch(parent.isTaken && !branch.isTaken, parent.isDotPath, true);
        return true;
      }
      if (action.equals("end") && !outer.isEmpty()) {
        branch = outer.pop();
        return true;
      }
      return false;
    }

    private boolean isPath(String value) {
      return value.startsWith("$") || value.equals(".") == branch.isDotPath;
    }

    private void insertPath(boolean isEscaped) {
      if (branch.isTaken && hasPath) {
        boolean isInQuery = url.indexOf("?") >= 0 && url.indexOf("#") < 0;
        escapesSlashes |= isEscaped && !isInQuery;
        url.append(PATH);
      }
    }
  }
}
