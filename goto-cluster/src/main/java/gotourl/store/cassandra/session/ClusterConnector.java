package gotourl.store.cassandra.session;

import com.datastax.dse.driver.api.core.config.DseDriverOption;
import com.datastax.oss.driver.api.core.CqlIdentifier;
import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.CqlSessionBuilder;
import com.datastax.oss.driver.api.core.DriverException;
import com.datastax.oss.driver.api.core.InvalidKeyspaceException;
import com.datastax.oss.driver.api.core.config.DefaultDriverOption;
import com.datastax.oss.driver.api.core.config.DriverConfigLoader;
import com.datastax.oss.driver.api.core.config.ProgrammaticDriverConfigLoaderBuilder;
import com.datastax.oss.driver.api.core.loadbalancing.NodeDistance;
import com.datastax.oss.driver.api.core.metadata.Node;
import com.datastax.oss.driver.internal.core.loadbalancing.DcInferringLoadBalancingPolicy;
import com.datastax.oss.driver.internal.core.specex.ConstantSpeculativeExecutionPolicy;
import gotourl.link.UnreachableException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Configures the driver and connects it to a cluster. */
final class ClusterConnector {

  static {
    // The driver has its own copy of Netty, whose leak detector would record stack traces.
    System.getProperties()
        .putIfAbsent("com.datastax.oss.driver.shaded.netty.leakDetection.level", "disabled");
  }

  /** How long a lookup waits before also trying another node. Most responses arrive sooner. */
  private static final Duration LOOKUP_SPECULATION_DELAY = Duration.ofMillis(100);

  private static final int MAX_LOOKUP_ATTEMPTS = 3;

  /**
   * The speculative execution delay for other idempotent statements. Without it, requests to an
   * unresponsive node would time out until the node is marked as down.
   */
  private static final Duration SECOND_ATTEMPT = Duration.ofMillis(300);

  private static final int MAX_ATTEMPTS = 2;

  /**
   * The concurrent statements per node, above which the driver fails as if the node were down. One
   * bulk request can exceed the default of 1,024, and {@link ClusterExecutor} limits the load.
   */
  private static final int MAX_REQUESTS = 16_384;

  /**
   * The amount by which the heartbeat timeout is shorter than the heartbeat interval. Without this
   * margin, the driver logs a warning.
   */
  private static final Duration HEARTBEAT_MARGIN = Duration.ofMillis(100);

  /** The maximum reconnection delay. The driver's default of one minute could prolong an outage. */
  private static final Duration MAX_RECONNECTION = Duration.ofSeconds(5);

  private static final int CLOSING_MILLIS = 50;
  private static final int MAX_CLOSING_MILLIS = 2_000;

  private ClusterConnector() {}

  /**
   * Connects to the cluster. An unresponsive node is dropped after at most twice the request
   * timeout. A much shorter limit would also drop healthy nodes during garbage collection pauses.
   *
   * @throws ClusterException if the settings are wrong
   * @throws UnreachableException if a later attempt may succeed
   */
  static CqlSession connect(
      ClusterAddress address, @Nullable String keyspace, boolean changesSchema)
      throws ClusterException {
    // A schema change needs all nodes, so it waits for the slow ones.
    CqlSessionBuilder builder =
        changesSchema
            ? CqlSession.builder()
            : StartupConnections.sessionBuilder(address.timeout().dividedBy(2));
    if (address.user().isPresent()) {
      builder.withAuthCredentials(address.user().get(), password(address));
    }
    if (keyspace != null) {
      builder.withKeyspace(CqlIdentifier.fromInternal(keyspace));
    }
    builder.addContactPoints(resolve(address)).withConfigLoader(options(address, changesSchema));
    try {
      return requireDatacenter(builder.build(), address);
    } catch (InvalidKeyspaceException e) {
      throw new ClusterException(
          address + ": the keyspace does not exist; run \"goto cluster init\" to create it", e);
    } catch (DriverException e) {
      if (DriverFailures.isWrongPassword(e)) {
        throw new ClusterException(address + ": the cluster rejected the user name or password", e);
      }
      if (DriverFailures.isUntrustedCertificate(e)) {
        throw new ClusterException(
            address + ": a node's TLS certificate is not trusted, or is not valid for its address",
            e);
      }
      throw new UnreachableException(DriverFailures.reason(e), CassandraSession.RETRY_AFTER, e);
    } catch (IllegalArgumentException | IllegalStateException e) {
      throw new ClusterException(address + ": " + e.getMessage(), e);
    }
  }

