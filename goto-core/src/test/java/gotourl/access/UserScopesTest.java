package gotourl.access;

import static org.assertj.core.api.Assertions.assertThat;

import gotourl.access.Ownership.Limit;
import gotourl.access.UserScopes.Faulty;
import gotourl.access.UserScopes.Valid;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.StringReader;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class UserScopesTest {

  private static final String FILE =
      """
      # the team
      ada@example.org = admin

      @editors = create, read
      @cleaners=write
      * = read
      eve = none
      cn=Max,dc=example = create read
      """;

  private static UserScopes.Parsed read(String text) throws IOException {
    return UserScopes.read(new BufferedReader(new StringReader(text)), "|");
  }

  private static Set<Scope> scopes(String name, String... groups) throws IOException {
    return ((Valid) read(FILE)).scopes().of(new RemoteUser(name, Set.of(groups))).scopes();
  }

  @Test
  void aUserLineOverridesGroupLinesWhichOverrideTheWildcard() throws IOException {
    assertThat(scopes("ada@example.org", "editors")).containsExactly(Scope.ADMIN);
    assertThat(scopes("bob", "editors", "others"))
        .containsExactlyInAnyOrder(Scope.CREATE, Scope.READ);
    assertThat(scopes("bob", "editors", "cleaners"))
        .containsExactlyInAnyOrder(Scope.CREATE, Scope.READ, Scope.WRITE);
    assertThat(scopes("bob", "others")).containsExactly(Scope.READ);
    assertThat(scopes("eve", "editors")).isEmpty();
    assertThat(scopes("cn=Max,dc=example")).hasSize(2);
  }

  @Test
  void aGroupDoesNotMatchAUserOfTheSameName() throws IOException {
    assertThat(scopes("cleaners")).containsExactly(Scope.READ);
    assertThat(scopes("bob", "ada@example.org")).containsExactly(Scope.READ);
  }

  @Test
  void aUserWithoutAMatchingLineHasNoAccess() throws IOException {
    assertThat(((Valid) read("ada = read\n")).scopes().of(new RemoteUser("bob", Set.of())).scopes())
        .isEmpty();
  }

  @Test
  void withoutAFileEveryoneIsAMember() {
    assertThat(UserScopes.STANDARD.of(new RemoteUser("bob", Set.of())))
        .isEqualTo(Grant.of(Role.MEMBER));
  }

  @ParameterizedTest
  @CsvSource({
    "'ada', is not in the format",
    "'= read', is not in the format",
    "'@ = read', is not in the format",
    "'ada =', is not a valid scope",
    "'ada = reed', \"reed\" is not a valid scope",
    "'ada = read, none', \"none\" is not a valid scope",
    "'bob = read', is listed more than once"
  })
  void anErrorIsReportedWithItsLine(String line, String reason) throws IOException {
    assertThat(read("# who\nbob = read\n" + line + "\n"))
        .isInstanceOfSatisfying(
            Faulty.class,
            faulty -> {
              assertThat(faulty.line()).isEqualTo(3);
              assertThat(faulty.reason()).contains(reason);
            });
  }

  private static Set<Scope> scopesIn(String file, String name, String... groups)
      throws IOException {
    return ((Valid) read(file)).scopes().of(new RemoteUser(name, Set.of(groups))).scopes();
  }

  @Test
  void userNameMatchesNeitherAGroupNorTheWildcard() throws IOException {
    String file = "@admins = admin\n@banned = none\n* = read\n";
    assertThat(scopesIn(file, "@admins")).containsExactly(Scope.READ);
    assertThat(scopesIn(file, "*", "banned")).isEmpty();
  }

  @Test
  void onlyEmailAddressesIgnoreCase() throws IOException {
    String file =
        "\u00c9ve@Example.org = admin\nAda = admin\n@Team@x.org = write\n@Staff = admin\n";
    assertThat(scopesIn(file, "\u00e9VE@example.ORG")).containsExactly(Scope.ADMIN);
    assertThat(scopesIn(file, "ada", "team@X.org", "staff")).containsExactly(Scope.WRITE);
  }

  @Test
  void lookAlikeLettersDoNotMatch() throws IOException {
    assertThat(scopesIn("kim@x.org = admin", "\u212aim@x.org")).isEmpty();
    assertThat(scopesIn("kim@x.org = admin", "k\u0130m@x.org")).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"admin, read", "read, admin", "read write, read create"})
  void twoSpellingsOfAnAddressGetTheirCommonScopes(String first, String second) throws IOException {
    String file = "Eve@x.org = " + first + "\neve@x.org = " + second;
    assertThat(scopesIn(file, "Eve@x.org")).containsExactly(Scope.READ);
    assertThat(((Valid) read(file)).warnings()).singleElement().asString().startsWith("line 2: ");
  }

  @Test
  void byteOrderMarkIsIgnored() throws IOException {
    assertThat(scopesIn("\ufeffeve = none\n* = read", "eve")).isEmpty();
  }

  @Test
  void linesThatCanNeverMatchAreReported() throws IOException {
    String file = "@cn=staff,ou=groups = read\n@a|b = read\ncn=Max,dc=example = read\n";
    assertThat(((Valid) read(file)).warnings())
        .containsExactly(
            "line 2: \"@a|b\" can never match, because \"|\" separates groups (see"
                + " -trust-groups-separator)",
            "line 3: \"cn=Max,dc=example\" can never match, because the user name contains a comma");
  }

  @Test
  void groupsRequireTheGroupsHeader() throws IOException {
    assertThat(UserScopes.read(new BufferedReader(new StringReader("@x = read")), ""))
        .isEqualTo(new Faulty(1, "@x is a group, which requires -trust-groups-header"));
  }

  @ParameterizedTest
  @CsvSource({
    "member,         MEMBER, CHANGES_AND_READS",
    "member create,  MEMBER, CHANGES_AND_READS",
    "viewer member,  MEMBER, CHANGES",
    "member write,   EDITOR, NONE",
    "editor member,  EDITOR, NONE",
    "member admin,   ADMIN,  NONE",
    "viewer,         VIEWER, NONE",
    "create,         MEMBER, NONE"
  })
  void rolesAndScopesCombine(String words, Role role, Limit limit) throws IOException {
    UserScopes inOneLine = TestScopes.of("ada = " + words);
    UserScopes inGroups = TestScopes.of(words.replaceAll("(\\w+) ?", "@$1 = $1\n"));
    RemoteUser ada = new RemoteUser("ada", Set.of(words.split(" ", -1)));

    assertThat(inOneLine.of(ada)).isEqualTo(inGroups.of(ada));
    assertThat(inGroups.of(ada).role()).isEqualTo(role);
    assertThat(inGroups.of(ada).limit()).isEqualTo(limit);
  }

  @Test
  void aGroupThatWasNotStoredStillLimitsPersonalKeys() {
    List<String> groups = IntStream.range(100, 400).mapToObj(i -> "team" + i).toList();
    List<String> stored =
        UserScopes.STANDARD.groupsToStore(new RemoteUser("ada", Set.copyOf(groups)));
    UserScopes later = TestScopes.of("* = admin\n@team399 = read");
    UserScopes longName = TestScopes.of("* = admin\n@" + "x".repeat(101) + " = none");

    assertThat(later.ofStored("ada", stored).scopes()).containsExactly(Scope.READ);
    assertThat(later.ofStored("bob", List.of("team100")).scopes()).containsExactly(Scope.ADMIN);
    assertThat(longName.ofStored("bob", List.of()).scopes()).isEmpty();
    assertThat(later.groupsToStore(new RemoteUser("ada", Set.copyOf(groups))))
        .hasSize(UserProfile.MAX_GROUPS)
        .contains("team399");
  }

  @Test
  void aRoleLimitsTheScopesThatAPersonalKeyShows() {
    assertThat(Role.ADMIN.limit(Set.of(Scope.READ))).containsExactly(Scope.READ);
    assertThat(Role.VIEWER.limit(Set.of(Scope.ADMIN))).containsExactly(Scope.READ);
    assertThat(Role.VIEWER.limit(Set.of(Scope.WRITE))).isEmpty();
  }
}
