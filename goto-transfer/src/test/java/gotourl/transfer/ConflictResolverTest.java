package gotourl.transfer;

import static gotourl.support.Keys.key;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import gotourl.link.Link;
import gotourl.link.LinkContent;
import gotourl.link.LinkMetadata;
import gotourl.link.LinkSettings;
import gotourl.link.LinkStore.Unsaved;
import gotourl.link.url.BaseUrl;
import gotourl.link.url.UrlPolicy;
import gotourl.support.Listings;
import gotourl.support.MemoryCredentials;
import gotourl.support.MemoryStore;
import gotourl.transfer.ImportOptions.OnConflict;
import gotourl.transfer.file.table.TableOptions;
import gotourl.transfer.model.DomainChoice;
import gotourl.transfer.model.Report;
import gotourl.transfer.model.TransferException;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests importing rows whose codes are already taken, in real runs and dry runs. */
class ConflictResolverTest {

  private static final BaseUrl BASE = new BaseUrl("http", "localhost:3000");

  private static final UrlPolicy POLICY = new UrlPolicy(new UrlPolicy.Options(BASE, Set.of()));

  /**
   * The rows to import: a new link, a link that is identical to an existing link, a link whose code
   * is taken by a different link, a row that repeats the first code, and a reserved code.
   */
  private static final String ROWS =
      """
      {"shortCode":"new","longUrl":"http://new/"}
      {"shortCode":"same","longUrl":"http://same/","title":"A"}
      {"shortCode":"taken","longUrl":"http://other/"}
      {"shortCode":"new","longUrl":"http://again/"}
      {"shortCode":"add","longUrl":"http://a/"}
      """;

  private static final String DUPLICATE =
      "TAKEN line 4: code \"new\" appears earlier in the source (line 1) with a different destination;"
          + " change the code in one of the two rows";

  private final MemoryStore store = store();
  private final List<String> reported = new ArrayList<>();

  private static MemoryStore store() {
    MemoryStore made = new MemoryStore();
    made.add(key("same"), "http://same/");
    made.add(key("taken"), "http://mine/");
    return made;
  }

  private Report run(MemoryStore into, ImportOptions options, String rows) throws IOException {
    return new Transfer(into, new MemoryCredentials(), POLICY, BASE, time -> into.refuseWith(null))
        .importing("rows", options, row -> reported.add(row.outcome() + " " + row))
        .run(new ByteArrayInputStream(rows.getBytes(StandardCharsets.UTF_8)));
  }

  private static ImportOptions on(OnConflict choice) {
    return ImportOptions.DEFAULT.onConflict(choice);
  }

  private Link link(String code) {
    return store.find(key(code)).toCompletableFuture().join().orElseThrow();
  }

  @Test
  void keepLeavesExistingLinksUnchanged() throws IOException {
    assertThat(run(store, on(OnConflict.KEEP), ROWS)).isEqualTo(new Report(1, 1, 0, 0, 2, 1));
    assertThat(link("taken").target()).isEqualTo("http://mine/");
    assertThat(link("same").metadata().title()).isEmpty();
    assertThat(link("new").target()).isEqualTo("http://new/");
    assertThat(reported)
        .contains(
            "TAKEN line 3: code \"taken\" already redirects to \"http://mine/\" instead of"
                + " \"http://other/\"",
            DUPLICATE);
  }

  @ParameterizedTest
  @EnumSource(names = {"KEEP", "REPLACE", "UPDATE"})
  void aRepeatedCodeNamesBothRowsInEveryRun(OnConflict choice) throws IOException {
    for (ImportOptions options : List.of(on(choice).dry(), on(choice), on(choice))) {
      reported.clear();
      var _ = run(store, options, ROWS);

      assertThat(reported).contains(DUPLICATE);
    }
  }