  /**
   * Resolves the host names, which may not exist yet while containers start. If none of them
   * resolved, the driver would connect to localhost instead.
   */
  private static List<InetSocketAddress> resolve(ClusterAddress address) {
    List<InetSocketAddress> resolved = new ArrayList<>();
    List<String> unknown = new ArrayList<>();
    for (String contact : address.contacts()) {
      int colon = contact.lastIndexOf(':');
      String host = contact.substring(0, colon);
      try {
        for (InetAddress each : InetAddress.getAllByName(host)) {
          resolved.add(new InetSocketAddress(each, Integer.parseInt(contact.substring(colon + 1))));
        }
      } catch (UnknownHostException e) {
        unknown.add(host);
      }
    }
    if (resolved.isEmpty()) {
      throw new UnreachableException(
          "no node is reachable (unknown host: " + String.join(", ", unknown) + ")",
          CassandraSession.RETRY_AFTER);
    }
    return resolved;
  }

  private static CqlSession requireDatacenter(CqlSession cql, ClusterAddress address)
      throws ClusterException {
    Set<String> others = new TreeSet<>();
    for (Node node : cql.getMetadata().getNodes().values()) {
      if (node.getDistance() == NodeDistance.LOCAL) {
        return cql;
      }
      others.add(String.valueOf(node.getDatacenter()));
    }
    cql.close();
    throw new ClusterException(
        "%s: the datacenter %s has no nodes; set dc to one of: %s"
            .formatted(address, address.datacenter().orElse(""), String.join(", ", others)));
  }

  private static String password(ClusterAddress address) throws ClusterException {
    Path file = address.passwordFile().orElse(null);
    if (file == null) {
      return "";
    }
    try {
      return Files.readString(file).lines().findFirst().orElse("");
    } catch (IOException e) {
      throw new ClusterException("cannot read the cluster's password file: " + e, e);
    }
  }

