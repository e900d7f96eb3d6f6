package gotourl.cli.data;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import gotourl.cli.CliTestServer;
import gotourl.cli.CliTestServer.Output;
import gotourl.console.ExitCode;
import gotourl.store.cassandra.session.ClusterAddress;
import gotourl.support.CassandraKeyspaces;
import gotourl.support.CassandraNodes;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests {@code goto cluster init} on the shared nodes, which sync their logs periodically. */
@Tag("cluster")
class ClusterInitTest {

  @AfterEach
  void release() {
    CassandraKeyspaces.release();
  }

  @Test
  void aPeriodicSyncMustBeAcceptedOnlyToCreateAKeyspace() throws Exception {
    ClusterAddress existing = CassandraKeyspaces.empty(false);
    String url = existing.toString().replace(existing.keyspace(), CassandraNodes.newKeyspace());
    Map<String, String> store = Map.of("GOTO_STORE", url + "?timeout=60s");

    Output refused = CliTestServer.run("", store, "cluster", "init");
    assumeTrue(refused.toString().contains("periodic"), "the nodes sync before they acknowledge");
    assertThat(refused.code()).isEqualTo(ExitCode.FAILED);
    assertThat(refused.toString()).contains("commitlog_sync: group", "-sync never");

    Output accepted = CliTestServer.run("", store, "cluster", "init", "-sync", "never");
    assertThat(accepted.toString()).contains("created the keyspace", "warning");
    assertThat(CliTestServer.run("", store, "cluster", "init").code()).isEqualTo(ExitCode.DONE);
  }
}
