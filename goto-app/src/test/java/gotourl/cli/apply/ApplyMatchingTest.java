package gotourl.cli.apply;

import static org.assertj.core.api.Assertions.assertThat;

import gotourl.cli.CliTestServer;
import gotourl.cli.CliTestServer.Output;
import gotourl.support.JsonTree;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** How {@code goto apply} matches entries with links when codes and external IDs change. */
class ApplyMatchingTest extends ApplyFixture {
  @Test
  void thePlanShowsThatAnEntryTakesOverAProtectedLink() throws IOException {
    converge(links("old password: sesame", "b"));
    converge(links("b"));

    assertThat(converge(links("new aliases: [old]", "b")))
        .containsExactly(
            "restore old", "  shortCode: \"old\" -> \"new\"", "  hasPassword: true -> true");
  }

  @Test
  void aliasesMoveSwapAndBecomeLinks() throws IOException {
    converge(links("a aliases: [x, z]", "b aliases: [y]", "c aliases: [w]"));

    converge(links("a aliases: [y]", "b aliases: [x]", "z", "w"));

    assertThat(field("x", "movedTo")).isEqualTo("b");
    assertThat(field("y", "movedTo")).isEqualTo("a");
    assertThat(field("z", "movedTo")).isNull();
    assertThat(field("w", "state")).isEqualTo("active");
    assertThat(field("c", "movedTo")).isEqualTo("w");
  }

  @Test
  void anExternalIdMatchesBeforeAnAlias() throws IOException {
    converge(links("a externalId: 1, aliases: [x]"));

    converge(links("x", "b externalId: 1"));

    assertThat(field("a", "movedTo")).isEqualTo("b");
  }

  @Test
  void anAliasOfAProtectedLinkDoesNotBecomeAnOpenLink() throws IOException {
    converge(links("a private: true, aliases: [x]"));

    assertThat(refusal(links("a", "x"))).contains("which is private");
  }

  @Test
  void aLinkWhoseCodeBecomesAnAliasIsRenamedAndCanBeRenamedBack() throws Exception {
    converge(links("old aliases: [new, dropped]"));
    Object created = field("old", "createdAt");

    assertThat(converge(links("new aliases: [old, added]")))
        .startsWith("update old", "  shortCode: \"old\" -> \"new\"");
    assertThat(field("new", "createdAt")).isEqualTo(created);
    assertThat(server.visitStatus("old")).isEqualTo(302);
    assertThat(server.visitStatus("dropped")).isEqualTo(404);

    converge(links("old"));
    assertThat(field("old", "createdAt")).isEqualTo(created);
    assertThat(field("new", "movedTo")).isEqualTo("old");

    assertThat(converge(links("old", "new"))).startsWith("release new");
  }

  @Test
  void anExternalIdIsUniqueAndFollowsANewCode() throws IOException {
    assertThat(apply(links("a externalId: 7", "b externalId: 7")).err().getLast())
        .contains("line 2: externalId \"7\" is already used on line 1");
    converge(links("a externalId: 7"));

    assertThat(converge(links("b externalId: 7")))
        .containsExactly("update a", "  shortCode: \"a\" -> \"b\"");
  }

  @Test
  void externalIdsMoveAndSwapInOneRun() throws IOException {
    converge(links("a externalId: 1", "b externalId: 2", "c"));

    converge(links("a externalId: 2", "b externalId: 1", "c"));
    assertThat(field("a", "externalId")).isEqualTo("2");

    converge(links("c externalId: 2", "new externalId: 1", "a", "b"));
    assertThat(field("c", "externalId")).isEqualTo("2");
    assertThat(field("new", "externalId")).isEqualTo("1");
  }

  @Test
  void aLinkThatLeavesTheFileGivesUpOnlyAnExternalIdThatIsWanted() throws IOException {
    converge(links("a externalId: 1", "b externalId: 2", "c"));

    assertThat(converge(links("c externalId: 1")))
        .containsExactly(
            "update c",
            "  externalId: null -> \"1\"",
            "update a",
            "  externalId: \"1\" -> null",
            "trash a",
            "trash b");
    assertThat(field("b", "externalId")).isEqualTo("2");
  }

