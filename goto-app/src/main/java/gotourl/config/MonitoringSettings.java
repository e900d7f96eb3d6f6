package gotourl.config;

import gotourl.accesslog.AccessLogFormat;
import java.lang.System.Logger.Level;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * The settings of the admin listener, the access log and the server's log.
 *
 * @param admin the listen address for metrics and health, or {@code null}
 * @param accessLog the file of the access log, or {@code null}
 * @param logLevel the lowest level that is logged to standard error
 */
public record MonitoringSettings(
    @Nullable InetSocketAddress admin,
    @Nullable Path accessLog,
    AccessLogFormat accessLogFormat,
    LogFormat log,
    Level logLevel) {

  /** The file name that selects standard output. */
  public static final Path STANDARD_OUTPUT = Path.of("-");

  public enum LogFormat {
    TEXT,
    JSON
  }

  static MonitoringSettings of(SettingValues values) {
    return new MonitoringSettings(
        values.read(Setting.ADMIN, SettingParsers::optionalAddress).orElse(null),
        values.read(Setting.ACCESS_LOG, SettingParsers::optionalPath).orElse(null),
        values.read(Setting.ACCESS_LOG_FORMAT, SettingParsers::lineFormat),
        values.read(Setting.LOG, SettingParsers::logFormat),
        values.read(Setting.LOG_LEVEL, SettingParsers::logLevel));
  }
}
