package gotourl.cli.data;

import static gotourl.support.Keys.key;
import static org.assertj.core.api.Assertions.assertThat;

import gotourl.cli.CliTestServer;
import gotourl.cli.CliTestServer.Output;
import gotourl.journal.SyncPolicy;
import gotourl.link.LinkStore;
import gotourl.store.embedded.EmbeddedStore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests {@code goto restore -from DIR}, which reverts links to their state in a backup. */
class BackupRestoreTest {

  @TempDir Path dir;

  private String copy;

  @BeforeEach
  void nameTheBackup() {
    copy = dir.resolve("copy").toString();
  }

  private void backUp() {
    assertThat(command("backup", copy, "-file", data()).code()).isZero();
  }

  private String data() {
    return dir.resolve("data").toString();
  }

  private static Output command(String... words) {
    return CliTestServer.run("", Map.of(), words);
  }

  private static String target(CliTestServer server, String link) {
    return server.run("get", link).out().stream()
        .filter(line -> line.startsWith("longUrl"))
        .findFirst()
        .orElseThrow()
        .replaceFirst("longUrl +", "");
  }

  private static Output done(Output said) {
    assertThat(said.err()).isEmpty();
    assertThat(said.code()).isZero();
    return said;
  }

  @Test
  void aChangedLinkIsRestoredWithAllItsFields() throws Exception {
    try (CliTestServer server = new CliTestServer(dir)) {
      done(
          server.runWithInput(
              "open sesame\n",
              "add",
              "https://example.org/a",
              "-code=a",
              "-title=The title",
              "-note=A note",
              "-tags=x,y",
              "-valid-until=2090-01-01T00:00:00Z",
              "-max-visits=9",
              "-redirect-status=301",
              "-password",
              "-rules=[{\"longUrl\":\"https://example.org/b\",\"conditions\":[{\"type\":\"device\",\"value\":\"android\"}]}]"));
      String before = withoutVersion(server.run("get", "a", "-json").line());
      backUp();
      done(
          server.run(
              "edit",
              "a",
              "-url=https://evil.example/",
              "-title=null",
              "-note=null",
              "-tags=z",
              "-valid-until=null",
              "-max-visits=null",
              "-redirect-status=null",
              "-set=password=null",
              "-rules=[]"));

      assertThat(done(server.run("restore", "a", "-from", copy)).out())
          .satisfiesExactly(
              changed -> assertThat(changed).startsWith("changed: code \"a\" changes longUrl from"),
              total ->
                  assertThat(total)
                      .isEqualTo(
                          copy + ": 0 links recreated, 1 reverted, 0 unchanged" + at(server)));
      assertThat(withoutVersion(server.run("get", "a", "-json").line())).isEqualTo(before);
      assertThat(server.run("restore", "a", "-from", copy).line())
          .isEqualTo(copy + ": 0 links recreated, 0 reverted, 1 unchanged" + at(server));
    }
  }

  @Test
  void aRejectedLinkFailsTheRestore() {
    String rows = "code,url\na,https://example.org/gone\nb,https://example.com/\n";
    done(CliTestServer.run(rows, Map.of(), "import", "-", "-file", data()));
    backUp();

    // On this host, the first link would lead to a short link that does not exist.
    Output restored =
        command(
            "restore", "-all", "-from", copy, "-host=example.org", "-file=" + dir.resolve("new"));

    assertThat(restored.out().getLast()).contains("1 link recreated", "1 rejected");
    assertThat(restored.code()).isOne();
  }

  private static String at(CliTestServer server) {
    return " (at " + server.url() + ")";
  }

  private static String withoutVersion(String link) {
    return link.replaceAll("\"(version|changedAt)\":[^,]*,", "");
  }

