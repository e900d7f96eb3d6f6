package gotourl.http;

import gotourl.http.message.HpackBlock;
import gotourl.http.message.Response;
import io.netty.buffer.ByteBuf;
import io.netty.handler.codec.http2.Http2CodecUtil;
import io.netty.handler.codec.http2.Http2Flags;
import io.netty.handler.codec.http2.Http2FrameTypes;

/**
 * Encodes responses as HTTP/2 frames, straight into the connection's buffer, as {@code
 * Http1Encoder} does for HTTP/1. Each connection has its own encoder.
 *
 * <pre>
 *   length (24 bits)  type (8)  flags (8)  stream (32)  payload
 *   HEADERS  [NO_TABLE] :status … content-length [location] date
 *   DATA     the body, or as much as the client has room for
 * </pre>
 *
 * A target has at most 8,192 characters and the other fields are short. So a header block always
 * fits into one frame, even if the client allows only the minimum of 16 KiB.
 */
final class Http2FrameEncoder {

  /** Every client must accept frames of this size (RFC 9113, section 4.2). */
  static final int MAX_FRAME_BYTES = Http2CodecUtil.MAX_FRAME_SIZE_LOWER_BOUND;

  private static final int HEAD_BYTES = Http2CodecUtil.FRAME_HEADER_LENGTH;
  private static final byte[] CONTINUE = HpackBlock.of(":status", "100");

  private final byte[] redirectBlock;
  private final byte[] extraFields;
  private boolean begun;

  /**
   * Creates an encoder.
   *
   * @param redirectBlock the result of {@link HpackBlock#ofRedirect}
   * @param extraFields encoded fields to add to every response
   */
  Http2FrameEncoder(byte[] redirectBlock, byte[] extraFields) {
    this.redirectBlock = redirectBlock;
    this.extraFields = extraFields;
  }

  void redirect(ByteBuf out, int stream, String target, byte[] dateField) {
    int start = begin(out);
    out.writeBytes(redirectBlock);
    HpackBlock.writeValue(out, target);
    out.writeBytes(dateField);
    out.writeBytes(extraFields);
    end(out, start, stream, true);
  }

  void head(ByteBuf out, int stream, Response reply, byte[] dateField, boolean isAll) {
    int start = begin(out);
    reply.writeBlock(out);
    out.writeBytes(dateField);
    out.writeBytes(extraFields);
    end(out, start, stream, isAll);
  }

  void writeContinue(ByteBuf out, int stream) {
    int start = begin(out);
    out.writeBytes(CONTINUE);
    end(out, start, stream, false);
  }

  void data(ByteBuf out, int stream, byte[] bytes, int from, int length, boolean isEnd) {
    writeHead(out, length, Http2FrameTypes.DATA, isEnd ? Http2Flags.END_STREAM : 0, stream);
    out.writeBytes(bytes, from, length);
  }

  private int begin(ByteBuf out) {
    int start = out.writerIndex();
    out.writeZero(HEAD_BYTES);
    if (!begun) {
      out.writeByte(HpackBlock.NO_TABLE);
      begun = true;
    }
    return start;
  }

  private static void end(ByteBuf out, int start, int stream, boolean isAll) {
    int end = out.writerIndex();
    int flags = Http2Flags.END_HEADERS | (isAll ? Http2Flags.END_STREAM : 0);
    out.writerIndex(start);
    writeHead(out, end - start - HEAD_BYTES, Http2FrameTypes.HEADERS, flags, stream);
    out.writerIndex(end);
  }

  private static void writeHead(ByteBuf out, int length, byte type, int flags, int stream) {
    out.writeMedium(length).writeByte(type).writeByte(flags).writeInt(stream);
  }
}
