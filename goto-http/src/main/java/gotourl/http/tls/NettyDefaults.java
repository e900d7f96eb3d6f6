package gotourl.http.tls;

import io.netty.util.internal.logging.InternalLoggerFactory;
import io.netty.util.internal.logging.JdkLoggerFactory;
import java.util.Map;

/**
 * Sets Netty's system properties before its classes load, to disable unused features. Properties
 * set on the command line take precedence.
 */
public final class NettyDefaults {

  private static final Map<String, String> PROPERTIES =
      Map.of(
          // Java Flight Recorder events cost 50 ms and 11 MB at startup, even when nothing is
          // recorded.
          "io.netty.jfr.enabled", "false",
          // Connections use the pooled allocator. Making it the default keeps Netty from creating a
          // second one.
          "io.netty.allocator.type", "pooled",
          // The leak detector records stack traces, and wraps buffers. Only the tests need it.
          "io.netty.leakDetection.level", "disabled");

  private NettyDefaults() {}

  public static void set() {
    PROPERTIES.forEach((name, value) -> {
      if (System.getProperty(name) == null) {
        System.setProperty(name, value);
      }
    });
    // Netty would otherwise load the logging library of the ACME client at each start.
    InternalLoggerFactory.setDefaultFactory(JdkLoggerFactory.INSTANCE);
  }
}
