package gotourl.http;

import static java.nio.charset.StandardCharsets.US_ASCII;

import gotourl.http.message.HandlerResult;
import gotourl.http.message.Header;
import gotourl.http.message.Response;
import gotourl.http.message.Status;
import io.netty.buffer.ByteBuf;

/**
 * Encodes HTTP/1 responses directly into the connection's buffer, because allocating an object per
 * header would cost more than the redirect itself.
 *
 * <pre>
 * HTTP/1.1 302 Found CRLF Cache-Control: no-store CRLF Content-Length: 0 CRLF
 * Location: TARGET CRLF Date: … CRLF [Connection: … CRLF] CRLF
 * </pre>
 */
final class Http1Encoder {

  static final byte[] CONTINUE = "HTTP/1.1 100 Continue\r\n\r\n".getBytes(US_ASCII);

  private static final byte[] CHUNKED = "Transfer-Encoding: chunked\r\n".getBytes(US_ASCII);
  private static final byte[] CRLF = {'\r', '\n'};

  private final byte[] redirectHead;
  private final byte[] extraLines;

  /** What happens to the connection after a response, and which header announces it. */
  enum After {
    /** The connection stays open. HTTP/1.1 needs no header for this. */
    KEEP_OPEN(""),
    /** An HTTP/1.0 client asked for keep-alive, which the Connection header must confirm. */
    KEEP_ALIVE("Connection: keep-alive\r\n"),
    CLOSE("Connection: close\r\n");

    /** The header, if any, and the empty line that ends the head of the response. */
    @SuppressWarnings("ImmutableEnumChecker") // The array is never modified.
    private final byte[] lines;

    After(String header) {
      this.lines = (header + "\r\n").getBytes(US_ASCII);
    }
  }

  Http1Encoder(Status redirect) {
    this(redirect, "");
  }

  /** Creates an encoder that adds these CRLF-terminated header lines to every response. */
  Http1Encoder(Status redirect, String extraLines) {
    StringBuilder head = new StringBuilder(redirect.line()).append(extraLines);
    for (Header header : HandlerResult.Redirect.USUAL_HEADERS) {
      head.append(header.name()).append(": ").append(header.value()).append("\r\n");
    }
    this.redirectHead = (head + "Content-Length: 0\r\nLocation: ").getBytes(US_ASCII);
    this.extraLines = extraLines.getBytes(US_ASCII);
  }

  /**
   * Creates an encoder for TLS connections. It sends Strict-Transport-Security unless {@code
   * hstsSeconds} is 0.
   */
  static Http1Encoder inTls(Status redirect, int hstsSeconds) {
    return new Http1Encoder(
        redirect,
        hstsSeconds == 0 ? "" : "Strict-Transport-Security: max-age=" + hstsSeconds + "\r\n");
  }

  void write(
      ByteBuf out, HandlerResult.Now answer, EventLoopContext loop, After after, boolean headOnly) {
    switch (answer) {
      case HandlerResult.Redirect(String target, _, Response special) -> {
        if (special == null) {
          writeRedirect(out, target, loop, after);
        } else {
          write(out, special, loop.dateLine(), after, headOnly);
        }
      }
      case Response reply -> write(out, reply, loop.dateLine(), after, headOnly);
    }
  }

  /** Assembles the response in an array first, because each write to a direct buffer is costly. */
  @SuppressWarnings("deprecation") // The deprecated getBytes copies without allocating.
  private void writeRedirect(ByteBuf out, String target, EventLoopContext loop, After after) {
    byte[] date = loop.dateLine();
    byte[] bytes =
        loop.scratch(
            redirectHead.length + target.length() + CRLF.length + date.length + after.lines.length);
    int at = append(redirectHead, bytes, 0);
    target.getBytes(0, target.length(), bytes, at);
    at = append(CRLF, bytes, at + target.length());
    at = append(date, bytes, at);
    out.writeBytes(bytes, 0, append(after.lines, bytes, at));
  }

  private static int append(byte[] part, byte[] bytes, int at) {
    System.arraycopy(part, 0, bytes, at, part.length);
    return at + part.length;
  }

  private void write(ByteBuf out, Response reply, byte[] dateLine, After after, boolean headOnly) {
    reply.writeHead(out);
    out.writeBytes(extraLines);
    end(out, dateLine, after);
    if (!headOnly) {
      out.writeBytes(reply.body());
    }
  }

  /**
   * Writes the status line and headers of a streamed response. If the response is not chunked, its
   * end is signaled by closing the connection.
   */
  void writeStreamedHead(
      ByteBuf out, Response head, byte[] dateLine, After after, boolean chunked) {
    head.writeHead(out);
    out.writeBytes(extraLines);
    if (chunked) {
      out.writeBytes(CHUNKED);
    }
    end(out, dateLine, after);
  }

  private static void end(ByteBuf out, byte[] dateLine, After after) {
    out.writeBytes(dateLine).writeBytes(after.lines);
  }
}