  @Test
  void linksThatWereReleasedOrPurgedComeBackWithTheirDatesAndAuthor() throws Exception {
    try (CliTestServer server = new CliTestServer(dir)) {
      done(server.run("add", "https://example.org/r", "-code=r"));
      done(server.run("add", "https://example.org/p", "-code=p"));
      done(server.run("add", "https://example.org/b", "-code=b"));
      Map<String, String> before = new TreeMap<>();
      for (String code : new String[] {"r", "p", "b"}) {
        before.put(code, withoutVersion(server.run("get", code, "-json").line()));
      }
      backUp();
      done(server.run("rm", "r", "-release"));
      done(server.run("rm", "p", "-purge"));
      done(server.run("rm", "b"));
      for (String code : new String[] {"r", "p", "b"}) {
        done(server.run("restore", "http://go.example/" + code, "-from", copy));
        assertThat(withoutVersion(server.run("get", code, "-json").line()))
            .isEqualTo(before.get(code));
      }
    }
  }

  @Test
  void anAliasRestoresItsLinkWhoseDisabledAliasesStayDisabled() throws Exception {
    try (CliTestServer server = new CliTestServer(dir)) {
      done(server.run("add", "https://example.org/h", "-code=handbook", "-aliases=hb,off"));
      done(server.run("edit", "off", "-enabled=false"));
      backUp();
      done(server.run("rm", "handbook", "-purge"));

      done(server.run("restore", "hb", "-from", copy));

      assertThat(target(server, "handbook")).isEqualTo("https://example.org/h");
      assertThat(server.run("get", "hb", "-json").line())
          .contains("\"enabled\":true", "\"movedTo\":\"handbook\"");
      assertThat(server.run("get", "off", "-json").line()).contains("\"enabled\":false");
    }
  }

  @Test
  void aLinkThatWasRenamedAfterTheBackupIsRestoredUnderItsNewCode() throws Exception {
    try (CliTestServer server = new CliTestServer(dir)) {
      done(server.run("add", "https://example.org/old", "-code=mnue"));
      done(server.run("edit", "mnue", "-code=meun"));
      backUp();
      done(server.run("edit", "meun", "-code=menu", "-url=https://example.org/new"));

      done(server.run("restore", "mnue", "-from", copy));

      assertThat(target(server, "menu")).isEqualTo("https://example.org/old");
      assertThat(server.run("get", "meun", "-json").line()).contains("\"movedTo\":\"menu\"");
    }
  }

  @Test
  void verifyReportsASplitLinkWithARemedyThatWorks() throws Exception {
    try (CliTestServer server = new CliTestServer(dir)) {
      done(server.run("add", "https://example.org/a", "-code=meun", "-aliases=lunch"));
      done(server.run("edit", "meun", "-code=menu"));
      assertThat(done(command("verify", "-file", data())).line()).doesNotContain("split");
    }
    var options = new EmbeddedStore.Options(Path.of(data()), SyncPolicy.NEVER, 1_000, false);
    try (EmbeddedStore store = EmbeddedStore.open(options)) {
      store.replace(key("meun"), LinkStore.ANY_VERSION, "http://a/").toCompletableFuture().join();
    }

    assertThat(String.join("\n", done(command("verify", "-file", data())).out()))
        .contains("split link: menu lists the code meun,", "sound, 1 code of split links");

    try (CliTestServer server = new CliTestServer(dir)) {
      done(server.run("rm", "-purge", "meun"));
      done(server.run("edit", "menu", "-code=meun"));
      done(server.run("edit", "meun", "-code=menu"));
    }
    assertThat(done(command("verify", "-file", data())).line()).doesNotContain("split");
  }