  @Test
  void aLinkInTheTrashGivesUpAnExternalIdThatIsWanted() throws IOException {
    converge(links("a externalId: 1", "b externalId: 2"));
    converge(links("b externalId: 2"));

    assertThat(converge(links("b externalId: 1")))
        .contains("update a", "  externalId: \"1\" -> null");
    assertThat(field("a", "state")).isEqualTo("binned");

    converge(links("a externalId: 2", "b externalId: 1"));
    assertThat(field("a", "externalId")).isEqualTo("2");
  }

  @Test
  void aLinkNeverBecomesTheAliasOfAnotherExistingLink() throws IOException {
    converge(links("a", "b"));

    assertThat(apply(links("a aliases: [b]")).err().getLast())
        .contains("line 1", "goto rm -release b");

    server.run("rm", "-release", "b");
    converge(links("a aliases: [b]"));
  }

  @Test
  @Tag("slow")
  void theNextRunCompletesOneThatWasInterruptedAtAnyWrite() throws Exception {
    String before =
        links(
            "a@ aliases: [x@, z@], externalId: a@",
            "b@ aliases: [y@], externalId: b@",
            "old@",
            "gone@ externalId: g@");
    String after =
        links(
            "a@ aliases: [y@], externalId: b@",
            "b@ aliases: [x@], externalId: a@",
            "z@",
            "new@ aliases: [old@, v@]",
            "back@ note: n, externalId: g@");
    try (FaultyProxy proxy = new FaultyProxy(server.url())) {
      // Three aliases and three IDs are released, four links change, one is new, and one goes.
      for (int writes = 0; writes <= 12; writes++) {
        String run = Integer.toString(writes);
        converge((before + links("back@")).replace("@", run));
        converge(before.replace("@", run));
        Object created = field("old" + run, "createdAt");
        Path file = Files.writeString(dir.resolve("after.yaml"), after.replace("@", run));
        proxy.disturb(writes, () -> {});

        Output interrupted =
            CliTestServer.runAgainst(proxy.url(), key, "", "apply", file.toString(), "-tag=git");

        assertThat(interrupted.code()).as(interrupted.toString()).isEqualTo(writes < 12 ? 3 : 0);
        assertThat(apply(file).code()).isZero();
        assertThat(apply(file, "-check").line()).isEqualTo(summary("no changes"));
        assertThat(field("new" + run, "createdAt")).isEqualTo(created);
      }
    }
  }

  @Test
  void aRenamedOrMovedLinkKeepsItsProtection() throws IOException {
    addShop();
    converge(links("board externalId: 1, password: sesame, private: true"));
    Object created = field("board", "createdAt");

    assertThat(converge(links("board27 externalId: 1")))
        .endsWith("  hasPassword: true -> true", "  private: true -> true");
    assertThat(converge(links("board27 externalId: 1, domain: shop.example, aliases: [b]")))
        .startsWith("update board27");

    assertThat(JsonTree.object(server.run("get", "shop.example/board27", "-json").line()))
        .containsEntry("createdAt", created)
        .containsEntry("hasPassword", true)
        .containsEntry("private", true)
        .containsEntry("aliases", List.of("b"));
  }

  @ParameterizedTest
  @CsvSource({
    "password: sesame, password: null, has a password",
    "private: true, private: false, is private"
  })
  void aNewLinkNeverExposesAProtectedDestination(String protection, String consent, String reason)
      throws IOException {
    converge(links("board " + protection, "b"));

    assertThat(refusal(links("board27", "b")))
        .contains(
            "line 1: board27 would be a new link to the destination of board, which " + reason);
    converge(links("b"));
    assertThat(refusal(links("board27", "b"))).contains(reason);

    assertThat(converge(links("board27 " + consent, "b"))).startsWith("create board27");
  }

  @Test
  void aRestoredLinkNeverExposesAProtectedDestination() throws IOException {
    converge(links("board private: true", "spare"));
    converge(links("board"));

    assertThat(refusal(links("spare"), "-force"))
        .contains("destination of board, which is private");

    assertThat(converge(links("spare private: true"))).startsWith("restore spare");
    assertThat(converge(links("board"))).startsWith("restore board");
  }
}