  private static DriverConfigLoader options(ClusterAddress address, boolean changesSchema) {
    Duration heartbeat = changesSchema ? CassandraSession.SCHEMA_TIMEOUT : address.timeout();
    ProgrammaticDriverConfigLoaderBuilder options =
        DriverConfigLoader.programmaticBuilder()
            .withString(DefaultDriverOption.SESSION_NAME, "goto-cassandra")
            .withBoolean(DseDriverOption.MONITOR_REPORTING_ENABLED, false)
            // With protocol V5, the driver misreads the timeout response of a contended
            // compare-and-set and closes the connection, which fails all other requests on it.
            .withString(DefaultDriverOption.PROTOCOL_VERSION, "V4")
            .withString(DefaultDriverOption.REQUEST_CONSISTENCY, "LOCAL_QUORUM")
            .withString(DefaultDriverOption.REQUEST_SERIAL_CONSISTENCY, "SERIAL")
            .withBoolean(DefaultDriverOption.REQUEST_DEFAULT_IDEMPOTENCE, true)
            .withClass(
                DefaultDriverOption.SPECULATIVE_EXECUTION_POLICY_CLASS,
                ConstantSpeculativeExecutionPolicy.class)
            .withInt(DefaultDriverOption.SPECULATIVE_EXECUTION_MAX, MAX_ATTEMPTS)
            .withDuration(DefaultDriverOption.SPECULATIVE_EXECUTION_DELAY, SECOND_ATTEMPT)
            .withInt(DefaultDriverOption.CONNECTION_MAX_REQUESTS, MAX_REQUESTS)
            .withDuration(DefaultDriverOption.REQUEST_TIMEOUT, address.timeout())
            // Preparing on all nodes would make startup wait for the slowest node once per
            // statement. Each node prepares a statement on first use instead.
            .withBoolean(DefaultDriverOption.PREPARE_ON_ALL_NODES, false)
            .withDuration(DefaultDriverOption.HEARTBEAT_INTERVAL, heartbeat)
            .withDuration(DefaultDriverOption.HEARTBEAT_TIMEOUT, heartbeat.minus(HEARTBEAT_MARGIN))
            .withDuration(DefaultDriverOption.RECONNECTION_MAX_DELAY, MAX_RECONNECTION)
            // Nodes send a warning for every index query that matches many links, which is noise.
            .withBoolean(DefaultDriverOption.REQUEST_LOG_WARNINGS, false)
            // The health check reports nodes that are down. Logging each attempt would be noise.
            .withBoolean(DefaultDriverOption.CONNECTION_WARN_INIT_ERROR, false)
            .withBoolean(DefaultDriverOption.TIMESTAMP_GENERATOR_FORCE_JAVA_CLOCK, true)
            // With schema metadata, the driver waits a second after creating each table.
            .withBoolean(DefaultDriverOption.METADATA_SCHEMA_ENABLED, !changesSchema)
            .withStringList(
                DefaultDriverOption.METADATA_SCHEMA_REFRESHED_KEYSPACES,
                List.of(address.keyspace()))
            .withDuration(
                DefaultDriverOption.METADATA_SCHEMA_REQUEST_TIMEOUT,
                CassandraSession.SCHEMA_TIMEOUT)
            // The default quiet periods of two seconds each would dominate the shutdown time.
            .withString(DefaultDriverOption.NETTY_IO_SHUTDOWN_UNIT, "MILLISECONDS")
            .withInt(DefaultDriverOption.NETTY_IO_SHUTDOWN_QUIET_PERIOD, CLOSING_MILLIS)
            .withInt(DefaultDriverOption.NETTY_IO_SHUTDOWN_TIMEOUT, MAX_CLOSING_MILLIS)
            .withString(DefaultDriverOption.NETTY_ADMIN_SHUTDOWN_UNIT, "MILLISECONDS")
            .withInt(DefaultDriverOption.NETTY_ADMIN_SHUTDOWN_QUIET_PERIOD, CLOSING_MILLIS)
            .withInt(DefaultDriverOption.NETTY_ADMIN_SHUTDOWN_TIMEOUT, MAX_CLOSING_MILLIS)
            // The driver need not wait for schema agreement, because define() does that.
            .withDuration(DefaultDriverOption.CONTROL_CONNECTION_AGREEMENT_TIMEOUT, Duration.ZERO);
    if (address.datacenter().isPresent()) {
      options.withString(
          DefaultDriverOption.LOAD_BALANCING_LOCAL_DATACENTER, address.datacenter().get());
    } else {
      options.withClass(
          DefaultDriverOption.LOAD_BALANCING_POLICY_CLASS, DcInferringLoadBalancingPolicy.class);
    }
    if (address.tls()) {
      options.withString(DefaultDriverOption.SSL_ENGINE_FACTORY_CLASS, "DefaultSslEngineFactory");
    }
    return options
        .startProfile(CassandraSession.LOOKUP)
        .withInt(DefaultDriverOption.SPECULATIVE_EXECUTION_MAX, MAX_LOOKUP_ATTEMPTS)
        .withDuration(DefaultDriverOption.SPECULATIVE_EXECUTION_DELAY, LOOKUP_SPECULATION_DELAY)
        .build();
  }
}
