package gotourl.replica;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.AwsCredentialsProvider;
import software.amazon.awssdk.auth.credentials.AwsSessionCredentials;
import software.amazon.awssdk.auth.credentials.DefaultCredentialsProvider;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.core.ResponseBytes;
import software.amazon.awssdk.core.checksums.RequestChecksumCalculation;
import software.amazon.awssdk.core.checksums.ResponseChecksumValidation;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.profiles.ProfileFile;
import software.amazon.awssdk.profiles.ProfileProperty;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.retries.api.BackoffStrategy;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.S3ClientBuilder;
import software.amazon.awssdk.services.s3.model.GetObjectResponse;
import software.amazon.awssdk.services.s3.model.InvalidObjectStateException;
import software.amazon.awssdk.services.s3.model.NoSuchKeyException;
import software.amazon.awssdk.services.s3.model.PutObjectRequest;
import software.amazon.awssdk.services.s3.model.S3Exception;
import software.amazon.awssdk.services.s3.model.S3Object;
import software.amazon.awssdk.utils.Md5Utils;

/** Stores objects in a bucket of Amazon S3 or a compatible service. */
final class S3Storage implements ObjectStorage {

  private final S3Client client;
  private final S3Transport transport;
  private final ReplicaLocation.Bucket bucket;
  private final S3Failures failures;

  /** Whether If-Match must omit the ETag's quotes, as on Ceph. Null until a form has succeeded. */
  private volatile @Nullable Boolean omitsQuotes;

  private S3Storage(
      S3Client client, S3Transport transport, ReplicaLocation.Bucket bucket, S3Failures failures) {
    this.client = client;
    this.transport = transport;
    this.bucket = bucket;
    this.failures = failures;
  }

  static ObjectStorage open(ReplicaLocation.Bucket bucket, BucketAccess access) throws IOException {
    S3Failures failures = new S3Failures(bucket.name(), access.toString());
    S3Transport transport = new S3Transport(access);
    try {
      S3ClientBuilder builder =
          S3Client.builder()
              .httpClient(transport)
              .region(Region.of(region(access)))
              .credentialsProvider(credentials(access))
              // Many services lack Amazon's newer checksums, so each write has a Content-MD5
              // instead.
              .requestChecksumCalculation(RequestChecksumCalculation.WHEN_REQUIRED)
              .responseChecksumValidation(ResponseChecksumValidation.WHEN_REQUIRED)
              // Cloudflare R2 throttles a second write to one key within a second.
              .overrideConfiguration(options ->
                  options.retryStrategy(retries ->
                      retries.throttlingBackoffStrategy(
                          BackoffStrategy.fixedDelayWithoutJitter(Duration.ofSeconds(1)))))
              .serviceConfiguration(options -> options.chunkedEncodingEnabled(false));
      access
          .endpoint()
          .ifPresentOrElse(
              url -> builder.endpointOverride(url).forcePathStyle(true),
              () -> builder.crossRegionAccessEnabled(true));
      return new S3Storage(builder.build(), transport, bucket, failures);
    } catch (SdkException | IllegalArgumentException e) {
      transport.close();
      throw new IOException("the AWS settings are invalid: " + e.getMessage(), e);
    }
  }

  /** Unlike the client's own lookup, this never waits for the metadata service of an instance. */
  private static String region(BucketAccess access) {
    return access
        .variable("AWS_REGION")
        .or(() -> access.variable("AWS_DEFAULT_REGION"))
        .or(() ->
            ProfileFile.defaultProfileFile()
                .profile(access.variable("AWS_PROFILE").orElse("default"))
                .flatMap(profile -> profile.property(ProfileProperty.REGION)))
        .orElse(Region.US_EAST_1.id());
  }

  private static AwsCredentialsProvider credentials(BucketAccess access) {
    Optional<String> id = access.variable("AWS_ACCESS_KEY_ID");
    Optional<String> secret = access.variable("AWS_SECRET_ACCESS_KEY");
    Optional<String> token = access.variable("AWS_SESSION_TOKEN");
    if (id.isEmpty() || secret.isEmpty()) {
      return DefaultCredentialsProvider.builder().build();
    }
    return StaticCredentialsProvider.create(
        token.isPresent()
            ? AwsSessionCredentials.create(id.get(), secret.get(), token.get())
            : AwsBasicCredentials.create(id.get(), secret.get()));
  }

