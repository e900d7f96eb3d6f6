package gotourl.cli.apply;

import static org.assertj.core.api.Assertions.assertThat;

import gotourl.cli.CliTestServer.Output;
import gotourl.support.Eventually;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The plan of {@code goto apply}, and what a run changes and refuses. */
class ApplyCommandTest extends ApplyFixture {
  @Test
  void aDryRunPrintsOldAndNewValuesAndACheckFails() throws IOException {
    converge(links("a note: old, enabled: false", "b", "c"));
    List<String> before = everything();
    String file = links("a maxVisits: 5", "b", "d");

    Output plan = apply(file, "-dry-run");

    assertThat(plan.code()).isZero();
    assertThat(plan.out())
        .containsExactly(
            "update a",
            "  note: \"old\" -> null",
            "  enabled: false -> true",
            "  maxVisits: null -> 5",
            "create d",
            "  longUrl: \"https://t.test/\"",
            "  tags: [\"git\"]",
            "trash c",
            summary("would apply 3 changes: update 1, create 1, trash 1"));
    assertThat(apply(file, "-check").code()).isOne();
    assertThat(apply(file, "-dry-run", "-json").line())
        .contains("{\"action\":\"trash\",\"shortCode\":\"c\",\"old\":{},\"new\":{}}");
    assertThat(everything()).isEqualTo(before);
  }

  @Test
  void aLinkGoesToTheTrashAndReturnsFromThere() throws IOException {
    converge(links("a", "b aliases: [c]"));
    Object created = field("b", "createdAt");

    assertThat(converge(links("a"))).containsExactly("trash b", "  aliases: [\"c\"]");
    assertThat(field("b", "state")).isEqualTo("binned");

    assertThat(converge(links("a", "b aliases: [c], note: back")))
        .containsExactly("restore b", "  note: null -> \"back\"");
    assertThat(field("b", "createdAt")).isEqualTo(created);
  }

  @Test
  void linksWithoutTheTagAreNeverTouched() throws IOException {
    server.run("add", "https://t.test/", "-code=live");
    server.run("add", "https://t.test/", "-code=trashed", "-tags=other");
    server.run("rm", "trashed");
    List<String> before = everything();
    Path file = Files.writeString(dir.resolve("links.yaml"), links("live", "trashed"));

    Output asAdmin = server.run("apply", file.toString(), "-tag=git");

    assertThat(asAdmin.err().get(1)).contains("line 1", "already used by another link");
    assertThat(asAdmin.err().get(2)).contains("line 2", "used by a link in the trash");
    assertThat(apply("", "-force").line()).isEqualTo(summary("no changes"));
    assertThat(everything()).isEqualTo(before);
  }

  @Test
  void anEmptyFileOrRemovingMoreThanHalfNeedsForce() throws IOException {
    assertThat(apply("# nothing\n").err().getFirst()).contains("has no links", "-force");
    converge(links("a", "b", "c", "d"));

    assertThat(apply(links("a", "x", "y", "z")).err().getFirst())
        .contains("3 of 4 links", "-force");
    assertThat(field("b", "state")).isEqualTo("active");
    assertThat(apply(links("a", "b")).code()).isZero();
  }

  @Test
  void protectionsAndOwnersStayUnlessTheFileClearsThem() throws IOException {
    server.run("users", "invite", "ann@example.org", "-name=Ann", "-role=editor");
    String all = "a password: sesame, private: true, owner: ann@example.org, title: T";

    assertThat(converge(links(all)))
        .contains("  password: \"(hidden)\"")
        .noneMatch(line -> line.contains("sesame"));
    assertThat(converge(links("a"))).containsExactly("update a", "  title: \"T\" -> null");
    Object owner = field("a", "owner");
    assertThat(converge(links("a password: null, private: false, owner: null, title: null")))
        .containsExactly(
            "update a",
            "  password: \"(hidden)\" -> null",
            "  owner: \"%s\" -> null".formatted(owner),
            "  private: true -> false");
  }

  @Test
  void aPasswordIsSavedOnlyIfItDiffers() throws IOException {
    converge(links("a password: sesame"));

    assertThat(converge(links("a password: sesame"))).isEmpty();
    assertThat(field("a", "version")).isEqualTo(1L);
    assertThat(converge(links("a password: barley")))
        .containsExactly("update a", "  password: \"(hidden)\" -> \"(hidden)\"");
    assertThat(field("a", "version")).isEqualTo(2L);
  }

  @Test
  @Tag("slow")
  void tenChangesAmongTenThousandLinksWriteTenLinks() throws IOException {
    converge(links(IntStream.range(0, 10_000).mapToObj(i -> "c" + i).toArray(String[]::new)));

    Output output =
        apply(
            links(
                IntStream.range(0, 10_000)
                    .mapToObj(i -> "c" + i + (i % 1_000 == 0 ? " note: new" : ""))
                    .toArray(String[]::new)));

    assertThat(output.out().getLast()).isEqualTo(summary("applied 10 changes: update 10"));
    assertThat(
            Pattern.compile("\"version\":(?!1,)").matcher(String.join("", everything())).results())
        .hasSize(10);
  }

  @Test
  void thePlanShowsWhatStopsWorkingInTheTrash() throws Exception {
    converge(links("a", "old externalId: 1"));
    converge(links("a", "b externalId: 1, aliases: [c]"));
    try (HttpClient browser = HttpClient.newHttpClient()) {
      HttpRequest visit =
          HttpRequest.newBuilder(URI.create(server.url() + "/b"))
              .header(
                  "User-Agent",
                  "Mozilla/5.0 (X11; Linux x86_64; rv:140.0) Gecko/20100101 Firefox/140.0")
              .build();
      assertThat(browser.send(visit, HttpResponse.BodyHandlers.discarding()).statusCode())
          .isEqualTo(302);
    }
    Path file = Files.writeString(dir.resolve("links.yaml"), links("a"));

    Eventually.until(
        "the click is counted", () -> apply(file, "-dry-run").out().contains("  clicks: 1"));

    assertThat(apply(file).out())
        .startsWith("trash b", "  clicks: 1", "  aliases: [\"c\"]", "  formerCodes: [\"old\"]");
  }

  @Test
  void aKeyThatCanOnlyReadGetsAPlanButCannotGuessAPassword() throws IOException {
    converge(links("a password: sesame", "b"));
    key = server.run("secrets", "new", "plan", "-scopes=read", "-tags=git").out().getFirst();

    Output plan = apply(links("a password: sesame, note: n", "c"), "-dry-run");

    assertThat(plan.code()).as(plan.toString()).isZero();
    assertThat(plan.out()).contains("update a", "create c", "trash b");
    assertThat(plan.err().getLast()).contains("cannot validate the changes or compare passwords");
    assertThat(apply(links("a password: barley, note: n", "c"), "-dry-run")).isEqualTo(plan);
    assertThat(refusal(links("a password: sesame", "b"), "-check")).contains("may differ");
    assertThat(refusal(links("a note: n", "b"))).contains("nothing was changed");
    assertThat(apply(links("a", "b"), "-check").code()).isZero();
  }
}
