package gotourl.cli.apply;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import gotourl.cli.CliTestServer;
import gotourl.config.Setting;
import gotourl.support.Eventually;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** How {@code goto apply} treats the changes that someone else has made in Goto. */
class ApplyConflictTest extends ApplyFixture {
  @Test
  void aFetchedTitleIsNoDrift() throws Exception {
    HttpServer site =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    site.createContext(
        "/",
        exchange ->
            FaultyProxy.respond(
                exchange, 200, "text/html", "<title>Fetched</title>".getBytes(UTF_8)));
    site.start();
    try {
      server.close();
      start(
          dir.resolve("outbound"),
          Map.of(
              Setting.HTTP,
              "127.0.0.1:0",
              Setting.OUTBOUND,
              "on",
              Setting.OUTBOUND_ALLOW,
              "127.0.0.1"));
      String file =
          "- shortCode: a\n  longUrl: http://127.0.0.1:" + site.getAddress().getPort() + "\n";
      converge(file);
      Eventually.until("the title is fetched", () -> "Fetched".equals(field("a", "title")));

      assertThat(converge(file)).isEmpty();
      assertThat(converge(file + "  title: null\n")).isEmpty();
    } finally {
      site.stop(0);
    }
  }

  @Test
  void aDisabledAliasRedirectsAgainOnlyWithOverwrite() throws Exception {
    converge(links("a aliases: [off, binned]"));
    server.run("edit", "off", "-enabled=off");
    server.run("rm", "binned");

    assertThat(apply(links("a aliases: [off, binned]")).out()).startsWith("keep a");
    assertThat(server.visitStatus("off")).isEqualTo(404);

    assertThat(converge(links("a aliases: [off, binned]"), "-overwrite"))
        .containsExactly("update a", "  aliases: [] -> [\"off\",\"binned\"]");
    assertThat(server.visitStatus("off")).isEqualTo(302);
    assertThat(server.visitStatus("binned")).isEqualTo(302);
  }

  @Test
  void anUnrelatedChangeKeepsEmergencyEdits() throws Exception {
    converge(links("off", "fixed", "aliased", "deleted", "e"));
    asAdmin("edit", "off", "-enabled=off");
    asAdmin("edit", "fixed", "-url=https://t.test/fixed");
    asAdmin("edit", "aliased", "-aliases=extra");
    asAdmin("rm", "deleted");
    String file = links("off", "fixed", "aliased", "deleted", "e note: n");

    assertThat(apply(file).out())
        .containsExactly(
            "update e",
            "  note: null -> \"n\"",
            "keep off",
            "  enabled: false, but the file has true",
            "keep fixed",
            "  longUrl: \"https://t.test/fixed\", but the file has \"https://t.test/\"",
            "keep aliased",
            "  aliases: [\"extra\"], but the file has []",
            "keep deleted",
            "  it is in the trash, but the file lists it",
            summary("applied 1 change: update 1; kept the differences of 4 links"));
    assertThat(server.visitStatus("off")).isEqualTo(404);
    assertThat(refusal(file, "-check")).contains("the links differ from");

    converge(file, "-overwrite");
    assertThat(server.visitStatus("off")).isEqualTo(302);
  }

  @Test
  void anEditThatTheFileHasCopiedCanBeReverted() throws IOException {
    converge(links("a"));
    asAdmin("edit", "a", "-enabled=off");
    Object author = field("a", "author");

    assertThat(converge(links("a enabled: false"))).isEmpty();
    assertThat(field("a", "author")).isEqualTo(author);

    assertThat(converge(links("a"))).containsExactly("update a", "  enabled: false -> true");
  }

  @Test
  void aConflictNamesBothValuesTheAuthorAndTheWaysOut() throws IOException {
    converge(links("a", "b note: old"));
    String ann = server.run("secrets", "new", "ann", "-scopes=read,write").out().getFirst();
    assertThat(server.runAs(ann, "edit", "b", "-note=hers").code()).isZero();
    Object author = field("b", "author");
    asAdmin("edit", "b", "-title=later");
    String file = links("a note: new", "b note: mine");

    assertThat(refusal(file))
        .startsWith("  line 2: b: note is \"hers\" in Goto (by API key " + author + " at 20")
        .endsWith("but \"mine\" in the file; copy Goto's value into the file, or pass -overwrite");

    assertThat(converge(file, "-overwrite")).contains("  note: \"hers\" -> \"mine\"");
  }

