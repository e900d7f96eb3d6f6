package gotourl.transfer;

import static gotourl.concurrent.Blocking.await;
import static gotourl.transfer.ImportOptions.OnConflict.KEEP;
import static gotourl.transfer.ImportOptions.OnConflict.RENAME;
import static gotourl.transfer.ImportOptions.OnConflict.UPDATE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import gotourl.link.Link;
import gotourl.link.code.LinkKey;
import gotourl.link.field.LinkField;
import gotourl.link.service.LinkChangeService;
import gotourl.link.service.LinkEdit;
import gotourl.link.service.LinkService;
import gotourl.link.service.TrashCleanup;
import gotourl.link.service.VersionMatch;
import gotourl.link.url.BaseUrl;
import gotourl.link.url.UrlPolicy;
import gotourl.support.MemoryCredentials;
import gotourl.support.MemoryStore;
import gotourl.transfer.ImportOptions.OnConflict;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that an update does not bring back the links and aliases that a user has deleted. */
class DeletedRowFilterTest {
  private static final BaseUrl BASE = new BaseUrl("http", "localhost:3000");
  private static final UrlPolicy POLICY = new UrlPolicy(new UrlPolicy.Options(BASE, Set.of()));
  private static final int USER = 7;
  private static final String A = "code,url\na,http://t/\n";
  private static final String SKIPPED = "taken deleted-link";

  private final MemoryStore store = new MemoryStore();
  private final LinkChangeService changes = new LinkService(store, POLICY).changes();
  private final Transfer transfer = new Transfer(store, new MemoryCredentials(), POLICY, BASE);

  @Test
  void aDeletedLinkReturnsOnlyWithAnImportThatIsNoUpdate() throws Exception {
    load(KEEP, A);
    delete("a");

    assertThat(load(UPDATE, A + "b,http://t/\n")).containsExactly("a " + SKIPPED, "b new");
    assertThat(find("a")).isEmpty();

    assertThat(load(KEEP, A)).containsExactly("a new");
    assertThat(load(UPDATE, "code,url\na,http://u/\nb,http://t/\n"))
        .containsExactly("a replaced changed-fields", "b same");
  }

  @Test
  void aLinkThatWasEditedBeforeItsExportIsRememberedToo() throws Exception {
    String export = "{\"shortCode\":\"a\",\"longUrl\":\"http://t/\",\"version\":3}\n";
    load(KEEP, export);
    assertThat(load(UPDATE, export)).containsExactly("a same");
    assertThat(find("a").orElseThrow().version()).isEqualTo(3);
    delete("a");

    assertThat(load(UPDATE, export)).containsExactly("a " + SKIPPED);
  }

  @Test
  void theCleanupRemembersOnlyWhatAUserHasMovedToTheTrash() throws Exception {
    String file =
        "code,url,validUntil\na,http://t/,\nundone,http://t/,\nold,http://t/,2001-01-01T00:00:00Z\n";
    load(KEEP, file);
    delete("old");
    load(KEEP, file);
    changes.moveToTrash(key("a"), VersionMatch.ANY, USER);
    await(store.replace(key("undone"), 1, find("undone").orElseThrow().content().undone(USER)));

    Duration day = Duration.ofDays(1);
    Instant later = Instant.now().plus(day).plus(day);
    TrashCleanup cleanup =
        new TrashCleanup(store, store, new TrashCleanup.Options(day, day), () -> later, _ -> {});
    cleanup.round();
    cleanup.round();

    assertThat(store.size()).isZero();
    assertThat(load(UPDATE, file)).containsExactly("a " + SKIPPED, "undone new", "old new");
  }

  @Test
  void aSourceCanUseTheCodeAgainForALinkWithAnotherCreationTime() throws Exception {
    load(KEEP, created("2020-01-01T09:30:07Z"));
    delete("a");

    for (String file : List.of(created("2020-01-01T09:30:00Z"), created("2020-01-01"), A)) {
      assertThat(load(UPDATE, file)).containsExactly("a " + SKIPPED);
    }
    assertThat(load(UPDATE, created("2021-01-01T00:00:00Z"))).containsExactly("a new");

    delete("a");
    assertThat(load(UPDATE, created("2020-01-01T09:30:07Z"))).containsExactly("a " + SKIPPED);
  }

  @Test
  void aPurgedLinkOrAliasStaysDeleted() throws Exception {
    String file = "code,url,aliases\na,http://t/,x\n";
    load(KEEP, file);

    changes.purge(key("x"), VersionMatch.ANY);
    assertThat(load(UPDATE, file)).containsExactly("x " + SKIPPED, "a same");

    changes.purge(key("a"), VersionMatch.ANY);
    assertThat(load(UPDATE, file)).containsExactly("a " + SKIPPED);

    assertThat(load(KEEP, file)).contains("a new");
  }