  @Test
  void eachRepeatedCodeOfALongFileNamesItsOwnFirstRow() throws IOException {
    StringBuilder rows = new StringBuilder("code,url\n");
    for (int line = 2; line < 2_000; line++) {
      rows.append("k").append(line == 10 ? 5 : line).append(",http://a/" + line + "\n");
    }

    var _ = run(store, on(OnConflict.KEEP), rows + "k1500,http://b/\nk2,http://b/\n");

    assertThat(reported)
        .filteredOn(row -> row.startsWith("TAKEN"))
        .satisfiesExactly(
            row -> assertThat(row).contains("line 10:", "(line 5)"),
            row -> assertThat(row).contains("line 2000:", "(line 1500)"),
            row -> assertThat(row).contains("line 2001:", "(line 2)"));
  }

  @Test
  void aRepeatedCodeThatNeitherRowGetsNamesTheExistingLink() throws IOException {
    var _ = run(store, on(OnConflict.KEEP), "code,url\ntaken,http://a/\ntaken,http://a/\n");

    assertThat(reported).hasSize(2).allMatch(row -> row.contains("redirects to \"http://mine/\""));
  }

  @Test
  void aRowThatAddsPathsToTheSameTargetIsAConflict() throws IOException {
    String row = "{\"shortCode\":\"same\",\"longUrl\":\"http://same/\",\"extraPath\":\"append\"}\n";

    assertThat(run(store, on(OnConflict.KEEP), row)).isEqualTo(new Report(0, 0, 0, 0, 1, 0));
    assertThat(reported)
        .containsExactly(
            "TAKEN line 1: code \"same\" already exists with a different template or extraPath");
  }

  @Test
  void replaceOverwritesExistingLinksWithANewVersion() throws IOException {
    assertThat(run(store, on(OnConflict.REPLACE), ROWS)).isEqualTo(new Report(1, 0, 2, 0, 1, 1));
    assertThat(link("taken").target()).isEqualTo("http://other/");
    assertThat(link("taken").version()).isEqualTo(2);
    assertThat(link("same").metadata().title()).isEqualTo("A");
    assertThat(link("new").target()).as("the first row counts").isEqualTo("http://new/");
    reported.clear();

    assertThat(run(store, on(OnConflict.REPLACE), ROWS)).isEqualTo(new Report(0, 3, 0, 0, 1, 1));
    assertThat(link("taken").version()).isEqualTo(2);
  }

  @Test
  void renameAssignsANewCodeOnlyOnce() throws IOException {
    store.add(key("taken-2"), "http://elsewhere/");

    assertThat(run(store, on(OnConflict.RENAME), ROWS)).isEqualTo(new Report(1, 1, 0, 2, 0, 1));
    assertThat(link("taken").target()).isEqualTo("http://mine/");
    assertThat(link("taken-3").target()).isEqualTo("http://other/");
    assertThat(link("new-2").target()).isEqualTo("http://again/");

    assertThat(run(store, on(OnConflict.RENAME), ROWS)).isEqualTo(new Report(0, 4, 0, 0, 0, 1));
    assertThat(store.size()).isEqualTo(6);
  }

  @Test
  void theImportStopsAtAConflictAndReportsWhere() {
    assertThatThrownBy(() -> run(store, on(OnConflict.FAIL), ROWS))
        .isInstanceOf(TransferException.class)
        .hasMessageStartingWith(
            "the import stopped at line 3: code \"taken\" already redirects to \"http://mine/\"")
        .hasMessageEndingWith("it is safe to run the import again");
    assertThat(link("taken").target()).isEqualTo("http://mine/");
  }

