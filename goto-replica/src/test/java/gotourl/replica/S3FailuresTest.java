package gotourl.replica;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the messages for answers that a working server does not give, with a mock. */
class S3FailuresTest {
  private final HttpServer server =
      HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
  private final ObjectStorage storage;

  S3FailuresTest() throws Exception {
    server.start();
    URI endpoint = URI.create("http://127.0.0.1:" + server.getAddress().getPort());
    storage =
        S3Storage.open(
            new ReplicaLocation.Bucket("links", ""),
            new BucketAccess(Optional.of(endpoint), S3Server.VARIABLES, Optional.empty()));
  }

  @AfterEach
  void close() {
    storage.close();
    server.stop(0);
  }

  @ParameterizedTest
  @CsvSource({
    "403, AccessDenied, the credentials must allow",
    "403, RequestTimeTooSkewed, clock",
    "400, AuthorizationHeaderMalformed, AWS_REGION",
    "400, XMinioAdminBucketQuotaExceeded, the bucket is full",
    "501, NotImplemented, does not support conditional writes",
    "400, Unusual, responded with 400 Unusual"
  })
  void aRefusalNamesItsCause(int status, String code, String message) {
    answer(status, "<Error><Code>" + code + "</Code><Message>No.</Message></Error>");

    assertThatThrownBy(() -> storage.putIf("head", new byte[1], ObjectStorage.ABSENT))
        .isInstanceOf(IOException.class)
        .hasMessageContaining(message);
  }

  @ParameterizedTest
  @ValueSource(ints = {200, 404})
  void aWebSiteIsNotAnEmptyReplica(int status) {
    answer(status, "<html>Hello</html>");

    assertThatThrownBy(() -> storage.get("head"))
        .hasMessageContaining("does not answer like an S3 service");
  }

  @Test
  void anEndpointThatIncludesTheBucketIsNamed() {
    answer(404, "<Error><Code>NoSuchKey</Code></Error>");

    assertThatThrownBy(() -> storage.list("data/"))
        .hasMessageContaining("-replica-endpoint, which must not include the bucket's name");
  }

  @ParameterizedTest
  @CsvSource({"GLACIER, 0", "DEEP_ARCHIVE, 0", "GLACIER_IR, 7", "STANDARD, 7", "UNUSUAL, 7"})
  void anArchivedObjectIsListedWithoutBytes(String storageClass, long size) throws IOException {
    answer(
        200,
        """
        <ListBucketResult><Contents>
          <Key>data/a</Key><Size>7</Size><StorageClass>%s</StorageClass>
        </Contents></ListBucketResult>
        """
            .formatted(storageClass));

    assertThat(storage.list("data/")).isEqualTo(Map.of("a", size));
  }

  @Test
  void readingAnArchivedObjectReportsDamage() {
    answer(403, "<Error><Code>InvalidObjectState</Code></Error>");

    assertThatThrownBy(() -> storage.get("data/a"))
        .isInstanceOf(DamagedObjectException.class)
        .hasMessageStartingWith("the object data/a is archived");
  }

  private void answer(int status, String body) {
    server.createContext(
        "/",
        exchange -> {
          try (exchange) {
            exchange.getRequestBody().readAllBytes();
            exchange.sendResponseHeaders(status, body.length());
            exchange.getResponseBody().write(body.getBytes(UTF_8));
          }
        });
  }
}
