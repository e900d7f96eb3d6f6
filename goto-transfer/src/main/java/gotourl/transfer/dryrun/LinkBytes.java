package gotourl.transfer.dryrun;

import gotourl.link.Link;
import gotourl.link.field.LinkCodec;
import java.nio.ByteBuffer;

/** Encodes the links of a {@link LinkFile} into one reused buffer. Not thread-safe. */
final class LinkBytes {

  static final int MAX_BYTES = LinkCodec.MAX_BYTES;

  private final ByteBuffer buffer = ByteBuffer.allocate(MAX_BYTES);

  /** Returns the bytes of a link, which are valid until the next call. */
  ByteBuffer write(Link link) {
    return LinkCodec.write(link, buffer);
  }

  static Link read(ByteBuffer in) {
    return LinkCodec.read(in);
  }
}
