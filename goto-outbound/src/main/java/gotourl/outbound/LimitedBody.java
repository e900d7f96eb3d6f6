package gotourl.outbound;

import gotourl.outbound.OutboundException.Kind;
import java.io.IOException;
import java.io.InputStream;

/** A response body that fails when it is read beyond its size limit or after its call has ended. */
final class LimitedBody extends InputStream {

  private final InputStream in;
  private final long maxBytes;
  private final OutboundCall call;
  private long count;

  LimitedBody(InputStream in, long maxBytes, OutboundCall call) {
    this.in = in;
    this.maxBytes = maxBytes;
    this.call = call;
  }

  @Override
  public int read() throws IOException {
    byte[] one = new byte[1];
    return read(one, 0, 1) < 0 ? -1 : one[0] & 0xFF;
  }

  @Override
  public int read(byte[] buffer, int offset, int length) throws OutboundException {
    if (length == 0) {
      return 0;
    }
    call.requireRunning();
    int read;
    try {
      // At the limit, one more byte shows whether the body ends there.
      read = in.read(buffer, offset, Math.clamp(maxBytes - count, 1, length));
    } catch (IOException e) {
      throw call.explain(e);
    }
    count += Math.max(read, 0);
    if (count > maxBytes) {
      throw new OutboundException(
          Kind.TOO_LARGE, "the response is larger than " + maxBytes + " bytes");
    }
    return read;
  }

  @Override
  public void close() throws IOException {
    in.close();
  }
}
