package gotourl.http;

import gotourl.http.message.ConnectionLimits;
import gotourl.http.message.Request;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.DecoderResult;
import io.netty.handler.codec.http.HttpDecoderConfig;
import io.netty.handler.codec.http.HttpMessage;
import io.netty.handler.codec.http.HttpObject;
import io.netty.handler.codec.http.HttpRequestDecoder;
import io.netty.handler.codec.http.LastHttpContent;
import io.netty.util.AsciiString;
import io.netty.util.ReferenceCountUtil;
import java.util.List;

/**
 * Netty's HTTP decoder with the limits of this server and a stricter check of header lines. It also
 * reports when bytes arrive, and can discard all further input.
 */
final class RequestDecoder extends HttpRequestDecoder {

  private static final HttpDecoderConfig CONFIG =
      new HttpDecoderConfig()
          .setMaxInitialLineLength(ConnectionLimits.MAX_REQUEST_LINE_BYTES)
          .setMaxHeaderSize(ConnectionLimits.MAX_HEADER_BYTES)
          .setAllowDuplicateContentLengths(false)
          .setStrictLineParsing(true)
          .setUseRfc9112TransferEncoding(true);

  private static final DecoderResult BROKEN =
      DecoderResult.failure(new IllegalArgumentException("malformed header lines"));

  /** The usual line buffer size. Only growth beyond this size counts toward the memory limit. */
  private static final int LINE_BUFFER_BYTES_USUAL = 256;

  private final Runnable onBytes;
  private boolean discarding;
  private boolean within;
  private final HeaderLineCheck lines = new HeaderLineCheck();
  private boolean inLines = true;

  /** The heap bytes used by the lines of an incomplete header or trailer. */
  private int linesBytes;

  /** The size of Netty's buffer for one line, which never shrinks. */
  private int lineBufferBytes;

  RequestDecoder(Runnable onBytes) {
    super(CONFIG);
    this.onBytes = onBytes;
  }

  @Override
  public void channelRead(ChannelHandlerContext ctx, Object bytes) throws Exception {
    if (discarding) {
      ReferenceCountUtil.release(bytes);
      return;
    }
    onBytes.run();
    super.channelRead(ctx, bytes);
  }

  /**
   * Discards all further input. The input is still read, because closing a socket with unread data
   * would reset the connection.
   */
  void discard() {
    discarding = true;
  }

  /**
   * Decodes the bytes, and marks the message as malformed if {@link HeaderLineCheck} rejects its
   * header or trailer lines. This relies on Netty never consuming such lines and body bytes in the
   * same call.
   */
  @Override
  protected void decode(ChannelHandlerContext ctx, ByteBuf bytes, List<Object> out)
      throws Exception {
    int start = bytes.readerIndex();
    int before = out.size();
    super.decode(ctx, bytes, out);
    if (inLines) {
      lines.check(ByteBufUtil.getBytes(bytes, start, bytes.readerIndex() - start));
      linesBytes += bytes.readerIndex() - start;
    }
    if (out.size() == before) {
      return;
    }
    linesBytes = 0;
    if (inLines && lines.isBroken() && out.get(before) instanceof HttpObject whole) {
      refuse(whole);
    }
    inLines = out.getLast() instanceof LastHttpContent;
    if (inLines) {
      lines.restart();
    }
  }

  private static void refuse(HttpObject whole) {
    if (whole.decoderResult().isSuccess()) {
      whole.setDecoderResult(BROKEN);
    }
  }

  /** Detects trailers, which are the only header fields that can follow the start of a body. */
  @Override
  protected AsciiString splitHeaderName(byte[] line, int start, int length) {
    if (!inLines) {
      inLines = true;
      lines.beginTrailer();
    }
    linesBytes += Request.FIELD_FOOTPRINT;
    lineBufferBytes = Math.max(lineBufferBytes, line.length);
    return super.splitHeaderName(line, start, length);
  }

  @Override
  protected HttpMessage createMessage(String[] initialLine) throws Exception {
    // This check is needed because Netty would also accept the protocol name in lowercase.
    if (!initialLine[2].startsWith("HTTP/")) {
      throw new IllegalArgumentException("invalid HTTP version");
    }
    within = true;
    lineBufferBytes = Math.max(lineBufferBytes, initialLine[1].length());
    return super.createMessage(initialLine);
  }

  /** Called when the receiver of the decoded messages has seen the end of a request. */
  void requestEnded() {
    within = false;
  }

  /** Returns whether no part of the next request has arrived yet. */
  boolean isBetweenRequests() {
    return !within && actualReadableBytes() == 0 && lines.isBetweenRequests();
  }

  /** Estimates the memory that the decoder holds because of what the client has sent. */
  int heldBytes() {
    return linesBytes
        + actualReadableBytes()
        + Math.max(0, lineBufferBytes - LINE_BUFFER_BYTES_USUAL);
  }

  /** Keeps both conflicting length headers, so that {@link RequestCheck} rejects the request. */
  @Override
  protected void handleTransferEncodingChunkedWithContentLength(HttpMessage message) {}
}
