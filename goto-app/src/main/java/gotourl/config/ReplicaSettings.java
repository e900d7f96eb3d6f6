package gotourl.config;

import gotourl.replica.ReplicaLocation;
import java.io.IOException;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The settings for continuous backup, and for the commands that read a replica.
 *
 * @param location where the server replicates to, or empty if it does not
 * @param key the file with the encryption key
 * @param days the number of days for which earlier states are kept
 * @param endpoint the URL of the S3 service, or empty for Amazon S3
 * @param variables the {@code AWS_*} environment variables
 */
public record ReplicaSettings(
    Optional<ReplicaLocation> location,
    Optional<Path> key,
    int days,
    Optional<URI> endpoint,
    Map<String, String> variables) {

  public static final int MAX_DAYS = 366;

  private static final List<String> ENDPOINT_VARIABLES =
      List.of("AWS_ENDPOINT_URL_S3", "AWS_ENDPOINT_URL");

  static ReplicaSettings of(SettingValues values, Map<String, String> environment) {
    Optional<ReplicaLocation> location = values.read(Setting.REPLICA, ReplicaSettings::location);
    if (location.isPresent()
        && values.isGiven(Setting.STORE)
        && !Setting.STORE.isDefault(values.shown(Setting.STORE))) {
      values.addError(
          Setting.REPLICA,
          "cannot be combined with -store; back up a cluster with Cassandra's snapshots (nodetool snapshot), as in docs/cluster/operate.md");
    } else if (location.isPresent() && values.read(Setting.ACCEPT_LOSS, SettingParsers::onOrOff)) {
      values.addError(
          Setting.REPLICA,
          "cannot be combined with -accept-loss; the replica may have the lost data, so restore it into an empty data directory instead; if it lacks that data too, start once without -replica, and then with a new URL");
    }
    Map<String, String> variables = new HashMap<>();
    for (Map.Entry<String, String> variable : environment.entrySet()) {
      if (variable.getKey().startsWith("AWS_")) {
        variables.put(variable.getKey(), variable.getValue());
      }
    }
    return new ReplicaSettings(
        location,
        values.read(Setting.REPLICA_KEY, SettingParsers::optionalPath),
        values.read(Setting.REPLICA_DAYS, text -> SettingParsers.parse(text, 0, MAX_DAYS)),
        values.read(Setting.REPLICA_ENDPOINT, ReplicaSettings::endpoint),
        variables);
  }

  private static Optional<ReplicaLocation> location(String text) throws InvalidSettingException {
    if (text.isEmpty()) {
      return Optional.empty();
    }
    if (text.contains("://") && !text.matches("s3://[\\w.-]+(/[^?#]*)?")) {
      throw new InvalidSettingException(
          "is neither a directory nor a URL such as s3://bucket/prefix; the URL of the service goes into -replica-endpoint");
    }
    return Optional.of(ReplicaLocation.of(SettingParsers.path(text)));
  }

  private static Optional<URI> endpoint(String text) throws InvalidSettingException {
    if (text.isEmpty()) {
      return Optional.empty();
    }
    String invalid = "is not a URL such as https://s3.example.com";
    try {
      URI url = new URI(text);
      if (url.getHost() == null || url.getUserInfo() != null || !text.matches("https?://[^?#]+")) {
        throw new InvalidSettingException(invalid);
      }
      return Optional.of(url);
    } catch (URISyntaxException e) {
      throw new InvalidSettingException(invalid + ": " + e.getReason());
    }
  }

  /**
   * Returns the endpoint from the setting, or else from the variables. Those are checked only now,
   * because they may be meant for other programs.
   */
  public Optional<URI> effectiveEndpoint() throws IOException {
    for (String name : ENDPOINT_VARIABLES) {
      String text = variables.getOrDefault(name, "").strip();
      try {
        if (endpoint.isEmpty() && !text.isEmpty()) {
          return endpoint(text);
        }
      } catch (InvalidSettingException e) {
        throw new IOException(name + ": \"" + text + "\" " + e.getMessage(), e);
      }
    }
    return endpoint;
  }

  /** Omits the variables, which include secrets. */
  @Override
  public String toString() {
    return location.map(ReplicaLocation::toString).orElse("no replica");
  }
}
