package gotourl.transfer;

import static gotourl.support.Keys.key;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import gotourl.access.PackedUser;
import gotourl.access.User;
import gotourl.link.Link;
import gotourl.link.LinkContent;
import gotourl.link.LinkFilter;
import gotourl.link.LinkMetadata;
import gotourl.link.code.DomainKey;
import gotourl.link.domain.DomainOption;
import gotourl.link.domain.DomainOptions;
import gotourl.link.url.BaseUrl;
import gotourl.link.url.UrlPolicy;
import gotourl.owner.Owner;
import gotourl.support.MemoryCredentials;
import gotourl.support.MemoryStore;
import gotourl.support.TestUsers;
import gotourl.transfer.ImportOptions.OnConflict;
import gotourl.transfer.model.RowReport.Outcome;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests how imports treat owners and private links. */
class OwnerImportTest {

  private static final BaseUrl BASE = new BaseUrl("http", "localhost:3000");
  private static final UrlPolicy POLICY = new UrlPolicy(new UrlPolicy.Options(BASE, Set.of()));
  private static final ImportOptions REPLACE = ImportOptions.DEFAULT.onConflict(OnConflict.REPLACE);
  private static final String PRIVATE_LINK =
      "code,url,owner,private\na,http://a/,group:Sales,true\n";

  private final User anna = TestUsers.user(1, "anna@example.org");
  private final MemoryStore store = new MemoryStore();
  private final MemoryCredentials credentials = new MemoryCredentials();
  private final List<String> problems = new ArrayList<>();

  @BeforeEach
  void addAnna() {
    credentials.skipNumbers(2);
    credentials.users().put(PackedUser.of(anna));
  }

  private List<Outcome> run(String file, ImportOptions options) throws IOException {
    List<Outcome> outcomes = new ArrayList<>();
    new Transfer(store, credentials, POLICY, BASE)
        .importing(
            "file",
            options,
            row -> {
              outcomes.add(row.outcome());
              if (row.outcome() == Outcome.WARNING || row.outcome() == Outcome.REFUSED) {
                problems.add(row.toString());
              }
            })
        .run(new ByteArrayInputStream(file.getBytes(UTF_8)));
    return outcomes;
  }