  @Test
  void aLinkThatWasCreatedInGotoNeitherAddsNorErasesADeletion() throws Exception {
    load(KEEP, A);
    delete("a");
    await(store.add(key("a"), "http://ours/"));
    await(store.add(key("b"), "http://ours/"));

    changes.purge(key("a"), VersionMatch.ANY);
    delete("b");

    assertThat(load(UPDATE, A + "b,http://t/\n")).containsExactly("a " + SKIPPED, "b new");
  }

  @Test
  void aRenamedLinkIsRememberedByTheCodeOfItsRow() throws Exception {
    await(store.add(key("c"), "http://ours/"));
    load(RENAME, A + "c,http://t/\n");
    await(store.move(key("a"), 1, key("b"), find("a").orElseThrow().content(), true));

    List.of("b", "c", "c-2").forEach(this::delete);

    assertThat(load(UPDATE, A + "b,http://t/\nc,http://t/\n"))
        .containsExactly("a " + SKIPPED, "b new", "c " + SKIPPED);
  }

  @Test
  void theRowOfADeletedLinkDoesNotChangeAnotherSpelling() throws Exception {
    load(KEEP, "code,url\naB,http://one/\nAb,http://two/\n");
    delete("aB");

    assertThat(load(UPDATE, "code,url\naB,http://one/\n")).contains("aB " + SKIPPED);
    assertThat(find("Ab").orElseThrow().target()).isEqualTo("http://two/");
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "2024-01-02T03:04:05Z"})
  void deletedAliasesStayDeletedWhileTheirLinkIsUpdated(String created) throws Exception {
    String file = "code,url,aliases,created\na,http://t/,x y z," + created + "\n";
    load(KEEP, file);
    delete("x");
    changes.edit(key("a"), VersionMatch.ANY, LinkEdit.NONE.with(LinkField.ALIASES, List.of("z")));

    assertThat(load(UPDATE, file.replace("//t/", "//u/")))
        .contains("x " + SKIPPED, "y " + SKIPPED, "a replaced changed-fields");
    assertThat(find("a").orElseThrow().metadata().aliases()).containsExactly("z");
    assertThat(store.size()).isEqualTo(2);
  }

  @Test
  void aDeletedCustomCodeStaysDeletedAndDoesNotBringBackItsLink() throws Exception {
    String header = "Bitlink,Custom Link,Long URL\n";
    String file = header + "bit.ly/3xYz,bit.ly/sale,http://t/\n";
    load(KEEP, header + "bit.ly/3xYz,,http://t/\n");
    load(UPDATE, file);

    delete("sale");
    assertThat(load(UPDATE, file)).contains("sale " + SKIPPED);
    assertThat(store.size()).isOne();

    delete("3xYz");
    assertThat(load(UPDATE, file)).containsExactly("sale " + SKIPPED);
    assertThat(store.size()).isZero();
  }

  @Test
  void theAliasRowsOfAnExportAreSkippedOnceEach() throws Exception {
    String row =
        "{'type':'link','number':%d,'shortCode':'%s','longUrl':'http://t/','createdAt':'2020-01-01T00:00:00Z',%s}\n";
    String file =
        row.formatted(1, "x", "'movedTo':'a'")
            + row.formatted(2, "a", "'aliases':['x','y']")
            + row.formatted(3, "y", "'movedTo':'a'");
    load(KEEP, file);

    delete("y");
    assertThat(load(UPDATE, file)).containsExactlyInAnyOrder("x same", "a same", "y " + SKIPPED);

    delete("a");
    assertThat(load(UPDATE, file)).containsExactly("x " + SKIPPED, "a " + SKIPPED, "y " + SKIPPED);
    assertThat(store.size()).isZero();

    load(KEEP, file);
    assertThat(load(UPDATE, file)).containsExactlyInAnyOrder("x same", "a same", "y same");
  }

  private static String created(String time) {
    return "code,url,created\na,http://t/," + time + "\n";
  }

  /** Imports a file, and returns the outcomes of its rows, which a dry run must have predicted. */
  private List<String> load(OnConflict policy, String file) throws IOException {
    ImportOptions options = ImportOptions.DEFAULT.onConflict(policy);
    List<String> predicted = outcomes(options.dry(), file);
    assertThat(outcomes(options, file)).isEqualTo(predicted);
    return predicted;
  }

  private List<String> outcomes(ImportOptions options, String file) throws IOException {
    List<String> lines = new ArrayList<>();
    transfer
        .importing(
            "rows",
            options,
            row -> {
              if (!row.code().isEmpty()) {
                String code = row.diagnostic().code().word();
                lines.add(String.join(" ", row.code(), row.outcome().word(), code).strip());
              }
            })
        .run(new ByteArrayInputStream(file.replace('\'', '"').getBytes(UTF_8)));
    return lines;
  }

  private void delete(String code) {
    changes.remove(key(code), VersionMatch.ANY);
  }

  private Optional<Link> find(String code) {
    return await(store.find(key(code)));
  }

  private LinkKey key(String code) {
    return LinkKey.ofStored(store.domain(), code);
  }
}
