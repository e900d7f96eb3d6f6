package gotourl.store.cassandra.migration;

import static gotourl.concurrent.Blocking.await;
import static org.assertj.core.api.Assertions.assertThat;

import gotourl.access.ApiKey.SecretHash;
import gotourl.access.CredentialLimits;
import gotourl.access.CredentialStore;
import gotourl.access.NewCredential;
import gotourl.access.Scope;
import gotourl.journal.SyncPolicy;
import gotourl.link.DeletedRow;
import gotourl.link.LinkStore;
import gotourl.link.url.BaseUrl;
import gotourl.outbound.webhook.OutboundWebhookSender;
import gotourl.store.cassandra.CassandraStore;
import gotourl.store.cassandra.TestStores;
import gotourl.store.cassandra.webhook.CassandraWebhooks;
import gotourl.store.embedded.EmbeddedStore;
import gotourl.store.webhook.WebhookFiles;
import gotourl.support.CassandraKeyspaces;
import gotourl.webhook.WebhookAdministration;
import gotourl.webhook.WebhookEventType;
import gotourl.webhook.WebhookSender;
import gotourl.webhook.WebhookSettings;
import gotourl.webhook.WebhookStore;
import gotourl.webhook.Webhooks;
import java.io.IOException;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("cluster")
class ServerStateCopyTest {

  @TempDir private Path data;

  @AfterEach
  void release() {
    CassandraKeyspaces.release();
  }

  private static Webhooks webhooks(LinkStore links, WebhookStore store) {
    WebhookSender unused =
        new OutboundWebhookSender(() -> {
          throw new AssertionError("nothing may be sent");
        });
    return new Webhooks(
        links,
        BaseUrl.parse("https://go.example"),
        () -> new Webhooks.Resources(store, unused, InstantSource.system()),
        InstantSource.system());
  }

  private static WebhookAdministration.State state(WebhookAdministration admin) throws IOException {
    return admin.view(admin.all().getFirst()).state();
  }

  @Test
  void deletedRowsAreCopied() throws Exception {
    try (EmbeddedStore source =
            EmbeddedStore.open(new EmbeddedStore.Options(data, SyncPolicy.NEVER, 1_000, false));
        CassandraStore cluster = TestStores.open(CassandraKeyspaces.empty(false))) {
      DeletedRow row = new DeletedRow(5, DeletedRow.NO_TIME);
      assertThat(await(source.deletedRows().add(row))).isEmpty();

      new ServerStateCopy(cluster, cluster.access().credentials()).update(source, false);

      assertThat(await(cluster.deletedRows().find(5))).containsExactly(row);
    }
  }

  private static NewCredential named(String name) {
    return new NewCredential(name, Set.of(Scope.CREATE), CredentialLimits.NONE, null);
  }

  @Test
  void authorsWhoseKeysDoNotWorkInTheClusterKeepTheirNames() throws Exception {
    try (EmbeddedStore source =
            EmbeddedStore.open(new EmbeddedStore.Options(data, SyncPolicy.NEVER, 1_000, false));
        CassandraStore cluster = TestStores.open(CassandraKeyspaces.empty(false))) {
      await(source.credentials().replaceAdminSecret(named("admin"), SecretHash.ofText("a")));
      await(source.credentials().add(named("former"), SecretHash.ofText("b")));
      await(source.credentials().add(named("current"), SecretHash.ofText("c")));
      await(source.credentials().revoke(2));
      CredentialStore keys = cluster.access().credentials();

      new ServerStateCopy(cluster, keys).update(source, true);
      new ServerStateCopy(cluster, keys).update(source, false);

      assertThat(keys.revoked())
          .map(key -> key.number() + " " + key.name())
          .containsExactly("1 admin", "2 former");
      assertThat(keys.all()).map(key -> key.credential().number()).containsExactly(3);
    }
  }

  @Test
  void aWebhookArrivesPausedAndStaysEnabledUntilItChangesInTheSource() throws Exception {
    try (EmbeddedStore source =
            EmbeddedStore.open(new EmbeddedStore.Options(data, SyncPolicy.NEVER, 1_000, false));
        CassandraStore cluster = TestStores.open(CassandraKeyspaces.empty(false));
        Webhooks inSource = webhooks(source, WebhookFiles.in(data));
        Webhooks inCluster = webhooks(cluster, new CassandraWebhooks(cluster.session()))) {
      WebhookAdministration admin = inCluster.administration();
      ServerStateCopy copy = new ServerStateCopy(cluster, cluster.access().credentials());
      WebhookSettings settings =
          new WebhookSettings(
              "https://receiver.example/",
              "",
              Set.of(WebhookEventType.LINK_CREATED),
              Set.of(),
              Set.of(),
              true);
      var _ = inSource.administration().create(settings, Optional.empty());

      copy.update(source, true);
      assertThat(state(admin)).isEqualTo(WebhookAdministration.State.PAUSED);

      String id = admin.all().getFirst().id();
      var _ = admin.update(id, same -> same, true);
      copy.update(source, true);
      assertThat(state(admin)).isEqualTo(WebhookAdministration.State.ACTIVE);

      var _ = inSource.administration().rotateSecret(id);
      copy.update(source, true);
      assertThat(state(admin)).isEqualTo(WebhookAdministration.State.PAUSED);
      assertThat(admin.all().getFirst().previousSecret()).isPresent();
    }
  }
}
