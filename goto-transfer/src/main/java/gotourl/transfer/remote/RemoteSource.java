package gotourl.transfer.remote;

import gotourl.concurrent.Retry.Pause;
import gotourl.transfer.model.Row;
import gotourl.transfer.model.Source;
import java.io.IOException;
import java.net.URI;
import java.util.Optional;
import java.util.function.Function;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/** Reads the links of a running server of another product through its API. */
public final class RemoteSource implements Source {

  private final RemoteApiClient api;
  private final Source source;

  private RemoteSource(RemoteApiClient api, Function<RemoteApiClient, Source> product) {
    this.api = api;
    this.source = product.apply(api);
  }

  /**
   * Creates a source for a Shlink server.
   *
   * @param base the server's URL, without {@code /rest}
   * @param key an API key that can read all links
   * @throws IOException if the URL or the API key is malformed
   */
  static RemoteSource shlink(
      URI base, String key, Optional<SSLContext> tls, boolean hasVisits, Pause pause)
      throws IOException {
    RemoteEndpoint server =
        RemoteEndpoint.of(ShlinkSource.PRODUCT, base, ShlinkSource.KEY_HEADER, key);
    return new RemoteSource(
        new RemoteApiClient(server, tls, pause), api -> new ShlinkSource(api, hasVisits));
  }

  /**
   * Creates a source for a Kutt server.
   *
   * @param base the server's URL, without {@code /api}
   * @param key the API key of an administrator, or of the user whose links to read
   * @throws IOException if the URL or the API key is malformed
   */
  static RemoteSource kutt(URI base, String key, Optional<SSLContext> tls, Pause pause)
      throws IOException {
    RemoteEndpoint server = RemoteEndpoint.of(KuttSource.PRODUCT, base, KuttSource.KEY_HEADER, key);
    return new RemoteSource(new RemoteApiClient(server, tls, pause), KuttSource::new);
  }

  @Override
  public @Nullable Row next() throws IOException {
    return source.next();
  }

  @Override
  public void close() {
    api.close();
  }
}
