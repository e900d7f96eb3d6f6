package gotourl.http.protocol;

import gotourl.http.TestTransport;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;

/**
 * Tests that pipelining, refused requests, timeouts and shutdown work the same over every transport
 * as they do over plain TCP. To skip an inherited test, a nested class overrides it without the
 * test annotation.
 */
@Timeout(value = 1, unit = TimeUnit.MINUTES, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class AllTransportsTest {

  @Nested
  @Tag("slow")
  class OverBoringSsl extends Suites {
    @BeforeAll
    static void begin() {
      TestTransport.BORINGSSL.begin();
    }
  }

  @Nested
  @Tag("long")
  class OverJdkTls extends Suites {
    @BeforeAll
    static void begin() {
      TestTransport.JDK_TLS.begin();
    }
  }

  @Nested
  @Tag("long")
  class OverUnixSocket extends Suites {
    @BeforeAll
    static void begin() {
      TestTransport.SOCKET_FILE.begin();
    }
  }

  @Nested
  @Tag("long")
  class OverNio extends Suites {
    @BeforeAll
    static void begin() {
      TestTransport.NIO.begin();
    }
  }

  @Nested
  @Tag("long")
  class OverNioUnixSocket extends Suites {
    @BeforeAll
    static void begin() {
      TestTransport.NIO_SOCKET_FILE.begin();
    }
  }

  abstract static class Suites {

    @AfterAll
    static void end() {
      TestTransport.end();
    }

    @Nested
    class Pipelining extends PipeliningTest {}

    /**
     * Skips the parameterized tests of request syntax, because parsing does not depend on the
     * transport.
     */
    @Nested
    class Refusals extends RequestCheckTest {

      @Override
      void aMissingDuplicateOrMalformedHostIsRefused(String request) {}

      @Override
      void everyValidHostIsAccepted(String host) {}

      @Override
      void anAmbiguousOrBrokenRequestIsRefused(String request) {}

      @Override
      void anUnknownVersionIsRefused(String version) {}
    }

    @Nested
    class Shutdown extends DrainTest {}

    @Nested
    class SlowClients extends SlowClientTest {}
  }
}
