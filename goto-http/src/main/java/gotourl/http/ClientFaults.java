package gotourl.http;

import io.netty.handler.codec.DecoderException;
import java.io.IOException;

/** Distinguishes connection errors caused by the client from errors of the server. */
final class ClientFaults {

  private ClientFaults() {}

  /**
   * Returns whether the error is a lost connection or a client's TLS error, which is not worth
   * logging.
   */
  static boolean isClientFault(Throwable cause) {
    return cause instanceof IOException
        || (cause instanceof DecoderException && cause.getCause() instanceof IOException);
  }
}