  @Test
  void aNewAliasConflictsWithAMoveToAnotherDomain() throws IOException {
    addShop();
    converge(links("a"));
    asAdmin("edit", "a", "-to-domain=shop.example");

    assertThat(apply(links("a")).out()).startsWith("keep shop.example/a");
    assertThat(refusal(links("a aliases: [x]"))).contains("domain is \"shop.example\" in Goto");
  }

  @Test
  void aLinkThatSomeoneHasMovedTakesAnExternalIdInItsNewDomain() throws IOException {
    addShop();
    converge(links("a externalId: 1", "b externalId: 2, domain: shop.example"));
    asAdmin("edit", "a", "-to-domain=shop.example");

    assertThat(apply(links("a externalId: 2", "b externalId: 1, domain: shop.example")).err())
        .isEmpty();

    assertThat(field("shop.example/a", "externalId")).isEqualTo("2");
  }

  @Test
  void changingADeletedLinkIsAConflict() throws IOException {
    converge(links("a"));
    asAdmin("rm", "a");

    assertThat(refusal(links("a note: n"))).contains("moved to the trash", "-overwrite");
  }

  @ParameterizedTest
  @ValueSource(strings = {"-release", "-purge"})
  void aPermanentlyDeletedLinkStaysDeleted(String deletion) throws Exception {
    converge(links("a", "b"));
    asAdmin("rm", deletion, "a");
    String file = links("a", "b note: n");

    assertThat(apply(file).out())
        .contains("keep a", "  it was permanently deleted; remove its entry, or pass -overwrite");
    assertThat(server.visitStatus("a")).isEqualTo(404);
    assertThat(refusal(file, "-check")).contains("the links differ from");
    assertThat(converge(file, "-overwrite")).startsWith("create a");
  }

