package gotourl.access;

import java.io.BufferedReader;
import java.io.IOException;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The scopes of proxy-authenticated users, read from a file such as this:
 *
 * <pre>
 * ada@example.org = admin
 * &#64;editors = create, read, write
 * * = read
 * eve@example.org = none
 * </pre>
 *
 * <p>A user's own line takes precedence. Without one, the lines of the user's groups are combined.
 * The line {@code *} applies if no other line matches.
 */
public final class UserScopes {

  private static final String EVERYONE = "*";
  private static final String GROUP = "@";
  private static final String NONE = "none";
  private static final String BYTE_ORDER_MARK = "\ufeff";

  /** The default scopes if no file is configured: everything except admin. */
  public static final UserScopes STANDARD =
      new UserScopes(Map.of(Subject.of(EVERYONE), Set.of(Scope.CREATE, Scope.READ, Scope.WRITE)));

  private enum Kind {
    USER,
    GROUP,
    EVERYONE
  }

  /** The user or group that a line applies to. A name only matches a subject of the same kind. */
  private record Subject(Kind kind, String name) {

    Subject {
      name = RemoteUser.normalize(name);
    }

    /** Parses the text before the equals sign. */
    static Subject of(String text) {
      return text.startsWith(GROUP)
          ? new Subject(Kind.GROUP, text.substring(GROUP.length()).strip())
          : new Subject(text.equals(EVERYONE) ? Kind.EVERYONE : Kind.USER, text);
    }

    Optional<String> whyItCannotMatch(String separators) {
      if (kind != Kind.GROUP) {
        return RemoteUser.whyInvalid(name).map(reason -> "the user name " + reason);
      }
      return separators
          .chars()
          .filter(separator -> name.indexOf(separator) >= 0)
          .mapToObj(separator ->
              "\"%c\" separates groups (see -trust-groups-separator)".formatted(separator))
          .findFirst();
    }
  }

  private final Map<Subject, Set<Scope>> lines;

  private UserScopes(Map<Subject, Set<Scope>> lines) {
    this.lines = Map.copyOf(lines);
  }

  public sealed interface Parsed {}

  /** A parsed file, with warnings about lines that do not have the intended effect. */
  public record Valid(UserScopes scopes, List<String> warnings) implements Parsed {}

  /** A syntax error, with its 1-based line number and a message for the operator. */
  public record Faulty(int line, String reason) implements Parsed {}

  /**
   * Parses a scopes file.
   *
   * @param separators the separators in the proxy's group header; empty if there is no such header
   */
  public static Parsed read(BufferedReader in, String separators) throws IOException {
    Map<Subject, Set<Scope>> lines = new HashMap<>();
    Set<String> spellings = new HashSet<>();
    List<String> warnings = new ArrayList<>();
    int number = 0;
    for (String text = in.readLine(); text != null; text = in.readLine()) {
      number++;
      String line = (text.startsWith(BYTE_ORDER_MARK) ? text.substring(1) : text).strip();
      if (line.isEmpty() || line.startsWith("#")) {
        continue;
      }
      // Split at the last equals sign, because LDAP names such as cn=editors also contain equals
      // signs.
      int equals = line.lastIndexOf('=');
      String subjectText = line.substring(0, Math.max(0, equals)).strip();
      if (subjectText.isEmpty() || subjectText.equals(GROUP)) {
        return new Faulty(number, "is not in the format NAME = create, read");
      }
      if (subjectText.startsWith(GROUP) && separators.isEmpty()) {
        return new Faulty(number, subjectText + " is a group, which requires -trust-groups-header");
      }
      Set<Scope> scopes = EnumSet.noneOf(Scope.class);
      List<String> words = List.of(line.substring(equals + 1).strip().split("[\\s,]+", -1));
      for (String word : words.equals(List.of(NONE)) ? List.<String>of() : words) {
        Scope scope = scope(word);
        if (scope == null) {
          return new Faulty(
              number,
              "\""
                  + word
                  + "\" is not a valid scope; use create, read, write or admin, or none by itself");
        }
        scopes.add(scope);
      }
      if (!spellings.add(subjectText)) {
        return new Faulty(number, subjectText + " is listed more than once");
      }
      Subject subject = Subject.of(subjectText);
      String where = "line " + number + ": \"" + subjectText + "\" ";
      subject
          .whyItCannotMatch(separators)
          .ifPresent(reason -> warnings.add(where + "can never match, because " + reason));
      if (lines.containsKey(subject)) {
        warnings.add(
            where + "is already listed with a different spelling; only the shared scopes apply");
      }
      lines.merge(subject, scopes, UserScopes::common);
    }
    return new Valid(new UserScopes(lines), List.copyOf(warnings));
  }

  private static @Nullable Scope scope(String word) {
    for (Scope scope : Scope.values()) {
      if (scope.label().equals(word)) {
        return scope;
      }
    }
    return null;
  }

  private static Set<Scope> common(Set<Scope> first, Set<Scope> second) {
    if (first.contains(Scope.ADMIN)) {
      return second;
    }
    return second.contains(Scope.ADMIN)
        ? first
        : first.stream().filter(second::contains).collect(Collectors.toSet());
  }

  /** Returns the number of users and groups that have a line, including {@code *}. */
  public int size() {
    return lines.size();
  }

  /** Returns the scopes of each line as text, by the user or group as the file names it. */
  public SortedMap<String, String> describe() {
    SortedMap<String, String> described = new TreeMap<>();
    lines.forEach((subject, scopes) ->
        described.put(
            (subject.kind == Kind.GROUP ? GROUP : "") + subject.name,
            scopes.isEmpty()
                ? NONE
                : scopes.stream().sorted().map(Scope::label).collect(Collectors.joining(", "))));
    return described;
  }

  /** Returns the scopes of a user; empty if the user has no access. */
  Set<Scope> of(RemoteUser user) {
    Set<Scope> own = lines.get(new Subject(Kind.USER, user.name()));
    if (own != null) {
      return own;
    }
    Set<String> groups = listedGroups(user);
    if (groups.isEmpty()) {
      return lines.getOrDefault(Subject.of(EVERYONE), Set.of());
    }
    Set<Scope> all = EnumSet.noneOf(Scope.class);
    groups.forEach(
        group -> all.addAll(lines.getOrDefault(new Subject(Kind.GROUP, group), Set.of())));
    return all;
  }

  Set<String> listedGroups(RemoteUser user) {
    return user.groups().stream()
        .filter(group -> lines.containsKey(new Subject(Kind.GROUP, group)))
        .collect(Collectors.toUnmodifiableSet());
  }
}
