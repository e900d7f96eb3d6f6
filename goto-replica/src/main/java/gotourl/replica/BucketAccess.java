package gotourl.replica;

import java.io.IOException;
import java.net.URI;
import java.util.Map;
import java.util.Optional;
import javax.net.ssl.SSLContext;

/**
 * The settings for reaching a bucket.
 *
 * @param endpoint the URL of the service, or empty for Amazon S3
 * @param variables the {@code AWS_*} environment variables
 * @param tls the trusted certificates, or empty if the endpoint uses plain HTTP
 */
public record BucketAccess(
    Optional<URI> endpoint, Map<String, String> variables, Optional<SSLContext> tls) {

  /** Creates the settings on demand, because loading the trusted certificates takes time. */
  public interface Source {
    BucketAccess get() throws IOException;
  }

  Optional<String> variable(String name) {
    return Optional.ofNullable(variables.get(name))
        .map(String::strip)
        .filter(value -> !value.isEmpty());
  }

  @Override
  public String toString() {
    return endpoint.map(URI::toString).orElse("Amazon S3");
  }
}