  @Override
  public Optional<Stored> get(String key) throws IOException {
    try {
      ResponseBytes<GetObjectResponse> object =
          client.getObjectAsBytes(
              request -> request.bucket(bucket.name()).key(bucket.prefix() + key));
      return Optional.of(
          new Stored(object.asByteArrayUnsafe(), versionOf(object.response().eTag())));
    } catch (NoSuchKeyException absent) {
      return Optional.empty();
    } catch (InvalidObjectStateException e) {
      throw new DamagedObjectException(
          key, "is archived; move it back to the standard storage class to read it", e);
    } catch (SdkException e) {
      throw failures.of(e);
    }
  }

  @Override
  public String version(String key) throws IOException {
    try {
      return versionOf(
          client
              .headObject(request -> request.bucket(bucket.name()).key(bucket.prefix() + key))
              .eTag());
    } catch (S3Exception withoutCause) {
      // The response to HEAD has no body, so only GET can tell what is wrong.
      return get(key).map(Stored::version).orElse(ABSENT);
    } catch (SdkException e) {
      throw failures.of(e);
    }
  }

  private String versionOf(@Nullable String tag) throws IOException {
    if (tag == null) {
      throw failures.notS3("a response has no ETag");
    }
    // A proxy that compresses responses marks their entity tags as weak, and those never match.
    return tag.startsWith("W/") ? tag.substring(2) : tag;
  }

  @Override
  public void put(String key, byte[] content) throws IOException {
    try {
      client.putObject(request(key, content).build(), body(content));
    } catch (SdkException e) {
      throw failures.of(e);
    }
  }

  @Override
  public Optional<String> putIf(String key, byte[] content, String version) throws IOException {
    return putIf(key, content, version, Boolean.TRUE.equals(omitsQuotes));
  }

  private Optional<String> putIf(String key, byte[] content, String version, boolean unquoted)
      throws IOException {
    boolean mayOmitQuotes = !Boolean.FALSE.equals(omitsQuotes) && !version.equals(ABSENT);
    String tag = unquoted ? version.replace("\"", "") : version;
    PutObjectRequest.Builder request = request(key, content);
    request = version.equals(ABSENT) ? request.ifNoneMatch("*") : request.ifMatch(tag);
    try {
      String written = versionOf(client.putObject(request.build(), body(content)).eTag());
      if (mayOmitQuotes) {
        omitsQuotes = unquoted;
      }
      return Optional.of(written);
    } catch (S3Exception e) {
      // Other services may ignore an unquoted ETag, so only a wrong rejection is repeated.
      if (mayOmitQuotes && !unquoted && e.statusCode() == 412 && version(key).equals(version)) {
        return putIf(key, content, version, true);
      }
      // Amazon S3 answers 409 if another write is in progress, and 404 if the object is gone.
      if (e.statusCode() == 412 || e.statusCode() == 409 || e instanceof NoSuchKeyException) {
        return Optional.empty();
      }
      throw e.statusCode() == 501 ? Replica.withoutConditionalWrites() : failures.of(e);
    } catch (SdkException e) {
      throw failures.of(e);
    }
  }

  private PutObjectRequest.Builder request(String key, byte[] content) {
    return PutObjectRequest.builder()
        .bucket(bucket.name())
        .key(bucket.prefix() + key)
        .contentMD5(Md5Utils.md5AsBase64(content));
  }

  /** Unlike {@link RequestBody#fromBytes}, this does not copy the content. */
  private static RequestBody body(byte[] content) {
    return RequestBody.fromContentProvider(
        () -> new ByteArrayInputStream(content), content.length, "application/octet-stream");
  }

  @Override
  public Map<String, Long> list(String directory) throws IOException {
    String prefix = bucket.prefix() + directory;
    Map<String, Long> sizes = new HashMap<>();
    try {
      client
          .listObjectsV2Paginator(request -> request.bucket(bucket.name()).prefix(prefix))
          .contents()
          .forEach(
              object -> sizes.put(object.key().substring(prefix.length()), readableBytes(object)));
    } catch (SdkException e) {
      throw failures.of(e);
    }
    sizes.remove(""); // Some services and consoles create an object for each folder.
    return sizes;
  }

  private static long readableBytes(S3Object object) {
    return switch (object.storageClass()) {
      case GLACIER, DEEP_ARCHIVE -> 0;
      case null, default -> object.size();
    };
  }

  @Override
  public void delete(String key) throws IOException {
    try {
      client.deleteObject(request -> request.bucket(bucket.name()).key(bucket.prefix() + key));
    } catch (NoSuchKeyException alreadyGone) {
      // Amazon S3 reports success in this case, but not all services do.
    } catch (SdkException e) {
      throw failures.of(e);
    }
  }

  @Override
  public void close() {
    client.close();
    transport.close();
  }
}