  @ParameterizedTest
  @ValueSource(strings = {"-release", "-purge"})
  void aPermanentlyDeletedLinkDoesNotReturnWhenItsEntryIsRenamed(String deletion) throws Exception {
    converge(links("a externalId: board"));
    asAdmin("rm", deletion, "a");
    String renamed = links("b externalId: board");

    assertThat(apply(renamed).out()).contains("keep b");
    assertThat(server.visitStatus("b")).isEqualTo(404);
    assertThat(converge(renamed, "-overwrite")).startsWith("create b");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "edit a -tags=own; edit a -code=b; rm -release a",
        "edit a -code=b -tags=own; rm -release a",
        "edit a -code=b; rm -release a; edit b -tags=own",
        "edit a -code=b; rm -release a; rm -purge b",
        "edit a -tags=own; rm -purge a",
        "tags rename git own; edit a -code=b; rm -release a",
        "tags rm git; rm -release a",
      })
  void aFreedCodeStaysFreeAlsoIfItsLinkWasRenamedOrHasLostTheTag(String commands) throws Exception {
    converge(links("a"));
    asAdmin("secrets", "revoke", "ci"); // Its tag could not be renamed.
    for (String command : commands.split("; ", -1)) {
      asAdmin(command.split(" "));
    }
    key = server.run("secrets", "new", "later", "-scopes=read,create,write").out().getFirst();

    assertThat(apply(links("a")).out()).contains("keep a");
    assertThat(server.visitStatus("a")).isEqualTo(404);
    assertThat(converge(links("a"), "-overwrite")).startsWith("create a");
  }

  @Test
  void theCodeOfAPermanentlyDeletedLinkCanGetAnotherDestination() throws IOException {
    converge(links("a"));
    asAdmin("rm", "-purge", "a");

    assertThat(converge(links("a").replace("t.test", "u.test"))).startsWith("create a");
  }

  @Test
  void aDeletionNoLongerCountsOnceTheFileHasRemovedTheLink() throws IOException {
    converge(links("a", "b"));
    asAdmin("rm", "-purge", "a");
    converge(links("a", "b"), "-overwrite");
    converge(links("b"));
    asAdmin("rm", "-release", "a");

    assertThat(converge(links("a", "b"))).startsWith("create a");
  }

  @Test
  void aLinkThatSomeoneHasDeletedDoesNotReturnUnderAnotherCode() throws IOException {
    converge(links("old", "b"));
    asAdmin("rm", "old");

    assertThat(refusal(links("new", "b")))
        .contains("new would be a new link to the destination of old, which someone has deleted");

    converge(links("b"));
    assertThat(converge(links("new", "b"))).startsWith("create new");
  }

  @Test
  void aRunThatAnotherHasOvertakenReleasesNoNewId() throws Exception {
    converge(links("a externalId: 1", "b externalId: 2"));
    Path file =
        Files.writeString(dir.resolve("swap.yaml"), links("a externalId: 2", "b externalId: 1"));
    try (FaultyProxy proxy = new FaultyProxy(server.url())) {
      proxy.disturb(2, () -> apply(file));

      CliTestServer.runAgainst(proxy.url(), key, "", "apply", file.toString(), "-tag=git");
    }

    assertThat(field("a", "externalId")).isEqualTo("2");
    assertThat(field("b", "externalId")).isEqualTo("1");
  }

  @Test
  void takingAnAliasThatSomeoneHasAddedIsAConflict() throws IOException {
    converge(links("a", "b"));
    asAdmin("edit", "a", "-aliases=x");

    assertThat(refusal(links("a", "b aliases: [x]")))
        .contains(
            "line 2: a: aliases is [\"x\"] in Goto",
            "but the file gives code \"x\" to another link");
  }

  @Test
  void aLinkWhoseListedCodeWasDeletedIsNotReplaced() throws IOException {
    converge(links("old", "b"));
    asAdmin("edit", "old", "-code=new");
    asAdmin("rm", "-release", "old");

    assertThat(refusal(links("old", "b")))
        .contains("new: shortCode is \"new\" in Goto", "but the file has no entry");
  }

  @ParameterizedTest
  @CsvSource({"-enabled=off,enabled", "-url=https://t.test/fixed,longUrl", "-code=other,shortCode"})
  void aLinkThatWasEditedInGotoIsNotReplacedOrRemoved(String edit, String field)
      throws IOException {
    converge(links("old", "b"));
    asAdmin("edit", "old", edit);

    assertThat(refusal(links("new", "b"))).contains(field + " is ", "but the file has no entry");
    assertThat(converge(links("b"), "-overwrite")).anyMatch(line -> line.startsWith("trash"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"a externalId: 1, domain: shop.example, aliases: [off]", "off externalId: 1"})
  void aMoveOrRenameDoesNotEnableADisabledAlias(String entry) throws IOException {
    addShop();
    converge(links("a externalId: 1, aliases: [off]"));
    asAdmin("edit", "off", "-enabled=off");

    assertThat(refusal(links(entry))).contains("or pass -overwrite");
  }

  @Test
  void twoRenamesOfALinkConflict() throws IOException {
    converge(links("a"));
    asAdmin("edit", "a", "-code=theirs");

    assertThat(refusal(links("mine aliases: [a]")))
        .contains("\"theirs\" in Goto", "\"mine\" in the file");
  }

  @Test
  void aLinkWithoutABaseIsTakenOverOnlyIfItEqualsItsEntry() throws IOException {
    asAdmin("add", "https://t.test/", "-code=a", "-tags=git", "-note=old");

    assertThat(refusal(links("a note: new"))).contains("note is \"old\" in Goto");
    assertThat(converge(links("a note: old"))).isEmpty();
    assertThat(converge(links("a note: new"))).startsWith("update a");
  }

  @Test
  void aColleaguesLinkWithTheTagNeverGoesToTheTrash() throws IOException {
    converge(links("a"));
    asAdmin("add", "https://t.test/", "-code=git-tips", "-tags=Git");

    assertThat(apply(links("a"), "-overwrite", "-force").out())
        .startsWith("keep git-tips", "  it has the tag, but the file lacks it");
    assertThat(field("git-tips", "state")).isEqualTo("active");
    assertThat(refusal(links("a"), "-check")).contains("the links differ from");
  }

  @Test
  void aLinkOfAnotherFileIsHandedOverByReplacingItsTag() throws IOException {
    Path other = Files.writeString(dir.resolve("other.yaml"), links("a tags: [git]"));
    asAdmin("apply", other.toString(), "-tag=sales");

    assertThat(refusal(links("a"), "-overwrite"))
        .contains("The file of the tag \"sales\" lists this link");

    asAdmin("edit", "a", "-tags=git");
    assertThat(converge(links("a"))).isEmpty();
  }
}
