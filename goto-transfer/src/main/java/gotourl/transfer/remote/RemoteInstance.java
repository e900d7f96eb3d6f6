package gotourl.transfer.remote;

import gotourl.concurrent.Retry.Pause;
import java.io.IOException;
import java.net.URI;
import java.util.Arrays;
import java.util.Optional;
import java.util.stream.Collectors;
import javax.net.ssl.SSLContext;

/**
 * The URL and API key of a running server of another product.
 *
 * @param key the API key, which must never appear in a message or log
 * @param tls the trusted certificates, or empty for plain HTTP
 */
public record RemoteInstance(
    RemoteProduct product, URI base, String key, Optional<SSLContext> tls) {

  /** Opens the source. With {@code hasVisits}, also reads past visits if the product has them. */
  public RemoteSource open(boolean hasVisits, Pause pause) throws IOException {
    return switch (product) {
      case SHLINK -> RemoteSource.shlink(base, key, tls, hasVisits, pause);
      case KUTT -> RemoteSource.kutt(base, key, tls, pause);
    };
  }

  /** Describes the server without revealing the API key. */
  @Override
  public String toString() {
    return product.word() + " at " + base;
  }

  /** The other link shorteners that Goto can import from over their API. */
  public enum RemoteProduct {
    SHLINK("shlink"),
    KUTT("kutt");

    private final String word;

    RemoteProduct(String word) {
      this.word = word;
    }

    /** The product's name on the command line. */
    public String word() {
      return word;
    }

    public static Optional<RemoteProduct> named(String word) {
      return Arrays.stream(values()).filter(product -> product.word.equals(word)).findFirst();
    }

    public static String names() {
      return Arrays.stream(values()).map(RemoteProduct::word).collect(Collectors.joining(", "));
    }
  }
}
