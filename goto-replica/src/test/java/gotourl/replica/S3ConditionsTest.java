package gotourl.replica;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests conditional writes with a mock of one object, whose ETag is its number of writes. */
class S3ConditionsTest {
  private static final ReplicaLocation.Bucket BUCKET = new ReplicaLocation.Bucket("links", "");
  private static final byte[] CONTENT = {1};

  /** What a service does with one form of {@code If-Match}. Ceph rejects the quoted form. */
  enum Handling {
    CHECKS,
    REJECTS,
    IGNORES,
    FAILS,
    CONFLICTS
  }

  private final HttpServer server =
      HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
  private final AtomicInteger requests = new AtomicInteger();
  private final AtomicInteger writes = new AtomicInteger();
  private final ObjectStorage storage;

  S3ConditionsTest() throws IOException {
    server.start();
    URI endpoint = URI.create("http://127.0.0.1:" + server.getAddress().getPort());
    storage =
        S3Storage.open(
            BUCKET, new BucketAccess(Optional.of(endpoint), S3Server.VARIABLES, Optional.empty()));
  }

  @AfterEach
  void close() {
    storage.close();
    server.stop(0);
  }

  @ParameterizedTest
  @CsvSource({"REJECTS, CHECKS", "CHECKS, REJECTS", "CHECKS, IGNORES", "CHECKS, FAILS"})
  void onlyTheCurrentVersionIsReplacedEvenWithoutAProbe(Handling quoted, Handling unquoted)
      throws IOException {
    serve(quoted, unquoted);
    String first = storage.putIf("head", CONTENT, ObjectStorage.ABSENT).orElseThrow();
    assertThat(storage.putIf("head", CONTENT, "\"outdated\"")).isEmpty();
    String second = storage.putIf("head", CONTENT, first).orElseThrow();

    requests.set(0);
    assertThat(storage.putIf("head", CONTENT, first)).isEmpty();
    assertThat(storage.putIf("head", CONTENT, second)).isPresent();
    assertThat(requests).hasValue(2);
    assertThat(writes).hasValue(3);
  }

  @Test
  void aConflictWithAnotherWriteIsNotBlamedOnTheQuotes() throws IOException {
    serve(Handling.CONFLICTS, Handling.IGNORES);

    assertThat(storage.putIf("head", CONTENT, storage.version("head"))).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"REJECTS, CHECKS", "CHECKS, IGNORES"})
  void theProbeAcceptsEitherForm(Handling quoted, Handling unquoted) throws IOException {
    serve(quoted, unquoted);

    new Replica(BUCKET, storage, null).checkWritable();
  }

  @ParameterizedTest
  @CsvSource({"IGNORES, IGNORES", "REJECTS, IGNORES", "REJECTS, REJECTS"})
  void theProbeRefusesAServiceThatChecksNeitherForm(Handling quoted, Handling unquoted) {
    serve(quoted, unquoted);

    assertThatThrownBy(() -> new Replica(BUCKET, storage, null).checkWritable())
        .hasMessageContaining("does not support conditional writes");
  }

  private void serve(Handling quoted, Handling unquoted) {
    server.createContext("/", exchange -> answer(exchange, quoted, unquoted));
  }

  private void answer(HttpExchange exchange, Handling quoted, Handling unquoted)
      throws IOException {
    try (exchange) {
      requests.incrementAndGet();
      exchange.getRequestBody().readAllBytes();
      int status = status(exchange.getRequestHeaders(), quoted, unquoted);
      if (status == 200 && exchange.getRequestMethod().equals("PUT")) {
        writes.incrementAndGet();
      }
      exchange.getResponseHeaders().set("ETag", "\"" + writes + "\"");
      exchange.sendResponseHeaders(status, -1);
    }
  }

  private int status(Headers headers, Handling quoted, Handling unquoted) {
    String tag = headers.getFirst("If-Match");
    if (tag == null) {
      return headers.containsKey("If-None-Match") && writes.get() > 0 ? 412 : 200;
    }
    return switch (tag.startsWith("\"") ? quoted : unquoted) {
      case CHECKS -> tag.replace("\"", "").equals(writes.toString()) ? 200 : 412;
      case REJECTS -> 412;
      case IGNORES -> 200;
      case FAILS -> 400;
      case CONFLICTS -> 409;
    };
  }
}
