package gotourl.outbound;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.Socket;
import java.net.SocketAddress;
import java.net.StandardProtocolFamily;
import java.nio.channels.Channels;
import java.nio.channels.SocketChannel;

/**
 * A Unix domain socket with the few methods of {@link Socket} that one request needs. The adapter
 * in Apache HttpClient is not used, because closing it leaves its selectors open.
 */
final class UnixSocket extends Socket {

  private final SocketChannel channel;

  UnixSocket() throws IOException {
    this.channel = SocketChannel.open(StandardProtocolFamily.UNIX);
  }

  @Override
  public void connect(SocketAddress address) throws IOException {
    channel.connect(address);
  }

  @Override
  public InputStream getInputStream() {
    return Channels.newInputStream(channel);
  }

  @Override
  public OutputStream getOutputStream() {
    return Channels.newOutputStream(channel);
  }

  @Override
  public int getSoTimeout() {
    return 0;
  }

  @Override
  public void close() throws IOException {
    super.close();
    channel.close();
  }
}
