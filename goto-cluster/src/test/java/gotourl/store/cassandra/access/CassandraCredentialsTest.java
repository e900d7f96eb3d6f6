package gotourl.store.cassandra.access;

import static org.assertj.core.api.Assertions.assertThat;

import gotourl.access.AccessServices;
import gotourl.access.ApiKey;
import gotourl.access.ApiKey.SecretHash;
import gotourl.access.CredentialLimits;
import gotourl.access.CredentialStore;
import gotourl.access.NewCredential;
import gotourl.access.Role;
import gotourl.access.Scope;
import gotourl.access.StoredCredential;
import gotourl.access.User;
import gotourl.access.UserProfile;
import gotourl.access.UserSessions;
import gotourl.store.cassandra.TestKeyspace;
import gotourl.support.CredentialStoreContract;
import gotourl.visitor.UserAgent;
import java.security.SecureRandom;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("cluster")
class CassandraCredentialsTest extends CredentialStoreContract {

  private static TestKeyspace keyspace;

  @BeforeAll
  static void connect() throws Exception {
    keyspace = new TestKeyspace();
  }

  @AfterAll
  static void disconnect() {
    keyspace.close();
  }

  @Override
  protected CassandraCredentials create() {
    keyspace.clear("credentials", "credential_uses", "users");
    return reopen();
  }

  @Override
  protected CassandraCredentials reopen() {
    CassandraCredentials opened =
        new CassandraCredentials(keyspace.session, keyspace.calls, () -> now);
    opened.refresh();
    opened.refreshUses();
    opened.users().refresh();
    return opened;
  }

  @Test
  void aChangeTakesEffectOnOtherServersAtTheirNextRefresh() {
    CassandraCredentials here = create();
    CassandraCredentials there = reopen();
    SecretHash secret = random();
    join(here.add(request("a"), secret));
    there.refresh();
    assertThat(there.find(secret)).isPresent();
    join(there.revoke(1));
    assertThat(here.find(secret)).isPresent();
    here.refresh();
    assertThat(here.find(secret)).isEmpty();
  }

  @Test
  void aUserSignsInOnOneServerAndIsDisabledOnAnother() throws Exception {
    CassandraCredentials here = create();
    AccessServices first = new AccessServices(here, InstantSource.system(), new SecureRandom());
    AccessServices second =
        new AccessServices(reopen(), InstantSource.system(), new SecureRandom());
    UserSessions sessions = first.sessions(first.keys());
    UserProfile ada = new UserProfile("Ada", "ada@example.org", Role.EDITOR, false);

    String invitation = first.users().invite(ada).token();
    User user = second.users().accept(invitation, "correct horse battery");
    String token = second.sessions(second.keys()).signIn(user, UserAgent.of(""), true).token();
    assertThat(sessions.authenticate(token)).as("before the next poll").isPresent();

    second
        .users()
        .edit(user.number(), _ -> new UserProfile("Ada", ada.email(), ada.role(), true), false);
    here.users().refresh();
    assertThat(sessions.find(token)).isEmpty();
  }

  @Test
  @Tag("three-nodes")
  void concurrentChangesOnTwoServersAreNeitherLostNorDuplicated() {
    List<CassandraCredentials> servers = List.of(create(), reopen());
    List<CompletionStage<CredentialStore.Added>> adding =
        IntStream.range(0, 40)
            .mapToObj(i -> servers.get(i % 2).add(request("n" + i), random()))
            .toList();
    List<Integer> numbers = new ArrayList<>();
    for (var each : adding) {
      assertThat(join(each))
          .isInstanceOfSatisfying(
              CredentialStore.New.class,
              added -> numbers.add(added.stored().credential().number()));
    }
    assertThat(numbers)
        .containsExactlyInAnyOrderElementsOf(IntStream.rangeClosed(1, 40).boxed().toList());
    for (CassandraCredentials each : servers) {
      each.refresh();
      assertThat(each.all()).hasSize(40);
    }
  }

  @Test
  void usesRecordedByDifferentServersDoNotOverwriteEachOther() {
    CassandraCredentials here = create();
    join(here.add(request("a"), random()));
    join(here.add(request("b"), random()));
    CassandraCredentials there = reopen();
    join(here.recordUses(Map.of(1, now)));
    join(there.recordUses(Map.of(2, now)));
    assertThat(reopen().all()).extracting(StoredCredential::lastUsed).containsExactly(now, now);
  }

  private static SecretHash random() {
    return ApiKey.random(new SecureRandom()).hash();
  }

  private static NewCredential request(String name) {
    return new NewCredential(name, Set.of(Scope.READ), CredentialLimits.NONE, null);
  }
}
