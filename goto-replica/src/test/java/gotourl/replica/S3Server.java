package gotourl.replica;

import gotourl.support.Eventually;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.s3.S3Client;

/**
 * A real S3 server on loopback, with one bucket. It is SeaweedFS, or MinIO with {@code
 * GOTO_TEST_S3=minio}. The program must be on the {@code PATH}.
 */
public final class S3Server implements AutoCloseable {

  public static final String BUCKET = "links";

  /** The variables that give access to the bucket. They keep the client from any other host. */
  public static final Map<String, String> VARIABLES =
      Map.of(
          "AWS_ACCESS_KEY_ID",
          "test-key",
          "AWS_SECRET_ACCESS_KEY",
          "test-secret",
          "AWS_REGION",
          "us-east-1",
          "AWS_EC2_METADATA_DISABLED",
          "true");

  private final Process process;
  private final InetSocketAddress address;

  public S3Server(Path directory) throws Exception {
    List<Integer> ports = freePorts(8);
    address = new InetSocketAddress(InetAddress.getLoopbackAddress(), ports.getFirst());
    Path data = Files.createDirectories(directory.resolve("s3"));
    ProcessBuilder builder =
        new ProcessBuilder(
            "minio".equals(System.getenv("GOTO_TEST_S3")) ? minio(data) : seaweed(data, ports));
    builder.environment().putAll(VARIABLES);
    builder
        .environment()
        .putAll(
            Map.of(
                "MINIO_ROOT_USER",
                "test-key",
                "MINIO_ROOT_PASSWORD",
                "test-secret",
                "MINIO_UPDATE",
                "off",
                "MINIO_BROWSER",
                "off"));
    process =
        builder
            .directory(data.toFile())
            .redirectErrorStream(true)
            .redirectOutput(directory.resolve("s3.log").toFile())
            .start();
    try {
      createBucket();
    } catch (Throwable t) {
      close();
      throw t;
    }
  }

  private List<String> minio(Path data) {
    return List.of(
        "minio",
        "server",
        data.toString(),
        "--address",
        "127.0.0.1:" + address.getPort(),
        "--certs-dir",
        data + "-certs");
  }

  private static List<String> seaweed(Path data, List<Integer> ports) {
    List<String> command =
        new ArrayList<>(
            List.of(
                "weed",
                "server",
                "-dir=" + data,
                "-ip=127.0.0.1",
                "-ip.bind=127.0.0.1",
                "-s3",
                "-s3.port.iceberg=0",
                "-master.telemetry=false",
                "-master.volumeSizeLimitMB=256",
                "-master.electionTimeout=1s",
                "-volume.max=100"));
    Iterator<Integer> port = ports.iterator();
    for (String part : List.of("s3", "master", "volume", "filer")) {
      command.addAll(
          List.of("-" + part + ".port=" + port.next(), "-" + part + ".port.grpc=" + port.next()));
    }
    return command;
  }

  /** Returns ports below the ephemeral range, which no client can take before the server has. */
  private static List<Integer> freePorts(int count) {
    return new Random()
        .ints(1_000, 20_000, 32_000)
        .distinct()
        .filter(S3Server::isFree)
        .limit(count)
        .boxed()
        .toList();
  }

  private static boolean isFree(int port) {
    try (ServerSocket _ = new ServerSocket(port, 0, InetAddress.getLoopbackAddress())) {
      return true;
    } catch (IOException taken) {
      return false;
    }
  }

  private void createBucket() throws Exception {
    try (S3Transport transport = new S3Transport(access(VARIABLES));
        S3Client client =
            S3Client.builder()
                .httpClient(transport)
                .region(Region.US_EAST_1)
                .endpointOverride(endpoint())
                .forcePathStyle(true)
                .credentialsProvider(
                    StaticCredentialsProvider.create(
                        AwsBasicCredentials.create("test-key", "test-secret")))
                .build();
        ObjectStorage storage = storage("ready/", VARIABLES)) {
      Eventually.untilAsserted(
          Duration.ofMinutes(3),
          () -> {
            try {
              if (client.listBuckets().buckets().isEmpty()) {
                client.createBucket(request -> request.bucket(BUCKET));
              }
              // The first object can succeed although later ones still wait for the volumes.
              storage.put("first", new byte[1 << 16]);
              storage.put("second", new byte[1 << 16]);
            } catch (SdkException | IOException e) {
              throw new AssertionError("the S3 server is not ready", e);
            }
          });
    }
  }

  public InetSocketAddress address() {
    return address;
  }

  public URI endpoint() {
    return URI.create("http://127.0.0.1:" + address.getPort());
  }

  BucketAccess access(Map<String, String> variables) throws Exception {
    return new BucketAccess(Optional.of(endpoint()), variables, Optional.empty());
  }

  ObjectStorage storage(String prefix, Map<String, String> variables) throws Exception {
    return S3Storage.open(new ReplicaLocation.Bucket(BUCKET, prefix), access(variables));
  }

  @Override
  public void close() {
    process.destroyForcibly().onExit().join();
  }
}
