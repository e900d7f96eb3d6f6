package gotourl.api.server;

import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The health and configuration of the server, as shown to administrators.
 *
 * @param name the name that the server shows on its pages
 * @param baseUrl the base of short URLs, without a trailing slash
 * @param flags the settings that are set, and the most commonly needed ones
 * @param dataDirectory the absolute path of the data directory
 * @param backupDirectory the backup directory, or {@code null} if none is configured
 * @param lastBackup the newest backup, or {@code null} if none is known
 * @param automaticBackups the names of the health checks of the backups that run by themselves
 */
public record ServerReport(
    String name,
    String version,
    String baseUrl,
    Instant startedAt,
    List<Finding> health,
    List<HostCertificate> certificates,
    List<Flag> flags,
    String dataDirectory,
    @Nullable String backupDirectory,
    @Nullable Backup lastBackup,
    List<String> automaticBackups) {

  /**
   * A backup that a job or a command has made.
   *
   * @param bytes its full size, or {@code null} if that is unknown
   */
  public record Backup(Instant time, String location, @Nullable Long bytes) {}

  public enum State {
    OK,
    WARNING,
    ERROR
  }

  /**
   * The result of one health check.
   *
   * @param what the machine-readable name of the check
   * @param message a human-readable message
   */
  public record Finding(String what, State state, String message) {}

  /**
   * The TLS certificate of a host.
   *
   * @param expiresAt {@code null} if no certificate has been issued yet
   */
  public record HostCertificate(String host, @Nullable Instant expiresAt, State state) {}

  /**
   * A server setting, which only the operator can change.
   *
   * @param name the command-line flag without its leading dash
   * @param value the value, which is masked if it is secret
   * @param origins the flags, variables and lines that set it, starting with the effective one
   */
  public record Flag(
      String name, String value, boolean isDefault, List<String> origins, String message) {}

  public ServerReport {
    health = List.copyOf(health);
    certificates = List.copyOf(certificates);
    flags = List.copyOf(flags);
    automaticBackups = List.copyOf(automaticBackups);
  }
}
