package gotourl.access;

import gotourl.owner.Owner;
import java.io.BufferedReader;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The scopes of proxy-authenticated users, read from a file such as this:
 *
 * <pre>
 * ada@example.org = admin
 * &#64;editors = create, read, write
 * &#64;staff = member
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

  /** The scopes if no file is configured. */
  public static final UserScopes STANDARD =
      new UserScopes(Map.of(Subject.of(EVERYONE), Grant.of(Role.MEMBER)));

  /** The scopes on a server that trusts no proxy to sign users in. */
  public static final UserScopes NOBODY = new UserScopes(Map.of());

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

    Optional<String> whyItCannotMatch(String separator) {
      if (kind != Kind.GROUP) {
        return RemoteUser.whyInvalid(name).map(reason -> "the user name " + reason);
      }
      return name.contains(separator)
          ? Optional.of(
              "\"%s\" separates groups (see -trust-groups-separator)".formatted(separator))
          : Optional.empty();
    }
  }

  private final Map<Subject, Grant> lines;

  /** What {@code *} and the lines of all groups have in common. */
  private final Grant withAnyGroups;

  /** What {@code *} has in common with the lines of groups whose names no profile can hold. */
  private final Grant withUnstorableGroups;

  private UserScopes(Map<Subject, Grant> lines) {
    this.lines = Map.copyOf(lines);
    this.withAnyGroups = everyoneLimitedBy(_ -> true);
    this.withUnstorableGroups = everyoneLimitedBy(group -> !Owner.isGroupName(group));
  }

  private Grant everyoneLimitedBy(Predicate<String> groups) {
    return lines.entrySet().stream()
        .filter(line -> line.getKey().kind() == Kind.GROUP && groups.test(line.getKey().name()))
        .map(Map.Entry::getValue)
        .reduce(everyone(), Grant::intersection);
  }

  private Grant everyone() {
    return lines.getOrDefault(Subject.of(EVERYONE), Grant.NONE);
  }

  public sealed interface Parsed {}

  /** A parsed file, with warnings about lines that do not have the intended effect. */
  public record Valid(UserScopes scopes, List<String> warnings) implements Parsed {}

  /** A syntax error, with its 1-based line number and a message for the operator. */
  public record Faulty(int line, String reason) implements Parsed {}

  /**
   * Parses a scopes file.
   *
   * @param separator the separator in the proxy's group header; empty if there is no such header
   */
  public static Parsed read(BufferedReader in, String separator) throws IOException {
    Map<Subject, Grant> lines = new HashMap<>();
    // A file can have tens of thousands of lines, which share a few distinct grants.
    Map<Grant, Grant> shared = new HashMap<>();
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
      if (subjectText.startsWith(GROUP) && separator.isEmpty()) {
        return new Faulty(number, subjectText + " is a group, which requires -trust-groups-header");
      }
      Grant grant = Grant.NONE;
      List<String> words = List.of(line.substring(equals + 1).strip().split("[\\s,]+", -1));
      for (String word : words.equals(List.of(NONE)) ? List.<String>of() : words) {
        Optional<Grant> named =
            Scope.parse(word)
                .map(scope -> Grant.of(Set.of(scope)))
                .or(() -> Role.parse(word).map(Grant::of));
        if (named.isEmpty()) {
          return new Faulty(
              number,
              ("\"%s\" is not a valid scope or role; use create, read, write, admin, viewer,"
                      + " member or editor, or none by itself")
                  .formatted(word));
        }
        grant = grant.union(named.get());
      }
      if (!spellings.add(subjectText)) {
        return new Faulty(number, subjectText + " is listed more than once");
      }
      Subject subject = Subject.of(subjectText);
      String where = "line " + number + ": \"" + subjectText + "\" ";
      subject
          .whyItCannotMatch(separator)
          .ifPresent(reason -> warnings.add(where + "can never match, because " + reason));
      if (lines.containsKey(subject)) {
        warnings.add(
            where + "is already listed with a different spelling; only the shared scopes apply");
      }
      lines.merge(subject, shared.computeIfAbsent(grant, same -> same), Grant::intersection);
    }
    return new Valid(new UserScopes(lines), List.copyOf(warnings));
  }

  /** Returns the number of users and groups that have a line, including {@code *}. */
  public int size() {
    return lines.size();
  }

  /** Returns the scopes of each line as text, by the user or group as the file names it. */
  public SortedMap<String, String> describe() {
    SortedMap<String, String> described = new TreeMap<>();
    lines.forEach((subject, grant) ->
        described.put((subject.kind == Kind.GROUP ? GROUP : "") + subject.name, describe(grant)));
    return described;
  }

  private static String describe(Grant grant) {
    if (grant.isEmpty()) {
      return NONE;
    }
    String scopes =
        grant.scopes().stream().sorted().map(Scope::label).collect(Collectors.joining(", "));
    return grant.limit() == Ownership.Limit.NONE ? scopes : scopes + " (as a member)";
  }

  /** Returns the permissions of a user in a request from the proxy. */
  Grant of(RemoteUser user) {
    return matching(user.name(), user.groups()).orElseGet(this::everyone);
  }

  /**
   * Returns the permissions of a user who is known only by the groups that {@link #groupsToStore}
   * once returned. A group that was left out may have a line that gives less than {@code *}, so the
   * result is limited to what the user has in any case.
   */
  Grant ofStored(String name, List<String> groups) {
    return matching(name, groups)
        .orElse(groups.size() == UserProfile.MAX_GROUPS ? withAnyGroups : withUnstorableGroups);
  }

  private Optional<Grant> matching(String name, Collection<String> groups) {
    return Optional.ofNullable(lines.get(new Subject(Kind.USER, name)))
        .or(() -> groups.stream().flatMap(group -> ofGroup(group).stream()).reduce(Grant::union));
  }

  private Optional<Grant> ofGroup(String group) {
    return Optional.ofNullable(lines.get(new Subject(Kind.GROUP, group)));
  }

  /** Returns as many of a user's groups as a profile can hold, preferring those with a line. */
  List<String> groupsToStore(RemoteUser user) {
    Map<Boolean, List<String>> byHavingLine =
        user.groups().stream()
            .filter(Owner::isGroupName)
            .sorted()
            .collect(Collectors.partitioningBy(group -> ofGroup(group).isPresent()));
    return Stream.of(true, false)
        .flatMap(hasLine -> byHavingLine.getOrDefault(hasLine, List.of()).stream())
        .limit(UserProfile.MAX_GROUPS)
        .sorted()
        .toList();
  }
}