  @Test
  void aCodeThatNowBelongsToAnotherLinkIsReportedAsTaken() throws Exception {
    List<String> codes = List.of("docs", "same", "alias");
    try (CliTestServer server = new CliTestServer(dir)) {
      for (String code : codes) {
        done(server.run("add", "https://example.org/old", "-code=" + code, "-tags=spring"));
      }
      done(server.run("edit", "docs", "-aliases=manual"));
      backUp();
      codes.forEach(code -> done(server.run("rm", code, "-release")));
      done(server.run("add", "https://example.org/new", "-code=docs", "-aliases=alias"));
      done(server.run("add", "https://example.org/old", "-code=same"));

      Output said = server.run("restore", "-tag=spring", "-from", copy);

      assertThat(said.err()).filteredOn(line -> line.contains("another link")).hasSize(3);
      assertThat(said.out())
          .containsExactly(
              copy + ": 0 links recreated, 0 reverted, 0 unchanged, 4 taken" + at(server));
    }
    assertThat(command("restore", "-tag=spring", "-from", copy, "-file", data()).out())
        .containsExactly(copy + ": 0 links recreated, 0 reverted, 0 unchanged, 4 taken");
  }

  @Test
  void aRepeatedRestoreTellsItsLinksFromOthersWithTheSameCreationTime() throws Exception {
    String file =
        """
        code,url,created
        a,https://example.org/a,2020-01-01
        b,https://example.org/b,2020-01-01
        c,https://example.org/c,2020-01-01
        d,https://example.org/d,2020-01-01
        """;
    try (CliTestServer server = new CliTestServer(dir)) {
      server.run("import", Files.writeString(dir.resolve("links.csv"), file).toString());
      backUp();
      List.of("a", "b", "c").forEach(code -> done(server.run("rm", code, "-release")));
      done(server.run("restore", "a", "-from", copy));
      done(server.run("edit", "a", "-url=https://example.org/edited", "-code=renamed"));
      done(server.run("edit", "d", "-aliases=b"));
      assertThat(server.run("restore", "b", "-from", copy).out().getLast()).contains("1 taken");
      done(server.run("edit", "d", "-code=c"));
      assertThat(server.run("restore", "c", "-from", copy).out().getLast()).contains("1 taken");

      done(server.run("restore", "a", "-from", copy));

      assertThat(target(server, "renamed")).isEqualTo("https://example.org/a");
      assertThat(target(server, "c")).isEqualTo("https://example.org/d");
    }
  }

  @Test
  void linksThatAreNotInTheBackupAreUnchanged() throws Exception {
    try (CliTestServer server = new CliTestServer(dir)) {
      done(server.run("add", "https://example.org/old", "-code=old"));
      backUp();
      done(server.run("add", "https://example.org/new", "-code=new"));
      done(server.run("edit", "old", "-url=https://example.org/changed"));

      done(server.run("restore", "-all", "-from", copy));
      assertThat(target(server, "new")).isEqualTo("https://example.org/new");
      assertThat(target(server, "old")).isEqualTo("https://example.org/old");
    }
  }

  @Test
  void aDomainOrATagIsRestoredAlone() throws Exception {
    try (CliTestServer server = new CliTestServer(dir)) {
      server.createDomain("shop.example");
      done(server.run("add", "https://example.org/1", "-code=a", "-domain=shop.example"));
      done(server.run("add", "https://example.org/2", "-code=a", "-tags=spring"));
      done(server.run("add", "https://example.org/3", "-code=c"));
      backUp();
      for (String link : new String[] {"shop.example/a", "a", "c"}) {
        done(server.run("edit", link, "-url=https://wrong.example/"));
      }

      assertThat(done(server.run("restore", "-domain=shop.example", "-from", copy)).out().getLast())
          .isEqualTo(copy + ": 0 links recreated, 1 reverted, 0 unchanged" + at(server));
      assertThat(target(server, "shop.example/a")).isEqualTo("https://example.org/1");
      assertThat(target(server, "a")).isEqualTo("https://wrong.example/");

      done(server.run("restore", "-tag=Spring", "-from", copy));
      assertThat(target(server, "a")).isEqualTo("https://example.org/2");
      assertThat(target(server, "c")).isEqualTo("https://wrong.example/");
    }
  }