  private Link link() {
    return store.find(key("a")).toCompletableFuture().join().orElseThrow();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "code,url,owner\na,http://a/, Anna@Example.org \n",
        "{\"shortCode\":\"a\",\"longUrl\":\"http://a/\",\"owner\":\"anna@example.org\"}\n",
        "{\"Short\":\"a\",\"Long\":\"http://a/\",\"Owner\":\"anna@example.org\"}\n",
        "[{\"shortpath\":\"a/%s\",\"destination_url\":\"http://a/%s\",\"owner\":\"anna@example.org\"}]"
      })
  void anEmailAddressNamesTheUserWhoHasIt(String file) throws IOException {
    run(file, ImportOptions.DEFAULT);

    assertThat(link().metadata().owner()).isEqualTo(anna.id());
    assertThat(problems).noneMatch(problem -> problem.contains("owner"));
  }

  @Test
  void unknownOwnersAreReportedOnceAndTheirLinksAreImported() throws IOException {
    run(
        """
        code,url,owner
        a,http://a/,ben@example.org
        b,http://b/,ben@example.org
        c,http://c/,Carla
        """,
        ImportOptions.DEFAULT);

    assertThat(store.size()).isEqualTo(3);
    assertThat(link().metadata().owner()).isEqualTo(Owner.NONE);
    assertThat(problems)
        .singleElement()
        .asString()
        .startsWith("line 2")
        .endsWith("not the email address of any user: \"ben@example.org\", \"Carla\"");
  }

  /** Imports the private link "a", and gives it the alias "b". */
  private void addPrivateLinkWithAlias() throws IOException {
    run(PRIVATE_LINK, ImportOptions.DEFAULT);
    LinkContent content = link().content();
    LinkMetadata listing = content.metadata().withAliases(List.of("b"));
    store.replace(key("a"), 1, content.withMetadata(listing));
    store.add(key("b"), content.movedTo("a", true));
  }

  private Link alias() {
    return store.find(key("b")).toCompletableFuture().join().orElseThrow();
  }

  @Test
  void replacingAnAliasOfAPrivateLinkPublishesNothing() throws IOException {
    addPrivateLinkWithAlias();

    assertThat(run("code,url\nb,http://b/\n", REPLACE)).containsExactly(Outcome.REPLACED);

    assertThat(link().settings().isPrivate()).isTrue();
    assertThat(link().isSuccessorOf(alias())).isTrue();
  }

  @Test
  void aliasesFollowAnImportedOwner() throws IOException {
    addPrivateLinkWithAlias();

    run("code,url,owner\na,http://a/,anna@example.org\n", REPLACE);

    assertThat(alias().owner()).isEqualTo(anna.id());
  }

  @Test
  void anUnreadablePrivateCellRejectsTheRow() throws IOException {
    assertThat(run("code,url,private\na,http://a/,staff only\n", ImportOptions.DEFAULT))
        .containsExactly(Outcome.REFUSED);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "code,url\na,http://b/\n",
        "code,url,private\na,http://b/,\n",
        "code,url,owner\na,http://b/,ben@example.org\n",
        "{\"shortCode\":\"a\",\"longUrl\":\"http://b/\"}\n"
      })
  void aReplacedLinkKeepsItsOwnerAndStaysPrivate(String file) throws IOException {
    run(PRIVATE_LINK, REPLACE);

    run(file, REPLACE);

    assertThat(link().target()).isEqualTo("http://b/");
    assertThat(link().metadata().owner()).isEqualTo(Owner.ofGroup("Sales"));
    assertThat(link().settings().isPrivate()).isTrue();
    assertThat(run(file, REPLACE.dry())).doesNotContain(Outcome.REPLACED);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "code,url,owner,private\na,http://a/,group:Support,false\n",
        "{\"shortCode\":\"a\",\"longUrl\":\"http://a/\",\"owner\":\"group:Support\",\"private\":false}\n"
      })
  void aRowCanChangeTheOwnerAndMakeTheLinkPublic(String file) throws IOException {
    run(PRIVATE_LINK, REPLACE);

    run(file, REPLACE);

    assertThat(link().metadata().owner()).isEqualTo(Owner.ofGroup("Support"));
    assertThat(link().settings().isPrivate()).isFalse();
  }

  /** Releases up to 0.8.0 repeated a private domain without its newer options. */
  @Test
  void aRepeatedPrivateDomainKeepsTheOptionsOfItsFirstLine() throws IOException {
    run(
        """
        {"type":"domain","name":"team.example","privateDomain":true,"brandName":"Club","noIndex":true}
        {"type":"domain","name":"team.example","privateDomain":true,"brandName":"Club"}
        {"type":"domain","name":"team.example","privateDomain":true}
        """,
        REPLACE);

    assertThat(store.domains().current().named("team.example").orElseThrow().options())
        .returns(true, DomainOptions::isPrivate)
        .returns(true, DomainOptions::hasBrand)
        .returns(true, DomainOptions::noIndex);
  }

  @Test
  void aLinkFromThePrivateDefaultDomainOfABackupIsRestoredAsPrivate() throws IOException {
    MemoryStore backup = new MemoryStore();
    backup.add(key("a"), "http://a/");
    backup
        .domains()
        .update(
            DomainKey.DEFAULT_NUMBER,
            domain -> domain.withOptions(domain.options().withPrivate(true)));
    ByteArrayOutputStream file = new ByteArrayOutputStream();
    new Transfer(backup, credentials, POLICY, BASE)
        .exporting(LinkFilter.ALL)
        .forRestore(file, false, _ -> false);
    store.add(key("other"), "http://other/");

    run(file.toString(UTF_8), REPLACE);

    assertThat(link().settings().isPrivate()).isTrue();
  }

  @ParameterizedTest
  @CsvSource({"7, false, 7", "7, true,", "0, true, 0"})
  void anImportedPeriodNeverDeletesExistingLinks(int days, boolean hasLinks, @Nullable String kept)
      throws IOException {
    if (hasLinks) {
      store.add(key("other"), "http://other/");
    }

    run("{\"type\":\"domain\",\"name\":\"DEFAULT\",\"expiredDays\":" + days + "}\n", REPLACE);

    assertThat(DomainOption.EXPIRED_DAYS.get(store.domains().current().ofDefault()))
        .isEqualTo(kept);
  }
}
