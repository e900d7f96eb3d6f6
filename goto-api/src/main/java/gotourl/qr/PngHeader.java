package gotourl.qr;

import static gotourl.qr.InvalidLogoException.damaged;

import java.nio.ByteBuffer;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The IHDR chunk of a PNG file.
 *
 * @param depth the number of bits in a sample or a palette index
 */
record PngHeader(int width, int height, int depth, ColourType type, boolean isInterlaced) {

  private static final int LENGTH = 13;

  @SuppressWarnings("ImmutableEnumChecker") // The set is immutable.
  enum ColourType {
    GREY(0, 1, Set.of(1, 2, 4, 8, 16)),
    RGB(2, 3, Set.of(8, 16)),
    PALETTE(3, 1, Set.of(1, 2, 4, 8)),
    GREY_ALPHA(4, 2, Set.of(8, 16)),
    RGB_ALPHA(6, 4, Set.of(8, 16));

    final int code;
    final int samples;
    final Set<Integer> depths;

    ColourType(int code, int samples, Set<Integer> depths) {
      this.code = code;
      this.samples = samples;
      this.depths = depths;
    }
  }

  static PngHeader parse(PngChunk chunk) throws InvalidLogoException {
    if (!chunk.name().equals("IHDR") || chunk.length() != LENGTH) {
      throw damaged("it does not start with an IHDR chunk");
    }
    int width = chunk.content().getInt(0);
    int height = chunk.content().getInt(4);
    int depth = chunk.unsignedByte(8);
    int code = chunk.unsignedByte(9);
    int interlace = chunk.unsignedByte(12);
    if (width <= 0 || height <= 0) {
      throw damaged("its width or height is invalid");
    }
    if (chunk.unsignedByte(10) != 0 || chunk.unsignedByte(11) != 0 || interlace > 1) {
      throw damaged("its compression, filter or interlace method is unknown");
    }
    ColourType type =
        Stream.of(ColourType.values())
            .filter(each -> each.code == code && each.depths.contains(depth))
            .findFirst()
            .orElseThrow(() -> damaged("color type " + code + " cannot have bit depth " + depth));
    return new PngHeader(width, height, depth, type, interlace == 1);
  }

  PngChunk toChunk() {
    ByteBuffer content = ByteBuffer.allocate(LENGTH).putInt(width).putInt(height);
    // The zeros select the only compression and filter methods that exist.
    content.put(new byte[] {(byte) depth, (byte) type.code, 0, 0, (byte) (isInterlaced ? 1 : 0)});
    return new PngChunk("IHDR", content.flip());
  }

  /** Returns the number of bytes that a row of this many pixels needs, without its filter type. */
  int rowBytes(int pixels) {
    return Math.ceilDiv(pixels * type.samples * depth, Byte.SIZE);
  }
}