  @ParameterizedTest
  @EnumSource(
      value = OnConflict.class,
      names = {"KEEP", "REPLACE", "RENAME"})
  void aDryRunMatchesARealRunAndChangesNothing(OnConflict choice) throws IOException {
    List<Link> before = Listings.newest(store);
    run(store, on(choice).dry(), ROWS);
    List<String> predicted = List.copyOf(reported);
    assertThat(Listings.newest(store)).isEqualTo(before);
    reported.clear();

    run(store(), on(choice), ROWS);

    assertThat(predicted).hasSameSizeAs(reported);
    for (int i = 0; i < reported.size(); i++) {
      // Skip the row that repeats an earlier code. A dry run predicts the outcome correctly only
      // for the first row with each code.
      if (i != 3) {
        assertThat(predicted.get(i)).isEqualTo(reported.get(i));
      }
    }
  }

  @Test
  void aReplacementIsRetriedAfterADiskFailure() throws IOException {
    store.refuseWith(new Unsaved(Unsaved.Cause.DISK, Duration.ofMillis(1)));
    assertThat(run(store, on(OnConflict.REPLACE), ROWS).replaced()).isEqualTo(2);
  }

  @Test
  void textFieldsAreRepairedButAnInvalidRuleIsRefused() throws IOException {
    String rows =
        """
        {"shortCode":"a","longUrl":"http://a/","title":" two\\nlines "}
        {"shortCode":"b","longUrl":"http://b/","title":"%s"}
        {"shortCode":"c","longUrl":"http://c/","note":"\\ud800"}
        {"shortCode":"d","longUrl":"http://d/","tags":["a,b"]}
        {"shortCode":"e","longUrl":"http://e/","rules":[{"longUrl":"http://x/","conditions":[{"type":"moon","value":"full"}]}]}
        """
            .formatted("x".repeat(LinkMetadata.MAX_TITLE_LENGTH + 1));
    assertThat(run(store, ImportOptions.DEFAULT, rows)).isEqualTo(new Report(4, 0, 0, 0, 0, 1));
    assertThat(link("a").metadata().title()).isEqualTo("two lines");
    assertThat(link("b").metadata().title()).hasSize(LinkMetadata.MAX_TITLE_LENGTH);
    assertThat(reported.get(1)).contains("the title was truncated from 513 to 512 characters");
    assertThat(reported.get(3)).contains("ignored the note, which contains invalid Unicode");
    assertThat(reported.get(5)).contains("ignored the tag \"a,b\", which must not contain a comma");
    assertThat(reported.getLast()).contains("rules[0].conditions[0].type");
  }

  @Test
  void aMissingDomainIsCreatedIfLinksKeepTheirOwnDomains() throws IOException {
    String row = "{\"shortCode\":\"a\",\"longUrl\":\"http://a/\",\"domain\":\"Go.Example\"}\n";
    run(store, ImportOptions.DEFAULT.dry(), row);
    assertThat(store.domains().current().hasOnlyDefault()).isTrue();
    run(store, ImportOptions.DEFAULT, row);
    var made = store.domains().current().named("go.example").orElseThrow();
    assertThat(store.find(key(made.domain(), "a")).toCompletableFuture().join()).isPresent();

    run(
        store,
        new ImportOptions(
            Optional.empty(),
            ImportOptions.OnConflict.KEEP,
            false,
            new DomainChoice.Named("DEFAULT"),
            HostOptions.DEFAULT,
            Optional.empty(),
            Optional.empty(),
            TableOptions.DEFAULT,
            ImportOptions.DEFAULT.site(),
            true,
            false),
        row);
    assertThat(link("a").target()).isEqualTo("http://a/");
  }

  @Test
  void aLinkIsImportedWithItsSettings() throws IOException {
    run(
        store,
        ImportOptions.DEFAULT,
        "{\"shortCode\":\"a\",\"longUrl\":\"http://a/\",\"maxVisits\":3,\"enabled\":false}\n");
    assertThat(link("a").content())
        .usingRecursiveComparison()
        .ignoringFields("metadata.baseline")
        .isEqualTo(
            new LinkContent(
                "http://a/",
                LinkSettings.NONE.withMaxVisits(3).withEnabled(false),
                LinkMetadata.EMPTY,
                0));
  }
}
