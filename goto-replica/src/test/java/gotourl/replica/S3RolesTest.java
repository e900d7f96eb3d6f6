package gotourl.replica;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assumptions.assumeThat;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/** Tests the messages of the SDK's default credentials, with a token service that denies all. */
@Isolated("The SDK reads its settings from system properties.")
class S3RolesTest {
  private static final byte[] DENIAL =
      """
      <ErrorResponse>
        <Error><Code>AccessDenied</Code><Message>Not authorized</Message></Error>
        <RequestId>1234</RequestId>
      </ErrorResponse>
      """
          .getBytes(UTF_8);

  private final Properties original = (Properties) System.getProperties().clone();
  private final HttpServer server =
      HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
  private final URI endpoint = URI.create("http://127.0.0.1:" + server.getAddress().getPort());
  private final Path directory;

  S3RolesTest(@TempDir Path directory) throws IOException {
    this.directory = directory;
    server.createContext(
        "/",
        exchange -> {
          try (exchange) {
            exchange.getRequestBody().readAllBytes();
            exchange.sendResponseHeaders(403, DENIAL.length);
            exchange.getResponseBody().write(DENIAL);
          }
        });
    server.start();
  }

  @BeforeEach
  void hideTheCredentialsOfThisMachine() {
    assumeThat(System.getenv().keySet())
        .noneMatch(name -> name.matches("AWS_(ACCESS|CONTAINER|PROFILE|WEB).*"));
    System.setProperty("aws.disableEc2Metadata", "true");
    System.setProperty("aws.region", "us-east-1");
    System.setProperty("aws.endpointUrl", endpoint.toString());
    System.setProperty("aws.endpointUrlSts", endpoint.toString());
    System.setProperty("aws.configFile", directory.resolve("config").toString());
    System.setProperty("aws.sharedCredentialsFile", directory.resolve("credentials").toString());
  }

  @AfterEach
  void close() {
    System.setProperties(original);
    server.stop(0);
  }

  @Test
  void withoutARoleTheMessageAsksForCredentials() {
    assertThatThrownBy(this::read).hasMessageStartingWith("there are no credentials");
  }

  @Test
  void aDeniedWebIdentityShowsTheAnswerWithoutItsRequestId() throws IOException {
    Path token = Files.writeString(directory.resolve("token"), "token");
    System.setProperty("aws.webIdentityTokenFile", token.toString());
    System.setProperty("aws.roleArn", "arn:aws:iam::123456789012:role/goto");

    assertThatThrownBy(this::read)
        .hasMessageContaining("role or profile: Not authorized (Service: Sts, Status Code: 403)");
  }

  @Test
  void aDeniedRoleOfAProfileShowsTheAnswer() throws IOException {
    Files.writeString(
        directory.resolve("credentials"),
        """
        [default]
        role_arn = arn:aws:iam::123456789012:role/goto
        source_profile = user
        [user]
        aws_access_key_id = test-key
        aws_secret_access_key = test-secret
        """);

    assertThatThrownBy(this::read)
        .hasMessageContaining("role or profile: Not authorized (Service: Sts, Status Code: 403)");
  }

  @Test
  void aDeniedContainerIsNotToldToSetAKey() {
    System.setProperty("aws.containerCredentialsFullUri", endpoint.toString());

    assertThatThrownBy(this::read).hasMessageStartingWith("cannot get the credentials of the role");
  }

  private void read() throws IOException {
    BucketAccess access = new BucketAccess(Optional.of(endpoint), Map.of(), Optional.empty());
    try (ObjectStorage storage = S3Storage.open(new ReplicaLocation.Bucket("links", ""), access)) {
      var _ = storage.get("head");
    }
  }
}
