package gotourl.cli;

import gotourl.config.MonitoringSettings;
import gotourl.console.Terminal;
import gotourl.json.JsonWriter;
import gotourl.json.Timestamp;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.logging.Formatter;
import java.util.logging.Handler;
import java.util.logging.Level;
import java.util.logging.LogManager;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Configures java.util.logging without its configuration files: one handler that writes one line
 * per event to standard error.
 */
final class Log {

  private Log() {}

  /** Installs the log manager. Must run before the first logger is created. */
  static void install() {
    System.setProperty("java.util.logging.manager", NonResettingLogManager.class.getName());
    Logger root = Logger.getLogger("");
    root.setLevel(Level.INFO);
    root.addHandler(new Lines());
  }

  static void use(MonitoringSettings.LogFormat format, System.Logger.Level level) {
    Logger root = Logger.getLogger("");
    for (Handler handler : root.getHandlers()) {
      if (handler instanceof Lines lines) {
        lines.setFormatter(
            switch (format) {
              case TEXT -> new OneLine();
              case JSON -> new JsonLine();
            });
        root.setLevel(asLevel(level));
      }
    }
  }

  private static Level asLevel(System.Logger.Level level) {
    return switch (level) {
      case ALL -> Level.ALL;
      case TRACE -> Level.FINER;
      case DEBUG -> Level.FINE;
      case INFO -> Level.INFO;
      case WARNING -> Level.WARNING;
      case ERROR -> Level.SEVERE;
      case OFF -> Level.OFF;
    };
  }

  /**
   * A log manager that never resets. The default one removes all handlers when shutdown begins, and
   * so loses the log lines about the shutdown. Separate from {@link Log}, because its superclass
   * reads the system property as soon as it is loaded. Public, because the JDK instantiates it by
   * name.
   */
  public static final class NonResettingLogManager extends LogManager {

    public NonResettingLogManager() {}

    @Override
    public void readConfiguration() {}

    @Override
    public void reset() {}
  }

  private static final class Lines extends Handler {

    Lines() {
      setFormatter(new OneLine());
      setFilter(event -> !isNoise(event));
    }

    /**
     * Returns whether the event is a library message below WARNING. Netty logs every late frame at
     * INFO, which would let a client flood the log, and the Cassandra driver logs every connection.
     * The MCP SDK logs whole messages, which can contain the password of a link.
     */
    private static boolean isNoise(LogRecord event) {
      String logger = event.getLoggerName();
      // Goto reports failed connections to a cluster itself, and only once.
      if (logger != null && logger.startsWith("com.datastax.oss.driver.internal.core.control.")) {
        return event.getLevel().intValue() < Level.SEVERE.intValue();
      }
      return logger != null
          && Stream.of("io.netty.", "com.datastax.", "io.modelcontextprotocol.", "reactor.")
              .anyMatch(logger::startsWith)
          && event.getLevel().intValue() < Level.WARNING.intValue();
    }

    @Override
    public void publish(LogRecord event) {
      if (isLoggable(event)) {
        System.err.print(getFormatter().format(event));
      }
    }

    @Override
    public void flush() {
      System.err.flush();
    }

    @Override
    public void close() {}
  }

  /**
   * Formats an event as time in UTC, level, package and message: {@code 2026-11-23T20:18:17.123Z
   * INFO cli: listening}. An exception follows on the same line with its first frames, so that one
   * event stays one line.
   */
  static final class OneLine extends Formatter {

    /** The maximum number of stack frames. A longer trace would make the line unreadable. */
    private static final int MAX_FRAMES = 12;

    /** The maximum number of causes to print. The limit also guards against cyclic chains. */
    private static final int MAX_CAUSES = 5;

    private static final String PACKAGE_PREFIX = "gotourl.";

    @Override
    public String format(LogRecord event) {
      StringBuilder line = new StringBuilder(128);
      line.append(Timestamp.of(event.getInstant()));
      line.append(' ').append(event.getLevel().getName());
      line.append(' ').append(loggerName(event.getLoggerName()));
      line.append(": ").append(formatMessage(event));
      append(line, event.getThrown());
      return Terminal.oneLine(line.toString()) + System.lineSeparator();
    }

    private static String loggerName(@Nullable String logger) {
      if (logger == null) {
        return "?";
      }
      return logger.startsWith(PACKAGE_PREFIX) ? logger.substring(PACKAGE_PREFIX.length()) : logger;
    }

    private static void append(StringBuilder line, @Nullable Throwable thrown) {
      Throwable cause = thrown;
      for (int i = 0; i < MAX_CAUSES && cause != null; i++) {
        line.append(i == 0 ? " | " : " | caused by ").append(cause);
        StackTraceElement[] frames = cause.getStackTrace();
        for (int f = 0; f < Math.min(frames.length, MAX_FRAMES); f++) {
          line.append(f == 0 ? " at " : " < ").append(frames[f]);
        }
        cause = cause.getCause();
      }
    }
  }

  /**
   * Formats an event as one JSON object per line: {@code time} in UTC, {@code level}, {@code
   * logger}, {@code message}, and {@code error} with the whole stack trace as one text, if there is
   * an exception.
   */
  static final class JsonLine extends Formatter {

    @Override
    public String format(LogRecord event) {
      String line =
          JsonWriter.text(json -> {
            json.writeStartObject();
            json.writeStringProperty("time", Timestamp.of(event.getInstant()));
            json.writeStringProperty("level", event.getLevel().getName());
            json.writeStringProperty("logger", String.valueOf(event.getLoggerName()));
            json.writeStringProperty("message", String.valueOf(formatMessage(event)));
            Throwable thrown = event.getThrown();
            if (thrown != null) {
              json.writeStringProperty("error", trace(thrown));
            }
            json.writeEndObject();
          });
      // Also escape the Unicode control characters that JSON allows. This does not change the
      // parsed value.
      return Terminal.oneLine(line) + System.lineSeparator();
    }

    private static String trace(Throwable thrown) {
      StringWriter trace = new StringWriter();
      thrown.printStackTrace(new PrintWriter(trace, true));
      return trace.toString();
    }
  }
}