  @Test
  void aRestoreReportsEachLinkThatBecomesMorePublic() throws Exception {
    try (CliTestServer server = new CliTestServer(dir)) {
      done(server.run("add", "https://example.org/a", "-code=a"));
      backUp();
      done(server.run("edit", "a", "-max-visits=1"));

      assertThat(server.run("restore", "-all", "-from", copy).out().getFirst())
          .startsWith("warning: code \"a\" becomes more public")
          .endsWith("maxVisits");
      done(server.run("restore", "a", "2"));
      assertThat(server.run("restore", "a", "1").err())
          .singleElement()
          .asString()
          .contains("more public", "maxVisits");
    }
  }

  @Test
  void aDryRunReportsTheOutcomeAndChangesNothing() throws Exception {
    try (CliTestServer server = new CliTestServer(dir)) {
      for (int i = 0; i < 25; i++) {
        done(server.run("add", "https://example.org/" + i, "-code=c" + i));
      }
      done(server.run("add", "https://example.org/same", "-code=same"));
      backUp();
      done(server.run("rm", "c0", "-release"));
      for (int i = 1; i < 25; i++) {
        done(server.run("edit", "c" + i, "-title=new"));
      }

      Output said = done(server.run("restore", "-all", "-dry-run", "-from", copy));
      assertThat(said.out())
          .hasSize(22)
          .startsWith("created: code \"c0\" redirects to \"https://example.org/0\"")
          .contains("changed: code \"c1\" changes title from \"new\" to \"\"")
          .endsWith(
              "and 5 more",
              copy
                  + ": 1 link recreated, 24 reverted, 1 unchanged; nothing was changed"
                  + at(server));
      assertThat(server.run("get", "c0").code()).isEqualTo(1);
      assertThat(server.run("restore", "-all", "-dry-run", "-json", "-from", copy).out())
          .containsExactly(
              ("{\"source\":\"%s\",\"dryRun\":true,\"rows\":{\"new\":1,\"same\":1,\"replaced\":24,"
                      + "\"renamed\":0,\"taken\":0,\"refused\":0},\"redirects\":{\"disabled\":0,"
                      + "\"expired\":0,\"scheduled\":0,\"usedUp\":0,\"binned\":0,\"changed\":0}}")
                  .formatted(copy));
    }
  }

  @Test
  void restoringLeavesTheBackupUnchangedAndTheNextBackupContinuesIt() throws Exception {
    try (CliTestServer server = new CliTestServer(dir)) {
      done(server.run("add", "https://example.org/a", "-code=a"));
      backUp();
      Map<String, String> before = files(Path.of(copy));
      done(server.run("restore", "-all", "-from", copy));
      assertThat(files(Path.of(copy))).isEqualTo(before);
      backUp();
    }
  }

  private static Map<String, String> files(Path directory) throws IOException {
    Map<String, String> files = new TreeMap<>();
    try (Stream<Path> all = Files.walk(directory)) {
      for (Path file : all.filter(Files::isRegularFile).toList()) {
        files.put(
            directory.relativize(file) + " " + Files.getLastModifiedTime(file),
            java.util.HexFormat.of().formatHex(Files.readAllBytes(file)));
      }
    }
    return files;
  }

  /**
   * The test restores one link into the original data directory, and then the whole backup into a
   * new directory.
   */
  @Test
  void linksCanBeRestoredIntoADirectoryWithoutARunningServer() throws Exception {
    try (CliTestServer server = new CliTestServer(dir)) {
      done(server.run("add", "https://example.org/a", "-code=a", "-title=A"));
      assertThat(server.run("secrets", "new", "anna", "-scopes=read").code()).isZero();
      backUp();
      done(server.run("rm", "a", "-purge"));
    }
    Output said = command("restore", "a", "-from", copy, "-file", data());
    assertThat(said.out())
        .containsExactly(
            "created: code \"a\" redirects to \"https://example.org/a\"",
            copy + ": 1 link recreated, 0 reverted, 0 unchanged");
    String fresh = dir.resolve("new").toString();
    assertThat(command("restore", "-all", "-from", copy, "-file", fresh).code()).isZero();
    String export = dir.resolve("x").toString();
    command("export", export, "-sensitive", "-file", fresh);
    assertThat(Files.readString(Path.of(export)))
        .contains("\"name\":\"anna\"")
        .contains("\"title\":\"A\"");
  }

