package gotourl.transfer;

import static gotourl.support.Keys.key;
import static gotourl.support.TestUsers.user;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import gotourl.access.AccessServices;
import gotourl.access.ApiKey.SecretHash;
import gotourl.access.CredentialLimits;
import gotourl.access.ExternalIdentity;
import gotourl.access.NewCredential;
import gotourl.access.PackedUser;
import gotourl.access.Passkey;
import gotourl.access.RemoteUser;
import gotourl.access.Scope;
import gotourl.access.User;
import gotourl.link.LinkContent;
import gotourl.link.LinkFilter;
import gotourl.link.LinkStore;
import gotourl.link.code.CodeGenerator;
import gotourl.link.code.CodeGenerator.Generator;
import gotourl.link.document.Share;
import gotourl.link.url.BaseUrl;
import gotourl.link.url.UrlPolicy;
import gotourl.support.MemoryCredentials;
import gotourl.support.MemoryStore;
import gotourl.support.TestUsers;
import gotourl.transfer.model.Diagnostic;
import gotourl.transfer.model.Diagnostic.Code;
import gotourl.transfer.model.RowReport.Outcome;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class UserImportTest {

  private static final BaseUrl BASE = new BaseUrl("http", "localhost:3000");
  private static final UrlPolicy POLICY = new UrlPolicy(new UrlPolicy.Options(BASE, Set.of()));

  private final User anna = user(2, "anna@example.org");
  private final User ben = user(4, "ben@example.org");
  private final Server source = new Server();
  private final Server target = new Server();

  /**
   * Fills the source server with the user Anna, an API key and the user Ben, which are numbered in
   * that order. It also adds a link whose author is Anna.
   */
  @BeforeEach
  void fillSource() throws IOException {
    source.run("{\"shortCode\":\"a\",\"longUrl\":\"https://example.org/\",\"author\":2}\n");
    source.add(anna);
    source.credentials.add(
        new NewCredential("shop", Set.of(Scope.READ), CredentialLimits.NONE, null),
        SecretHash.ofText("shop"));
    source.add(ben);
  }

  @Test
  void aSensitiveExportMovesUsersWithoutTheirSessions() throws IOException {
    String export = source.export(true);

    assertThat(target.run(export)).isEmpty();

    assertThat(target.export(true)).isEqualTo(export);
    User imported = target.users().getFirst();
    assertThat(imported)
        .usingRecursiveComparison()
        .ignoringFields("sessionKey", "sessions")
        .isEqualTo(anna);
    assertThat(imported.sessions()).isEmpty();
    assertThat(imported.sessionKey()).isNotEqualTo(anna.sessionKey());
    assertThat(target.author()).isEqualTo(2);
  }

  @Test
  void aDryRunUsesUpNoNumbersThatTheImportNeeds() throws IOException {
    String export = source.export(true);

    target
        .transfer
        .importing("export", ImportOptions.DEFAULT.dry(), _ -> {})
        .run(new ByteArrayInputStream(export.getBytes(UTF_8)));

    assertThat(target.run(export)).isEmpty();
    assertThat(target.export(true)).isEqualTo(export);
  }

  @Test
  void onlyASensitiveExportMovesASecondFactor() throws IOException {
    User.Builder protectedAnna = anna.next();
    protectedAnna.secondFactor = Optional.of(TestUsers.SECOND_FACTOR);
    source.credentials.users().put(PackedUser.of(protectedAnna.build()));

    assertThat(target.run(source.export(true))).isEmpty();

    assertThat(target.users().getFirst().secondFactor()).contains(TestUsers.SECOND_FACTOR);
    assertThat(source.export(false)).doesNotContain("secondFactor");
  }

  @Test
  void aLimitOnDomainsMovesWithItsUser() throws IOException {
    source
        .credentials
        .users()
        .put(PackedUser.of(TestUsers.limited(anna, "DEFAULT", "gone.example")));

    assertThat(target.run(source.export(true))).isEmpty();

    assertThat(target.users().getFirst().profile().domains())
        .containsOnly("DEFAULT", "gone.example");
  }

  /** Only the user's limit keeps such a share from showing the links of other domains. */
  @Test
  void theSharesOfALimitedUserAreNotImportedWithoutTheUser() throws IOException {
    source.credentials.users().put(PackedUser.of(TestUsers.limited(anna, "a.example")));
    source.shareCampaign(anna);
    source.shareCampaign(ben);
    target.add(user(2, "ANNA@example.org"));

    List<String> announced = target.run(source.export(true), ImportOptions.DEFAULT.dry());

    assertThat(target.run(source.export(true)))
        .isEqualTo(announced)
        .satisfiesExactly(
            user -> assertThat(user).contains("the limit to a.example was not applied"),
            share -> assertThat(share).contains("its creator \"anna@example.org\""));
    assertThat(Share.all(target.store.documents()))
        .map(share -> share.creator().id())
        .containsExactly(ben.id().text());
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aRefusedUsersLimitLeavesExistingSharesAlone(boolean hasLinks) throws IOException {
    source.credentials.users().put(PackedUser.of(TestUsers.limited(anna, "a.example")));
    if (hasLinks) {
      target.run("{\"shortCode\":\"b\",\"longUrl\":\"https://example.org/\"}\n");
    }
    target.add(user(2, "ANNA@example.org"));
    target.shareCampaign(anna);
    List<Share> shares = Share.all(target.store.documents());

    target.run(source.export(true));

    assertThat(Share.all(target.store.documents())).hasSize(1).isEqualTo(shares);
  }

  @Test
  void aUserWithAnInvalidLimitIsNotImported() throws IOException {
    source.credentials.users().put(PackedUser.of(TestUsers.limited(anna, "a.example")));
    String file = source.export(true);

    for (String invalid :
        List.of(
            file.replace("[\"a.example\"]", "[]"),
            file.replace("[\"a.example\"]", "[\"a$b\"]"),
            file.replace("editor", "admin"))) {
      assertThat(target.run(invalid, ImportOptions.DEFAULT.dry()))
          .singleElement()
          .asString()
          .contains("domains");
    }
  }

  @Test
  void anOrdinaryExportHasNoUsers() throws IOException {
    assertThat(source.export(false)).doesNotContain("@example.org", "argon2");
  }

  @Test
  void aDryRunChangesNothing() throws IOException {
    assertThat(target.run(source.export(true), ImportOptions.DEFAULT.dry())).isEmpty();

    assertThat(target.users()).isEmpty();
  }

  @Test
  void aSecondImportChangesNothingAndRestoresNoDeletedUser() throws IOException {
    target.run(source.export(true));
    User renamed = TestUsers.withEmail(target.users().getFirst(), "new@example.org");
    target.credentials.users().put(PackedUser.of(renamed));
    target.credentials.users().delete(ben.number());

    assertThat(target.run(source.export(true)))
        .singleElement()
        .asString()
        .contains("ben@example.org", "may have been deleted");
    assertThat(target.users()).containsExactly(renamed);
  }

  @Test
  void aUserWhoWasDeletedSinceThisServersOwnExportIsNotRestored() throws IOException {
    source.shareCampaign(anna);
    String export = source.export(true);
    source.credentials.users().delete(ben.number());
    source.credentials.revoke(3);
    source.revokeShares();

    assertThat(source.run(export)).hasSize(2);

    assertThat(source.users()).containsExactly(anna);
    assertThat(source.credentials.all()).isEmpty();
    assertThat(source.store.documents().all()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aServerInUseGetsUsersKeysAndSharesOnlyOnce(boolean hasGeneratedCodes) throws IOException {
    source.shareCampaign(anna);
    source.share(1, source.subject("a"));
    String export = source.export(true);
    User local = user(2, "local@example.org");
    target.startSeparately(hasGeneratedCodes);
    target.add(local);
    target.credentials.skipNumbers(6); // An import without -sensitive reserves its authors.

    assertThat(target.run(export, ImportOptions.DEFAULT.dry())).isEmpty();
    assertThat(target.run(export)).isEmpty();
    assertThat(target.run(export)).isEmpty();

    assertThat(target.users()).map(User::id).containsExactly(local.id(), anna.id(), ben.id());
    assertThat(target.author()).isEqualTo(target.users().get(1).number());
    assertThat(target.credentials.find(SecretHash.ofText("shop"))).isPresent();
    assertThat(Share.all(target.store.documents())).map(Share::id).containsExactly("1".repeat(12));

    // Without its link, only the record of the import keeps the share out.
    target.store.remove(key("a"), LinkStore.ANY_VERSION);
    target.revokeShares();
    target.credentials.users().delete(target.users().get(1).number());
    target.credentials.revoke(target.credentials.all().getFirst().credential().number());

    assertThat(target.run(export)).hasSize(2);
    assertThat(target.users()).map(User::id).containsExactly(local.id(), ben.id());
    assertThat(target.credentials.all()).isEmpty();
    assertThat(target.store.documents().all()).isEmpty();
  }

  @Test
  void anInterruptedImportIntoAServerInUseIsCompletedByTheNext() throws IOException {
    source.run("{'shortCode':'c','longUrl':'https://example.org/','tags':['theirs']}\n");
    source.share(1, "'tag':'theirs'");
    String export = source.export(true);

    for (int lines = 1; lines < export.lines().count(); lines++) {
      Server server = new Server();
      server.startSeparately(false);
      server.credentials.skipNumbers(6);
      server.run(export.lines().limit(lines).collect(Collectors.joining("\n")));

      assertThat(server.run(export)).isEmpty();
      assertThat(server.users()).hasSize(2);
      assertThat(server.credentials.all()).hasSize(1);
      assertThat(Share.all(server.store.documents())).hasSize(1);
    }
  }

  @Test
  void aShareIsSkippedIfItWouldShowLinksThatAreAlreadyHere() throws IOException {
    target.startSeparately(true);
    source.run(target.export(false));
    source.share(1, "'tag':'theirs'");
    source.share(2, "'tag':'OURS'");
    source.share(3, "'wholeDomain':'new.example'");
    source.share(4, "'wholeDomain':'DEFAULT'");
    source.share(5, "'utmCampaign':'sale'");
    source.share(6, target.subject("b"));

    target.run(source.export(true));

    assertThat(Share.all(target.store.documents()))
        .map(Share::id)
        .containsExactlyInAnyOrder("1".repeat(12), "3".repeat(12));
  }

  @Test
  void eachNewAdminAndApiKeyIsListedInTheDryRunAndTheReport() throws IOException {
    source.signInThroughProxy("dora");
    String export = source.export(true).replaceFirst("editor", "admin");
    List<Diagnostic> added =
        List.of(
            Code.ADMIN_ADDED.of("anna@example.org"),
            Code.KEY_ADDED.of("laptop", "read, write", "anna@example.org"),
            Code.KEY_ADDED.of("shop", "read", ""),
            Code.KEY_ADDED.of("laptop", "read, write", "ben@example.org"));

    target.run(export, ImportOptions.DEFAULT.dry());
    assertThat(target.warnings).isEqualTo(added);
    target.run(export);
    assertThat(target.warnings).isEqualTo(added);
    target.run(export);
    assertThat(target.warnings).isEmpty();
  }

  @Test
  void anotherUserIsNeitherOverwrittenNorMadeAnAuthor() throws IOException {
    User other = user(2, "ANNA@example.org");
    target.add(other);

    assertThat(target.run(source.export(true)))
        .singleElement()
        .asString()
        .contains("another user on this server has this email address");
    assertThat(target.users()).hasSize(2).startsWith(other);
    assertThat(target.author()).isEqualTo(LinkContent.NO_AUTHOR);
  }

  @Test
  void restoredLinksKeepTheirAuthorsAndAddNoUsers() throws IOException {
    target.add(anna);
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    source.transfer.exporting(LinkFilter.ALL).forRestore(out, false, _ -> false);

    assertThat(target.run(out.toString(UTF_8))).isEmpty();

    assertThat(target.author()).isEqualTo(2);
    assertThat(target.users()).containsExactly(anna);
  }

  @ParameterizedTest
  @CsvSource({
    "anna@example.org, anna, is not a valid email address",
    "User 2, '', is not a valid name",
    "editor, owner, unknown role",
    "'\"role\"', '\"secondFactor\":\"AAAA\",\"role\"', secondFactor is not",
    "m=19456, m=99999999, passwordHash is not",
    "user:, group:, the user's id is missing or invalid",
    "'\"role\"', '\"groups\":[\" a\"],\"role\"', is not a valid name for a group",
    "'\"role\"', '\"issuer\":\"proxy\",\"role\"', issuer and subject must both",
    "anna@example.org, '', is not a valid email address",
    "laptop, '', an API key's",
    "lastSignInAt, sessions, unknown field",
    "lastSignInAt, createdAt, appears twice",
    "'\"number\":2,\"id', '\"number\":2000000000,\"id', is too high",
    "'\"role\"', '\"disabled\":true,\"role\"', a disabled user cannot have API keys"
  })
  void anInvalidUserIsReported(String valid, String invalid, String message) throws IOException {
    List<String> refusals = target.run(source.export(true).replaceFirst(valid, invalid));

    assertThat(refusals).singleElement().asString().contains(message);
    assertThat(target.users()).map(User::number).containsExactly(ben.number());
  }

  private static final ExternalIdentity CLEO = new ExternalIdentity("https://id.example", "cleo");

  @Test
  void anExternalUserKeepsTheirIdGroupsIdentityAndPasskeys() throws IOException {
    User cleo = TestUsers.external(5, CLEO);
    source.add(cleo);

    assertThat(target.run(source.export(true))).isEmpty();

    assertThat(target.users().getLast())
        .usingRecursiveComparison()
        .ignoringFields("sessionKey", "sessions")
        .isEqualTo(cleo);
  }

  @ParameterizedTest
  @CsvSource({
    "AAEC, '', a passkey's id or publicKey is missing",
    "AwQF, '!', publicKey",
    "phone, '', is not a valid name for a passkey",
    "'\"signCount\":7', '\"signCount\":4294967296', signCount"
  })
  void anInvalidPasskeyIsReported(String valid, String invalid, String message) throws IOException {
    source.add(TestUsers.external(5, CLEO));

    assertThat(target.run(source.export(true).replace(valid, invalid)))
        .singleElement()
        .asString()
        .contains(message);
  }

  @Test
  void aSecondFactorSurvivesAnExportByThePreviousRelease() throws IOException {
    User.Builder cleo = TestUsers.external(5, CLEO).next();
    cleo.passwordHash = "$totp$" + TestUsers.SECOND_FACTOR.encode() + "$" + TestUsers.PASSWORD_HASH;
    source.add(cleo.buildUnsaved());
    String export = source.export(true);
    String older =
        export.replace(
            TestUsers.PASSWORD_HASH + "\",\"secondFactor\":\"" + TestUsers.SECOND_FACTOR.encode(),
            cleo.passwordHash);
    assertThat(older).contains("$totp$");

    assertThat(target.run(older)).isEmpty();

    assertThat(target.export(true)).isEqualTo(export);
  }

  @Test
  void passkeysThatLeaveNoRoomForTheRestOfTheUserAreReported() throws IOException {
    User.Builder cleo = TestUsers.external(5, CLEO).next();
    cleo.passkeys.clear();
    String tail = "A".repeat(Passkey.MAX_ENCODED_LENGTH - 1);
    for (int i = 0; i < User.MAX_PASSKEYS; i++) {
      cleo.passkeys.add(
          new Passkey(i + tail, "phone", i + tail, 0, true, Instant.EPOCH, Optional.empty()));
    }
    source.add(cleo.buildUnsaved());

    assertThat(target.run(source.export(true)))
        .singleElement()
        .asString()
        .contains("the IDs and public keys of the passkeys");
  }

  @Test
  void aProxyUserMovesWithTheirEntry() throws IOException {
    source.signInThroughProxy("dora");
    String export = source.export(true);

    assertThat(target.run(export)).isEmpty();
    assertThat(target.run(export)).isEmpty();

    assertThat(target.users()).map(User::number).containsExactly(2, 4, 5);
    assertThat(target.export(true)).isEqualTo(export);
  }

  @Test
  void aProxyUserWhoHasAlreadySignedInHereIsReported() throws IOException {
    source.signInThroughProxy("dora");
    target.signInThroughProxy("dora");

    assertThat(target.run(source.export(true)))
        .singleElement()
        .asString()
        .contains("dora", "has this single sign-on identity");
  }

  @Test
  void aMarkerThatAnEarlierReleaseExportedIsSkipped() throws IOException {
    source.shareCampaign(anna);

    assertThat(target.run(source.export(true).replace("share/", "withholding/0/true/"))).isEmpty();
    assertThat(target.store.documents().all()).isEmpty();
  }

  private static final class Server {
    final MemoryStore store = new MemoryStore();
    final MemoryCredentials credentials = new MemoryCredentials();
    final Transfer transfer = new Transfer(store, credentials, POLICY, BASE);

    /** The warnings of the last import. */
    final List<Diagnostic> warnings = new ArrayList<>();

    /** Gives the server a code generator of its own, and the link "b" with the tag "ours". */
    void startSeparately(boolean hasGeneratedCodes) throws IOException {
      store.adopt(new Generator(new byte[CodeGenerator.SECRET_BYTES], store.generator().next()));
      if (hasGeneratedCodes) {
        store.claim(7, 0, 1);
      }
      run("{'shortCode':'b','longUrl':'https://example.org/','tags':['ours']}\n");
    }

    void share(int digit, String subject) {
      String token = Integer.toString(digit).repeat(44);
      String body =
          "{'token':'%s',%s,'zone':'UTC','createdAt':'%s'}"
              .formatted(token, subject, Instant.EPOCH);
      store.documents().put("share/" + token.substring(0, 12), body.replace('\'', '"'));
    }

    void revokeShares() {
      List.copyOf(store.documents().all().keySet()).forEach(store.documents()::delete);
    }

    String subject(String code) {
      Instant created = store.find(key(code)).toCompletableFuture().join().orElseThrow().created();
      return "'domain':'DEFAULT','shortCode':'%s','linkCreatedAt':'%s'".formatted(code, created);
    }

    void add(User user) {
      credentials.skipNumbers(user.number() + 1);
      credentials.users().put(PackedUser.of(user));
    }

    void shareCampaign(User creator) {
      String token = Integer.toString(creator.number()).repeat(44);
      String body =
          """
          {"token":"%s","utmCampaign":"sale","zone":"UTC","createdAt":"%s","createdBy":"%s"}\
          """
              .formatted(token, Instant.EPOCH, creator.id().text());
      store.documents().put("share/" + token.substring(0, 12), body);
    }

    void signInThroughProxy(String name) {
      new AccessServices(credentials, InstantSource.system(), new Random(hashCode()))
          .remoteUsers()
          .signIn(new RemoteUser(name, Set.of("staff")))
          .toCompletableFuture()
          .join();
    }

    List<User> users() {
      return credentials.users().table().after(0).map(PackedUser::unpack).toList();
    }

    int author() {
      return store.find(key("a")).toCompletableFuture().join().orElseThrow().author();
    }

    String export(boolean isSensitive) throws IOException {
      ByteArrayOutputStream out = new ByteArrayOutputStream();
      transfer.exporting(LinkFilter.ALL).everything(out, isSensitive);
      return out.toString(UTF_8);
    }

    List<String> run(String export) throws IOException {
      return run(export, ImportOptions.DEFAULT);
    }

    /** Imports an export, and returns the messages about rows that were refused. */
    List<String> run(String export, ImportOptions options) throws IOException {
      List<String> refusals = new ArrayList<>();
      warnings.clear();
      transfer
          .importing(
              "export",
              options,
              row -> {
                if (row.outcome() == Outcome.REFUSED) {
                  refusals.add(row.message());
                } else if (row.outcome() == Outcome.WARNING) {
                  warnings.add(row.diagnostic());
                }
              })
          .run(new ByteArrayInputStream(export.replace('\'', '"').getBytes(UTF_8)));
      return refusals;
    }
  }
}
