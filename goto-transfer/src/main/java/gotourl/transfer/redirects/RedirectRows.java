package gotourl.transfer.redirects;

import gotourl.link.LinkSettings;
import gotourl.link.url.PathSuffix;
import gotourl.transfer.model.Diagnostic;
import gotourl.transfer.model.Diagnostic.Code;
import gotourl.transfer.model.InvalidRowException;
import gotourl.transfer.model.QuotedText;
import gotourl.transfer.model.Row;
import gotourl.transfer.model.Row.RowPosition;
import gotourl.transfer.model.SourceLink;
import gotourl.transfer.model.SourceLink.SourceName;
import gotourl.transfer.redirects.LinkRoute.Origin;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * A queue that takes the rules of a file and returns its import rows in the same order.
 *
 * <p>{@code /docs} and {@code /docs/*} are two rules but one link, and they need not be adjacent.
 * So rules are held back for a while, and all rules for one code then return the same combined
 * link. The first is reported as new, and the others as already there. Rules that are too far apart
 * or cannot be combined stay separate, and the import reports them as a conflict.
 */
public final class RedirectRows {

  /** Limits the rows that are held back, to about 6,000 typical ones. */
  static final int MAX_HELD_BYTES = 6 << 20;

  /** The rule that the other product applies if several match a request. */
  public enum Precedence {
    FIRST_MATCH,
    /** The rule with the longest fixed path, as in Goto. */
    LONGEST_MATCH
  }

  /** The route that all rules for one code share. */
  private static final class Shared {
    private final RowPosition first;
    private LinkRoute route;

    Shared(RowPosition first, LinkRoute route) {
      this.first = first;
      this.route = route;
    }
  }

  /** A queued row. If it is a rule, {@code shared} has the final word on its link. */
  private record Held(Row row, @Nullable Shared shared, int bytes) {}

  private final TargetSite site;
  private final Precedence precedence;
  private final Deque<Held> queue = new ArrayDeque<>();
  private final Map<SourceName, Shared> open = new HashMap<>();

  /** The rows from the first plain link on, until a rule is added. Most tables have no rule. */
  private final Deque<Row> unrouted = new ArrayDeque<>();

  private @Nullable Row warning;
  private boolean hasRules;
  private int bytes;
  private boolean hasEnded;
  private boolean hasWarnedOfSlash;

  public RedirectRows(TargetSite site, Precedence precedence) {
    this.site = site;
    this.precedence = precedence;
  }

  /** Adds a row that needs no conversion, such as a warning. */
  public void add(Row row) {
    if (unrouted.isEmpty()) {
      hold(row, null);
    } else {
      holdUnrouted(row);
    }
  }

  /** Adds a rule, or its refusal if no link can stand for it. */
  public void add(RowPosition position, Redirect rule) {
    add(position, rule, SourceLink.ofRule());
  }

  /** Adds a rule whose link gets its title, dates and other values from {@code details}. */
  public void add(RowPosition position, Redirect rule, SourceLink details) {
    add(position, rule, details, precedence);
  }

  /** Adds a rule, and applies a change to the target and the templates that it is converted to. */
  public void add(
      RowPosition position, Redirect rule, SourceLink details, UnaryOperator<String> change) {
    add(position, rule, details, precedence, change);
  }

  /** Adds a rule from a part of the file that has its own precedence. */
  void add(RowPosition position, Redirect rule, SourceLink details, Precedence order) {
    add(position, rule, details, order, UnaryOperator.identity());
  }

  private void add(
      RowPosition position,
      Redirect rule,
      SourceLink details,
      Precedence order,
      UnaryOperator<String> change) {
    beginRules();
    RouteBuilder builder =
        new RouteBuilder(
            site,
            details,
            (message, diagnostic) -> warn(position, rule.source(), message, diagnostic));
    LinkRoute route;
    try {
      route = builder.build(rule).withTargets(change);
    } catch (InvalidRowException reason) {
      refuse(position, rule.source(), reason);
      return;
    }
    if (order == Precedence.FIRST_MATCH) {
      warnIfHidden(position, rule.source(), route.link());
    }
    hold(new Row.Read(position, route.link()), share(position, rule.source(), route));
  }

  /** Adds a plain link, which a pattern for the same code may extend. */
  public void add(RowPosition position, SourceLink link) {
    Row.Read row = new Row.Read(position, link);
    if (hasRules) {
      holdPlain(row);
    } else {
      holdUnrouted(row);
    }
  }

  private void holdPlain(Row.Read row) {
    LinkRoute route = new LinkRoute(row.link(), Origin.STATED, null, null);
    hold(row, share(row.position(), row.link().code(), route));
  }

  private void holdUnrouted(Row row) {
    unrouted.add(row);
    bytes += routedFootprint(row);
  }

  private Row takeUnrouted() {
    Row row = unrouted.remove();
    bytes -= routedFootprint(row);
    return row;
  }

  /** A link counts twice, because its route also has templates and an entry in the map. */
  private static int routedFootprint(Row row) {
    return row.footprint() * (row instanceof Row.Read ? 2 : 1);
  }

  /** Gives the waiting plain links their routes, so that a rule can extend them. */
  private void beginRules() {
    hasRules = true;
    while (!unrouted.isEmpty()) {
      switch (takeUnrouted()) {
        case Row.Read link -> holdPlain(link);
        case Row other -> hold(other, null);
      }
    }
  }

  /** Adds a rule again for a host alias, without repeating its warnings or its refusal. */
  void repeat(RowPosition position, Redirect rule, SourceLink details) {
    try {
      LinkRoute route = new RouteBuilder(site, details, (_, _) -> {}).build(rule);
      hold(new Row.Read(position, route.link()), share(position, rule.source(), route));
    } catch (InvalidRowException _) {
      // The rule was already refused for the main host.
    }
  }

  /** Refuses a rule, usually for one of the {@link Refusals}. The source may be empty. */
  public void refuse(RowPosition position, String source, InvalidRowException reason) {
    add(new Row.Unreadable(position, prefix(source) + reason.reason(), reason.diagnostic()));
  }

  public void warn(RowPosition position, String source, String message, Diagnostic diagnostic) {
    add(new Row.Warning(position, prefix(source) + message, diagnostic));
  }

  /** Releases the rows that are held back. Call it at the end of the file. */
  public void end() {
    hasEnded = true;
  }

  /** Returns the next row, or null if none is ready. Take all ready rows before adding more. */
  public @Nullable Row poll() {
    Row row = warning;
    warning = null;
    if (row != null) {
      return row;
    }
    boolean mayWait = !hasEnded && bytes <= MAX_HELD_BYTES;
    if (queue.isEmpty()) {
      return mayWait || unrouted.isEmpty() ? null : takeUnrouted();
    }
    if (mayWait && !open.isEmpty()) {
      return null;
    }
    Held held = queue.remove();
    bytes -= held.bytes;
    return held.shared == null ? held.row : release(held.row.position(), held.shared);
  }

  private void hold(Row row, @Nullable Shared shared) {
    int footprint = open.isEmpty() ? 0 : routedFootprint(row);
    queue.add(new Held(row, shared, footprint));
    bytes += footprint;
  }

  private Shared share(RowPosition position, String source, LinkRoute route) {
    Shared own = new Shared(position, route);
    Shared earlier = open.putIfAbsent(name(route.link()), own);
    if (earlier == null) {
      return own;
    }
    Optional<LinkRoute> both = earlier.route.combine(route);
    if (both.isEmpty()) {
      return own;
    }
    boolean differs = !earlier.route.link().settings().equals(route.link().settings());
    earlier.route = both.get();
    if (route.link().aliasOf().isPresent()) {
      return earlier;
    }
    warn(
        position,
        source,
        "the rule and the one at "
            + earlier.first
            + " became one link"
            + (differs ? ", which has the status and query forwarding of only one of them" : ""),
        (differs ? Code.COMBINED_SETTINGS : Code.COMBINED_RULES).of(route.link().code()));
    return earlier;
  }

  private Row release(RowPosition position, Shared shared) {
    SourceLink link = shared.route.toLink();
    open.remove(name(link), shared);
    if (shared.route.origin() == Origin.DERIVED
        && position.equals(shared.first)
        && link.aliasOf().isEmpty()) {
      warning =
          new Row.Warning(
              position,
              QuotedText.code(link.code())
                  + ": without a path after it, the code redirects to "
                  + QuotedText.of(link.target()),
              Code.DERIVED_URL.of(link.code(), link.target()));
    } else if (!hasWarnedOfSlash && shared.route.dropsTrailingSlash()) {
      hasWarnedOfSlash = true;
      warning =
          new Row.Warning(
              position,
              "links that forward paths ignore a trailing slash directly after the code; for example, "
                  + QuotedText.of("/" + link.code() + "/")
                  + " redirects to "
                  + QuotedText.of(link.target()),
              Code.TRAILING_SLASH.of(link.code(), link.target()));
    }
    return new Row.Read(position, link);
  }

  /** Warns about a rule that never applied, because an earlier wildcard took its requests. */
  private void warnIfHidden(RowPosition position, String source, SourceLink link) {
    List<String> segments = List.of(link.code().split("/", -1));
    int maxDepth = Math.min(segments.size() - 1, LinkSettings.MAX_PREFIX_SEGMENTS);
    for (int depth = 1; depth <= maxDepth; depth++) {
      String prefix = String.join("/", segments.subList(0, depth));
      Shared earlier = open.get(new SourceName(prefix, link.domain()));
      PathSuffix suffix = PathSuffix.of(segments.subList(depth, segments.size()));
      if (earlier != null && suffix != null && earlier.route.toLink().settings().takes(suffix)) {
        warn(
            position,
            source,
            "the rule at "
                + earlier.first
                + " matched this path first, but in Goto the longer code wins",
            Code.HIDDEN_RULE.of(link.code(), prefix));
        return;
      }
    }
  }

  private static SourceName name(SourceLink link) {
    return new SourceName(link.code(), link.domain());
  }

  private static String prefix(String source) {
    return source.isEmpty() ? "" : "source " + QuotedText.of(source) + ": ";
  }
}