  @Test
  void aTrashedLinkIsRestoredIntoTheTrashWithAHint() throws Exception {
    try (CliTestServer server = new CliTestServer(dir)) {
      done(server.run("add", "https://example.org/a", "-code=a"));
      done(server.run("rm", "a"));
      backUp();
      done(server.run("rm", "a", "-release"));
      assertThat(server.run("restore", "a", "-from", copy).err())
          .containsExactly(
              "the link was in the trash at the time of the backup; run \"goto restore\" without -from to restore it from the trash");
      done(server.run("restore", "a"));
      assertThat(target(server, "a")).isEqualTo("https://example.org/a");
    }
  }

  /** A link's history must name its author even if that API key has been revoked. */
  @Test
  void linksKeepTheirAuthorsAndRevokedApiKeysStayRevoked() throws Exception {
    try (CliTestServer server = new CliTestServer(dir)) {
      String anna = server.run("secrets", "new", "anna", "-scopes=create").out().getFirst();
      String bert = server.run("secrets", "new", "bert", "-scopes=create").out().getFirst();
      server.runAs(anna, "add", "https://example.org/a", "-code=a");
      server.runAs(bert, "add", "https://example.org/b", "-code=b");
      backUp();
      done(server.runWithInput("a\nb\n", "rm", "-", "-purge"));
      done(server.run("secrets", "revoke", "anna"));
      done(server.run("restore", "-all", "-from", copy));
      assertThat(server.run("history", "a").out().get(1)).matches(" +author +anna, revoked");
      assertThat(server.run("history", "b").out().get(1)).matches(" +author +bert");
      assertThat(server.runAs(anna, "add", "https://example.org/").code()).isEqualTo(1);
    }
  }

  @Test
  void aMissingLinkOrBackupIsReported() throws Exception {
    try (CliTestServer server = new CliTestServer(dir)) {
      done(server.run("add", "https://example.org/a", "-code=a"));
      backUp();
      assertThat(server.run("restore", "b", "-from", copy).err())
          .containsExactly("goto: " + copy + " does not contain the link b");
      assertThat(server.run("restore", "-tag=x", "-from", copy).err())
          .containsExactly("goto: " + copy + " contains no matching links");
      assertThat(server.run("restore", "-domain=shop.example", "-from", copy).err())
          .containsExactly("goto: " + copy + " does not contain the domain shop.example");
      assertThat(server.runWithoutSecret("restore", "a", "-from", copy).err().getFirst())
          .startsWith("goto: an API key is required for " + server.url());
      String reader = server.run("secrets", "new", "r", "-scopes=read").out().getFirst();
      assertThat(server.runAs(reader, "restore", "a", "-from", copy).err())
          .containsExactly(
              "goto: permission denied: this requires an API key with the admin scope");
      assertThat(server.run("restore", "a", "-from", dir.resolve("no").toString()).err())
          .containsExactly("goto: " + dir.resolve("no") + " is not a directory");
      assertThat(server.run("restore", "a", "-from", dir.toString()).err())
          .containsExactly("goto: " + dir + " is not a backup; it contains no links");
    }
    assertThat(command("restore", "a", "-from", copy, "-file", copy).err().getFirst())
        .contains("cannot be restored into itself");
  }

  @Test
  void invalidArgumentsAreUsageErrors() {
    String[][] commands = {
      {"restore"},
      {"restore", "-all"},
      {"restore", "a", "-tag=x"},
      {"restore", "-from=x"},
      {"restore", "a", "-all", "-from=x"},
      {"restore", "a", "2", "-from=x"},
      {"restore", "a", "-if-version=2", "-from=x"},
    };
    for (String[] words : commands) {
      assertThat(command(words).code()).as(String.join(" ", words)).isEqualTo(2);
    }
  }
}
